// What a debugger can learn about the processes of a real program.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace seedbed::tracer {

struct ProcessInfo {
  int id = 0, parent = 0;  // As programs see them. The parent is 0 if there is none.
  std::string command;
  std::vector<std::string>
      waits;  // For each thread, the system call in which it is blocked, or "".
};

/// A core file, and what gdb needs besides. All paths outlive the run.
struct CoreFile {
  std::string path, executable;
  /// The folders of the libraries that the program has loaded under other paths than the host's.
  std::vector<std::string> library_folders = {};
  bool is_of_image = false;  // The host's libraries must not stand in for the program's.
};

/// While one exists, it learns of each process of this thread's nodes that a signal such as SIGSEGV
/// is about to kill.
class CrashWatch {
 public:
  struct Crash {
    std::string node;
    int process = 0, signal = 0;
    /// It works only during the call, and throws ProgramFailed if it cannot write the file.
    std::function<CoreFile(const std::string& path)> write_core;
  };

  explicit CrashWatch(std::function<void(const Crash&)> on_crash)
      : on_crash_(std::move(on_crash)), outer_(std::exchange(current(), this)) {}
  CrashWatch(const CrashWatch&) = delete;
  CrashWatch& operator=(const CrashWatch&) = delete;
  ~CrashWatch() { current() = outer_; }

  /// Returns null if the thread has none.
  static const CrashWatch* of_this_thread() { return current(); }
  void report(const Crash& crash) const { on_crash_(crash); }

 private:
  static CrashWatch*& current() {
    thread_local CrashWatch* watch = nullptr;
    return watch;
  }

  std::function<void(const Crash&)> on_crash_;
  CrashWatch* outer_;
};

}  // namespace seedbed::tracer
