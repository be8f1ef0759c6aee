#include "tools/cli/commands/new_requests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/list_text.h"
#include "sim/base/url.h"
#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/drafts/draft.h"

namespace seedbed::cli {

namespace {

std::string authority_in(const std::string& url) { return std::string(split_url(url).authority); }

/// It prefers the source's own port, and avoids those of databases and queues.
std::string likely_origin(const std::string& url,
                          const std::set<std::pair<std::string, int>>& ports) {
  const std::string authority = authority_in(url);
  const std::string port =
      authority.contains(':') ? authority.substr(authority.rfind(':') + 1) : "8080";
  if (ports.empty()) return "http://app:" + port;
  const auto best = std::ranges::min(ports, {}, [&](const auto& entry) {
    const std::string own = std::to_string(entry.second);
    return std::pair(
        own != port,
        list_contains("22, 25, 1025, 2379, 3306, 4222, 5432, 5672, 6379, 9092, 11211, 27017", own));
  });
  return fmt::format("http://{}:{}", best.first, best.second);
}

/// Adds the files of requests, and returns the keys that name them.
std::string add_request_files(const drafts::Draft& draft, const std::filesystem::path& folder,
                              std::vector<NewFile>& files) {
  std::string keys;
  for (const auto& [key, entries] : {std::pair{"setup", &draft.setup},
                                     {"login", &draft.login},
                                     {"requests", &draft.requests},
                                     {"verify", &draft.verify},
                                     {"other-pairs", &draft.others}}) {
    if (entries->empty()) continue;
    NewFile& file = files.emplace_back(NewFile{std::string(key) + ".hurl", ""});
    if (entries == &draft.others)
      file.text =
          "# To test a pair, move its first request to requests.hurl, and its second to "
          "verify.hurl.\n";
    else
      keys += fmt::format("\n  {}: {}", key,
                          text_to_line((folder / file.path).lexically_normal().string()));
    for (const drafts::Entry& entry : *entries)
      file.text += (file.text.empty() ? "" : "\n") + entry.text();
  }
  return keys;
}

/// A refused request has no captures.
bool can_check_refusals(const drafts::Draft& draft) {
  return std::ranges::any_of(draft.verify, [&](const drafts::Entry& read) {
    return std::ranges::none_of(draft.requests, [text = read.text()](const drafts::Entry& write) {
      return std::ranges::any_of(write.captures, [&](const auto& capture) {
        return text.contains("{{" + capture.first + "}}");
      });
    });
  });
}

/// Returns the keys that say what the application means, so that no verdict has to guess that.
std::string proposed_keys(const drafts::Draft& draft, const std::string& base, std::string& notes) {
  const auto path_of = [&](const drafts::Entry& entry) {
    const auto is_variable = [](std::string_view segment) { return segment.contains("{{"); };
    return traffic::with_wildcards(std::string(traffic::path_in(base)) + entry.target, is_variable);
  };
  std::string keys;
  std::set<std::string> pages;
  for (const drafts::Entry& entry : draft.login) {
    const std::string page = path_of(entry);
    if (page.size() > 1 && !page.contains('*') && !draft.redirects.contains(page))
      pages.insert(text_to_line(page));
  }
  if (!pages.empty())
    keys += fmt::format("\n  logged_out: [{}]    # GUESS: a redirect there ends the session.",
                        fmt::join(pages, ", "));
  else if (!draft.login.empty())
    keys +=
        "\n  # logged_out: body contains \"Please sign in\"    # If an ended session gets no 401.";
  const auto write = std::ranges::find_if(draft.requests, [](const drafts::Entry& entry) {
    const std::string text = entry.text();
    return entry.method != "GET" && (text.contains("{id}") || text.contains("{uuid}"));
  });
  if (write != draft.requests.end() && can_check_refusals(draft)) {
    keys += fmt::format("\n  refusable: {}    # GUESS: after a 4xx, it has had no effect.",
                        text_to_line(write->method + " " + path_of(*write)));
  } else if (!draft.verify.empty()) {
    keys +=
        "\n  refusable: none    # Remove this once a request of `verify` finds an item by {id}.";
    notes += "  Refused requests are not checked; see `workload.refusable`.\n";
  }
  return keys +
         "\n  standbys: none    # GUESS: every instance of a service must serve."
         "\n  # To count the calls to an outside API, add a stub for it, and these keys:"
         "\n  # exactly_once: payments POST /charges"
         "\n  # identifier_field: order"
         "\n  # idempotency_key: Idempotency-Key";
}

}  // namespace

std::string fill_in_requests(const RequestOptions& options, const std::filesystem::path& folder,
                             const std::set<std::pair<std::string, int>>& ports,
                             std::vector<NewFile>& files) {
  const drafts::Draft draft = drafts::draft_from(options.from);
  std::string base = options.url.empty() ? likely_origin(draft.url, ports) : options.url;
  if (!base.contains("://")) base.insert(0, "http://");
  if (traffic::path_in(base).empty()) base += traffic::path_in(draft.url);
  if (base.ends_with('/')) base.pop_back();
  const std::string authority = authority_in(base),
                    service = authority.substr(0, authority.find(':'));
  if (list_contains("localhost, 127.0.0.1", service))
    throw host::BadInput("--url: expected the name of a service, as in http://app:8080");

  std::erase_if(files, [](const NewFile& file) { return file.path != "scenario.yaml"; });
  std::string workload = "workload:\n  kind: http" + add_request_files(draft, folder, files), notes;
  workload += proposed_keys(draft, base, notes);
  workload += fmt::format("\n  variables:\n    base: {}{}", text_to_line(base),
                          options.url.empty() ? "    # GUESS" : "");
  if (options.url.empty())
    notes += fmt::format("  The address {} is a guess; see `workload.variables.base`.\n", base);
  for (const std::string& note : draft.notes) notes += "  " + note + "\n";
  for (const auto& [name, what] : draft.unfilled) {
    workload += fmt::format("\n    {}: {}", name, conversation::kUnfilled);
    notes += fmt::format("  Fill in `workload.variables.{}`: {}.\n", name, what);
  }
  std::string& text = files[0].text;
  const auto replace_line = [&](const char* start, const std::string& line) {
    const std::size_t at = text.find(start) + 1;
    text.replace(at, text.find('\n', at) - at, line);
  };
  replace_line("\nworkload:", workload);
  replace_line("\nabout:", draft.verify.empty()
                               ? "about: The requests succeed again after crashes."
                               : "about: What was accepted is still there after crashes.");
  if (!text.contains("@groups@")) return notes;
  if (options.command.empty())
    notes += "  Fill in the `command` that starts the application, or its `image`.\n";
  const std::string command =
      options.command.empty()
          ? fmt::format("echo {} the command that starts the application; exit 1",
                        conversation::kUnfilled)
          : options.command;
  replace_line("\ngroups:", fmt::format("groups:\n  - name: {}\n    command: {}",
                                        text_to_line(service), text_to_line(command)));
  return notes;
}

}  // namespace seedbed::cli
