// The two streams of a command: its result, and its diagnostics. No other file names them.
//
//   fmt::print(result_stream(), "{}\n", json);
//   print_diagnostic("{} runs\n", done);
#pragma once

#include <fmt/format.h>
#include <signal.h>

#include <cstdio>
#include <string_view>
#include <utility>

namespace seedbed::cli {

/// The caller's standard output.
std::FILE* result_stream();
/// From now on, whatever other code prints on standard output goes to standard error.
void reserve_result_stream();

/// A diagnostic that cannot be written is dropped, because the command's work is worth more.
void write_diagnostic(std::string_view text) noexcept;
template <class... Args>
void print_diagnostic(fmt::format_string<Args...> format, Args&&... args) {
  write_diagnostic(fmt::format(format, std::forward<Args>(args)...));
}

/// While it lives, a write to a closed pipe only fails. SIGPIPE ends the process afterwards.
class PostponedSigpipe {
 public:
  PostponedSigpipe();
  ~PostponedSigpipe();
  PostponedSigpipe(const PostponedSigpipe&) = delete;
  PostponedSigpipe& operator=(const PostponedSigpipe&) = delete;

 private:
  sigset_t before_{};
};

/// The same, but the signal is dropped.
class IgnoredSigpipe {
 public:
  IgnoredSigpipe();
  ~IgnoredSigpipe();
  IgnoredSigpipe(const IgnoredSigpipe&) = delete;
  IgnoredSigpipe& operator=(const IgnoredSigpipe&) = delete;

 private:
  PostponedSigpipe postponed_;
  bool was_pending_;
};

}  // namespace seedbed::cli
