// seedbed new protocol, new design and new library: create a starter protocol, as a separate
// project or in Seedbed's tree, a design on a stock service, or a project that tests an existing
// library.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/base/os/platform.h"
#include "sim/host/version.h"
#include "sim/protocol/protocol.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/commands/new_files.h"
#include "tools/cli/commands/new_jobs.h"
#include "tools/cli/common/build_id.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct NewProtocolOptions {
  std::string name;
  std::string folder;  // "": Seedbed's tree, if this is in it; else one of the protocol's name
  ArchiveOptions archive;
};

namespace fs = std::filesystem;

constexpr bool is_lower(char c) { return c >= 'a' && c <= 'z'; }

/// Targets, keywords of target_link_libraries, and libraries that every program is linked to.
constexpr std::string_view kCMakeNames =
    " all c clean debug depend dl edit_cache general help install list_install_components m "
    "optimized package package_source preinstall pthread rebuild_cache seedbed test ";

/// Names that cannot be used for a namespace nested in Seedbed's.
constexpr std::string_view kCppNames =
    " alignas alignof and and_eq asm auto bitand bitor bool break case catch char char8_t char16_t "
    "char32_t class co_await co_return co_yield compl concept const const_cast consteval constexpr "
    "constinit continue decltype default delete do double dynamic_cast else enum explicit export "
    "extern false float fmt for friend goto if inline int long mutable namespace new noexcept not "
    "not_eq nullptr operator or or_eq private protected public register reinterpret_cast requires "
    "return short signed sizeof static static_assert static_cast std struct switch template this "
    "thread_local throw true try typedef typeid typename union unsigned using virtual void "
    "volatile wchar_t while xor xor_eq ";

bool is_among(std::string_view names, const std::string& name) {
  return names.contains(" " + name + " ");
}

/// The name must be valid as a namespace, a file name and a CMake target.
void check_name(std::string_view kind, const std::string& name) {
  const auto fits = [](char c) { return is_lower(c) || (c >= '0' && c <= '9') || c == '_'; };
  if (name.empty() || !is_lower(name[0]) || !std::all_of(name.begin(), name.end(), fits)) {
    throw BadInput(
        fmt::format("new {}: invalid name '{}': use a-z, 0-9 and _, starting with a letter, "
                    "such as my_lock",
                    kind, shown(name)));
  }
  if (is_among(kCMakeNames, name) || name.starts_with("seedbed_")) {
    throw BadInput(fmt::format("new {}: the name '{}' is reserved in CMake", kind, name));
  }
  if (find_protocol(name) != nullptr) {
    throw BadInput(fmt::format("new {}: a protocol named '{}' already exists", kind, name));
  }
}

/// Converts "my_lock" to "MyLock".
std::string title_of(const std::string& name) {
  std::string title;
  bool begins = true;
  for (const char c : name) {
    if (c != '_') title += begins && is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
    begins = c == '_';
  }
  return title;
}

std::string replaced(std::string text, std::string_view what, std::string_view by) {
  for (std::size_t at = 0; (at = text.find(what, at)) != text.npos; at += by.size()) {
    text.replace(at, what.size(), by);
  }
  return text;
}

/// Returns the templates with their protocol name, relay, replaced by `name`.
std::vector<NewFile> files_of(std::string_view folder, const std::string& name) {
  std::vector<NewFile> files = templates_in(folder);
  for (NewFile& file : files) {
    file.path = replaced(file.path.string(), "relay", name);
    if (file.path.extension() == ".yaml" && text_to_line(name) != name) {  // Such as null.
      file.text = replaced(std::move(file.text), "protocol: relay", R"(protocol: "relay")");
    }
    file.text = replaced(replaced(std::move(file.text), "relay", name), "Relay", title_of(name));
    file.text = replaced(std::move(file.text), "@version@", host::kVersion);
    file.text = replaced(std::move(file.text), "@revision@", build_id().revision);
  }
  return files;
}

/// Returns the relative path to the root of the enclosing Seedbed checkout, if there is one.
std::optional<fs::path> tree_around() {
  std::error_code none;
  const fs::path here = fs::current_path(none);
  fs::path seen;
  for (fs::path folder = here;; folder = folder.parent_path(), seen /= "..") {
    if (fs::exists(folder / "cmake/SeedbedProtocol.cmake", none)) return seen;
    if (folder == folder.parent_path()) return std::nullopt;
  }
}

/// Adds a row to the list of protocols, which is the last table of the page.
void list_on_page(const Output& page, const std::string& name) {
  std::string text = read_text_file(page.path(), std::size_t{1} << 20).text;
  const std::size_t last = text.rfind("\n| [`");
  if (last == text.npos)
    throw BadInput(fmt::format("{}: cannot find the table of protocols", page.path()));
  text.insert(text.find('\n', last + 1) + 1,
              fmt::format("| [`{0}`]({0}/README.md) | the first server holds the store; the others "
                          "forward client requests to it | `kv` |\n",
                          name));
  page.write(text);
}

