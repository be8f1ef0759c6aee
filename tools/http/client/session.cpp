#include "tools/http/client/session.h"

#include <cstdio>
#include <sstream>
#include <thread>

#include "sim/base/url.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/fields.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

using conversation::Escaping;
using conversation::Stage;

constexpr const char *kAfterSetup = "/data/.setup", *kAfterLogin = "/data/.login",
                     *kRounds = "/data/.rounds";

/// Returns the beginning of an error page as one line.
std::string gist_of(const std::string& body) {
  constexpr std::size_t kLongest = 200;
  const std::size_t title = body.find("<title>");
  std::istringstream words(
      title == body.npos ? body : body.substr(title, body.find("</title>") + 8 - title));
  std::string gist;
  for (std::string word; gist.size() <= kLongest && words >> word;) gist += " " + word;
  return gist.substr(0, kLongest + 1);
}

void report_secret(const std::string& value) {
  std::istringstream lines(value);
  for (std::string line; std::getline(lines, line);) report(servers::kSecretMark, line);
}

std::string present_date() {
  timespec now = {};
  clock_gettime(CLOCK_REALTIME, &now);
  std::tm parts = {};
  std::string text(32, '\0');
  text.resize(std::strftime(text.data(), text.size(), "%FT%T.", gmtime_r(&now.tv_sec, &parts)));
  return text + std::to_string(1'000'000 + now.tv_nsec / 1'000).substr(1) + "Z";
}

std::string refutation_file(Stage stage) {
  return std::string("/data/.refuted-") + static_cast<char>(stage);
}

/// The target is a path. If it has a query, the redirect's query must contain that.
bool leads_to(const Response& response, const std::string& target) {
  const std::size_t query = target.find('?');
  return !response.redirect.empty() &&
         traffic::path_in(response.redirect) == traffic::path_in(target) &&
         (query == target.npos || response.redirect.contains(target.substr(query + 1)));
}

bool has_status(const Step& step, unsigned status) {
  const auto is_about_status = [](const auto& assertion) { return assertion[0] == "status"; };
  if (step.status == "*")
    return status < 400 || std::ranges::any_of(step.assertions, is_about_status);
  return step.status.empty() ? status / 100 == 2 : step.status == std::to_string(status);
}

}  // namespace

std::string request_line(const Step& step) {
  const std::string url = conversation::as_written(step.url);
  const UrlParts parts = split_url(url, "/?{");
  const std::string target(parts.scheme.empty() ? url : parts.rest);
  return step.method + (target.empty() || target[0] == '?' ? " /" : " ") + target;
}

std::string name_of(const Step& step) { return request_line(step) + " to " + Url(step.url).host; }

Plan::Plan(Clock::duration time, Arguments requests) : timeout(time) {
  for (Step& step : conversation::from_words(requests)) {
    const Stage stage = step.stage;
    (stage == Stage::kSetup    ? setup
     : stage == Stage::kLogin  ? login
     : stage == Stage::kRound  ? round
     : stage == Stage::kVerify ? verify
                               : logged_out)
        .push_back(std::move(step));
  }
}

// --- Logins

void Session::set_up(const Plan& plan, Clock::time_point deadline) {
  if (plan.setup.empty()) return;
  Session session(plan, fresh_identifier(/*is_audited=*/false));
  session.converse(plan.setup, deadline);
  session.store(kAfterSetup);
}

Session Session::open(const Plan& plan, std::string identifier) {
  Session session(plan, identifier);
  if (plan.login.empty() || !session.load(kAfterLogin)) {
    if (!plan.setup.empty()) session.load(kAfterSetup);
    if (!plan.login.empty()) {
      session.cookies_.clear();
      session.converse(plan.login, Clock::now());
      session.store(kAfterLogin);
    }
  }
  session.identifier = std::move(identifier);
  return session;
}

void Session::expire(const Plan& plan) {
  if (!plan.login.empty()) unlink(kAfterLogin);
}

Session Session::with_login_of(const Session* other) const {
  Session changed = *this;
  changed.cookies_ = other != nullptr ? other->cookies_ : Cookies{};
  for (const Step& step : plan_->login) {
    for (const auto& [name, expression, is_secret] : step.captures)
      changed.variables_[name] = other != nullptr ? other->variables_.at(name) : "0";
  }
  return changed;
}

