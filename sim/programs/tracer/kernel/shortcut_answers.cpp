#include "sim/programs/tracer/kernel/shortcut_answers.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <atomic>
#include <cstring>

#include "sim/programs/tracer/kernel/system_info.h"
#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer::shortcuts {

namespace {

std::atomic<bool>& has_host_changed() {
  static std::atomic<bool> changed = false;
  return changed;
}

bool is_of_kernel(const std::string& path) {
  return is_below(path, "/dev") || is_below(path, "/proc") || is_below(path, "/sys");
}

}  // namespace

Answers& Answers::of(Machine& machine) {
  if (!machine.answers) machine.answers = std::make_shared<Answers>(machine);
  return *machine.answers;
}

std::string Answers::path() const { return machine_.root() + "/answers"; }

Answers* Answers::create_for(Machine& machine) {
  Answers& own = of(machine);
  if (own.page_) return &own;
  own.file_ = os::Descriptor(open(own.path().c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (posix_fallocate(*own.file_, 0, sizeof(Page)) != 0) return nullptr;
  void* const start = mmap(nullptr, kMemorySize, PROT_READ | PROT_WRITE, MAP_SHARED, *own.file_, 0);
  if (start == MAP_FAILED) return nullptr;
  own.page_.reset(static_cast<Page*>(start), [](Page* page) { munmap(page, kMemorySize); });
  struct sysinfo system = {};
  describe_memory(system);
  std::memcpy(own.page_->system, &system, sizeof system);
  kDescriptorFolder.copy(own.page_->descriptor_folder, kDescriptorFolder.size());
  return &own;
}

bool Answers::revalidate() {
  if (!page_ || has_host_changed() || machine_.host_files().has_private_paths()) return false;
  const std::uint64_t rebuilds = machine_.overlay() ? machine_.overlay()->rebuilds() : 0;
  if (std::exchange(rebuilds_, rebuilds) == rebuilds) return true;
  std::ranges::fill(page_->buckets, 0);
  used_ = sizeof(Page);
  keys_.clear();
  offsets_.clear();
  return true;
}

bool Answers::is_changed(std::string_view path) const {
  for (; path.starts_with('/'); path = path.substr(0, path.rfind('/'))) {
    if (changed_.contains(path)) return true;
  }
  return false;
}

bool Answers::is_constant_in_image(const std::string& path, const std::string& real) const {
  if (is_changed(path) || changed_folders_.contains(path) || path == "/") return false;
  if (!machine_.overlay()->is_in_own_tree(path)) return false;
  if (!machine_.owns(real)) return true;
  // A folder moves to the disk as soon as it is looked up.
  if (!machine_.is_on_disk(real)) return false;
  const mode_t mode = mode_at(real);
  return mode == 0 || S_ISDIR(mode);
}

void Answers::remember(const Task& task, const std::string& given, const std::string& real,
                       std::string_view bytes) {
  const auto& [call, a] = task.call;
  if (call != SYS_openat && call != SYS_newfstatat && call != SYS_statx) return;
  if (!(given.empty() || given.starts_with('/')) || given.contains("..")) return;
  if (!revalidate() || !real.starts_with('/') || real.ends_with(" (deleted)") ||
      is_of_kernel(given) || is_of_kernel(real) || machine_.host_files().is_allowed(real))
    return;
  const bool has_image = machine_.overlay() != nullptr;
  if (!has_image && machine_.owns(real)) return;
  const std::uint64_t key =
      key_of(call, static_cast<std::uint32_t>(a[call == SYS_newfstatat ? 3 : 2]),
             static_cast<std::uint32_t>(call == SYS_statx ? a[3] : 0),
             given.empty() ? ~hash_text(real) : hash_text(given), task.process.account.user,
             task.process.account.group);
  if (keys_.contains(key)) return;
  const std::string path = has_image ? machine_.seen(real) : "";
  if (has_image && ((!given.empty() && given != path) || !is_constant_in_image(path, real))) return;

  std::uint32_t& bucket = page_->buckets[key / 2 % kBuckets];
  const Answer answer = {key, bucket, static_cast<std::uint32_t>(bytes.size())};
  std::string record(reinterpret_cast<const char*>(&answer), sizeof answer);
  record.append(bytes).append(alignof(Answer) - bytes.size() % alignof(Answer), '\0');
  // Unlike a store into the mapping, this call can report a full disk.
  if (used_ + record.size() > kMemorySize ||
      pwrite(*file_, record.data(), record.size(), used_) != std::ssize(record))
    return;
  bucket = std::exchange(used_, used_ + static_cast<std::uint32_t>(record.size()));
  keys_.insert(key);
  if (has_image) offsets_.emplace(path, bucket);
}

/// Both bounds are inclusive.
void Answers::withdraw(const std::string& from, const std::string& to) {
  for (auto at = offsets_.lower_bound(from); at != offsets_.end() && at->first <= to;
       at = offsets_.erase(at))
    std::memset(reinterpret_cast<char*>(page_.get()) + at->second, 0, sizeof(Answer::key));
}

void Answers::forget(const std::string& real) {
  if (machine_.overlay() == nullptr) return;
  std::string path = machine_.seen(real);
  while (path.ends_with('/') || path.ends_with("/.")) path.pop_back();
  if (!path.starts_with('/') || is_changed(path)) return;
  const std::string folder = parent_path_of(path);
  withdraw(folder, folder);
  withdraw(path, path);
  withdraw(path + '/', path + char{'/' + 1});
  changed_.insert(path);
  changed_folders_.insert(folder);
}

void Answers::forget_host() { has_host_changed() = true; }

}  // namespace seedbed::tracer::shortcuts
