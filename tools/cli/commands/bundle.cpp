// seedbed bundle SCENARIO --seed N -o DIR: writes a folder to attach to a bug report.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

#include "sim/base/known_secrets.h"
#include "sim/host/process.h"
#include "sim/programs/servers/checks/run_secrets.h"
#include "sim/programs/servers/checks/single_test.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/report/masking.h"
#include "sim/run/result.h"
#include "tools/cli/commands/bundle_contents.h"
#include "tools/cli/commands/bundle_variables.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/syscall_logs.h"

namespace seedbed::cli {

namespace {

namespace fs = std::filesystem;

struct BundleOptions {
  ScenarioOptions scenario;
  std::string out;
};

std::string contents_of(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

void replace_each(std::string& text, const std::string& old, std::string_view with) {
  if (old.size() < 2) return;
  for (std::size_t at = 0; (at = text.find(old, at)) != text.npos; at += with.size()) {
    text.replace(at, old.size(), with);
  }
}

fs::path common_folder(fs::path folder, const std::set<fs::path>& files) {
  for (const fs::path& file : files) {
    while (*file.lexically_relative(folder).begin() == "..") folder = folder.parent_path();
  }
  return folder;
}

class Bundler {
 public:
  Bundler(const BundleOptions& options, Reproduction reproduction, const Scenario& origin)
      : options_(options),
        reproduction_(std::move(reproduction)),
        origin_(origin),
        source_(fs::canonical(folder_of(origin.file))),
        target_(fs::absolute(options.out).lexically_normal()) {}

  void write(const Run& run, const UsedFiles& used, const Violation& violation,
             const std::string& images) {
    received_ = servers::secrets_of(run);
    top_ = common_folder(source_, used.scripts);
    for (const fs::path& folder : used.folders) {
      const fs::path inside = folder.lexically_relative(top_);
      if (*inside.begin() != "..")
        Outputs().open("--out", target_ / "test" / inside, FileKind::kFolder).create_folder();
    }
    for (const fs::path& file : used.scripts) {
      const fs::path copy = "test" / file.lexically_relative(top_);
      const std::string contents = contents_of(file);
      if (variables_.lend_if_secret(file, contents, target_, copy)) continue;
      add_input(copy, contents);
      fs::permissions(target_ / copy, fs::status(file).permissions() | fs::perms::owner_write);
    }
    const std::string scenario = add_scenario_file();
    // The results come from the folder itself, which proves that it is complete.
    fs::current_path(target_);
    setenv("SEEDBED_CALLED", "seedbed", 1);
    export_needed_variables();
    const std::string result =
        output_of({"run", scenario, "--logs", "logs", "--report", "report.html"});
    const std::string why = output_of({"why", scenario});
    if (!why.starts_with(violation.check + " at ")) {
      throw std::runtime_error(fmt::format("{}: the copy does not fail `{}`; its run says:\n{}",
                                           options_.out, violation.check, result));
    }
    add("result.txt", without_host(shareable(result)));
    add("why.txt", without_host(shareable(why)));
    for (const fs::directory_entry& log : fs::directory_iterator("logs")) {
      // A core file holds the whole memory of a process, which may have secrets in any form.
      if (log.path().extension() == ".core") fs::remove(log.path());
      else rewrite(log.path(), FileKind::kNodeLog, shareable(contents_of(log.path())));
    }
    rewrite("report.html", FileKind::kReport, contents_of("report.html"));
    add("README.md", without_host(readme(scenario, violation,
                                         note_on_credentials() + "\n" + images +
                                             table_of_programs(used.programs) +
                                             list_of_libraries(used.libraries))));
    print_wrapped(stderr, note_on_credentials());
    fmt::print(result_stream(), "{}: {} fails in {}, with {}\nreplay: cd {} && seedbed run {}\n",
               options_.out, violation.check, scenario, count_of(used.scripts.size(), "file"),
               shell_quoted(options_.out), shell_quoted(scenario));
  }

 private:
  void add(const fs::path& name, const std::string& text) const {
    Outputs outputs;
    outputs.open("--out", (target_ / name).parent_path(), FileKind::kFolder).create_folder();
    Outputs().open("--out", target_ / name, FileKind::kNew).write(text);
  }
  /// The replay needs its inputs as they are.
  void add_input(const fs::path& name, const std::string& text) {
    add(name, text);
    if (text.contains('\0')) return;
    if (!detail::credentials_in(text).empty() ||
        detail::without_secrets(received_.masked(text)) != text)
      with_credentials_.insert(name.lexically_normal());
  }
  std::string note_on_credentials() const {
    const std::string files =
        with_credentials_.empty()
            ? "Seedbed recognises no credential in them"
            : fmt::format("these seem to hold credentials: {}", fmt::join(with_credentials_, ", "));
    return fmt::format(
        "The replay needs the files in test/ unmasked, and {}. In the other files, {}.\n{}", files,
        host::kMaskingNotice, variables_.instructions());
  }
  std::string shareable(const std::string& text) const {
    return host::Masker(received_).text(text);
  }
  void rewrite(const fs::path& file, FileKind kind, const std::string& text) const {
    const std::string cleaned = without_host(text);
    if (cleaned != contents_of(file)) Outputs().open("--out", file, kind).write(cleaned);
  }

  std::string without_host(std::string text) const {
    replace_each(text, (target_ / "").string(), "");
    replace_each(text, home_folder() + '/', "~/");
    return text;
  }

  /// Programs see any user's home under one constant name.
  void make_portable(YamlNode& node, bool is_variable = false) const {
    if (top_ != top_.root_path())
      replace_each(node.text, top_.string() + '/',
                   (top_.lexically_relative(source_) / "").string());
    if (is_variable) {
      replace_each(node.text, home_folder() + '/', std::string(tracer::kCallersHome) + '/');
    }
    for (YamlNode& child : node.children) make_portable(child, node.key == "env");
  }

  /// It keeps its place among the scripts.
  std::string add_scenario_file() {
    Reproduction r = reproduction_;
    move_to(source_ / "scenario.yaml", origin_, r);
    r.root = without(without(std::move(r.root), "swarm"), "expect");
    make_portable(r.root);
    const fs::path name =
        ("test" / source_.lexically_relative(top_) / fs::path(origin_.file).filename())
            .lexically_normal();
    add_input(name, document_of(r));
    return name;
  }

  static std::string output_of(const std::vector<std::string>& arguments) {
    ChildProcess child(arguments);
    std::string text;
    for (std::string line; child.read_line(line);) text += line + '\n';
    child.wait();
    return text;
  }

  std::string readme(const std::string& scenario, const Violation& violation,
                     const std::string& programs) const {
    std::string message = "    " + shown(violation.message);
    replace_each(message, "\n", "\n    ");
    return fmt::format(R"(# {} fails `{}`

{}

Seedbed {} ran the programs below, unmodified, on a simulated network, disk and clock. To repeat the
run, install the same programs, and run this command in this folder:

    seedbed run {}

With other binaries, or on another type of machine, this seed may pass. `seedbed sweep` then tries
further seeds with the same faults.

| File | Contents |
|---|---|
| `why.txt` | The faults that the failure needs, with the operations and log lines around them |
| `result.txt` | All faults and checks |
| `report.html` | The same as charts and a timeline |
| `logs/` | The log of each node, with simulated times |
| `test/` | The scenario, and the files that its programs read |

{})",
                       origin_.name, violation.check, message, kVersion, shell_quoted(scenario),
                       programs);
  }

  const BundleOptions& options_;
  Reproduction reproduction_;
  const Scenario& origin_;
  fs::path source_, target_;  // The folder of the scenario, and the new one.
  fs::path top_;              // It holds the scenario and all of its files.
  detail::Secrets received_;
  BundleVariables variables_;
  std::set<std::string> with_credentials_;
};

int bundle(const BundleOptions& options) {
  if (options.scenario.file == "-") throw BadInput("bundle needs the scenario as a file");
  Outputs().open("--out", options.out, FileKind::kEmptyFolder);
  const Reproduction reproduction = reproduction_of(options.scenario);
  const std::shared_ptr<const Scenario> origin = scenario_of(reproduction);
  if (origin == nullptr) throw std::runtime_error("cannot reload the scenario");
  require_programs(*origin, "bundle", "failures `shrink -o` writes as one file");
  return exit_code_or_throw(run_within_limits(options.scenario, [&](Workplace& place, bool) {
    Run& run = place.begin(origin);
    const UsedFiles used = files_used_by(run);
    const Result result = judge(run);
    const std::optional<Violation>& violation = result.first_violation;
    if (violation && violation->check == servers::kTestCheck) {
      throw BadInput(
          "a test has no bundle, because it uses the host's files; report the output of `why`, "
          "and the command `seedbed test` that fails");
    }
    if (!violation)
      throw BadInput(
          fmt::format("seed {} does not fail, so there is nothing to report", reproduction.seed));
    Bundler(options, reproduction, *origin)
        .write(run, used, *violation, table_of_images(result.servers));
    return kAsExpected;
  }));
}

}  // namespace

void add_bundle_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "bundle", "Write a failure of real programs as a folder for a bug report",
                  bundle, exit_code);
  add_scenario(*command, options.scenario, true);
  command->add_option("--out,-o", options.out, "new or empty folder to write")
      ->type_name("DIR")
      ->required();
}

}  // namespace seedbed::cli
