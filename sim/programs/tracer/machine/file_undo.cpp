#include "sim/programs/tracer/machine/file_undo.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

namespace seedbed::tracer {

namespace {

/// Returns the part of `bytes` that lies in `window`, relative to the start of that.
os::Extent part_in(os::Extent bytes, os::Extent window) {
  return {std::clamp(bytes.from, window.from, window.to) - window.from,
          std::clamp(bytes.to, window.from, window.to) - window.from};
}

/// Returns this part of the text, without trailing zeros.
std::string trimmed_part(std::string_view text, os::Extent part) {
  text = text.substr(std::min<std::size_t>(part.from, text.size()), part.size());
  return std::string(text.substr(0, text.find_last_not_of('\0') + 1));
}

void zero_part(std::string& text, os::Extent part) {
  part = part_in(part, {0, text.size()});
  text.replace(part.from, part.size(), part.size(), '\0');
  text.erase(text.find_last_not_of('\0') + 1);
}

/// Calls `visit(offset, value)` for each page of `bytes` in a map, and erases it if that is true.
template <class Map, class Visit>
void sweep_pages(Map& pages, os::Extent bytes, std::uint64_t page, Visit visit) {
  if (bytes.from >= bytes.to) return;
  for (auto at = pages.lower_bound(bytes.from / page * page);
       at != pages.end() && at->first < bytes.to;) {
    at = visit(at->first, at->second) ? pages.erase(at) : std::next(at);
  }
}

}  // namespace

FileUndo::FileUndo(HeldFile file, FileSpace& space, std::uint64_t sector)
    : file_(std::move(file)),
      space_(space),
      sector_(sector),
      page_(os::rounded_out({0, FileSpace::kBlock}, sector).to) {}

bool FileUndo::is_needed() const {
  return !dirty_.empty() || cut_ != 0 || (image_ && !file_.is_unlinked());
}

// --- changes

void FileUndo::before_write(ChangeNumber number, os::Extent bytes) {
  find_stores(number, bytes);
  const std::uint64_t old_size = size();
  space_.add(bytes);
  const os::Extent existing = part_in({0, old_size}, bytes);
  const std::string old = image_ ? "" : os::read_at(*file_.reader(), bytes.from, existing.size());
  for (std::uint64_t at = bytes.from / page_ * page_; at < bytes.to; at += page_) {
    const os::Extent page = {at, at + page_};
    // In a mapped file, `find_stores` logs the data later, and this only makes the page dirty.
    dirty_[at].push_back({number, image_ ? os::Extent{} : part_in(bytes, page),
                          trimmed_part(old, part_in(page, bytes))});
  }
}

void FileUndo::before_resize(ChangeNumber number, std::uint64_t size) {
  if (size <= this->size()) log_cut(number, {size, UINT64_MAX});
}

void FileUndo::log_cut(ChangeNumber number, os::Extent cut) {
  cut_ = number;
  space_.remove(cut);
  if (!image_) return;
  sweep_pages(*image_, cut, page_, [&](std::uint64_t at, std::string& text) {
    zero_part(text, part_in(cut, {at, at + page_}));
    return text.empty();
  });
}

void FileUndo::punch(ChangeNumber number, os::Extent bytes) {
  log_cut(number, bytes);
  const os::Descriptor out = file_.writer();
  if (fallocate(*out, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, static_cast<off_t>(bytes.from),
                static_cast<off_t>(bytes.size())) == 0) {
    return;
  }
  // The host's file system has no holes.
  for (const auto& [at, text] : read_pages(bytes)) {
    const os::Extent part = part_in(bytes, {at, at + text.size()});
    os::write_at(*out, at + part.from, std::string(part.size(), '\0'));
  }
}

void FileUndo::extend(std::uint64_t size) {
  if (size > this->size() && ftruncate(*file_.writer(), static_cast<off_t>(size)) != 0)
    os::fail("cannot resize a node's file");
}

// --- shared mappings

FileUndo::Image FileUndo::read_pages(os::Extent bytes) const {
  Image image;
  if (bytes.from >= bytes.to) return image;
  bytes = os::rounded_out(bytes, page_);
  const os::Descriptor file = file_.reader();
  // Seeking a hole can walk the whole file, so a few pages are simply read.
  const bool is_short = bytes.size() <= 16 * page_;
  for (const os::Extent& data :
       is_short ? std::vector{bytes} : os::extents_of(*file, bytes.from, bytes.to)) {
    for (std::uint64_t at = data.from / page_ * page_; at < data.to; at += page_) {
      std::string text = os::read_at(*file, at, page_);
      text.erase(text.find_last_not_of('\0') + 1);
      if (!text.empty()) image[at] = std::move(text);
    }
  }
  return image;
}

void FileUndo::before_map() {
  if (!image_) image_ = read_pages({0, UINT64_MAX});
}

void FileUndo::find_stores(ChangeNumber number, os::Extent bytes) {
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
    dirty_[at].push_back({number, {0, page_}, std::exchange(old, std::move(text))});
  }
}

// --- syncs

std::uint64_t FileUndo::dirty_bytes(ChangeNumber last, os::Extent bytes) const {
  std::uint64_t sum = 0;
  for (auto at = dirty_.lower_bound(bytes.from / page_ * page_);
       at != dirty_.end() && at->first < bytes.to; ++at) {
    for (const Change& change : at->second) {
      if (change.number <= last) sum += change.bytes.size();
    }
  }
  return sum;
}

FileUndo::Miss FileUndo::take_back(ChangeNumber last, os::Extent bytes, std::uint64_t bits) {
  std::vector<std::pair<std::uint64_t, const Change*>> newest;  // The pages of the last write.
  sweep_pages(dirty_, bytes, page_, [&](std::uint64_t at, const Page& page) {
    for (const Change& change : page) {
      if (change.number > last || change.bytes.size() == 0) continue;
      if (!newest.empty() && change.number > newest[0].second->number) newest.clear();
      if (newest.empty() || change.number == newest[0].second->number) {
        newest.emplace_back(at, &change);
      }
    }
    return false;
  });
  if (newest.empty()) return {};
  const auto [at, change] = newest[bits % newest.size()];
  const std::uint64_t byte = change->bytes.from + bits / newest.size() % change->bytes.size();
  const os::Extent part = part_in(os::rounded_out({byte, byte + 1}, sector_), change->bytes);
  const std::uint64_t offset = at + change->bytes.from + part.from;
  std::string written = os::read_at(*file_.reader(), offset, part.size());
  std::string old = trimmed_part(change->old, part);
  old.resize(written.size(), '\0');
  os::write_at(*file_.writer(), offset, old);
  if (image_) (*image_)[at] = trimmed_part(os::read_at(*file_.reader(), at, page_), {0, page_});
  return {offset, std::move(written), std::move(old)};
}

void FileUndo::mark_clean(ChangeNumber last, os::Extent bytes) {
  sweep_pages(dirty_, bytes, page_, [last](std::uint64_t, Page& page) {
    std::erase_if(page, [last](const Change& change) { return change.number <= last; });
    return page.empty();
  });
  if (cut_ <= last && bytes.to == UINT64_MAX) cut_ = 0;
}

/// The cut may have been lost.
void FileUndo::settle_space() {
  if (cut_ != 0) space_.add({0, size()});
  space_.trim(size());
}

}  // namespace seedbed::tracer
