// What the tracer has answered to a machine's calls on files that do not change, so that a
// shortcut can repeat it. The answers outlive the programs, because a restart reads the same files
// again.
//
// An answer is valid only while the handler would give the same one:
//   - Without an image, only the host's files have answers. All are withdrawn permanently once any
//     program changes such a file, or once this machine gets a private copy of one.
//   - With an image, a path has an answer only if it leads through no link, and if no program has
//     ever changed it, a folder above it, or one of its entries. So no crash can affect it either.
//     Shared volumes have no answers, because other machines change them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "sim/programs/tracer/kernel/task.h"
#include "sim/programs/tracer/ptrace/shortcut_page.h"

namespace seedbed::tracer::shortcuts {

class Answers {
 public:
  explicit Answers(Machine& machine) : machine_(machine) {}
  static Answers& of(Machine& machine);
  /// Also creates the shared memory. Returns null if the host has no room for it.
  static Answers* create_for(Machine& machine);

  std::string path() const;
  /// It is null until a process needs it.
  Page* page() const { return page_.get(); }
  /// Withdraws what has become invalid without a call of `forget`, and returns whether any is left.
  bool revalidate();

  /// Stores the answer to the task's call. `given` is its path, which is empty if it examines a
  /// descriptor, and `real` is where that has led. See Answer for `bytes`.
  void remember(const Task& task, const std::string& given, const std::string& real,
                std::string_view bytes);
  /// A program is changing the file or name at this real path.
  void forget(const std::string& real);
  /// The same for a file that all machines see.
  static void forget_host();

 private:
  /// `path` is the name that programs use for `real`.
  bool is_constant_in_image(const std::string& path, const std::string& real) const;
  bool is_changed(std::string_view path) const;
  void withdraw(const std::string& from, const std::string& to);

  Machine& machine_;
  os::Descriptor file_;
  std::shared_ptr<Page> page_;
  std::uint32_t used_ = sizeof(Page);
  std::set<std::uint64_t> keys_;
  // These are for a machine with an image, and have the paths that programs use.
  std::multimap<std::string, std::uint32_t> offsets_;
  std::set<std::string, std::less<>> changed_, changed_folders_;
  std::uint64_t rebuilds_ = 0;
};

}  // namespace seedbed::tracer::shortcuts
