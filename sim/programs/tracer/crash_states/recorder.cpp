#include "sim/programs/tracer/crash_states/recorder.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>

#include "sim/programs/tracer/machine/host_files.h"
#include "sim/programs/tracer/machine/layered_tree.h"

namespace seedbed::tracer::crash {

Recorder::Recorder(DiskFiles& files, Mirror& mirror, Detail detail)
    : files_(files), mirror_(mirror), detail_(detail) {
  files.disk().observer = this;
  rations_space = detail != Detail::kCalls;
  recording_ = {mirror_.disk, {}, {}};
  paths_.assign(mirror_.disk.size(), "");
  for (const DiskName& name : mirror_.names) {
    ids_.emplace_hint(ids_.end(), mirror_.inodes[name.file], name.file);
    if (detail_ == Detail::kEverything) paths_[name.file] = name.seen();
  }
}

void Recorder::shorten_to(std::uint64_t bytes) {
  complete_last_call();
  std::size_t count = 0;
  std::set<FileId> unnamed;
  for (; count < calls() && bytes_ > bytes; ++count) {
    const DiskCall& call = recording_.calls[count];
    bytes_ -= sizeof call + call.data.size();
    apply_call(call, recording_.files);
    if (call.kind == Kind::kRemove) unnamed.insert(call.file);
    if (call.kind == Kind::kRename) unnamed.insert(call.other);
  }
  recording_.calls.erase(recording_.calls.begin(),
                         recording_.calls.begin() + static_cast<std::ptrdiff_t>(count));
  const auto renumber = [count](DiskCall& call) {
    call.covers -= std::min(call.covers, count);
    for (const std::size_t write : std::exchange(call.overtakes, {})) {
      if (write >= count) call.overtakes.insert(write - count);
    }
  };
  std::ranges::for_each(recording_.calls, renumber);
  for (auto& [number, sync] : syncs_) renumber(sync);
  std::erase_if(in_flight_, [count](const auto& request) { return request.second < count; });
  for (auto& [request, write] : in_flight_) write -= count;
  // No crash brings back a file whose last name is durably gone.
  for (const DiskName& name : names_in(recording_.files)) unnamed.erase(name.file);
  for (const FileId file : unnamed) {
    for (DiskState* disk : {&recording_.files, &mirror_.disk}) (*disk)[file].edit().pages.clear();
  }
}

/// An unknown file is new, and may have no name yet.
FileId Recorder::file_of(std::uint64_t inode, const std::string& real) {
  if (const auto known = ids_.find(inode); known != ids_.end()) return known->second;
  const FileId id = ids_[inode] = mirror_.add(files_, real);
  recording_.files.push_back(mirror_.disk[id]);
  paths_.push_back(real.starts_with("/proc/") ? "a file without a name" : files_.seen(real));
  return id;
}

DiskCall::Name Recorder::name_of(const std::string& real) {
  const std::string folder = parent_path_of(real), name = real.substr(folder.size() + 1);
  if (folder == files_.root()) return {kWholeDisk, name};
  const std::uint64_t inode = status_of_real(folder).st_ino;
  if (!ids_.contains(inode)) after_copy(folder);  // Seedbed has made it, as a working directory.
  return {ids_.at(inode), name};
}

/// No call has used this name yet, so the file may as well have been there from the beginning.
void Recorder::after_copy(const std::string& path) {
  const auto [folder, name] = name_of(path);
  const FileId id = file_of(status_of_real(path).st_ino, path);
  for (DiskState* disk : {&recording_.files, &mirror_.disk})
    (*disk)[folder].edit().entries[name] = id;
}

void Recorder::add(DiskCall call) {
  complete_last_call();
  if (detail_ == Detail::kFiles) recording_.calls.clear();
  if (call.path.empty()) call.path = paths_[call.file];
  const auto& code = call.kind == Kind::kStore ? stack_of_store : stack;
  if (detail_ == Detail::kEverything && code && !call.is_sync()) call.stack = code();
  call.printed = printed();
  call.time = now;
  bytes_ += sizeof call + call.data.size();
  apply_call(call, mirror_.disk);
  recording_.calls.push_back(std::move(call));
}

// --- Contents

/// Threads run one at a time, so a write is over when the next call begins.
void Recorder::complete_last_call() {
  const os::Descriptor file = std::move(written_);
  if (!file) return;
  DiskCall& call = recording_.calls.back();
  call.data = os::read_at(*file, call.bytes.from, call.bytes.size());
  call.bytes.to = call.bytes.from + call.data.size();
  bytes_ += call.data.size();
  apply_call(call, mirror_.disk);
}

void Recorder::set_in_flight(std::uint64_t request, bool is_in_flight) {
  if (is_in_flight) in_flight_[request] = calls() - 1;
  else in_flight_.erase(request);
}

void Recorder::look_for_stores() {
  if (detail_ == Detail::kEverything && !neglects_stores()) find_all_stores();
}

void Recorder::find_stores(std::uint64_t inode, os::Extent bytes) {
  const auto mapped = mapped_.find(inode);
  if (mapped == mapped_.end()) return;
  complete_last_call();
  const FileId id = ids_.at(inode);
  std::vector<os::Extent> candidates = std::exchange(stored_[inode], {});
  if (!traps_stores || has_untrapped_stores)
    candidates = os::extents_of(*mapped->second, bytes.from, bytes.to);
  for (const os::Extent& data : candidates) {
    compared_bytes_ += data.size();
    for (std::uint64_t at = data.from / kPage * kPage; at < data.to; at += kPage) {
      const std::string page = os::read_at(*mapped->second, at, kPage);
      if (!page.empty() && !mirror_.disk[id]->holds(at, page))
        add({.kind = Kind::kStore, .file = id, .bytes = {at, at + page.size()}, .data = page});
    }
  }
}

/// In the order of the files, which does not depend on the host.
void Recorder::find_all_stores() {
  std::map<FileId, std::uint64_t> inodes;
  for (const auto& [inode, file] : mapped_) inodes[ids_.at(inode)] = inode;
  for (const auto& [id, inode] : inodes) find_stores(inode);
}

void Recorder::before_write(const std::string& path, std::uint64_t inode, os::Extent bytes) {
  if (detail_ == Detail::kCalls) find_stores(inode, os::rounded_out(bytes, kPage));
  else if (neglects_stores()) find_stores(inode);
  look_for_stores();
  add({.kind = Kind::kWrite, .file = file_of(inode, path), .bytes = bytes});
  written_ = os::open_own(path, O_RDONLY);
}

void Recorder::before_resize(const std::string& path, std::uint64_t inode, std::uint64_t size) {
  find_stores(inode);
  add({.kind = Kind::kResize, .file = file_of(inode, path), .bytes = {size, size}});
}

void Recorder::before_punch(const std::string& path, std::uint64_t inode, os::Extent bytes) {
  find_stores(inode);
  add({.kind = Kind::kPunch, .file = file_of(inode, path), .bytes = bytes});
}

void Recorder::before_map(const std::string& path, std::uint64_t inode) {
  if (mapped_.contains(inode)) return;
  complete_last_call();
  recording_.mapped.insert(file_of(inode, path));
  mapped_[inode] = os::open_own(path, O_RDONLY);
}

/// Each sync compares all mapped files, and a program such as SQLite keeps replacing one.
void Recorder::forget_mapping_without_name(FileId file) {
  const auto mapped =
      std::ranges::find(mapped_, file, [this](auto& m) { return ids_.at(m.first); });
  if (struct stat status = {}; mapped == mapped_.end() || fstat(*mapped->second, &status) != 0 ||
                               status.st_nlink > files_.disk().kept_links(mapped->first))
    return;
  find_stores(mapped->first);
  mapped_.erase(mapped);
}

std::multimap<std::uint64_t, std::uint64_t> Recorder::guarded_pages() const {
  std::multimap<std::uint64_t, std::uint64_t> pages;
  for (const auto& [file, offset] : guard.pages) {
    if (calls() >= guard.point && file < mirror_.inodes.size())
      pages.emplace(mirror_.inodes[file], offset);
  }
  return pages;
}

/// A short write is followed by the rest, which is then the one that fails.
bool Recorder::refuses_space(const std::string& path, std::uint64_t inode, bool fits_in_part) {
  const bool refuses = allocations == refused_allocation;
  if (!refuses || !fits_in_part) ++allocations;
  if (refuses && !fits_in_part) add({.kind = Kind::kRefusedWrite, .file = file_of(inode, path)});
  return refuses;
}

// --- Names and syncs

void Recorder::after_name(NameChange change, const std::string& path, const std::string& source) {
  constexpr Kind kKinds[] = {Kind::kCreate, Kind::kLink, Kind::kRemove, Kind::kRename,
                             Kind::kExchange};
  look_for_stores();
  DiskCall call = {.kind = kKinds[static_cast<std::size_t>(change)],
                   .path = files_.seen(path),
                   .to = name_of(path)};
  const auto& entries = mirror_.disk[call.to.folder]->entries;
  if (const auto old = entries.find(call.to.name); old != entries.end()) call.other = old->second;
  if (call.other != kWholeDisk) forget_mapping_without_name(call.other);
  if (call.kind == Kind::kRemove) {
    call.file = std::exchange(call.other, kWholeDisk);
    if (call.file != kWholeDisk) add(std::move(call));
    return;
  }
  const struct stat status = status_of_real(path);
  call.file = file_of(status.st_ino, path);
  if (call.file == call.other) return;  // Renaming a file onto one of its own names does nothing.
  if (call.kind == Kind::kLink) call.source = paths_[call.file];
  if (!source.empty()) call.from = name_of(source), call.source = files_.seen(source);
  if (S_ISDIR(status.st_mode) && !source.empty()) {
    for (std::string& inside : paths_) {
      if (is_below(inside, call.source)) inside.replace(0, call.source.size(), call.path);
    }
  }
  paths_[call.file] = call.path;
  add(std::move(call));
}

void Recorder::after_status(const std::string& path) {
  complete_last_call();
  const struct stat real = status_of_real(path);
  const FileId id = file_of(real.st_ino, path);
  find_stores(real.st_ino);
  const Inode& inode = files_.inode(real.st_ino);
  const auto status =
      std::make_shared<const DiskFile>(DiskFile{real.st_mode & ~inode.granted, 0, inode});
  const DiskFile& old = *mirror_.disk[id];
  const auto times = [](const Inode& of) {
    return std::pair(os::nanoseconds(of.accessed), os::nanoseconds(of.modified));
  };
  const Kind kind = old.mode != status->mode                   ? Kind::kSetMode
                    : old.inode.attributes != inode.attributes ? Kind::kSetAttributes
                                                               : Kind::kSetTimes;
  if (kind != Kind::kSetTimes || times(old.inode) != times(inode))
    add({.kind = kind, .file = id, .status = status});
}

/// The damage goes into every version of these bytes, so it makes no other change durable.
void Recorder::after_damage(std::uint64_t inode, std::uint64_t offset, std::string_view bytes) {
  const auto known = ids_.find(inode);
  if (known == ids_.end() || bytes.empty()) return;
  complete_last_call();
  const FileId id = known->second;
  for (DiskState* disk : {&recording_.files, &mirror_.disk}) {
    DiskFile& file = (*disk)[id].edit();
    if (offset < file.size) file.write(offset, bytes.substr(0, file.size - offset));
  }
  for (DiskCall& call : recording_.calls) {
    const std::uint64_t from = std::max(offset, call.bytes.from);
    const std::uint64_t to = std::min(offset + bytes.size(), call.bytes.to);
    if (call.file == id && call.writes() && from < to)
      call.data.replace(from - call.bytes.from, to - from, bytes.substr(from - offset, to - from));
  }
}

void Recorder::begin_sync(ChangeNumber number, const SyncScope& scope) {
  if (detail_ == Detail::kFiles) return;
  if (detail_ == Detail::kEverything || scope.inode == SyncScope::kEveryFile) find_all_stores();
  else find_stores(scope.inode);
  DiskCall& sync = syncs_[number] = {.covers = calls()};
  for (const auto& [request, write] : in_flight_) sync.overtakes.insert(write);
  if (detail_ == Detail::kEverything && stack) sync.stack = stack();
}

void Recorder::end_sync(ChangeNumber number, const SyncScope& scope, bool has_failed) {
  const auto begun = syncs_.extract(number);
  const bool is_whole = scope.inode == SyncScope::kEveryFile;
  if (!begun || (!is_whole && !ids_.contains(scope.inode))) return;
  DiskCall& sync = begun.mapped();
  sync.kind = has_failed ? Kind::kFailedSync : Kind::kSync;
  sync.file = is_whole ? kWholeDisk : ids_.at(scope.inode);
  sync.bytes = {scope.from, scope.to}, sync.data_only = scope.data_only;
  add(std::move(sync));
}

Recording Recorder::finish() {
  find_all_stores();
  complete_last_call();
  files_.disk().observer = nullptr;
  return std::move(recording_);
}

}  // namespace seedbed::tracer::crash