void Session::converse(std::span<const Step> steps, Clock::time_point deadline) {
  while (!steps.empty()) {
    const Step step = fill(steps[0]);
    Response response;
    std::string error;
    with_retries(step, [&] {
      try {
        Transfer transfer(step, cookies_, std::max(plan_->timeout, deadline - Clock::now()));
        transfer.connect({}, /*skips_silent=*/true), transfer.send();
        error = accept(step, response = transfer.receive());
      } catch (const std::runtime_error& failure) {
        error = name_of(step) + " failed: " + failure.what();
      }
      return error.empty();
    });
    const bool is_unavailable = response.status == 0 || response.status >= 500;
    if (error.empty()) steps = steps.subspan(1);
    else if (is_unavailable && Clock::now() < deadline)
      std::this_thread::sleep_for(std::chrono::seconds(1));
    else throw std::runtime_error((step.stage == Stage::kSetup ? "setup: " : "login: ") + error);
  }
}

bool Session::load(const char* file) {
  const std::vector<std::string> lines = lines_of(file);
  if (lines.empty()) return false;
  const auto fields = nlohmann::json::parse(lines[0]);
  fields[0].get_to(identifier), fields[1].get_to(variables_), fields[2].get_to(cookies_),
      fields[3].get_to(last_url_);
  return true;
}

void Session::store(const char* file) const {
  const std::string draft = file + std::to_string(getpid());
  append_line(draft.c_str(), json_text({identifier, variables_, cookies_, last_url_}));
  std::rename(draft.c_str(), file);
}

// --- Requests

bool Session::can_fill(const std::string& text) const {
  bool has_all = true;
  conversation::with_variables(text, [&](const std::string& name, Escaping) {
    return has_all &= name.starts_with('$') || variables_.contains(name), "";
  });
  return has_all;
}

bool Session::can_evaluate(const Step& step) const {
  Session later = *this;
  const auto has_values = [&](const conversation::Expression& words) {
    return std::ranges::all_of(words,
                               [&](const std::string& word) { return later.can_fill(word); });
  };
  for (const auto& [name, expression, is_secret] : step.captures) {
    if (!has_values(expression)) return false;
    later.variables_[name];
  }
  return can_fill(step.text()) && std::ranges::all_of(step.assertions, has_values);
}

std::string Session::fill(const std::string& text) const {
  return conversation::with_variables(
      filled(text, identifier), [&](const std::string& name, Escaping escaping) {
        if (name == "$uuid") return filled("{uuid}", random_identifier());
        if (name == "$timestamp") return std::to_string(std::time(nullptr));
        if (name == "$date") return present_date();
        if (name.starts_with('$')) return std::string(1, static_cast<char>(name.at(1) - '0'));
        if (!variables_.contains(name))
          throw std::runtime_error("no response has yielded {{" + name + "}}");
        const std::string value = plain_text(variables_.at(name)), quoted = json_text(value);
        if (escaping == Escaping::kJson) return quoted.substr(1, quoted.size() - 2);
        return escaping == Escaping::kUrl ? conversation::percent_encoded(value) : value;
      });
}

Step Session::fill(Step step) const {
  step.url = Url(replaced(fill(step.url), " ", "%20"), last_url_,
                 !step.options.is_of_hurl || step.options.keeps_dots)
                 .text;
  step.user = fill(step.user), step.body = fill(step.body);
  for (std::string& header : step.headers) {
    header = fill(header);
    std::erase_if(header, [](char c) { return c == '\r' || c == '\n'; });
  }
  return step;
}

std::unique_ptr<Transfer> Session::prepare(const Step& step) const {
  return std::make_unique<Transfer>(step, cookies_, plan_->timeout);
}

Response Session::exchange(const Step& step, const std::string& address) const {
  Transfer transfer(step, cookies_, plan_->timeout);
  transfer.connect({}, false, address), transfer.send();
  return transfer.receive();
}

bool has_refuted_guess(Stage stage) { return access(refutation_file(stage).c_str(), F_OK) == 0; }

