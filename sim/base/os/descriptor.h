// A file descriptor with one owner, and helpers for the files of a simulated machine.
#pragma once

#include <sys/un.h>
#include <unistd.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed::os {

class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor() {
    if (number_ >= 0) close(number_);
  }

  int operator*() const { return number_; }
  explicit operator bool() const { return number_ >= 0; }

 private:
  int number_ = -1;
};

/// Throws std::runtime_error with a description of errno. It is a fault of the host, such as a full
/// temporary folder, and not of the program.
[[noreturn]] void fail(const std::string& what);

/// Throws std::runtime_error if the path is too long.
sockaddr_un unix_address(const std::string& path);

/// Opens a file of this user with these flags, whatever its mode.
Descriptor open_own(const std::string& path, int flags);
std::uint64_t size_of(int file);
/// Returns fewer bytes where the file ends.
std::string read_at(int file, std::uint64_t offset, std::uint64_t size);
void write_at(int file, std::uint64_t offset, std::string_view bytes);
/// Removes a folder with all that it holds, whatever the permissions.
void remove_tree(const std::string& folder);

struct Extent {
  std::uint64_t from = 0, to = 0;
  std::uint64_t size() const { return to - from; }
};
/// Extends the bytes to multiples of `unit`. An end that would overflow stays as it is.
constexpr Extent rounded_out(Extent bytes, std::uint64_t unit) {
  return {bytes.from / unit * unit,
          bytes.to > UINT64_MAX - unit ? bytes.to : (bytes.to + unit - 1) / unit * unit};
}
/// Returns the parts of the file between `from` and `to` that are not holes.
std::vector<Extent> extents_of(int file, std::uint64_t from = 0, std::uint64_t to = UINT64_MAX);

}  // namespace seedbed::os
