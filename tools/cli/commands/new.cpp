// seedbed new node, new server and new app: create a starter program and its scenario.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <optional>

#include "sim/base/ascii.h"
#include "sim/scenario/yaml/dates.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/commands/new_compose.h"
#include "tools/cli/commands/new_files.h"
#include "tools/cli/commands/new_jobs.h"
#include "tools/cli/commands/new_like.h"
#include "tools/cli/commands/new_requests.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct NewNodeOptions {
  std::string language;
  std::string folder;  // "": node-LANGUAGE
};

struct NewServerOptions {
  std::string name;
  std::string folder;  // "": the name
  std::optional<std::string> like;
  ArchiveOptions archive = {};
  RequestOptions requests = {};
};

namespace fs = std::filesystem;

struct Language {
  std::string_view name;  // Its folder in tools/new/node.
  std::vector<std::string_view> also;
  std::string_view build;  // The build command, if it needs one.
};

const std::vector<Language>& languages() {
  static const std::vector<Language> kLanguages = {
      {"python", {"py", "python3"}, ""},
      {"go", {"golang"}, "go build node.go"},
      {"js", {"javascript", "node", "nodejs", "node.js"}, ""},
      {"java", {}, "javac Node.java && jar cfe node.jar Node *.class"},
      {"rust", {"rs"}, "rustc -O node.rs"},
      {"ruby", {"rb"}, ""},
      {"c++", {"cpp", "cxx", "cc"}, "g++ -std=c++23 -O2 -pthread node.cpp -o node"},
  };
  return kLanguages;
}

const Language& language_of(const std::string& asked) {
  const std::string name = in_lower_case(asked);
  std::string all;
  for (const Language& language : languages()) {
    const auto& also = language.also;
    if (language.name == name || std::find(also.begin(), also.end(), name) != also.end()) {
      return language;
    }
    all += fmt::format("{}{}", all.empty() ? "" : ", ", language.name);
  }
  throw BadInput(asked.empty()
                     ? fmt::format("--language: a value is required; expected one of: {}", all)
                     : fmt::format("--language: unsupported language '{}'; expected one of: {}",
                                   shown(asked), all));
}

}  // namespace

static int new_node(const NewNodeOptions& options) {
  const Language& language = language_of(options.language);
  const fs::path folder =
      options.folder.empty() ? fmt::format("node-{}", language.name) : options.folder;
  const auto files = templates_in(fmt::format("node/{}/", language.name));
  std::string text = write_new(folder, files);
  if (!language.build.empty()) {
    text += fmt::format("\nCompile it now and after each change:\n  (cd {} && {})\n",
                        shell_quoted(folder.string()), language.build);
  }
  const std::string program = shell_quoted(program_called());
  const std::string scenario = shell_quoted((folder / "node.yaml").string());
  text += fmt::format(
      "\nThe node has a deliberate bug that a single run may miss. Use a sweep to find failing "
      "seeds, and a trace to see the cause:\n"
      "  {0} run {1}\n"
      "  {0} sweep {1} --seeds 1..30\n"
      "  {0} run {1} --seed N --trace -\n\n"
      "The comment at the top of node.yaml describes the fix.\n",
      program, scenario);
  print_wrapped(result_stream(), text);
  return kAsExpected;
}

/// A certificate that is made at any time today is valid when the next day begins.
static std::string date_in_days(int days) {
  const auto then = std::chrono::system_clock::now() + std::chrono::days(days);
  return date_text(std::chrono::system_clock::to_time_t(then));
}

static int copy_server(const fs::path& folder, const std::vector<NewFile>& files,
                       const ArchiveOptions& archive) {
  const auto command = [&](std::string_view verb, std::string_view scenario) {
    return fmt::format("  {} {} {}", shell_quoted(program_called()), verb,
                       shell_quoted((folder / scenario).string()));
  };
  std::string text = write_with_jobs(folder, files, archive);
  text += fmt::format("\nThe scenario passes, or says which packages to install:\n{}\n",
                      command("run", kSafeScenario));
  if (std::ranges::any_of(files, [](const NewFile& f) { return f.path == kUnsafeScenario; })) {
    text += fmt::format("\nWith an unsafe setting, it expects a violation:\n{} --seeds 1..3\n",
                        command("sweep", kUnsafeScenario));
  }
  text += "\nTo test your own server, start it in start.sh and call it in adapter.py.\n";
  print_wrapped(result_stream(), text);
  return kAsExpected;
}

