#include "sim/tracer/machine/undo_log.h"

#include <fcntl.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/base/hash.h"

namespace seedbed::external {

namespace {

/// No file system accepts a write beyond this offset.
constexpr std::uint64_t kLargestOffset = INT64_MAX;

/// Returns the first and the end iterator of the files that a sync covers.
template <class Files>
auto files_in(Files& files, const SyncScope& scope) {
  return scope.inode == SyncScope::kEveryFile ? std::pair(files.begin(), files.end())
                                              : files.equal_range(scope.inode);
}

Extent range_of(const SyncScope& scope) { return {scope.from, scope.to}; }

}  // namespace

// --- contents

FileUndo& UndoLog::open_file(const std::string& path, std::uint64_t inode) {
  if (const auto known = files_.find(inode); known != files_.end()) return known->second;
  Descriptor file = open_own(path, O_RDONLY);
  const auto [space, is_new] = spaces_.try_emplace(inode);
  if (is_new) space->second.add({0, size_of(*file)});
  constexpr std::size_t kMostOpenFiles = 64;
  HeldFile held(std::move(file),
                files_.size() < kMostOpenFiles ? "" : trash_ + "/held-" + std::to_string(inode));
  return files_.try_emplace(inode, std::move(held), space->second, sector_, ++changes_)
      .first->second;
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
  // Earlier stores get an earlier number, so that a crash can keep them without the cut.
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

void UndoLog::punch(const std::string& path, std::uint64_t inode, Extent bytes) {
  FileUndo& file = open_file(path, inode);
  if (observer != nullptr) observer->before_punch(path, inode, bytes);
  file.find_stores(++changes_, bytes);
  file.punch(++changes_, bytes);
}

void UndoLog::reserve(const std::string& path, std::uint64_t inode, Extent bytes, bool keep_size) {
  FileUndo& file = open_file(path, inode);
  spaces_.at(inode).reserve(bytes);
  if (keep_size) return;
  if (observer != nullptr && bytes.to > file.size()) observer->before_resize(path, inode, bytes.to);
  file.extend(++changes_, bytes.to);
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
    return rounded_out({0, size}, FileSpace::kBlock).to;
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
  return names_.kept_links(inode) + (file != files_.end() && file->second.has_link() ? 1 : 0);
}

void UndoLog::log_name(NameUndo::Kind kind, const std::string& path, const std::string& source,
                       KeptFile kept) {
  if (observer != nullptr) observer->after_name(kind, path, source);
  names_.log(++changes_, kind, path, source, std::move(kept));
}

void UndoLog::created(const std::string& path) { log_name(NameUndo::Kind::kCreate, path); }

void UndoLog::linked(const std::string& path) { log_name(NameUndo::Kind::kLink, path); }

void UndoLog::removed(const std::string& path, KeptFile kept) {
  log_name(NameUndo::Kind::kRemove, path, "", std::move(kept));
}

void UndoLog::renamed(const std::string& from, const std::string& to, KeptFile kept) {
  log_name(NameUndo::Kind::kRename, to, from, std::move(kept));
}

void UndoLog::exchanged(const std::string& a, const std::string& b) {
  log_name(NameUndo::Kind::kExchange, a, b);
}

// --- syncs and crashes

/// The stores in all files get one number, so that nothing depends on the order of inodes.
UndoLog::Mark UndoLog::begin_sync(const SyncScope& scope) {
  ++changes_;
  if (observer != nullptr) observer->begin_sync(changes_);
  Mark mark = {scope, changes_, changes_};
  for (auto [at, end] = files_in(files_, scope); at != end; ++at) {
    at->second.find_stores(mark.changes, range_of(scope));
    if (scope.to != SyncScope::kEnd) mark.resizes = at->second.resize_needed_by(range_of(scope));
  }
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
  return file->second.take_back(mark.changes, range_of(mark.scope), bits);
}

void UndoLog::end_sync(const Mark& mark) {
  const SyncScope& scope = mark.scope;
  if (observer != nullptr) observer->end_sync(mark.changes, scope, false);
  last_synced_ = std::max(last_synced_, mark.changes);
  if (scope.inode == SyncScope::kEveryFile) names_.persist_all(mark.changes);
  names_.persist_entries(scope.inode, mark.changes);
  if (!strict_names_) names_.persist_names_of(scope.inode, mark.changes, scope.data_only);
  if (!scope.data_only) names_.persist_attributes_of(scope.inode, mark.changes);
  for (auto [at, end] = files_in(files_, scope); at != end;) {
    at->second.persist_pages(mark.changes, range_of(scope));
    at->second.persist_resizes(mark.resizes);
    at = at->second.is_needed() ? std::next(at) : files_.erase(at);
  }
}

void UndoLog::fail_sync(const Mark& mark) {
  if (observer != nullptr) observer->end_sync(mark.changes, mark.scope, true);
  for (auto [at, end] = files_in(files_, mark.scope); at != end; ++at) {
    at->second.fail_pages(mark.changes, range_of(mark.scope));
  }
}

/// Names and cuts share one journal. SQLite relies on that: it removes its rollback journal, and
/// then truncates pages of which the journal has no copy.
ChangeNumber UndoLog::choose_last_commit(std::uint64_t bits, bool torn) const {
  std::vector<ChangeNumber> journal = names_.pending(torn ? changes_ : last_synced_);
  if (!torn) return journal.empty() || bits % 2 == 0 ? 0 : journal[bits / 2 % journal.size()];
  for (const auto& [inode, file] : files_) {
    for (const ChangeNumber cut : file.cuts()) journal.push_back(cut);
  }
  std::sort(journal.begin(), journal.end());
  const std::size_t kept = bits % (journal.size() + 1);
  return kept == journal.size() ? changes_ : journal[kept] - 1;
}

void UndoLog::lose_power(std::uint64_t bits, bool torn) {
  begin_sync({});
  const ChangeNumber last = choose_last_commit(hash_of(bits), torn);
  for (auto& [inode, file] : files_) file.lose_power(last, bits, torn);
  files_.clear();
  names_.lose_power(last);
}

}  // namespace seedbed::external
