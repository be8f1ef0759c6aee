#include "sim/programs/tracer/proc/identity.h"

#include <fmt/format.h>

#include <cstdlib>
#include <string_view>

#include "sim/base/hash.h"
#include "sim/programs/tracer/kernel/kernel.h"

namespace seedbed::tracer::proc {

namespace {

constexpr std::string_view kDeleted = " (deleted)";

/// Replaces the number at `at`, if there is one.
template <class Translate>
void replace_number(std::string& text, std::size_t at, Translate translate) {
  char* end = nullptr;
  const std::uint64_t number = std::strtoull(&text[at], &end, 10);
  const auto digits = static_cast<std::size_t>(end - &text[at]);
  if (digits != 0) text.replace(at, digits, std::to_string(translate(number)));
}

bool is_stream(const std::string& real) {
  return real.starts_with("pipe:[") || real.starts_with("socket:[");
}

}  // namespace

std::string visible_target(const Task& task, const std::string& real) {
  Machine& machine = task.machine();
  std::string name = machine.seen(real);
  if (is_stream(real)) {
    replace_number(name, name.find('[') + 1,
                   [&](std::uint64_t inode) { return machine.stream(inode).number; });
  } else if (real.starts_with("/proc/")) {
    const auto visible = [&](std::uint64_t id) {
      const Task* const found = task.kernel.find_task(static_cast<std::int64_t>(id));
      return found == nullptr ? 0 : task.kernel.visible_id(found->number);
    };
    replace_number(name, name.find('/', 1) + 1, visible);
    if (const std::size_t at = name.find("/task/"); at != name.npos) {
      replace_number(name, name.find('/', at + 1) + 1, visible);
    }
  } else if (name.ends_with(kDeleted) && is_virtual(machine, real)) {
    name.resize(name.size() - kDeleted.size());  // A later `open` has replaced the file.
  } else if (name.ends_with(kDeleted) && name[name.rfind('/') + 1] == '#') {
    // The kernel names a file of O_TMPFILE after its inode.
    replace_number(name, name.rfind('/') + 2,
                   [&](std::uint64_t inode) { return machine.inode(inode).number; });
  }
  return name;
}

bool is_virtual(const Machine& machine, const std::string& real) {
  if (!is_below(real, machine.root())) return is_below(real, "/proc");
  const std::string inside = real.substr(machine.root().size());
  return is_below(inside, "/proc") || is_below(inside, "/sys");
}

std::uint64_t virtual_inode(const std::string& visible) {
  return visible == "/proc" || visible == "/sys" ? 1 : (hash_text(visible) >> 32) + 2;
}

std::uint64_t visible_inode(const Task& task, const std::string& real, std::uint64_t inode) {
  Machine& machine = task.machine();
  if (is_virtual(machine, real)) return virtual_inode(visible_target(task, real));
  if (machine.owns(real)) return machine.inode(inode).number;
  if (is_stream(real)) return machine.stream(inode).number;
  // The host numbers memory without a name, such as that of memfd_create, differently in each run.
  if (!real.starts_with('/') || real.ends_with(kDeleted)) return 0;
  // The numbers of the host's files differ between machines, and between copies of a project.
  return (hash_text(machine.seen(real)) >> 16) + 2;
}

}  // namespace seedbed::tracer::proc
