#include "sim/programs/tracer/stacks/unwinder.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <array>
#include <cstdio>
#include <fstream>
#include <tuple>

#include "sim/base/list_text.h"
#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/stacks/loaded_files.h"
#include "sim/programs/tracer/stacks/unwind_tables.h"

namespace seedbed::tracer {

namespace {

/// Reads a stack page by page.
class StackWords {
 public:
  explicit StackWords(pid_t thread) : thread_(thread) {}

  /// Returns 0 for an address that cannot be read.
  std::uint64_t at(std::uint64_t address) {
    const std::uint64_t start = address - address % sizeof page_;
    if (std::exchange(start_, start) != start &&
        read_memory(thread_, start, page_.data(), sizeof page_) < sizeof page_) {
      page_ = {};
    }
    return page_[(address - start) / sizeof page_[0]];
  }

 private:
  pid_t thread_;
  std::uint64_t start_ = 0;
  std::array<std::uint64_t, 512> page_ = {};
};

}  // namespace

/// An executable or a library. All processes that map it share what is known about its frames.
class Unwinder::Module {
 public:
  struct Frame {
    std::string text;
    std::optional<FrameRule> rule;
  };

  Module(std::span<char> file, std::string stem)
      : mapping_(file.data(), [size = file.size()](char* start) { munmap(start, size); }),
        symbols_({file.data(), file.size()}),
        tables_(file),
        stem_(std::move(stem)) {}

  /// Returns null for a file at which stacks end.
  static std::shared_ptr<Module> of(const std::string& path, bool enters_interpreters) {
    constexpr std::size_t kMostCached = 100;
    using Key = std::tuple<std::string, ino_t, off_t, std::int64_t, std::int64_t>;
    thread_local std::map<Key, std::shared_ptr<Module>> cache;
    if (!path.starts_with('/') || (!enters_interpreters && is_interpreter(stem_of_module(path))))
      return nullptr;
    const os::Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    struct stat its = {};
    if (fstat(*file, &its) != 0) return nullptr;
    if (cache.size() > kMostCached) cache.clear();
    auto& module = cache[{path, its.st_ino, its.st_size, its.st_ctim.tv_sec, its.st_ctim.tv_nsec}];
    if (module) return module;
    const auto size = static_cast<std::size_t>(its.st_size);
    void* const start = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE, *file, 0);
    if (start == MAP_FAILED) return nullptr;
    module =
        std::make_shared<Module>(std::span(static_cast<char*>(start), size), stem_of_module(path));
    return module;
  }

  /// `offset` is that of a return address in the file.
  const Frame& frame_at(std::uint64_t offset) {
    constexpr FrameRule kRuleOfGo = {true, 16, -16ULL};
    const auto [entry, is_new] = frames_.try_emplace(offset);
    Frame& frame = entry->second;
    if (!is_new) return frame;
    // The call itself precedes that address, and may be the last instruction of its function.
    const std::uint64_t call = symbols_.address_of(offset - 1);
    frame.rule = tables_.rule_at(call);
    if (!frame.rule && symbols_.is_go()) frame.rule = kRuleOfGo;
    if (list_contains("ld, libc, libpthread, libseedbed_chance, libuv, _socket", stem_))
      return frame;
    const Symbols::Function function =
        symbols_.function_at(call).value_or(Symbols::Function{stem_});
    frame.text = fmt::format("{}+{:#x}", function.name, call + 1 - function.start);
    return frame;
  }

  const std::string& source_at(std::uint64_t offset) {
    const auto [entry, is_new] = sources_.try_emplace(offset);
    const std::uint64_t call = symbols_.address_of(offset - 1);
    if (const auto function = is_new ? symbols_.function_at(call) : std::nullopt) {
      const std::string line = tables_.line_at(call);
      entry->second = function->name + (line.empty() ? "" : " (" + line + ")");
    }
    return entry->second;
  }

  std::string describe(std::uint64_t offset, Detail detail) {
    if (detail == Detail::kOffsets) return frame_at(offset).text;
    const std::string& source = source_at(offset);
    if (detail == Detail::kSources || source.ends_with(')')) return source;
    return source.empty() ? frame_at(offset).text : fmt::format("{} ({})", source, stem_);
  }

 private:
  std::shared_ptr<char> mapping_;
  Symbols symbols_;
  UnwindTables tables_;
  std::string stem_;
  std::map<std::uint64_t, Frame> frames_;
  std::map<std::uint64_t, std::string> sources_;
};

Unwinder::Code* Unwinder::code_at(pid_t thread, std::uint64_t address) {
  const auto find = [&] {
    const auto found = code_.upper_bound(address);
    return found != code_.end() && found->second.start <= address ? &found->second : nullptr;
  };
  if (Code* const code = find(); code != nullptr || address == 0) return code;
  code_.clear();
  std::ifstream maps(fmt::format("/proc/{}/maps", thread));
  for (std::string line; std::getline(maps, line);) {
    unsigned long start = 0, end = 0, offset = 0;
    int path = 0;
    std::sscanf(line.c_str(), "%lx-%lx %*2cx%*c %lx %*s %*u %n", &start, &end, &offset, &path);
    if (path > 0) code_[end] = {start, offset, line.substr(static_cast<std::size_t>(path))};
  }
  return find();
}

std::string Unwinder::stack_of(const Tracee& thread) {
  std::string text;
  for (const std::string& frame : frames_of(thread.id(), thread.frame_of_call()))
    text.append(" @ ").append(frame);
  return text;
}

std::vector<std::string> Unwinder::frames_of(pid_t thread, Tracee::Frame innermost) {
  return walk(thread, innermost, Detail::kOffsets);
}

std::vector<std::string> Unwinder::sources_of(pid_t thread, Tracee::Frame innermost) {
  std::vector<std::string> frames = walk(thread, innermost, Detail::kSources);
  std::erase(frames, "");
  return frames;
}

std::vector<std::string> Unwinder::places_of(pid_t thread, Tracee::Frame innermost) {
  return Unwinder().walk(thread, innermost, Detail::kPlaces);
}

std::vector<std::string> Unwinder::walk(pid_t thread, Tracee::Frame innermost, Detail detail) {
  constexpr int kMostFrames = 20;
  auto [address, stack_pointer, frame_pointer] = innermost;
  StackWords words(thread);
  std::vector<std::string> frames;
  for (int depth = 0; depth < kMostFrames; ++depth) {
    Code* const code = code_at(thread, address);
    if (code == nullptr) break;
    if (!code->path.empty())
      code->module = Module::of(std::exchange(code->path, {}), detail == Detail::kPlaces);
    if (!code->module && detail == Detail::kPlaces) frames.emplace_back("generated code");
    if (!code->module) break;
    const std::uint64_t offset = address - code->start + code->offset;
    const auto& [name, rule] = code->module->frame_at(offset);
    if (!name.empty()) frames.push_back(code->module->describe(offset, detail));
    if (!rule) break;
    const std::uint64_t end =
        (rule->uses_frame_pointer ? frame_pointer : stack_pointer) + rule->size;
    if (end <= stack_pointer) break;  // A caller's frame always lies higher.
    if (rule->saved_frame_pointer) frame_pointer = words.at(end + *rule->saved_frame_pointer);
    address = words.at(end - sizeof address);
    stack_pointer = end;
  }
  return frames;
}

}  // namespace seedbed::tracer
