// Results that one worker process computes and all others reuse.
//
//   SharedRecord::share_with_children();   // Before the workers are forked.
//   const SharedRecord record(key);        // Waits while another worker has this key.
//   if (!record.read()) record.write(compute());
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace seedbed::os {

class SharedRecord {
 public:
  static void share_with_children();
  /// Otherwise there are no records: `read` finds nothing, and `write` does nothing.
  static bool is_shared();

  /// Locks the key until this object or its process ends.
  explicit SharedRecord(std::uint64_t key);
  SharedRecord(const SharedRecord&) = delete;
  SharedRecord& operator=(const SharedRecord&) = delete;
  ~SharedRecord();

  std::optional<std::string> read() const;
  void write(std::string_view bytes) const;

 private:
  std::uint64_t key_;  // It is not 0.
};

}  // namespace seedbed::os