/// A redirect to the login has the same status as the one that follows an accepted form.
bool Session::is_logged_out(const Step& step, const Response& response) const {
  if (step.stage == Stage::kSetup || (step.stage == Stage::kLogin && step.reads())) return false;
  const auto sign = std::ranges::find_if(plan_->logged_out, [&](const Step& s) {
    if (s.assertions.empty()) return leads_to(response, s.url);
    return std::ranges::all_of(s.assertions[0], [&](const auto& word) { return can_fill(word); }) &&
           refute(with_values(s.assertions[0]), response, variables_).empty();
  });
  if (sign == plan_->logged_out.end()) return false;
  if (!sign->is_guess) return true;
  if (access(kStartedFile, F_OK) != 0 && has_status(step, response.status))
    append_line(refutation_file(step.stage).c_str(), "");
  if (has_refuted_guess(step.stage)) {
    report(servers::kGuessMark,
           conversation::guess_note("logged_out",
                                    "a redirect to " + sign->url + " can be a success", "none"));
    return false;
  }
  report(servers::kGuessMark,
         conversation::guess_note("logged_out", "a redirect to " + sign->url + " ends a session",
                                  sign->url));
  return true;
}

conversation::Expression Session::with_values(conversation::Expression words) const {
  for (std::string& word : words) word = fill(word);
  return words;
}

/// A message quotes a response that is not accepted, so its secrets must be known too.
void Session::report_rejected_secrets(const Step& step, const Response& response) const {
  const auto is_known = [this](const std::string& word) { return can_fill(word); };
  for (const auto& [name, expression, is_secret] : step.captures) {
    if (!is_secret || !std::ranges::all_of(expression, is_known)) continue;
    if (const auto value = evaluate(with_values(expression), response, variables_))
      report_secret(plain_text(*value));
  }
}

std::string Session::mismatch(const Step& step, const Response& response) {
  if (is_logged_out(step, response))
    return response.redirect.empty() ? " and is logged out" : " and a redirect to the login";
  if (!has_status(step, response.status)) {
    if (response.status / 100 != 3)
      return (step.status.size() != 3 ? "" : " instead of " + step.status) +
             gist_of(response.body) + " ";
    return " and a redirect to " + response.redirect +
           "; if that is a success, add the line `HTTP " + std::to_string(response.status) + "`";
  }
  for (const auto& [name, expression, is_secret] : step.captures) {
    const auto value = evaluate(with_values(expression), response, variables_);
    if (!value) return " without a value for {{" + name + "}}:" + gist_of(response.body);
    variables_[name] = *value;
    if (is_secret) report_secret(plain_text(*value));
  }
  for (const conversation::Expression& assertion : step.assertions) {
    if (const std::string why = refute(with_values(assertion), response, variables_); !why.empty())
      return ", but " + why;
  }
  return "";
}

std::string Session::accept(const Step& step, const Response& response) {
  cookies_ = response.cookies, last_url_ = response.url;
  for (const std::string& cookie : step.stage == Stage::kLogin ? cookies_ : Cookies{})
    report_secret(cookie.substr(cookie.rfind('\t') + 1));
  std::string why = mismatch(step, response);
  if (why.empty()) return "";
  report_rejected_secrets(step, response);
  if (why.ends_with(' ')) why.pop_back();
  return name_of(step) + " got " + std::to_string(response.status) + why;
}

// --- Records

void Session::record(const Ending& ending) const {
  const auto& [accepted, error, loss, effect, has_missed_write] = ending;
  if (error.empty()) append_line(kAcceptedFile, identifier);
  if (effect == Weight::kFailure) append_line(kRefusedFile, identifier + error);
  if (plan_->verify.empty()) return;
  append_line(kRounds, json_text({identifier, variables_, cookies_, last_url_, accepted, error,
                                  loss, effect, has_missed_write}));
}

/// The values of the present login replace those of the round's.
std::vector<Session::Record> Session::records() const {
  std::vector<Record> all;
  for (const std::string& line : lines_of(kRounds)) {
    const auto fields = nlohmann::json::parse(line);
    const Ending ending = {fields[4], fields[5], fields[6], fields[7], fields[8]};
    Session& own = all.emplace_back(Record{ending, *this}).session;
    fields[0].get_to(own.identifier), fields[2].get_to(own.cookies_),
        fields[3].get_to(own.last_url_);
    if (!plan_->login.empty())
      own.cookies_.insert(own.cookies_.end(), cookies_.begin(), cookies_.end());
    for (const Step& step : plan_->round) {
      for (const auto& [name, expression, is_secret] : step.captures) {
        if (fields[1].contains(name)) own.variables_[name] = fields[1][name];
      }
    }
  }
  return all;
}

}  // namespace seedbed::http
