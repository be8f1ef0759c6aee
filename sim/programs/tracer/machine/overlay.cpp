#include "sim/programs/tracer/machine/overlay.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/os/descriptor.h"
#include "sim/base/os/errors.h"
#include "sim/programs/os/rooted_path.h"
#include "sim/programs/tracer/machine/executable.h"
#include "sim/programs/tracer/machine/host_files.h"

namespace seedbed::tracer {

Overlay::Overlay(RootOptions options, std::string upper, std::string scratch,
                 std::vector<std::string> boundaries, LayeredTree::OnCopy on_copy,
                 SharedVolumes* shared)
    : options_(std::move(options)),
      image_(options_.is_foreign() ? options_.image : ""),
      scratch_(std::move(scratch)),
      programs_(scratch_ + "/programs"),
      loop_(scratch_ + "/loop"),
      boundaries_(std::move(boundaries)),
      on_copy_(std::move(on_copy)),
      shared_(shared),
      own_(std::make_shared<LayeredTree>(std::move(upper), image_, on_copy_)),
      mounted_{{"", {own_}}} {
  std::filesystem::create_symlink(loop_, loop_);
  create_usual_folders();
  // A mount must follow those that it lies in.
  std::ranges::stable_sort(options_.mounts, {}, &Mount::target);
  for (const Mount& each : options_.mounts) mount(each);
}

void Overlay::create_usual_folders() {
  for (const char* folder : {"/dev", "/etc", "/proc", "/sys", "/tmp"}) {
    if (mode_at(own_->locate(folder)) == 0) own_->create_folder(folder);
  }
}

bool Overlay::is_boundary(const std::string& path) const {
  return std::ranges::count(boundaries_, path) > 0;
}

std::pair<LayeredTree*, std::string> Overlay::route(const std::string& path) const {
  for (auto at = mounted_.rbegin(); at != mounted_.rend(); ++at) {
    const auto& [target, mounted] = *at;
    if (target.empty() || !is_below(path, target)) continue;
    return {mounted.tree.get(), mounted.tree == own_ ? path : path.substr(target.size())};
  }
  return {own_.get(), path};
}

const LayeredTree* Overlay::tree_at(const std::string& real) const {
  for (const auto& [target, mounted] : mounted_) {
    if (is_below(real, mounted.tree->upper())) return mounted.tree.get();
  }
  return nullptr;
}

std::string Overlay::locate(const std::string& path) {
  const auto [tree, inner] = route(path);
  return tree->locate(inner);
}

Overlay::Place Overlay::find(const std::string& path, PathUse use) {
  const auto found = os::resolve_rooted(path, use.follows, [&](const std::string& step) {
    return is_boundary(step) ? os::PathEntry{} : os::entry_of_real(locate(step));
  });
  if (!found) return {loop_ + "/."};
  if (is_boundary(found->path)) return {found->path + found->rest, true};
  const auto [tree, inner] = route(found->path);
  if (inner.empty() && tree != own_.get() && found->rest.size() <= 1 &&
      use.effect >= PathUse::Effect::kRemove)
    return {tree->upper() + "/."};  // The kernel then refuses, as it does for a mount point.
  if (found->rest.size() <= 1 && !inner.empty()) tree->prepare(inner, use.effect);
  return {tree->locate(inner) + found->rest};
}

std::optional<std::string> Overlay::seen(const std::string& real) const {
  std::optional<std::string> best;
  std::size_t longest = 0;
  const auto consider = [&](const std::string& source, const std::string& target) {
    if (!is_below(real, source) || source.size() <= longest) return;
    longest = source.size();
    best = real.size() == longest && target.empty() ? "/" : target + real.substr(longest);
  };
  for (const std::string* layer : {&programs_, &image_}) consider(*layer, "");
  for (const auto& [target, mounted] : mounted_) consider(mounted.tree->upper(), target);
  // A mount may contain the machine.
  if (is_below(real, scratch_) || is_in_upper_layer(real)) return best;
  for (const auto& [target, mounted] : mounted_) {
    const auto& sources = mounted.tree->sources();
    if (sources.contains("")) consider(sources.at(""), target);
  }
  // The links between a project's files must not depend on where it also appears.
  for (const bool is_project : {false, true}) {
    for (const auto& [target, source] : own_->sources()) {
      if ((target == "/project" || target == "/scenario") == is_project) consider(source, target);
    }
  }
  return best;
}

bool Overlay::is_in_image(const std::string& real) const {
  return options_.is_foreign() && is_below(real, image_);
}

std::map<std::string, std::string> Overlay::lower_entries(const std::string& real) const {
  const LayeredTree* const tree = tree_at(real);
  if (tree == nullptr) return {};
  return tree->lower_entries(real.substr(tree->upper().size()));
}

std::size_t Overlay::copies() const {
  std::size_t count = 0;
  for (const auto& [target, mounted] : mounted_) count += mounted.tree->copies().size();
  return count;
}

/// Another file may have replaced the copy since.
std::string Overlay::copy_of(const std::string& real) const {
  const std::string path = seen(real).value_or(real);
  const auto& copies = route(path).first->copies();
  const auto copy = copies.find(real);
  struct stat status = {};
  const bool is_there = copy != copies.end() && lstat(copy->second.real.c_str(), &status) == 0 &&
                        status.st_ino == copy->second.inode;
  return is_there ? copy->second.real : "";
}

std::string Overlay::executable_for(const std::string& real) {
  struct stat status = {};
  const std::optional<std::string> name = seen(real);
  if (!options_.is_foreign() || !name || is_below(real, programs_)) return real;
  if (access(real.c_str(), X_OK) != 0 || stat(real.c_str(), &status) != 0) return real;
  const std::string loader = loader_of(real);
  if (loader.empty()) return real;
  const std::string real_loader = find(loader).path, copy = programs_ + *name;
  std::string version = fmt::format("{} {} {} {} {}", real_loader, status.st_ino, status.st_size,
                                    status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
  // A file of the upper layer can change faster than the host's clock ticks.
  if (patched_[copy] == version && !is_in_upper_layer(real)) return copy;
  std::filesystem::create_directories(parent_path_of(copy));
  unlink(copy.c_str());
  copy_regular_file(real, copy);
  set_loader(copy, real_loader);
  own_->note_copy(copy);
  patched_[copy] = std::move(version);
  return copy;
}

/// Returns the resolved path.
std::optional<std::string> Overlay::create_mount_point(const std::string& target) {
  const auto found = os::resolve_rooted(target, true, [&](const std::string& step) {
    if (is_boundary(step)) return os::PathEntry{};
    if (const auto [tree, inner] = route(step); mode_at(tree->locate(inner)) == 0)
      tree->create_folder(inner);
    return os::entry_of_real(locate(step));
  });
  if (!found || found->path.empty() || is_boundary(found->path) || found->rest.size() > 1)
    return std::nullopt;
  return found->path;
}

void Overlay::mount(const Mount& mount) {
  using enum Mount::Kind;
  ++rebuilds_;
  const std::optional<std::string> path = create_mount_point(mount.target);
  if (!path) throw os::ProgramFailed("cannot have a mount at " + mount.target);
  std::erase_if(mounted_, [&](const auto& entry) { return is_below(entry.first, *path); });
  const bool is_bind = mount.kind == kBind || (mount.kind == kShared && mount.source[0] == '/');
  std::string source = is_bind ? mount.source : "";
  if (!is_bind && options_.is_foreign()) source = os::find_rooted(image_, *path).value_or("");
  if (mount.kind == kShared) {
    const std::shared_ptr<LayeredTree> tree = shared_->named(mount.source).open(source);
    if (is_bind && S_ISREG(mode_at(source))) {  // The root of its tree is a copy of the file.
      if (tree->sources().empty())
        tree->mount("", source), tree->prepare("", PathUse::Effect::kMove);
      if (const auto [outer, inner] = route(*path); S_ISDIR(mode_at(outer->locate(inner))))
        outer->mount_text(inner, "");
    }
    mounted_[*path] = {tree};
  } else if (mount.kind == kTmpfs) {
    const std::string upper = fmt::format("{}/tmpfs/{:x}", scratch_, hash_text(*path));
    mounted_[*path] = {std::make_shared<LayeredTree>(upper, std::nullopt, on_copy_), true};
    mounted_[*path].tree->mount("", "");
  } else {
    std::filesystem::create_directories(own_->upper() + parent_path_of(*path));
    mount.kind == kText ? own_->mount_text(*path, mount.source) : own_->mount(*path, source);
    mounted_[*path] = {own_};
  }
}

void Overlay::boot() {
  for (const auto& [target, mounted] : mounted_) {
    if (mounted.is_tmpfs) mounted.tree->mount("", "");
    if (target.empty()) continue;
    const auto [tree, parent] = route(parent_path_of(target));
    if (is_below(tree->upper(), scratch_ + "/tmpfs"))
      std::filesystem::create_directories(tree->upper() + parent +
                                          target.substr(target.rfind('/')));
  }
}

std::vector<std::string> Overlay::recreate(const LayeredTree::WasWritten& was_written) {
  ++rebuilds_;
  std::vector<std::string> targets;
  for (const auto& [target, mounted] : mounted_) {
    if (!target.empty()) targets.push_back(target);
  }
  std::vector<std::string> lost = own_->discard_changes(targets, was_written);
  create_usual_folders();
  return lost;
}

}  // namespace seedbed::tracer
