#include "sim/tracer/machine/name_undo.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>

namespace seedbed::external {

namespace {

/// Returns 0 if the path does not exist.
std::uint64_t inode_at(int directory, const std::string& path) {
  struct stat status = {};
  return fstatat(directory, path.c_str(), &status, AT_SYMLINK_NOFOLLOW) == 0 ? status.st_ino : 0;
}

Descriptor open_directory(const std::string& path) { return open_own(path, O_PATH | O_DIRECTORY); }

/// The final slash makes calls follow a symbolic link.
std::string directory_of(const std::string& path) { return path.substr(0, path.rfind('/') + 1); }

}  // namespace

KeptFile& KeptFile::operator=(KeptFile&& other) noexcept {
  std::swap(path_, other.path_);
  std::swap(inode_, other.inode_);
  directory_ = std::move(other.directory_);
  std::swap(link_, other.link_);
  return *this;
}

KeptFile::~KeptFile() {
  if (!path_.empty()) std::remove(path_.c_str());
}

// --- changes

KeptFile NameUndo::keep(const std::string& path) {
  KeptFile kept;
  struct stat status = {};
  if (lstat(path.c_str(), &status) != 0) return kept;
  kept.path_ = trash_ + "/" + std::to_string(++kept_);
  kept.inode_ = status.st_ino;
  if (S_ISDIR(status.st_mode)) kept.directory_ = open_directory(path);
  const int failed = kept.directory_ ? mkdir(kept.path_.c_str(), status.st_mode)
                                     : link(path.c_str(), kept.path_.c_str());
  if (failed != 0) fail("cannot create " + kept.path_);
  if (kept.directory_) return kept;
  kept.link_ = links_[kept.inode_].lock();
  if (kept.link_ == nullptr) links_[kept.inode_] = kept.link_ = std::make_shared<char>();
  return kept;
}

std::size_t NameUndo::kept_links(std::uint64_t inode) const {
  const auto links = links_.find(inode);
  return links == links_.end() ? 0 : static_cast<std::size_t>(links->second.use_count());
}

void NameUndo::log(ChangeNumber number, Kind kind, const std::string& path,
                   const std::string& source, KeptFile kept) {
  // A change can remove a symbolic link that led to its own directory. It then counts as durable.
  if (inode_at(AT_FDCWD, directory_of(path)) == 0) return;
  if (!source.empty() && inode_at(AT_FDCWD, directory_of(source)) == 0) return;
  Change change;
  change.kind = kind;
  if (kind != Kind::kRemove) change.named.push_back(inode_at(AT_FDCWD, path));
  if (kind == Kind::kExchange) change.named.push_back(inode_at(AT_FDCWD, source));
  // Renaming a file onto one of its own names does nothing.
  if (kind == Kind::kRename && change.named[0] == kept.inode_) return;
  for (const std::uint64_t inode : change.named) need_names_of(inode, change);
  need_names_of(kept.inode_, change);
  if (const auto removed = directories_.find(kept.inode_); removed != directories_.end()) {
    for (const auto& [name, last] : removed->second.last) change.needs.push_back(last);
  }
  add_entry(number, change, path);
  if (!source.empty()) add_entry(number, change, source);
  for (const std::uint64_t inode : change.named) names_[inode].insert(number);
  if (kept.directory_) ++removed_directories_;
  change.kept = std::move(kept);
  changes_.emplace(number, std::move(change));
  // Each directory needs a descriptor. Linux, too, commits a journal that has become large.
  constexpr std::size_t kMostDirectories = 256;
  while (directories_.size() + removed_directories_ > kMostDirectories) {
    drop(changes_.begin()->first);
  }
}

void NameUndo::log_attributes(ChangeNumber number, std::uint64_t inode,
                              std::function<void()> restore) {
  Change& change = changes_[number];
  change.kind = Kind::kAttributes, change.inode = inode, change.restore = std::move(restore);
  attributes_.emplace(inode, number);
}

void NameUndo::add_entry(ChangeNumber number, Change& change, const std::string& path) {
  const std::string parent = directory_of(path);
  const Entry& entry =
      change.entries.emplace_back(Entry{inode_at(AT_FDCWD, parent), path.substr(parent.size())});
  Directory& directory = directories_[entry.directory];
  if (!directory.handle) directory.handle = open_directory(parent);
  directory.changes.insert(number);
  change.needs.push_back(std::exchange(directory.last[entry.name], number));
  // The walk ends at the folder that holds the trash, or at the root, which is its own parent.
  const std::uint64_t top = inode_at(AT_FDCWD, directory_of(trash_));
  std::string up = "..";
  for (std::uint64_t inode = entry.directory, child = 0; inode != top && inode != child;
       up += "/..") {
    need_names_of(inode, change);
    child = std::exchange(inode, inode_at(*directory.handle, up));
  }
}

/// The last of these changes depends on all others.
void NameUndo::need_names_of(std::uint64_t inode, Change& change) const {
  const auto names = names_.find(inode);
  if (names != names_.end()) change.needs.push_back(*names->second.rbegin());
}

// --- syncs

void NameUndo::persist_all(ChangeNumber last) {
  while (!changes_.empty() && changes_.begin()->first <= last) drop(changes_.begin()->first);
}

void NameUndo::persist_entries(std::uint64_t directory, ChangeNumber last) {
  for (auto at = directories_.find(directory);
       at != directories_.end() && *at->second.changes.begin() <= last;
       at = directories_.find(directory)) {
    persist(*at->second.changes.begin());
  }
}

void NameUndo::persist_names_of(std::uint64_t inode, ChangeNumber last, bool only_creation) {
  for (auto at = names_.find(inode); at != names_.end(); at = names_.find(inode)) {
    const ChangeNumber first = *at->second.begin();
    if (first > last || (only_creation && changes_.at(first).kind != Kind::kCreate)) return;
    persist(first);
  }
}

void NameUndo::persist_attributes_of(std::uint64_t inode, ChangeNumber last) {
  for (auto at = attributes_.lower_bound({inode, 0});
       at != attributes_.end() && *at <= std::pair(inode, last);
       at = attributes_.lower_bound({inode, 0})) {
    persist(at->second);
  }
}

void NameUndo::persist(ChangeNumber number) {
  if (is_journal_) return persist_all(number);
  for (std::vector<ChangeNumber> needed = {number}; !needed.empty();) {
    const auto change = changes_.find(needed.back());
    needed.pop_back();
    if (change == changes_.end()) continue;
    needed.insert(needed.end(), change->second.needs.begin(), change->second.needs.end());
    drop(change->first);
  }
}

void NameUndo::drop(ChangeNumber number) {
  const auto change = changes_.extract(number);
  if (change.mapped().kept.directory_) --removed_directories_;
  attributes_.erase({change.mapped().inode, number});
  for (const std::uint64_t inode : change.mapped().named) {
    names_[inode].erase(number);
    if (names_[inode].empty()) names_.erase(inode);
  }
  for (const Entry& entry : change.mapped().entries) {
    Directory& directory = directories_[entry.directory];
    directory.changes.erase(number);
    const auto last = directory.last.find(entry.name);
    if (last != directory.last.end() && last->second == number) directory.last.erase(last);
    if (directory.changes.empty()) directories_.erase(entry.directory);
  }
}

// --- power failures

std::string NameUndo::path_of(const Entry& entry) const {
  const int directory = *directories_.at(entry.directory).handle;
  return "/proc/self/fd/" + std::to_string(directory) + "/" + entry.name;
}

void NameUndo::undo(const Change& change) {
  if (change.kind == Kind::kAttributes) return change.restore();
  const std::string path = path_of(change.entries.front());
  const std::string source = path_of(change.entries.back());
  switch (change.kind) {
    case Kind::kCreate:
    case Kind::kLink: remove_tree(path); break;
    case Kind::kRename: std::rename(path.c_str(), source.c_str()); break;
    case Kind::kExchange:
      renameat2(AT_FDCWD, path.c_str(), AT_FDCWD, source.c_str(), RENAME_EXCHANGE);
      break;
    case Kind::kRemove:
    case Kind::kAttributes: break;
  }
  const KeptFile& kept = change.kept;
  if (kept.path_.empty()) return;
  // Earlier changes inside a removed directory are undone in its substitute.
  if (const auto removed = directories_.find(kept.inode_); removed != directories_.end()) {
    removed->second.handle = open_directory(kept.path_);
  }
  std::rename(kept.path_.c_str(), path.c_str());
}

std::vector<ChangeNumber> NameUndo::pending(ChangeNumber last) const {
  std::vector<ChangeNumber> numbers;
  for (const auto& [number, change] : changes_) {
    if (number <= last) numbers.push_back(number);
  }
  return numbers;
}

void NameUndo::lose_power(ChangeNumber last) {
  while (!changes_.empty() && changes_.rbegin()->first > last) {
    undo(changes_.rbegin()->second);
    drop(changes_.rbegin()->first);
  }
  persist_all(last);
}

}  // namespace seedbed::external
