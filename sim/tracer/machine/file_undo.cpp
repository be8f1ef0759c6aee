#include "sim/tracer/machine/file_undo.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/base/hash.h"

namespace seedbed::external {

namespace {

void resize_file(int file, std::uint64_t size) {
  if (ftruncate(file, static_cast<off_t>(size)) != 0) fail("cannot resize a node's file");
}

/// Returns the part of `bytes` that lies in `window`, relative to the start of that.
Extent part_in(Extent bytes, Extent window) {
  return {std::clamp(bytes.from, window.from, window.to) - window.from,
          std::clamp(bytes.to, window.from, window.to) - window.from};
}

/// Returns this part of the text, without trailing zeros.
std::string trimmed_part(std::string_view text, Extent part) {
  text = text.substr(std::min<std::size_t>(part.from, text.size()), part.size());
  return std::string(text.substr(0, text.find_last_not_of('\0') + 1));
}

void zero_part(std::string& text, Extent part) {
  part = part_in(part, {0, text.size()});
  text.replace(part.from, part.size(), part.size(), '\0');
  text.erase(text.find_last_not_of('\0') + 1);
}

/// Calls `visit(offset, value)` for each page of `bytes` in a map, and erases it if that is true.
template <class Map, class Visit>
void sweep_pages(Map& pages, Extent bytes, std::uint64_t page, Visit visit) {
  if (bytes.from >= bytes.to) return;
  for (auto at = pages.lower_bound(bytes.from / page * page);
       at != pages.end() && at->first < bytes.to;) {
    at = visit(at->first, at->second) ? pages.erase(at) : std::next(at);
  }
}

/// Returns the number of changes up to `last` in a list that is sorted by number.
template <class List>
std::ptrdiff_t count_up_to(const List& changes, ChangeNumber last) {
  const auto is_covered = [last](const auto& change) { return change.number <= last; };
  return std::partition_point(changes.begin(), changes.end(), is_covered) - changes.begin();
}

}  // namespace

FileUndo::FileUndo(HeldFile file, FileSpace& space, std::uint64_t sector, ChangeNumber first)
    : file_(std::move(file)),
      space_(space),
      sector_(sector),
      page_(rounded_out({0, FileSpace::kBlock}, sector).to),
      first_(first) {}

bool FileUndo::is_needed() const {
  if (!dirty_.empty() || !resizes_.empty()) return true;
  return (image_ || !failed_.empty()) && !file_.is_unlinked();
}

// --- changes

void FileUndo::log(std::uint64_t page, Change change) {
  if (auto failed = failed_.extract(page)) {
    failed.mapped().dirtied = change.number;
    dirty_.insert(std::move(failed));
  }
  dirty_[page].changes.push_back(std::move(change));
}

void FileUndo::log_resize(std::uint64_t from, Resize resize) {
  resized_from_.erase(resized_from_.lower_bound(from), resized_from_.end());
  resized_from_.emplace(from, resize.number);
  resizes_.push_back(std::move(resize));
}

void FileUndo::before_write(ChangeNumber number, Extent bytes) {
  find_stores(number, bytes);
  const std::uint64_t old_size = size();
  if (bytes.to > old_size) log_resize(old_size, {number, old_size, {}, {}});
  space_.add(bytes);
  const Extent existing = part_in({0, old_size}, bytes);
  const std::string old = image_ ? "" : read_at(*file_.reader(), bytes.from, existing.size());
  for (std::uint64_t at = bytes.from / page_ * page_; at < bytes.to; at += page_) {
    const Extent page = {at, at + page_};
    // In a mapped file, `find_stores` logs the data later, and this only makes the page dirty.
    log(at, {number, image_ ? Extent{} : part_in(bytes, page),
             trimmed_part(old, part_in(page, bytes))});
  }
}

void FileUndo::before_resize(ChangeNumber number, std::uint64_t size) {
  const std::uint64_t old_size = this->size();
  if (size > old_size) return log_resize(old_size, {number, old_size, {}, {}});
  const Extent cut = {size, size == old_size ? size : rounded_out({0, old_size}, page_).to};
  log_cut(number, cut, space_.remove({size, UINT64_MAX}));
}

/// Zeros are not saved, because a preallocated log consists mostly of them.
void FileUndo::log_cut(ChangeNumber number, Extent cut, FileSpace freed) {
  log_resize(cut.from, {number, size(), cut, std::move(freed)});
  for (const auto& [at, text] : read_pages(cut)) {
    const Extent part = part_in(cut, {at, at + page_});
    log(at, {number, part, trimmed_part(text, part), true});
    if (image_) zero_part((*image_)[at], part);
  }
}

void FileUndo::punch(ChangeNumber number, Extent bytes) {
  log_cut(number, bytes, space_.remove(bytes));
  const Descriptor out = file_.writer();
  if (fallocate(*out, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, static_cast<off_t>(bytes.from),
                static_cast<off_t>(bytes.size())) == 0) {
    return;
  }
  // The host's file system has no holes.
  for (const auto& [at, text] : read_pages(bytes)) {
    const Extent part = part_in(bytes, {at, at + text.size()});
    write_at(*out, at + part.from, std::string(part.size(), '\0'));
  }
}

void FileUndo::extend(ChangeNumber number, std::uint64_t size) {
  if (size <= this->size()) return;
  before_resize(number, size);
  resize_file(*file_.writer(), size);
}

// --- shared mappings

FileUndo::Image FileUndo::read_pages(Extent bytes) const {
  Image image;
  if (bytes.from >= bytes.to) return image;
  bytes = rounded_out(bytes, page_);
  const Descriptor file = file_.reader();
  // Seeking a hole can walk the whole file, so a few pages are simply read.
  const bool is_short = bytes.size() <= 16 * page_;
  for (const Extent& data :
       is_short ? std::vector{bytes} : extents_of(*file, bytes.from, bytes.to)) {
    for (std::uint64_t at = data.from / page_ * page_; at < data.to; at += page_) {
      std::string text = read_at(*file, at, page_);
      text.erase(text.find_last_not_of('\0') + 1);
      if (!text.empty()) image[at] = std::move(text);
    }
  }
  return image;
}

void FileUndo::before_map() {
  if (!image_) image_ = read_pages({0, UINT64_MAX});
}

void FileUndo::find_stores(ChangeNumber number, Extent bytes) {
  if (!image_) return;
  Image now = read_pages(bytes);
  sweep_pages(*image_, bytes, page_, [&](std::uint64_t at, const std::string& old) {
    if (!old.empty()) now.try_emplace(at);
    return old.empty();
  });
  for (auto& [at, text] : now) {
    std::string& old = (*image_)[at];
    if (old == text) continue;
    has_new_stores_ = true;
    space_.add({at, at + text.size()});
    log(at, {number, {0, page_}, std::exchange(old, std::move(text))});
  }
}

// --- syncs

ChangeNumber FileUndo::resize_needed_by(Extent bytes) const {
  const auto beyond = resized_from_.lower_bound(rounded_out(bytes, page_).to);
  return beyond == resized_from_.begin() ? 0 : std::prev(beyond)->second;
}

std::uint64_t FileUndo::dirty_bytes(ChangeNumber last, Extent bytes) const {
  std::uint64_t sum = 0;
  for (auto at = dirty_.lower_bound(bytes.from / page_ * page_);
       at != dirty_.end() && at->first < bytes.to; ++at) {
    for (const Change& change : at->second.changes) {
      if (change.number <= last && !change.is_cut) sum += change.bytes.size();
    }
  }
  return sum;
}

std::string FileUndo::take_back(ChangeNumber last, Extent bytes, std::uint64_t bits) {
  std::vector<std::pair<std::uint64_t, const Change*>> newest;  // The pages of the last write.
  sweep_pages(dirty_, bytes, page_, [&](std::uint64_t at, const Page& page) {
    for (const Change& change : page.changes) {
      if (change.number > last || change.is_cut || change.bytes.size() == 0) continue;
      if (!newest.empty() && change.number > newest[0].second->number) newest.clear();
      if (newest.empty() || change.number == newest[0].second->number) {
        newest.emplace_back(at, &change);
      }
    }
    return false;
  });
  if (newest.empty()) return "";
  const auto [at, change] = newest[bits % newest.size()];
  const std::uint64_t byte = change->bytes.from + bits / newest.size() % change->bytes.size();
  const Extent part = part_in(rounded_out({byte, byte + 1}, sector_), change->bytes);
  const std::uint64_t offset = at + change->bytes.from + part.from;
  std::string written = read_at(*file_.reader(), offset, part.size());
  std::string old = trimmed_part(change->old, part);
  old.resize(written.size(), '\0');
  write_at(*file_.writer(), offset, old);
  if (image_) (*image_)[at] = trimmed_part(read_at(*file_.reader(), at, page_), {0, page_});
  return written;
}

void FileUndo::persist_pages(ChangeNumber last, Extent bytes) {
  sweep_pages(dirty_, bytes, page_, [last](std::uint64_t, Page& page) {
    auto& changes = page.changes;
    if (page.dirtied > last) return false;
    changes.erase(changes.begin(), changes.begin() + count_up_to(changes, last));
    return changes.empty();
  });
}

/// A page that was written during the sync stays dirty.
void FileUndo::fail_pages(ChangeNumber last, Extent bytes) {
  sweep_pages(dirty_, bytes, page_, [&](std::uint64_t at, Page& page) {
    if (page.changes.back().number > last) return false;
    failed_.emplace(at, std::move(page));
    return true;
  });
}

void FileUndo::persist_resizes(ChangeNumber last) {
  for (; !resizes_.empty() && resizes_.front().number <= last; resizes_.pop_front()) {
    forget_cut_data(dirty_, resizes_.front());
    forget_cut_data(failed_, resizes_.front());
  }
  while (!resized_from_.empty() && resized_from_.begin()->second <= last) {
    resized_from_.erase(resized_from_.begin());
  }
}

void FileUndo::forget_cut_data(Pages& pages, const Resize& resize) const {
  sweep_pages(pages, resize.cut, page_, [&](std::uint64_t at, Page& page) {
    const Extent cut = part_in(resize.cut, {at, at + page_});
    auto& changes = page.changes;
    const auto later = changes.begin() + count_up_to(changes, resize.number);
    for (auto change = changes.begin(); change != later; ++change) {
      zero_part(change->old, part_in(cut, change->bytes));
    }
    const auto is_within_cut = [&](const Change& change) {
      return cut.from <= change.bytes.from && change.bytes.to <= cut.to;
    };
    changes.erase(std::remove_if(changes.begin(), later, is_within_cut), later);
    return changes.empty();
  });
}

// --- power failures

void FileUndo::undo_page(int out, std::uint64_t offset, const Page& page, std::size_t candidates,
                         std::uint64_t bits) const {
  const std::string cached = read_at(*file_.reader(), offset, page_);
  std::string text = cached;
  for (std::uint64_t at = 0; at < text.size(); at += sector_) {
    const Extent sector = {at, std::min<std::uint64_t>(at + sector_, text.size())};
    const std::size_t kept = hash_of(bits, offset + at) % (candidates + 1);
    for (std::size_t i = page.changes.size(); i-- > kept;) {
      const Change& change = page.changes[i];
      const Extent part = part_in(sector, change.bytes);
      if (part.size() == 0) continue;
      std::string old = trimmed_part(change.old, part);
      old.resize(part.size(), '\0');
      text.replace(change.bytes.from + part.from, old.size(), old);
    }
  }
  if (text != cached) write_at(out, offset, text);
}

std::vector<ChangeNumber> FileUndo::cuts() const {
  std::vector<ChangeNumber> numbers;
  for (const Resize& resize : resizes_) {
    if (resize.cut.size() != 0) numbers.push_back(resize.number);
  }
  return numbers;
}

void FileUndo::lose_power(ChangeNumber last, std::uint64_t bits, bool torn) {
  bits = hash_of(bits, first_);
  for (const ChangeNumber cut : cuts()) {
    if (cut <= last) persist_resizes(cut);
  }
  // A growth reaches the journal only when its data is written, so it may lag behind.
  const auto growths = static_cast<std::size_t>(torn ? count_up_to(resizes_, last) : 0);
  if (const std::size_t kept = bits % (growths + 1); kept != 0) {
    persist_resizes(resizes_[kept - 1].number);
  }
  if (dirty_.empty() && failed_.empty() && resizes_.empty()) return;
  const Descriptor out = file_.writer();
  if (!resizes_.empty()) {
    resize_file(*out, resizes_.front().old_size);
    for (const Resize& lost : resizes_) space_.restore(lost.freed);
    space_.trim(size());
  }
  const auto undo_from = [&](ChangeNumber first_lost, Extent bytes) {
    sweep_pages(dirty_, bytes, page_, [&](std::uint64_t at, const Page& page) {
      const std::ptrdiff_t candidates = torn ? count_up_to(page.changes, first_lost - 1) : 0;
      undo_page(*out, at, page, static_cast<std::size_t>(candidates), bits);
      return true;
    });
  };
  for (const Resize& lost : resizes_) undo_from(lost.number, lost.cut);
  undo_from(UINT64_MAX, {0, UINT64_MAX});
  for (const auto& [at, page] : failed_) undo_page(*out, at, page, 0, bits);
}

}  // namespace seedbed::external
