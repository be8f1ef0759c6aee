#include "sim/programs/tracer/syscalls/sdk_reports.h"

#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "sim/programs/tracer/machine/python_assertions.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

void append_to_sdk_output(const Task& task, std::string_view bytes) {
  std::ofstream(sdk_output_path(task.machine().root()), std::ios::app | std::ios::binary) << bytes;
}

bool begins_with_record(const Buffers& buffers) {
  constexpr std::size_t kLongestBeginning = 48;
  std::string text = buffers.gather(0, kLongestBeginning);
  std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return text.starts_with(R"({"antithesis_assert":)") ||
         text.starts_with(R"({"antithesis_sdk":)") || text.starts_with(R"({"antithesis_setup":)");
}

/// Python opens only the cached bytecode, dir/__pycache__/name.TAG.pyc, if that is up to date.
std::string source_of(const std::filesystem::path& path) {
  if (path.extension() == ".py") return path;
  const std::string name = path.filename();
  return path.parent_path().parent_path() / (name.substr(0, name.find('.')) + ".py");
}

}  // namespace

void note_opened_for_writing(Task& task, int descriptor) {
  task.process.unwritten_report = task.file(descriptor);
}

void copy_reports(Task& task, int descriptor, const Buffers& buffers) {
  File& file = *task.file(descriptor);
  if (file.reports == Reports::kNo || buffers.size() == 0) return;
  if (file.reports == Reports::kPossibly && !begins_with_record(buffers)) return;
  if (file.reports != Reports::kRedirected) {
    file.reports = Reports::kYes;
    append_to_sdk_output(task, buffers.gather(0, buffers.size()));
  }
  // A shell opens the file, and its child writes.
  for (auto& [number, process] : task.kernel.processes()) {
    if (number == task.process.number || number == task.process.parent)
      process.unwritten_report.reset();
  }
}

bool is_line_buffered(Task& task, int descriptor) {
  const auto known = task.process.files.find(descriptor);
  return descriptor > STDERR_FILENO && known != task.process.files.end() &&
         known->second->reports >= Reports::kYes &&
         (task.flags_of(descriptor) & O_ACCMODE) == O_WRONLY;
}

bool is_installed_module(const std::string& real) {
  return real.contains("/lib/python") || real.contains("-packages/");
}

void declare_python_assertions(Task& task, const std::string& real) {
  constexpr std::uintmax_t kLargestSource = 16 << 20;
  Machine& machine = task.machine();
  if (!machine.has_network()) return;
  const std::filesystem::path program = link_of(fmt::format("/proc/{}/exe", task.id()));
  if (!program.filename().string().starts_with("python")) return;
  const std::string name = source_of(machine.seen(real)), source = machine.real(name);
  if (std::error_code missing; std::filesystem::file_size(source, missing) > kLargestSource) return;
  if (!machine.python_sources.insert(source).second) return;
  std::ifstream in(source, std::ios::binary);
  const std::string records =
      python_declarations(std::string(std::istreambuf_iterator<char>(in), {}));
  if (!records.empty()) append_to_sdk_output(task, records);
}

}  // namespace seedbed::tracer
