#include "sim/programs/tracer/machine/undo_log.h"

#include <fcntl.h>

#include <algorithm>
#include <utility>

namespace seedbed::tracer {

namespace {

/// No file system accepts a write beyond this offset.
constexpr std::uint64_t kLargestOffset = INT64_MAX;

/// Returns the first and the end iterator of the files that a sync covers.
template <class Files>
auto files_in(Files& files, const SyncScope& scope) {
  return scope.inode == SyncScope::kEveryFile ? std::pair(files.begin(), files.end())
                                              : files.equal_range(scope.inode);
}

os::Extent range_of(const SyncScope& scope) { return {scope.from, scope.to}; }

}  // namespace

// --- contents

FileUndo& UndoLog::open_file(const std::string& path, std::uint64_t inode) {
  if (const auto known = files_.find(inode); known != files_.end()) return known->second;
  os::Descriptor file = os::open_own(path, O_RDONLY);
  const auto [space, is_new] = spaces_.try_emplace(inode);
  if (is_new) space->second.add({0, os::size_of(*file)});
  constexpr std::size_t kMostOpenFiles = 64;
  HeldFile held(std::move(file),
                files_.size() < kMostOpenFiles ? "" : trash_ + "/held-" + std::to_string(inode));
  return files_.try_emplace(inode, std::move(held), space->second, sector_).first->second;
}

std::uint64_t UndoLog::before_write(const std::string& path, std::uint64_t inode,
                                    std::uint64_t offset, std::uint64_t size) {
  FileUndo& file = open_file(path, inode);
  if (offset == kAtEnd) offset = file.size();
  if (size != 0 && offset <= kLargestOffset - size) {
    if (observer != nullptr) observer->before_write(path, inode, {offset, offset + size});
    file.before_write(++changes_, {offset, offset + size});
  }
  return offset;
}

void UndoLog::before_resize(const std::string& path, std::uint64_t inode, std::uint64_t size) {
  FileUndo& file = open_file(path, inode);
  if (observer != nullptr) observer->before_resize(path, inode, size);
  file.find_stores(++changes_, {std::min(size, file.size()), file.size()});
  file.before_resize(++changes_, size);
}

void UndoLog::before_map(const std::string& path, std::uint64_t inode) {
  if (observer != nullptr) observer->before_map(path, inode);
  open_file(path, inode).before_map();
}

bool UndoLog::take_new_stores(std::uint64_t inode) {
  const auto file = files_.find(inode);
  return file != files_.end() && file->second.take_new_stores();
}

// --- space

void UndoLog::punch(const std::string& path, std::uint64_t inode, os::Extent bytes) {
  FileUndo& file = open_file(path, inode);
  if (observer != nullptr) observer->before_punch(path, inode, bytes);
  file.find_stores(++changes_, bytes);
  file.punch(++changes_, bytes);
}

void UndoLog::reserve(const std::string& path, std::uint64_t inode, os::Extent bytes,
                      bool keep_size) {
  FileUndo& file = open_file(path, inode);
  spaces_.at(inode).reserve(bytes);
  if (keep_size) return;
  if (observer != nullptr && bytes.to > file.size()) observer->before_resize(path, inode, bytes.to);
  file.extend(bytes.to);
}

std::uint64_t UndoLog::allocated_prefix(const std::string& path, std::uint64_t inode,
                                        std::uint64_t offset, std::uint64_t size,
                                        std::uint64_t append_block) {
  FileUndo& file = open_file(path, inode);
  if (offset == kAtEnd) offset = file.size();
  if (offset > kLargestOffset - size) return size;  // The kernel reports the invalid offset.
  file.find_stores(++changes_, {offset, offset + size});
  const FileSpace& space = spaces_.at(inode);
  const std::uint64_t used = std::max<std::uint64_t>(file.size(), space.reserved_end());
  const std::uint64_t end = (used + append_block - 1) / append_block * append_block;
  return space.allocated_prefix({offset, std::clamp(end, offset, offset + size)});
}

/// A mapped file may have stores in its holes, so it counts as having none.
std::uint64_t UndoLog::allocated_bytes(std::uint64_t inode, std::uint64_t size) const {
  const auto space = spaces_.find(inode);
  const auto file = files_.find(inode);
  if (space == spaces_.end() || (file != files_.end() && file->second.is_mapped())) {
    return os::rounded_out({0, size}, FileSpace::kBlock).to;
  }
  return space->second.allocated_bytes();
}

void UndoLog::renew(std::uint64_t inode) {
  if (observer != nullptr) observer->renew(inode);
  if (!files_.contains(inode)) spaces_.erase(inode);
}

// --- names

std::size_t UndoLog::kept_links(std::uint64_t inode) const {
  const auto file = files_.find(inode);
  return file != files_.end() && file->second.has_link() ? 1 : 0;
}

// --- syncs and crashes

/// The stores in all files get one number, so that nothing depends on the order of inodes.
UndoLog::Mark UndoLog::begin_sync(const SyncScope& scope) {
  ++changes_;
  if (observer != nullptr) observer->begin_sync(changes_, scope);
  const Mark mark = {scope, changes_};
  for (auto [at, end] = files_in(files_, scope); at != end; ++at)
    at->second.find_stores(mark.changes, range_of(scope));
  return mark;
}

std::uint64_t UndoLog::bytes_of(const Mark& mark) const {
  std::uint64_t bytes = 0;
  for (auto [at, end] = files_in(files_, mark.scope); at != end; ++at) {
    bytes += at->second.dirty_bytes(mark.changes, range_of(mark.scope));
  }
  return bytes;
}

std::string UndoLog::take_back(const Mark& mark, std::uint64_t bits) {
  const auto file = files_.find(mark.scope.inode);
  if (file == files_.end()) return "";
  const FileUndo::Miss miss = file->second.take_back(mark.changes, range_of(mark.scope), bits);
  if (observer != nullptr) observer->after_damage(mark.scope.inode, miss.offset, miss.old);
  return miss.written;
}

void UndoLog::end_sync(const Mark& mark, bool has_failed) {
  if (observer != nullptr) observer->end_sync(mark.changes, mark.scope, has_failed);
  for (auto [at, end] = files_in(files_, mark.scope); at != end;) {
    at->second.mark_clean(mark.changes, range_of(mark.scope));
    at = at->second.is_needed() ? std::next(at) : files_.erase(at);
  }
}

/// Like Linux, this looks for old data six times per writeback period.
void UndoLog::advance(std::int64_t time) {
  if (writeback_ == 0) return;
  if (time >= next_mark_) {
    aging_.emplace_back(time_, begin_sync({}));
    next_mark_ = time + writeback_ / 6;
  }
  for (; !aging_.empty() && time - aging_.front().first >= writeback_; aging_.pop_front())
    end_sync(aging_.front().second);
  time_ = time;
}

void UndoLog::forget() {
  for (auto& [inode, file] : files_) file.settle_space();
  files_.clear();
  aging_.clear();
}

}  // namespace seedbed::tracer
