// A point as a value. Its name is the form that scenarios, traces and stored pilot runs use, and
// only this file takes it apart.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/check/temporal/point_pattern.h"

namespace seedbed::servers {

struct PointName {
  enum class Call : std::uint8_t {
    kWrite,
    kSync,
    kAllocate,   // It takes space on the disk without writing.
    kChange,     // Any other change of a file or a folder.
    kTruncated,  // The return from a truncation.
    kReturn,     // The return from a sync or a rename.
    kSend,
    kReply,
    kRequest,
    kLog,
    kAssert,
  };

  explicit PointName(std::string_view name) : text(name), caller(split_at_caller(name).second) {
    using enum Call;
    name = split_at_caller(name).first;
    constexpr std::pair<std::string_view, Call> kVerbs[] = {
        {"write ", kWrite},  {"sync ", kSync},    {"allocate ", kAllocate}, {"mkdir ", kAllocate},
        {"after ", kReturn}, {"send ", kSend},    {"reply ", kReply},       {"request ", kRequest},
        {"log ", kLog},      {"assert ", kAssert}};
    for (const auto& [verb, its_call] : kVerbs) {
      if (name.starts_with(verb)) call = its_call;
    }
    if (name.starts_with("after truncate ")) call = kTruncated;
    name.remove_prefix(name.find(' ') + 1);
    if (call == kReturn || call == kTruncated) name.remove_prefix(name.find(' ') + 1);
    subject = name;
    constexpr std::string_view kTo = " to ";
    const std::size_t to = name.rfind(kTo);
    if (call != kRequest || to == name.npos) return;
    subject.resize(to);
    name.remove_prefix(to + kTo.size());
    callee = name.substr(0, name.find(' '));
    is_in_transaction = name.ends_with(" in a transaction");
  }

  bool is_on_disk() const { return call <= Call::kReturn; }
  /// Returns the path of a file that has lost its name, or "". Linux marks such a path.
  std::string removed_file() const {
    const std::size_t mark = subject.rfind(" deleted");
    return is_on_disk() && mark != subject.npos ? subject.substr(0, mark) : "";
  }
  /// Whether a new build of the program may change the name.
  bool has_address() const { return function_of_frame(caller) != caller; }
  /// The argument of `reaches` that matches only this point.
  std::string pattern() const {
    const std::size_t end = split_at_caller(text).first.size();
    return '^' + text.substr(0, end) + '$' + text.substr(end);
  }

  std::string text;
  std::string caller;  // A function, a frame or a whole stack, if the name has any.
  Call call = Call::kChange;
  std::string subject;  // The path, the port, the route or the line.
  std::string callee;   // The service that gets a request.
  bool is_in_transaction = false;
};

}  // namespace seedbed::servers
