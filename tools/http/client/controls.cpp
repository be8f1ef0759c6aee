#include "tools/http/client/controls.h"

#include <cctype>

#include "sim/programs/servers/traffic/paths.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/mentions.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

/// Sends a round, without its login from the request `logout` on. Returns the responses up to the
/// first one that is not accepted.
std::vector<Response> converse(const Plan& plan, Session& session, std::size_t logout) {
  std::vector<Response> responses;
  try {
    for (const Step& written : plan.round) {
      if (responses.size() == logout) session = session.with_login_of(nullptr);
      const Step step = session.fill(written);
      Response response = session.exchange(step, "");
      if (!session.accept(step, response).empty()) break;
      responses.push_back(std::move(response));
    }
  } catch (const std::runtime_error&) {  // A request without a response is not accepted either.
  }
  return responses;
}

/// Returns the path of the redirect, or else an assertion with the longest phrase that the usual
/// response lacks.
std::string sign_of(const Response& response, const Response& usual) {
  constexpr std::size_t kLongestPhrase = 40;
  const std::string_view path = traffic::path_in(response.redirect);
  if (!response.redirect.empty() && path != traffic::path_in(usual.redirect))
    return std::string(path);
  std::string longest, phrase;
  for (const char c : response.body + "\n") {
    if (std::isalpha(c & 0xff) != 0 || (c == ' ' && !phrase.empty())) {
      if (phrase.size() < kLongestPhrase) phrase += c;
      continue;
    }
    if (phrase.size() > longest.size() && !usual.body.contains(phrase)) longest = phrase;
    phrase.clear();
  }
  return longest.empty() ? "ASSERTION" : "body contains \"" + longest + "\"";
}

}  // namespace

bool is_page_of_list(const Plan& plan, Viewer& viewer, std::size_t request,
                     Clock::time_point deadline) {
  constexpr int kRounds = 4;
  constexpr std::size_t kSlack = 1;  // A page may begin or end amid the items of a round.
  std::optional<Session> latest;
  const auto send = [&] {
    Session session = Session::open(plan, fresh_identifier());
    const bool is_accepted = converse(plan, session, SIZE_MAX).size() == plan.round.size();
    if (is_accepted) latest = session;
    return is_accepted;
  };
  const auto rounds_shown = [&] {
    viewer.merged_view_of(*latest);
    const Identifiers sent = recorded_identifiers(kSentPrefix);
    std::size_t most = 0;
    for (const Response& response : viewer.responses_to(request))
      most = std::max(most, mentions_in("", response.body, "", sent).size());
    return most;
  };
  const auto send_several = [&](int rounds) {
    for (int tries = 4 * kRounds; rounds > 0 && tries > 0; --tries) rounds -= send() ? 1 : 0;
    return rounds == 0;
  };
  if (!send_several(1)) return false;
  const std::size_t before = rounds_shown();
  const std::string first = viewer.text_of(request);
  if (before == 0 || !send_several(kRounds)) return false;
  // A capture may be the same in each round, as a category is. Otherwise it selects that round.
  if (rounds_shown(); plan.verify[request].has_identifier && viewer.text_of(request) != first)
    return false;
  for (std::chrono::seconds pause(1); rounds_shown() <= before + kSlack; pause *= 2) {
    if (Clock::now() >= deadline) return true;
    std::this_thread::sleep_until(std::min(Clock::now() + pause, deadline));
  }
  return false;
}

std::vector<LoggedOutRound> rounds_accepted_without_login(const Plan& plan) {
  if (plan.login.empty() || std::ranges::count(plan.logged_out, "none", &Step::url) > 0) return {};
  Session first = Session::open(plan, fresh_identifier());
  const Session login = first;
  std::vector<Response> usual = converse(plan, first, SIZE_MAX);
  usual.resize(plan.round.size());
  std::vector<LoggedOutRound> rounds;
  for (std::size_t write = 0; write < plan.round.size(); ++write) {
    if (!writes_identifier(plan.round[write])) continue;
    Session session = Session::open(plan, fresh_identifier());
    const std::vector<Response> responses = converse(plan, session, write);
    if (responses.size() == plan.round.size())
      rounds.push_back({session.with_login_of(&login), sign_of(responses[write], usual[write])});
  }
  return rounds;
}

}  // namespace seedbed::http