std::string write_into_tree(const fs::path& root, const std::string& name) {
  if (is_among(kCppNames, name)) {
    throw BadInput(fmt::format("new protocol: '{}' cannot be used as a C++ namespace", name));
  }
  const Output page =
      Outputs().open("", (root / "protocols/README.md").string(), FileKind::kExtended);
  std::string text = write_new(root, files_of("protocol/tree/", name));
  list_on_page(page, name);
  text += fmt::format("added it to {}\n", page.path());
  return text + fmt::format(
                    "\nFrom the repository root, run the protocol and its mutant:\n"
                    "  tools/seedbed run scenarios/{0}/crashes.yaml\n"
                    "  tools/seedbed run scenarios/{0}/mutants/keeps-nothing.yaml\n\n"
                    "The tests compare the schema and every scenario's digest with golden files. "
                    "Regenerate them now and after each change, then run the tests:\n"
                    "  tools/seedbed schema > scenarios/scenario.schema.json\n"
                    "  SEEDBED_REWRITE=1 tools/test -R 'Golden.*{0}'\n"
                    "  tools/test -R {0}\n",
                    name);
}

/// `next` are further commands, in which {0} is the program and {1} its arguments for the project.
std::string write_project(const NewProtocolOptions& options, const std::vector<NewFile>& files,
                          std::string_view next) {
  const std::string& name = options.name;
  const fs::path folder = options.folder.empty() ? name : options.folder;
  // An installation, an unpacked archive and a build folder all have a CMake package below this.
  const fs::path prefix = os::program_path().parent_path().parent_path();
  const std::string program = shell_quoted(program_called());
  const std::string where = shell_quoted(folder.string());
  const auto in_folder = [&](const std::string& file) {
    return shell_quoted((folder / file).string());
  };
  const std::string with = fmt::format("{} --plugin {}", in_folder(name + ".yaml"),
                                       in_folder("build/lib" + name + ".so"));
  return write_plugin_with_jobs(folder, files, options.archive) +
         fmt::format(
             "\nBuild, test and run it:\n"
             "  cmake -S {0} -B {1} -D Seedbed_ROOT={4}\n"
             "  cmake --build {1}\n"
             "  ctest --test-dir {1}\n"
             "  {2} run {3}\n\n",
             where, in_folder("build"), program, with, shell_quoted(prefix.string())) +
         fmt::format(fmt::runtime(next), program, with);
}

constexpr std::string_view kNextForProtocol =
    "The mutant keeps-nothing has a deliberate bug. Find failing seeds with sweep, then minimize "
    "one with shrink:\n"
    "  {0} sweep {1} --mutant keeps-nothing\n"
    "  {0} shrink {1} --mutant keeps-nothing --seed 1\n";

constexpr std::string_view kNextForDesign =
    "The mutant no-id has a deliberate bug, which a swarm finds with an ideal log and with Raft:\n"
    "  {0} sweep {1} --swarm --until-failure --mutant no-id\n"
    "  {0} sweep {1} --swarm --until-failure --mutant no-id --set replication=raft\n";

constexpr std::string_view kNextForLibrary =
    "The mutant forgets-vote has a deliberate bug, which a swarm of random faults finds:\n"
    "  {0} sweep {1} --swarm --until-failure --mutant forgets-vote\n\n"
    "To test your own library, put it in place of miniraft/ in CMakeLists.txt, and call it from "
    "the adapter.\n";

}  // namespace

static int new_protocol(const NewProtocolOptions& options) {
  check_name("protocol", options.name);
  const auto root = options.folder.empty() ? tree_around() : std::nullopt;
  if (root && !options.archive.location.empty()) {
    throw BadInput("--archive: a protocol in Seedbed's own tree gets no CI job; name a folder");
  }
  const std::string& name = options.name;
  print_wrapped(result_stream(), root ? write_into_tree(*root, name)
                                      : write_project(options, files_of("protocol/project/", name),
                                                      kNextForProtocol));
  return kAsExpected;
}

/// Writes the templates of `kind`, and those of a protocol's project for which it has none.
static int new_project(std::string_view kind, const NewProtocolOptions& options,
                       std::string_view next) {
  const std::string& name = options.name;
  check_name(kind, name);
  std::vector<NewFile> files = files_of(fmt::format("{}/", kind), name);
  for (NewFile& file : files_of("protocol/project/", name)) {
    if (std::ranges::count(files, file.path, &NewFile::path) == 0) files.push_back(std::move(file));
  }
  print_wrapped(result_stream(), write_project(options, files, next));
  return kAsExpected;
}

static int new_design(const NewProtocolOptions& options) {
  return new_project("design", options, kNextForDesign);
}

static int new_library(const NewProtocolOptions& options) {
  return new_project("library", options, kNextForLibrary);
}

void add_new_protocol_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "protocol", "Create a C++ protocol with a scenario, a test and a mutant",
                  new_protocol, exit_code);
  command->add_option("name", options.name, "protocol name, such as relay")->required();
  command->add_option(
      "folder", options.folder,
      "output directory (default: ./NAME; inside a Seedbed checkout, the source tree itself)");
  add_archive_options(*command, options.archive);
  auto [design, design_options] = add_command(
      app, "design", "Create a design from components and a stock service", new_design, exit_code);
  design->add_option("name", design_options.name, "name of the design, such as ledger")->required();
  design->add_option("folder", design_options.folder, "output directory (default: ./NAME)");
  add_archive_options(*design, design_options.archive);
  auto [library, library_options] =
      add_command(app, "library", "Create an adapter that tests a C or C++ library in process",
                  new_library, exit_code);
  library->add_option("name", library_options.name, "name of the project, such as myraft")
      ->required();
  library->add_option("folder", library_options.folder, "output directory (default: ./NAME)");
  add_archive_options(*library, library_options.archive);
}

}  // namespace seedbed::cli
