// Lets a process show its replicated log, which reports draw as a row of entries.
//
//   class Server : public Process<Server, Append>, public ShowsLog {
//     LogView log_view() const override {
//       return view_of(log_, commit_, [](const Entry& e) { return LogView::Entry{e.term, e.term};
//       });
//     }
//   };
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/base/shared_log.h"

namespace seedbed {

/// The end of a replicated log.
struct LogView {
  static constexpr std::uint64_t kMaxEntries = 128;

  struct Entry {
    std::uint64_t term = 0;      // The term, view, epoch or ballot that labels the entry.
    std::uint64_t identity = 0;  // Two entries at one index conflict if their identities differ.
    bool operator==(const Entry&) const = default;
  };
  std::uint64_t first = 1;   // The index of the first of `entries`.
  std::uint64_t commit = 0;  // The highest index that this node knows to be committed.
  std::vector<Entry> entries;

  std::uint64_t end() const { return first + entries.size(); }
  bool operator==(const LogView&) const = default;
};

class ShowsLog {
 public:
  virtual ~ShowsLog() = default;
  virtual LogView log_view() const = 0;

 protected:
  ShowsLog() = default;
  ShowsLog(const ShowsLog&) = default;
  ShowsLog& operator=(const ShowsLog&) = default;

  /// Returns the last entries of `log`, each converted by `entry_of`.
  template <class T>
  static LogView view_of(const SharedLog<T>& log, std::uint64_t commit, const auto& entry_of) {
    const std::uint64_t count = std::min<std::uint64_t>(log.size(), LogView::kMaxEntries);
    LogView view{log.last_index() + 1 - count, commit, {}};
    view.entries.reserve(count);
    for (std::uint64_t i = 0; i < count; ++i) view.entries.push_back(entry_of(log[view.first + i]));
    return view;
  }
};

}  // namespace seedbed
