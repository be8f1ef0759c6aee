#include "sim/programs/tracer/machine/layered_tree.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/base/os/descriptor.h"
#include "sim/base/os/errors.h"
#include "sim/programs/tracer/machine/host_files.h"

namespace seedbed::tracer {

mode_t mode_at(const std::string& real) {
  struct stat status = {};
  return lstat(real.c_str(), &status) == 0 ? status.st_mode : 0;
}

std::string parent_path_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

void copy_regular_file(const std::string& from, const std::string& to) {
  std::error_code failed;
  if (!std::filesystem::copy_file(from, to, failed)) {
    throw os::NotSimulated("needs a copy of " + from + ", which failed: " + failed.message());
  }
  chmod(to.c_str(), (mode_at(from) & ACCESSPERMS) | S_IRUSR | S_IWUSR);
}

LayeredTree::LayeredTree(std::string upper, Lower lower, OnCopy on_copy)
    : upper_(std::move(upper)), on_copy_(std::move(on_copy)), taken_{{"", std::move(lower)}} {
  std::filesystem::create_directories(upper_);
}

LayeredTree::Lower LayeredTree::lower_of(const std::string& path) const {
  if (taken_.contains(path)) return std::nullopt;
  if (const auto mounted = sources_.find(path); mounted != sources_.end()) return mounted->second;
  const auto parent = taken_.find(parent_path_of(path));
  if (parent == taken_.end() || !parent->second) return std::nullopt;
  std::string lower = *parent->second + path.substr(parent->first.size());
  return mode_at(lower) != 0 ? Lower(std::move(lower)) : std::nullopt;
}

std::string LayeredTree::locate(const std::string& path) {
  const Lower lower = lower_of(path);
  const mode_t mode = lower ? mode_at(*lower) : 0;
  if (lower && !S_ISDIR(mode) && !S_ISLNK(mode)) return *lower;
  if (lower) take(path, *lower);
  return upper_ + path;
}

void LayeredTree::note_copy(const std::string& real) const {
  if (struct stat status = {}; lstat(real.c_str(), &status) == 0) on_copy_(status.st_ino, real);
}

void LayeredTree::create_folder(const std::string& path, mode_t mode) {
  const std::string real = upper_ + path;
  std::filesystem::create_directory(real);
  chmod(real.c_str(), (mode & (ACCESSPERMS | S_ISVTX)) | S_IRWXU);
  note_copy(real);
}

void LayeredTree::take(const std::string& path, const std::string& lower) {
  const mode_t mode = mode_at(lower);
  taken_[path] = S_ISDIR(mode) ? Lower(lower) : std::nullopt;
  if (S_ISDIR(mode)) return create_folder(path, mode);
  const std::string real = upper_ + path;
  if (S_ISLNK(mode)) std::filesystem::copy_symlink(lower, real);
  if (S_ISREG(mode)) copy_regular_file(lower, real);
  note_copy(real);
}

/// A folder that moves needs all of its entries. One entry is enough to make a removal fail.
void LayeredTree::prepare(const std::string& path, PathUse::Effect effect) {
  using enum PathUse::Effect;
  if (effect == kNone) return;
  if (const Lower lower = lower_of(path)) {
    take(path, *lower);
    struct stat status = {};
    if (effect == kChange && lstat((upper_ + path).c_str(), &status) == 0 &&
        S_ISREG(status.st_mode))
      copies_[*lower] = {upper_ + path, status.st_ino};
  }
  if (effect == kChange) return;
  for (const auto& [name, lower] : lower_entries(path)) {
    prepare(std::string(path).append("/").append(name), effect == kMove ? kMove : kChange);
    if (effect == kRemove) break;
  }
}

std::map<std::string, std::string> LayeredTree::lower_entries(const std::string& folder) const {
  std::map<std::string, std::string> entries;
  const auto add = [&](const std::string& name) {
    if (Lower lower = lower_of(folder + "/" + name)) entries[name] = std::move(*lower);
  };
  const auto taken = taken_.find(folder);
  if (const Lower lower = taken != taken_.end() ? taken->second : std::nullopt) {
    std::error_code unreadable;
    for (const auto& entry : std::filesystem::directory_iterator(*lower + "/", unreadable)) {
      add(entry.path().filename());
    }
  }
  for (const auto& [target, source] : sources_) {
    if (!target.empty() && parent_path_of(target) == folder) add(target.substr(folder.size() + 1));
  }
  return entries;
}

void LayeredTree::forget(const std::string& path) {
  os::remove_tree(upper_ + path);
  std::erase_if(taken_, [&](const auto& entry) { return is_below(entry.first, path); });
}

void LayeredTree::mount(const std::string& path, const std::string& source) {
  forget(path);
  if (mode_at(source) == 0) return taken_[path] = std::nullopt, create_folder(path);
  sources_[path] = source;
  locate(path);
}

void LayeredTree::mount_text(const std::string& path, const std::string& text) {
  forget(path);
  taken_[path] = std::nullopt;
  std::ofstream(upper_ + path) << text;
  chmod((upper_ + path).c_str(), 0644);
  note_copy(upper_ + path);
}

std::vector<std::string> LayeredTree::discard_changes(const std::vector<std::string>& kept,
                                                      const WasWritten& was_written) {
  const auto stays = [&](const std::string& path) {
    return path.empty() || std::ranges::any_of(kept, [&](const std::string& top) {
             return is_below(path, top) || is_below(top, path);
           });
  };
  std::vector<std::string> changed, lost;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(
           upper_, std::filesystem::directory_options::skip_permission_denied)) {
    const std::string path = entry.path().string().substr(upper_.size());
    if (stays(path)) continue;
    if (stays(parent_path_of(path))) changed.push_back(path);
    struct stat status = {};
    if (lstat(entry.path().c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
        was_written(status.st_ino))
      lost.push_back(path);
  }
  for (const std::string& path : changed) os::remove_tree(upper_ + path);
  std::erase_if(taken_, [&](const auto& entry) { return !stays(entry.first); });
  copies_.clear();
  std::ranges::sort(lost);
  return lost;
}

}  // namespace seedbed::tracer
