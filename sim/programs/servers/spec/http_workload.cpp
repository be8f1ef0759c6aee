#include "sim/programs/servers/spec/http_workload.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

#include "sim/base/ascii.h"
#include "sim/base/text.h"
#include "sim/base/url.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/conversation/secret_values.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/http_settings.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/traffic.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/scenario/files/data_file.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/yaml/units.h"

namespace seedbed::servers {

namespace {

using conversation::Mark;
using Texts = std::vector<std::string>;
using Requests = std::vector<conversation::Request>;

constexpr std::size_t kLargestFile = 1 << 20;

std::string with_case(std::string text, char from, char to) {
  for (char& c : text) c = c >= from && c < from + 26 ? static_cast<char>(c - from + to) : c;
  return text;
}

Cursor entry_of(const Cursor& list, std::size_t i) {
  return list.node().is_list() ? list.item(i) : list;
}

std::vector<NodeId> servers_named(const Scenario& scenario, const std::string& name) {
  std::vector<NodeId> servers;
  for (NodeId n{1}; n.value <= scenario.servers(); ++n.value) {
    const ServiceSpec* const service = scenario.application ? scenario.application->of(n) : nullptr;
    if (scenario.node_names()(n) == name ||
        (service != nullptr && (service->name == name || service->own_host_name == name ||
                                std::ranges::count(service->aliases, name) > 0)))
      servers.push_back(n);
  }
  return servers;
}

/// A URL that is wholly a captured value, such as a Location, stays with the previous servers.
TestSuite::Request target_of(const conversation::Request& request, const Scenario& scenario,
                             const TestSuite& suite) {
  const std::string url = conversation::with_variables(request.url, [](auto&&...) { return "*"; });
  TestSuite::Request target = {.route = request.method + " /*",
                               .servers = {},
                               .has_identifier = request.has_identifier,
                               .has_captures = !request.captures.empty(),
                               .has_body = !request.body.empty()};
  if (url.starts_with('*')) {
    if (!suite.round.empty()) target.servers = suite.round.back().servers;
    return target;
  }
  const UrlParts parts = split_url(url, "/?*");
  std::string authority(parts.authority);
  authority.erase(0, authority.rfind('@') + 1);
  const std::size_t colon = authority.find(':');
  const std::string host = authority.substr(0, colon);
  const std::string path(parts.rest.substr(0, parts.rest.find('?')));
  target.route = request.method + (path.starts_with('/') ? " " : " /") + path;
  target.servers = servers_named(scenario, host);
  if (host.empty() ||
      (colon != url.npos && !parse_integer(authority.substr(colon + 1), 1, 65'535).value))
    throw conversation::Refusal("expected a request such as POST http://api:8080/orders/{id}");
  if (target.servers.empty() && host.find_first_not_of("0123456789.") != host.npos)
    throw conversation::Refusal(in_quotes(host) + " is not the name of a service or an instance");
  return target;
}

/// The files that a file of requests names are relative to it.
void read_entry(const Cursor& at, const std::string& text, conversation::Script& script) {
  using enum conversation::Format;
  const std::string ending = in_lower_case(text.substr(text.rfind('.') + 1));
  const bool is_file =
      text.find_first_of(" \n") == text.npos && list_contains("hurl, http, rest", ending);
  const std::string folder = is_file ? text.substr(0, text.rfind('/') + 1) : "";
  script.read_file = [at, folder](const std::string& name) {
    const auto file =
        read_any_file(at.in_project(), name.starts_with('/') ? name : folder + name, kLargestFile);
    return file ? file->text : throw conversation::Refusal("");
  };
  if (!is_file) return conversation::read_requests(text, kUnknown, script);
  const std::optional<DataFile> file = read_data_file(at.in_project(), text, kLargestFile);
  if (!file) throw conversation::Refusal("");
  conversation::read_requests(file->text, ending == "hurl" ? kHurl : kHttpFile, script);
}

/// The format is decided once for the whole workload, because its texts share their variables.
Mark mark_of_workload(const HttpSettings& settings, const conversation::Script& script) {
  if (settings.setup || settings.login || settings.verify || !script.constants.empty())
    return Mark::kStrong;
  Mark mark = Mark::kNone;
  for (const auto& [name, value] : script.common_headers) {
    if (value.contains("{{$") || value.contains("{{newUuid}}")) mark = Mark::kStrong;
  }
  for (const std::string& text : settings.requests.words())
    mark = std::max(mark, mark_of_format(text, script));
  return mark;
}

/// Returns a note if the text has two readings, and otherwise "".
std::string read_text(const Cursor& at, const std::string& text, Mark of_workload,
                      conversation::Script& script) {
  if (of_workload == Mark::kNone) return read_plain_request(text, script);
  script.has_header_lines = false;
  read_entry(at, text, script);
  const bool is_ambiguous = mark_of_format(text, script) == Mark::kNone
                                ? script.has_header_lines
                                : of_workload == Mark::kWeak;
  if (!is_ambiguous) return "";
  return "the lines under the URL are sent as headers, sections or further requests. To confirm "
         "that, add a line such as `HTTP 200`; if they are the body, also put them between two "
         "lines of ```";
}

void add_logged_out(const Cursor& list, const Texts& stated, conversation::Script& script) {
  const Texts signs = stated.empty() ? conversation::guess_logged_out(script.requests) : stated;
  for (std::size_t i = 0; i < signs.size(); ++i) try {
      conversation::Request sign;
      sign.stage = conversation::Stage::kLoggedOut, sign.is_guess = stated.empty();
      // No redirect leads to `none`.
      if (sign.is_guess || signs[i].starts_with('/') || stated == Texts{"none"})
        sign.url = signs[i];
      else sign.assertions = {conversation::read_assertion(signs[i], script)};
      script.requests.push_back(std::move(sign));
    } catch (const conversation::Refusal& refusal) {
      entry_of(list, i).error(
          fmt::format("expected a path, an assertion or `none`; {}", refusal.what()));
    }
}

/// Returns the requests of all stages, and adds those of a round to the suite.
Requests read_conversation(const Cursor& keys, const HttpSettings& settings, Scenario& scenario,
                           TestSuite& suite) {
  using enum conversation::Stage;
  conversation::Script script;
  script.common_headers = settings.headers.entries();
  for (const auto& [name, value] : settings.variables.entries()) {
    script.constants[name] = value, script.fixed_constants.insert(name);
    if (value == conversation::kUnfilled)
      scenario.warnings.push_back(
          fmt::format("workload.variables.{}: replace {} with a value", name, value));
  }
  const Mark mark = mark_of_workload(settings, script);
  for (const auto& [key, stage, texts] : {std::tuple{"setup", kSetup, settings.setup},
                                          {"login", kLogin, settings.login},
                                          {"requests", kRound, settings.requests},
                                          {"verify", kVerify, settings.verify}}) {
    script.stage = stage;
    for (std::size_t i = 0; i < texts.words().size(); ++i) {
      const Cursor at = entry_of(keys.nearest(key), i);
      try {
        std::size_t next = script.requests.size();
        if (const std::string note = read_text(at, texts.words()[i], mark, script); !note.empty())
          scenario.warnings.push_back(fmt::format("workload.{}[{}]: {}", key, i, note));
        for (; next < script.requests.size(); ++next) {
          TestSuite::Request target = target_of(script.requests[next], scenario, suite);
          if (stage == kRound) suite.round.push_back(std::move(target));
        }
      } catch (const conversation::Refusal& refusal) {
        if (*refusal.what() != '\0') at.error(refusal.what());
        suite.round.clear();
        return {};  // Later requests would only miss the captures of this one.
      }
    }
  }
  suite.secrets = secrets_sent_by(script);
  for (const auto& [key, stage, texts] :
       {std::tuple{"requests", kRound, settings.requests}, {"verify", kVerify, settings.verify}}) {
    if (texts && std::ranges::count(script.requests, stage, &conversation::Request::stage) == 0)
      keys.nearest(key).error("every request is skipped");
  }
  add_logged_out(keys.nearest("logged_out"), settings.logged_out.words(), script);
  return std::move(script.requests);
}

/// Returns the name and the route of each stub.
Texts stub_words(const Cursor& list, CommandLine targets, const Scenario& scenario) {
  Texts words;
  for (const std::string& text : targets.words()) {
    const Cursor at = entry_of(list, words.size() / 2);
    std::istringstream in(text);
    std::string name, method, path, rest;
    in >> name >> method >> path >> rest;
    const ServiceSpec* const stub =
        scenario.application ? scenario.application->find(name) : nullptr;
    if (stub == nullptr || !stub->is_stub() || stub->count != 1)
      at.error(in_quotes(name) + " is not a service with `like: stub` or `smtp`, and one instance");
    if (stub != nullptr && stub->like == "smtp") {
      words.insert(words.end(),
                   {name, method.empty() ? "" : text.substr(text.find(method, name.size()))});
      continue;
    }
    if (path.ends_with("/*")) path.pop_back();
    if (!rest.empty() || method.starts_with('/') || (!path.empty() && !path.starts_with('/')))
      at.error("expected a stub, a method and a path: payments POST /charges");
    words.insert(words.end(),
                 {name, with_case(method, 'a', 'A') + (path.empty() ? "" : " " + path)});
  }
  return words;
}

/// Returns whether the routes name each request of a round.
std::vector<bool> named_requests(const Cursor& list, const Texts& routes, const TestSuite& suite) {
  std::vector<bool> is_named(suite.round.size());
  for (std::size_t i = 0; i < routes.size(); ++i) {
    bool is_known = false;
    for (std::size_t r = 0; r < suite.round.size(); ++r) {
      if (with_case(routes[i], 'A', 'a') == "all" || has_route(suite.round[r], routes[i]))
        is_known = true, is_named[r] = true;
    }
    if (is_known || suite.round.empty()) continue;
    entry_of(list, i).error(fmt::format("expected a route of `requests`, such as {}; got {}",
                                        suite.round.front().route, in_quotes(routes[i])));
  }
  return is_named;
}

void mark_requests(const Cursor& list, const Texts& routes, bool TestSuite::Request::* mark,
                   TestSuite& suite) {
  const std::vector<bool> is_named = named_requests(list, routes, suite);
  for (std::size_t r = 0; r < is_named.size(); ++r) suite.round[r].*mark = is_named[r];
}

bool sends_identifier(const conversation::Request& request) {
  return request.stage == conversation::Stage::kRound && request.sends_identifier();
}

/// A refusal has no captures, so `verify` can show its effect only in a request without them.
bool verify_shows_refusals(const Requests& requests) {
  std::set<std::string> unknown;
  for (const conversation::Request& request : requests) {
    if (request.stage == conversation::Stage::kRound) {
      if (request.refusable == conversation::Refusable::kYes) unknown.clear();
      for (const auto& capture : request.captures) unknown.insert(capture.name);
    } else if (request.stage == conversation::Stage::kVerify) {
      bool is_known = true;
      conversation::with_variables(request.text(), [&](const std::string& name, auto) {
        return is_known &= !unknown.contains(name), "";
      });
      if (is_known) return true;
    }
  }
  return false;
}

void mark_refusable(const Cursor& keys, const HttpSettings& settings, const TestSuite& suite,
                    Requests& requests) {
  using conversation::Refusable;
  const auto can_show = [&] {
    return settings.exactly_once || settings.at_least_once || verify_shows_refusals(requests);
  };
  const Texts& routes = settings.refusable.words();
  if (routes.empty()) {
    if (conversation::Request* const first = guess_refusable(requests); first && settings.verify) {
      first->refusable = Refusable::kYes;
      first->is_guess = can_show();  // Otherwise its note would ask for a key that is refused.
    }
    return;
  }
  const bool is_none = routes == Texts{"none"};
  const std::vector<bool> is_named =
      named_requests(keys.nearest("refusable"), is_none ? Texts{} : routes, suite);
  auto named = is_named.begin();
  for (conversation::Request& request : requests) {
    if (request.stage != conversation::Stage::kRound) continue;
    request.refusable = *named++ ? Refusable::kYes : is_none ? Refusable::kAny : Refusable::kNo;
  }
  if (is_none || suite.round.empty() || can_show()) return;
  keys.nearest("refusable")
      .key_error(
          "requires `exactly_once`, `at_least_once`, or a request in `verify` that needs no "
          "value of the refused response");
}

/// `promise.serving` decides for all services, unless the key is set.
void mark_standbys(const Cursor& list, const Texts& names, const Scenario& scenario,
                   TestSuite& suite, Requests& requests) {
  using conversation::Standbys;
  if (!names.empty()) suite.standbys.emplace();
  for (std::size_t i = 0; i < names.size() && names != Texts{"none"}; ++i) {
    if (!scenario.application || !scenario.application->find(names[i]))
      entry_of(list, i).error(in_quotes(names[i]) + " is not the name of a service");
    std::ranges::copy(servers_named(scenario, names[i]), std::back_inserter(*suite.standbys));
  }
  const std::optional<PromisedServers> serving = scenario.promise.serving;
  for (conversation::Request& request : requests) {
    if (request.stage != conversation::Stage::kVerify || (!serving && names.empty())) continue;
    const std::vector<NodeId> servers = target_of(request, scenario, suite).servers;
    const bool is_allowed =
        suite.standbys ? std::ranges::find_first_of(servers, *suite.standbys) != servers.end()
                       : serving == PromisedServers::kAny;
    request.standbys = is_allowed ? Standbys::kAllowed : Standbys::kNone;
  }
}

/// Linux limits the arguments of a program to 2 MiB, with their pointers and its environment.
Texts arguments_for(const Requests& requests, const Cursor& keys) {
  constexpr std::size_t kMostBytes = 1'900'000;
  Texts words = conversation::to_words(requests);
  std::size_t bytes = 0;
  for (const std::string& word : words) bytes += word.size() + 1 + sizeof(std::uint64_t);
  if (bytes > kMostBytes) keys.nearest("requests").error("all requests may have at most 1.9 MB");
  return words;
}

/// Returns how long the requests may take with their delays and retries, but at most a day for
/// each.
Duration longest_time(const Requests& requests, Duration timeout) {
  Duration total;
  for (const conversation::Request& request : requests) {
    const conversation::Request::Options& options = request.options;
    const Duration once = std::max(timeout, 1_ms * options.timeout),
                   retry = std::min(once + 1_ms * options.retry_interval, 86'400_s);
    total += std::min(1_ms * options.delay + once + retry * options.retries, 86'400_s);
  }
  return total;
}

constexpr std::string_view kHttpFunctions[] = {kRunFunction}, kHttpExamples[] = {"request"};
constexpr std::string_view kLastingHttpKeys[] = {
    "folder",     "requests", "headers",          "exactly_once",    "at_least_once",
    "within",     "linger",   "batches",          "idempotent",      "serializable",
    "setup",      "login",    "verify",           "refusable",       "variables",
    "logged_out", "standbys", "identifier_field", "idempotency_key", "key_conflicts"};
constexpr WorkloadField kHttpFields[] = {kSuiteFolderField};

}  // namespace

bool has_route(const TestSuite::Request& request, std::string_view pattern) {
  std::string route = request.route;
  for (const std::string_view name : {"{id}", "{uuid}"}) {
    while (route.contains(name)) route.replace(route.find(name), name.size(), "*");
  }
  return traffic::matches_route(pattern, request.route) || traffic::matches_route(pattern, route);
}

/// An audit may rely on the order of a round, so that changes only if the scenario allows it.
std::vector<RequestPair> pairs_of_requests(const TestSuite& suite, std::string_view first,
                                           std::string_view second) {
  using enum PairIdentifiers;
  const auto is_meant = [](const TestSuite::Request& request, std::string_view pattern) {
    const std::string route = traffic::with_wildcards(pattern, traffic::is_placeholder);
    return has_route(request, pattern) || traffic::fits_pattern(route, request.route);
  };
  std::vector<RequestPair> pairs;
  for (std::size_t i = 0; i < suite.round.size(); ++i) {
    for (std::size_t j = 0; j < suite.round.size(); ++j) {
      const TestSuite::Request &a = suite.round[i], &b = suite.round[j];
      if (!is_meant(a, first) || !is_meant(b, second)) continue;
      const bool can_share = a.has_identifier && b.has_identifier &&
                             (i == j || !suite.round[std::min(i, j)].has_captures);
      const bool may_repeat = i == j && a.is_idempotent;
      const bool may_share = !suite.audits_rounds || (a.is_serializable && b.is_serializable);
      if (can_share && (may_repeat || may_share))
        pairs.push_back({i, j, may_repeat ? kRepeated : kShared});
      pairs.push_back({i, j, kSeparate, can_share && !may_repeat && !may_share});
    }
  }
  return pairs;
}

std::string in_milliseconds(Duration length) {
  return std::to_string((length.count() + 999'999) / 1'000'000);
}

void settle_http_workload(const Cursor& keys, Scenario& scenario, TestSuite& suite) {
  using enum TestCommand::Kind;
  WorkloadConfig& config = *scenario.workload;
  const auto settings = bind_parameters<HttpSettings>(settings_of(config));
  Requests all = read_conversation(keys, settings, scenario, suite);
  mark_refusable(keys, settings, suite, all);
  mark_standbys(keys.nearest("standbys"), settings.standbys.words(), scenario, suite, all);
  const Texts requests = arguments_for(all, keys);
  if (!settings.requests) keys.missing("requests", "such as POST http://api:8080/orders/{id}");
  mark_requests(keys.nearest("idempotent"), settings.idempotent.words(),
                &TestSuite::Request::is_idempotent, suite);
  mark_requests(keys.nearest("serializable"), settings.serializable.words(),
                &TestSuite::Request::is_serializable, suite);
  suite.audits_rounds =
      config.suite_folder || settings.exactly_once || settings.at_least_once || settings.verify;
  const Duration timeout = keys.node().find("timeout") != nullptr ? config.timeout : 5_s;
  TestTemplate added;
  const auto add = [&](const char* name, TestCommand::Kind kind, Texts words, const Texts& more) {
    words.insert(words.begin(), tracer::kHttpProgram);
    words.insert(words.end(), more.begin(), more.end());
    added.push_back({name, kind, std::move(words), /*is_built_in=*/true});
  };
  const std::string each = in_milliseconds(timeout), within = in_milliseconds(settings.within);
  add("first-request", kFirst, {"first", each, within}, requests);
  add("request", kParallelDriver, {"round", each}, requests);
  add("last-request", kEventually, {"send", each, within}, requests);
  const auto require_identifier = [&](const char* key) {
    if (!all.empty() && std::ranges::none_of(all, sends_identifier))
      keys.nearest(key).key_error("requires {id} or {uuid} in a request");
  };
  if (settings.verify) {
    require_identifier("verify");
    const bool has_stubs = settings.exactly_once || settings.at_least_once;
    add("read-back", kEventually, {has_stubs ? "verify-with-stubs" : "verify", each, within},
        requests);
  }
  const auto add_check = [&](const char* key, const char* name, CommandLine stubs,
                             const char* most) {
    if (!stubs) return;
    require_identifier(key);
    add(name, kEventually,
        {"check", within, in_milliseconds(std::max(settings.linger, 1_ms)), most,
         std::string(name_of(settings.batches)), std::string(name_of(settings.key_conflicts)),
         fmt::format("{}", fmt::join(settings.identifier_field.words(), "\n")),
         fmt::format("{}", fmt::join(settings.idempotency_key.words(), "\n"))},
        stub_words(keys.nearest(key), stubs, scenario));
  };
  add_check("exactly_once", "exactly-once", settings.exactly_once, "1");
  add_check("at_least_once", "at-least-once", settings.at_least_once, "0");

  for (TestTemplate& commands : suite.templates) {
    // The user's `first_` command replaces ours, unless that has a session to prepare.
    const bool is_replaced = std::ranges::count(commands, kFirst, &TestCommand::kind) > 0 &&
                             !settings.setup && !settings.login;
    commands.insert(commands.begin(), added.begin() + (is_replaced ? 1 : 0), added.end());
  }
  suite.timeout = 120_s + settings.within + settings.linger + longest_time(all, timeout) * 4;
  if (settings.verify) suite.timeout += 3'600_s;  // It takes time for each identifier.
  if (!scenario.promise.recovery_time) suite.patience = settings.within;
  std::erase_if(all, [](const auto& r) { return r.stage != conversation::Stage::kRound; });
  config.timeout = longest_time(all, timeout);  // An operation is a whole round.
  if (keys.node().find("think_time") == nullptr) config.think = 400_ms;
}

constinit const Workload kHttpWorkload = {
    .name = "http",
    .about =
        "HTTP requests with fresh identifiers test an application, without a test program. They "
        "must succeed before and after the faults. Each identifier that was accepted can be "
        "read back, or required to reach a service with `like: stub`.",
    .service = "commands",
    .functions = kHttpFunctions,
    .replies = {},
    .checks = {},
    .listable = true,
    .lasting_keys = kLastingHttpKeys,
    .examples = kHttpExamples,
    .complaint = command_complaint,
    .fields = kHttpFields,
    .asks_once = true,
    .parameters = kParametersOf<HttpSettings>,
    .runs_commands = true,
};

}  // namespace seedbed::servers