/// `kind` is the subcommand.
static fs::path folder_for(std::string_view kind, const NewServerOptions& options) {
  constexpr std::string_view kNameCharacters = "abcdefghijklmnopqrstuvwxyz0123456789_-";
  const std::string& name = options.name;
  if (name.find_first_not_of(kNameCharacters) != name.npos || name.empty() || name[0] < 'a') {
    throw BadInput(fmt::format(
        "new {}: expected a name of a-z, 0-9, _ and - that starts with a letter, got '{}'", kind,
        shown(name)));
  }
  return options.folder.empty() ? name : options.folder;
}

static std::vector<NewFile> named_templates_in(std::string_view folder, const std::string& name) {
  std::vector<NewFile> files = templates_in(folder);
  for (NewFile& file : files) {
    fill_in(file.text, "@name@", text_to_line(name));
    fill_in(file.text, "@start@", date_in_days(1));
    fill_in(file.text, "@latest@", date_in_days(7 * 366));  // It includes a year of 53 weeks.
  }
  return files;
}

static std::vector<NewFile> with_pytest_files(std::vector<NewFile> files) {
  for (NewFile& file : templates_in("suite/")) files.push_back(std::move(file));
  return files;
}

static int new_app_from(const fs::path& file, const NewServerOptions& given) {
  const fs::path folder =
      given.folder.empty() ? file.parent_path() / "seedbed" : fs::path(given.folder);
  std::vector<NewFile> files = named_templates_in("compose/", "app");
  JobNeeds needs = {.project = fs::weakly_canonical(fs::absolute(file).parent_path())};
  std::string notes = fill_in_services(file, folder, files, needs);
  if (needs.ports.empty())
    notes += "  No service declares a port. List them in tests/helper_ports.py.\n";
  print_wrapped(result_stream(),
                write_with_jobs(folder, with_pytest_files(files), given.archive, needs) +
                    (notes.empty() ? "" : "\nNotes:\n" + notes) +
                    fmt::format("\nThe starter test checks that every port accepts connections "
                                "again after the faults. Run it, and then add your own to tests/:\n"
                                "  {0} run {1}\n"
                                "  {0} sweep {1} --swarm --seeds 1..10\n",
                                shell_quoted(program_called()),
                                shell_quoted((folder / "scenario.yaml").string())));
  return kAsExpected;
}

static int new_app_with_requests(const NewServerOptions& given) {
  const auto file = given.requests.command.empty() ? find_compose_file(given.name) : std::nullopt;
  const fs::path home = file ? file->parent_path() : "";
  const bool has_name = !file && !given.name.empty();
  const fs::path folder = has_name               ? folder_for("app", given)
                          : given.folder.empty() ? home / "seedbed"
                                                 : fs::path(given.folder);
  std::vector<NewFile> files = named_templates_in("compose/", has_name ? given.name : "app");
  JobNeeds needs = {.project = fs::canonical(fs::absolute(home / "."))};
  std::string notes = file ? fill_in_services(*file, folder, files, needs) : "";
  if (file && needs.ports.empty() && given.requests.url.empty())
    throw BadInput("--url: required, because no service declares a port");
  notes += fill_in_requests(given.requests, fs::proximate(fs::absolute(folder), needs.project),
                            needs.ports, files);
  fill_in(files[0].text, "@project@",
          text_to_line(fs::proximate(needs.project, fs::absolute(folder)).string()));
  print_wrapped(result_stream(),
                write_with_jobs(folder, with_pytest_files(files), given.archive, needs) +
                    fmt::format("\nNotes:\n{2}  Each guess has a comment with GUESS.\n\n"
                                "Run the requests without faults first, and then search:\n"
                                "  {0} run {1} --set 'chaos=[]'\n"
                                "  {0} sweep {1} --swarm --budget 5min\n",
                                shell_quoted(program_called()),
                                shell_quoted((folder / "scenario.yaml").string()), notes));
  return kAsExpected;
}

