#include "sim/servers/spec/http_workload.h"

#include <fmt/format.h>

#include <sstream>

#include "sim/base/text.h"
#include "sim/external/machine/host_paths.h"
#include "sim/protocol/word_list.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/yaml/units.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/traffic/paths.h"
#include "sim/servers/traffic/traffic.h"

namespace seedbed::detail {

namespace {

using Texts = std::vector<std::string>;

enum class Batches : std::uint8_t { kDetect, kAlways, kNever };
constexpr std::string_view name_of(Batches batches) {
  if (batches == Batches::kDetect) return "detect";
  return batches == Batches::kAlways ? "always" : "never";
}

struct HttpSettings {
  CommandLine requests, exactly_once, at_least_once, idempotent, serializable;
  TextMap headers;
  Duration within = 60_s, linger = 10_s;
  Batches batches = Batches::kDetect;

  constexpr void parameters(auto& p) {
    declare_words(p, "requests", requests, WordList::kTexts,
                  "requests of the form METHOD URL BODY, which are sent in turn with a fresh {id} "
                  "or {uuid}");
    p("headers", headers, "headers of every request");
    declare_words(p, "exactly_once", exactly_once, WordList::kTexts,
                  "stubs that each accepted identifier must reach once, with an optional route: "
                  "payments POST /charges");
    declare_words(p, "at_least_once", at_least_once, WordList::kTexts,
                  "stubs that each accepted identifier must reach, in the same form");
    p("within", within, "time that the first and the last request, and then the arrivals, may take",
      1_ms, 3'600_s, kNotDrawn);
    p("linger", linger, "time for which `exactly_once` then waits for duplicates", Duration{},
      3'600_s, kNotDrawn);
    p("batches", batches,
      "whether a request to a stub that repeats an identifier delivers it several times; with "
      "`detect`, a body that leaves this open makes `exactly-once` unknown",
      Batches::kDetect, Batches::kNever, kNotDrawn);
    declare_words(p, "idempotent", idempotent, WordList::kTexts,
                  "routes of `requests` that take effect once even if they are sent twice, which a "
                  "swarm then does: POST /orders/{id}");
    declare_words(p, "serializable", serializable, WordList::kTexts,
                  "routes of `requests`, or `all`, of which any two that overlap must have the "
                  "outcome of a serial order");
  }
};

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

std::string header_lines(const Cursor& at, TextMap given, const std::string& authority,
                         const std::string& body) {
  std::map<std::string, std::string> lines = {{"host", "Host: " + authority},
                                              {"connection", "Connection: close"}};
  if (!body.empty()) {
    lines["content-type"] = body.starts_with('{') || body.starts_with('[')
                                ? "Content-Type: application/json"
                                : "Content-Type: application/x-www-form-urlencoded";
  }
  for (const auto& [name, value] : given.entries()) {
    const std::string line = fmt::format("{}: {}", name, value), key = with_case(name, 'A', 'a');
    if (line.find_first_of("\r\n") != line.npos || name.find_first_of(" :") != name.npos ||
        list_contains("content-length, transfer-encoding", key))
      at.error(in_quotes(line) + " cannot be sent as a header");
    lines[key] = line;
  }
  std::string text;
  for (const auto& [key, line] : lines) text += line + "\r\n";
  return text;
}

/// Returns why text that was pasted from another tool would not be sent as it is meant, or "".
std::string complaint_about(const std::string& url, std::string_view body, bool has_content_type) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz_-";
  if (body.starts_with("HTTP/")) return "expected no HTTP version after the URL";
  if (url.find('#') != url.npos) return "a fragment is never sent; write %23 for a '#'";
  if (body.size() > 1 && body.starts_with('\'') && body.ends_with('\''))
    return "expected the body without a shell's quotes";
  const std::string lower = with_case(std::string(body), 'A', 'a');
  const std::size_t end = std::min(lower.find_first_not_of(kLetters), lower.size());
  if (body.starts_with('-') && body.substr(end).starts_with(' ') && end > 1 &&
      lower[end - 1] != '-')
    return "expected the body, without the options of curl";
  const bool is_header =
      !has_content_type || lower.starts_with("content-") || lower.starts_with("authorization");
  if (end > 0 && body.substr(end).starts_with(": ") && is_header)
    return "expected the body; headers belong under `workload.headers`";
  const std::string text = url + " " + std::string(body), small = with_case(text, 'A', 'a');
  for (std::size_t at = text.find('{'); at != text.npos; at = text.find('{', at + 1)) {
    const std::size_t close = small.find_first_not_of(kLetters, at + 1);
    if (close == text.npos || close == at + 1 || text[close] != '}') continue;
    const std::string name = text.substr(at, close + 1 - at);
    const bool is_wrapped =
        at > 0 && (text[at - 1] == '$' || (text[at - 1] == '{' && text[close + 1] == '}'));
    // In a body or a query, other words in braces may be GraphQL.
    const bool is_placeholder = at < std::min(url.find('?'), url.size()) || text[at - 1] == '"' ||
                                text[at - 1] == '=' || small.compare(close - 3, 3, "_id") == 0 ||
                                list_contains("{ID}, {Id}, {UUID}", name);
    if (is_wrapped || (is_placeholder && name != "{id}" && name != "{uuid}"))
      return "the only placeholders are {id} and {uuid}, with single braces";
  }
  if (url.find("/:") != url.npos) return "the only placeholders are {id} and {uuid}";
  return "";
}

/// Returns the host, port, head and body of each request, and adds it to the suite's round.
Texts request_words(const Cursor& keys, const HttpSettings& settings, const Scenario& scenario,
                    TestSuite& suite) {
  const bool has_content_type = std::ranges::any_of(settings.headers.entries(), [](const auto& h) {
    return with_case(std::string(h.first), 'A', 'a') == "content-type";
  });
  Texts words;
  for (const std::string& text : settings.requests.words()) {
    const Cursor at = entry_of(keys.nearest("requests"), words.size() / 4);
    std::istringstream in(text);
    std::string method, url, body;
    std::getline(in >> method >> url >> std::ws, body, '\0');
    if (with_case(url, 'A', 'a').starts_with("http://")) url.erase(0, 7);
    const std::size_t slash = std::min(url.find_first_of("/?"), url.size());
    const std::string authority = url.substr(0, slash);
    const std::size_t colon = authority.find(':');
    const std::string host = authority.substr(0, colon),
                      port = colon == url.npos ? "80" : authority.substr(colon + 1);
    const std::string path = url.substr(slash, url.find('?') - slash);
    suite.round.push_back({with_case(method, 'a', 'A') + " " + (path.empty() ? "/" : path),
                           servers_named(scenario, host)});
    if (url.starts_with("https://")) {
      at.error("expected http://, because the workload has no TLS");
    } else if (host.empty() || !parse_integer(port, 1, 65'535).value) {
      at.error("expected a request such as POST http://api:8080/orders/{id}");
    } else if (suite.round.back().servers.empty() &&
               host.find_first_not_of("0123456789.") != host.npos) {
      at.error(in_quotes(host) + " is not the name of a service or an instance");
    } else if (const auto wrong = complaint_about(url, body, has_content_type); !wrong.empty()) {
      at.error(wrong);
    } else if (suite.round.back().route.starts_with("GET ") && !body.empty() &&
               body.find_first_of("{[=") == body.npos && !has_content_type) {
      at.error("a URL ends at a space; write %20 for one");
    }
    const std::string head =
        fmt::format("{} {}{} HTTP/1.1\r\n{}", with_case(method, 'a', 'A'),
                    url[slash] == '/' ? "" : "/", url.substr(slash),
                    header_lines(keys.nearest("headers"), settings.headers, authority, body));
    for (const char* name : {"{id}", "{uuid}"})
      suite.round.back().has_identifier |= (head + body).find(name) != head.npos;
    words.insert(words.end(), {host, port, head, body});
  }
  return words;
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
    if (stub == nullptr || stub->like != "stub" || stub->count != 1)
      at.error(in_quotes(name) + " is not a service with `like: stub` and one instance");
    if (path.ends_with("/*")) path.pop_back();
    if (!rest.empty() || method.starts_with('/') || (!path.empty() && !path.starts_with('/')))
      at.error("expected a stub, a method and a path: payments POST /charges");
    words.insert(words.end(),
                 {name, with_case(method, 'a', 'A') + (path.empty() ? "" : " " + path)});
  }
  return words;
}

void mark_requests(const Cursor& list, const Texts& routes, bool TestSuite::Request::*mark,
                   TestSuite& suite) {
  for (std::size_t i = 0; i < routes.size(); ++i) {
    bool is_known = false;
    for (TestSuite::Request& request : suite.round) {
      if (with_case(routes[i], 'A', 'a') == "all" || has_route(request, routes[i]))
        is_known = request.*mark = true;
    }
    if (is_known || suite.round.empty()) continue;
    entry_of(list, i).error(fmt::format("expected a route of `requests`, such as {}; got {}",
                                        suite.round.front().route, in_quotes(routes[i])));
  }
}

constexpr std::string_view kHttpFunctions[] = {kRunFunction}, kHttpExamples[] = {"request"};
constexpr std::string_view kLastingHttpKeys[] = {
    "folder", "requests", "headers", "exactly_once", "at_least_once",
    "within", "linger",   "batches", "idempotent",   "serializable"};
constexpr WorkloadField kHttpFields[] = {kSuiteFolderField};

}  // namespace

bool has_route(const TestSuite::Request& request, std::string_view pattern) {
  std::string route = request.route;
  for (const std::string_view name : {"{id}", "{uuid}"}) {
    while (route.find(name) != route.npos) route.replace(route.find(name), name.size(), "*");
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
      const bool can_share = a.has_identifier && b.has_identifier;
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
  const Texts requests = request_words(keys, settings, scenario, suite);
  if (requests.empty()) keys.missing("requests", "such as POST http://api:8080/orders/{id}");
  mark_requests(keys.nearest("idempotent"), settings.idempotent.words(),
                &TestSuite::Request::is_idempotent, suite);
  mark_requests(keys.nearest("serializable"), settings.serializable.words(),
                &TestSuite::Request::is_serializable, suite);
  suite.audits_rounds = config.suite_folder || settings.exactly_once || settings.at_least_once;
  const Duration timeout = keys.node().find("timeout") != nullptr ? config.timeout : 5_s;
  TestTemplate added;
  const auto add = [&](const char* name, TestCommand::Kind kind, Texts words, const Texts& more) {
    words.insert(words.begin(), external::kHttpProgram);
    words.insert(words.end(), more.begin(), more.end());
    added.push_back({name, kind, std::move(words), /*is_built_in=*/true});
  };
  const std::string each = in_milliseconds(timeout), within = in_milliseconds(settings.within);
  add("first-request", kFirst, {"send", each, within}, requests);
  add("request", kParallelDriver, {"round", each}, requests);
  add("last-request", kEventually, {"send", each, within}, requests);
  const auto add_check = [&](const char* key, const char* name, CommandLine stubs,
                             const char* most) {
    if (!stubs) return;
    if (std::ranges::none_of(suite.round, &TestSuite::Request::has_identifier))
      keys.nearest(key).key_error("requires {id} or {uuid} in a request");
    add(name, kEventually,
        {"check", within, in_milliseconds(std::max(settings.linger, 1_ms)), most,
         std::string(name_of(settings.batches))},
        stub_words(keys.nearest(key), stubs, scenario));
  };
  add_check("exactly_once", "exactly-once", settings.exactly_once, "1");
  add_check("at_least_once", "at-least-once", settings.at_least_once, "0");

  for (TestTemplate& commands : suite.templates) {
    // A run has only one `first_` command, and the user's may prepare the requests.
    const bool has_first = std::ranges::count(commands, kFirst, &TestCommand::kind) > 0;
    commands.insert(commands.begin(), added.begin() + (has_first ? 1 : 0), added.end());
  }
  suite.timeout = 120_s + settings.within + settings.linger + timeout * std::ssize(requests);
  if (!scenario.promise.recovery_time) suite.patience = settings.within;
  config.timeout = timeout * std::ssize(suite.round);  // An operation is a whole round.
  if (keys.node().find("think") == nullptr) config.think = 400_ms;
}

constinit const Workload kHttpWorkload = {
    .name = "http",
    .about =
        "HTTP requests with fresh identifiers test an application, without a test program. They "
        "must succeed before and after the faults. Each identifier that was accepted can be "
        "required to reach a service with `like: stub`.",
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

}  // namespace seedbed::detail
