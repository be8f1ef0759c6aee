#include "sim/base/os/shared_record.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <cerrno>

#include "sim/base/os/descriptor.h"

namespace seedbed::os {

namespace {

constexpr std::uint64_t kRecordPiece = 1 << 26;  // One read or write has a limited size.
/// The byte whose lock allows adding a record. Each other byte's lock is that of a key.
constexpr std::uint64_t kAppendLock = 0;

/// It precedes the bytes, but is written after them, so a record of a killed writer does not exist.
struct RecordHead {
  std::uint64_t key = 0, size = 0;
};

/// A file in memory, which ends with the last process that has it.
Descriptor& records_file() {
  static Descriptor file;
  return file;
}

void set_lock(std::uint64_t byte, short type) {
  struct flock lock = {type, SEEK_SET, static_cast<off_t>(byte), 1, 0};
  while (fcntl(*records_file(), F_SETLKW, &lock) != 0 && errno == EINTR) continue;
}

/// Returns the offset of the key's record, or else of the end of the records, and the head there.
std::pair<std::uint64_t, RecordHead> find_record(std::uint64_t key) {
  for (std::uint64_t at = 0;;) {
    RecordHead head;
    (void)!pread(*records_file(), &head, sizeof head, static_cast<off_t>(at));
    if (head.key == 0 || head.key == key) return {at, head};
    at += sizeof head + head.size;
  }
}

}  // namespace

void SharedRecord::share_with_children() {
  if (!is_shared()) records_file() = Descriptor(memfd_create("seedbed-records", MFD_CLOEXEC));
}

bool SharedRecord::is_shared() { return static_cast<bool>(records_file()); }

SharedRecord::SharedRecord(std::uint64_t key) : key_((key >> 2) + 1) { set_lock(key_, F_WRLCK); }

SharedRecord::~SharedRecord() { set_lock(key_, F_UNLCK); }

std::optional<std::string> SharedRecord::read() const {
  set_lock(kAppendLock, F_RDLCK);
  const auto [at, head] = find_record(key_);
  set_lock(kAppendLock, F_UNLCK);
  if (head.key == 0) return std::nullopt;
  std::string bytes;
  for (std::uint64_t done = 0; done < head.size; done += kRecordPiece) {
    bytes +=
        read_at(*records_file(), at + sizeof head + done, std::min(kRecordPiece, head.size - done));
  }
  return bytes;
}

void SharedRecord::write(std::string_view bytes) const {
  if (!is_shared()) return;
  set_lock(kAppendLock, F_WRLCK);
  const std::uint64_t at = find_record(0).first;
  const RecordHead head = {key_, bytes.size()};
  bool is_whole = ftruncate(*records_file(), static_cast<off_t>(at)) == 0;
  for (std::uint64_t done = 0; is_whole && done < bytes.size(); done += kRecordPiece) {
    const std::string_view piece = bytes.substr(done, kRecordPiece);
    is_whole = pwrite(*records_file(), piece.data(), piece.size(),
                      static_cast<off_t>(at + sizeof head + done)) == std::ssize(piece);
  }
  // If memory is short, the other workers compute the result for themselves.
  if (is_whole) (void)!pwrite(*records_file(), &head, sizeof head, static_cast<off_t>(at));
  set_lock(kAppendLock, F_UNLCK);
}

}  // namespace seedbed::os