static int new_app(const NewServerOptions& given) {
  if (!given.requests.from.empty()) return new_app_with_requests(given);
  for (const char* sign : {".har", "openapi.json", "swagger.json"}) {
    if (given.name.ends_with(sign))
      throw BadInput("new app: to draft requests from that file, name it with --from");
  }
  if (const auto file = find_compose_file(given.name)) return new_app_from(*file, given);
  const NewServerOptions options = {given.name.empty() ? "shop" : given.name, given.folder, {}};
  const fs::path folder = folder_for("app", options);
  const std::vector<NewFile> files = with_pytest_files(named_templates_in("app/", options.name));
  print_wrapped(
      result_stream(),
      write_with_jobs(folder, files, given.archive) +
          fmt::format("\nThe shop passes as it is, and loses an order without its outbox:\n"
                      "  {0} run {1}\n"
                      "  {0} run {1} --set with.env.OUTBOX=off\n\n"
                      "Try many seeds, with random faults:\n"
                      "  {0} sweep {1} --swarm --seeds 1..10\n\n"
                      "To test your own application, run `{0} new app` in the folder of "
                      "its Compose file.\n",
                      shell_quoted(program_called()),
                      shell_quoted((folder / "scenario.yaml").string())));
  return kAsExpected;
}

static int new_server(const NewServerOptions& options) {
  const fs::path folder = folder_for("server", options);
  if (options.like) {
    return copy_server(folder, files_like(*options.like, options.name), options.archive);
  }
  std::string text =
      write_with_jobs(folder, named_templates_in("server/", options.name), options.archive);
  text += fmt::format(
      "\nThe scenario passes as it is, and fails if the server does not sync its log:\n"
      "  {0} run {1}\n"
      "  {0} run {1} --set with.env.SYNC=never\n\n"
      "To test your own server, put it in place of server.py, and then:\n"
      "  1. In start.sh, start it as /scenario/NAME, listening on $ADDRESS.\n"
      "  2. In adapter.py, call it.\n"
      "  3. In scenario.yaml, set `mix` if it has no compare-and-set.\n\n"
      "One seed can miss a bug, so try several:\n"
      "  {0} sweep {1} --seeds 1..10\n",
      shell_quoted(program_called()), shell_quoted((folder / "scenario.yaml").string()));
  print_wrapped(result_stream(), text);
  return kAsExpected;
}

static void add_request_options(CLI::App& command, RequestOptions& options) {
  CLI::Option* const from = command.add_option(
      "--from", options.from, "draft the requests from an OpenAPI document or a HAR file");
  from->type_name("FILE");
  command.add_option("--url", options.url, "service that receives them, such as http://app:8080")
      ->needs(from);
  command.add_option("--command", options.command, "command that starts it, without Compose")
      ->needs(from);
}

void add_new_command(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("new", "Create starter files for your own system");
  command->require_subcommand(0, 1);
  command->callback([command] {
    if (command->get_subcommands().empty()) {
      throw BadInput(
          "new: expected 'seedbed new protocol NAME', 'seedbed new design NAME', "
          "'seedbed new library NAME', 'seedbed new node', 'seedbed new server NAME' or 'seedbed "
          "new app'");
    }
  });
  add_new_protocol_command(*command, exit_code);
  auto [node, options] = add_command(
      *command, "node", "Create a program that uses the Maelstrom protocol, and a scenario for it",
      new_node, exit_code);
  node->add_option("--language,-l", options.language, "python, go, js, java, rust, ruby or c++");
  node->add_option("folder", options.folder, "output directory (default: node-LANGUAGE)");
  auto [server, server_options] = add_command(
      *command, "server", "Create a start script, an adapter and a scenario for a network server",
      new_server, exit_code);
  server->add_option("name", server_options.name, "name of the system, such as mydb")->required();
  server->add_option("folder", server_options.folder, "output directory (default: the name)");
  server
      ->add_option("--like", server_options.like,
                   "copy the test of an included system, such as etcd, postgres or zookeeper")
      ->type_name("SYSTEM");
  add_archive_options(*server, server_options.archive);
  auto [application, app_options] =
      add_command(*command, "app", "Create the test of a Compose file, or an example application",
                  new_app, exit_code);
  application->add_option("name", app_options.name,
                          "Compose file or Procfile, or a name for the example (default: the "
                          "current folder's file, or else shop)");
  application->add_option("folder", app_options.folder,
                          "output directory (default: seedbed beside the file, or the name)");
  add_request_options(*application, app_options.requests);
  add_archive_options(*application, app_options.archive);
  for (const auto& [with_search, jobs] :
       {std::pair{server, &server_options.archive}, {application, &app_options.archive}}) {
    with_search->add_option("--shards", jobs->shards, "number of CI jobs that share the search")
        ->check(CLI::Range(1U, 200U));
  }
}

}  // namespace seedbed::cli
