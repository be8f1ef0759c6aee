// A new version of a file, which takes the file's place only once it is complete.
//
//   Replacement replacement("history.edn");
//   write(replacement.draft());
//   replacement.commit();
#pragma once

#include <string>

namespace seedbed::os {

class Replacement {
 public:
  explicit Replacement(const std::string& path);
  /// Removes a draft that was not committed. So does a signal that ends the process.
  ~Replacement();
  Replacement(const Replacement&) = delete;
  Replacement& operator=(const Replacement&) = delete;

  /// An empty file beside the old one. What cannot be replaced is its own draft: a device, a pipe,
  /// a mount point, another user's file, or a file in a read-only folder.
  const std::string& draft() const { return draft_; }
  /// Keeps the old file if the draft has been removed. Returns false, with errno, if it fails.
  [[nodiscard]] bool commit() const;

 private:
  std::string file_, draft_;
  bool handles_signals_ = false;
};

}  // namespace seedbed::os
