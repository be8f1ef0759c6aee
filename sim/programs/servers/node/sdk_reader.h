// Reads what Antithesis's SDKs write: a stream of JSON objects, each with one key that names its
// kind. Shell scripts may also spread an object over several lines, or leave out the last newline.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/time.h"
#include "sim/programs/servers/node/test_record.h"

namespace seedbed::servers {

struct SdkAssertion {
  std::string message;
  AssertionRecord::Kind kind = AssertionRecord::Kind::kAlways;
  bool is_hit = false;  // Otherwise it is only declared.
  bool must_hit = false;
  bool condition = false;
  std::string location = {};  // "api.py:12", or "".
  std::string details = {};   // JSON, or "".

  bool fails() const;
  bool holds() const;
};
struct SdkSetupComplete {};
struct SdkStopFaults {
  Duration length;
};
struct SdkEvent {
  std::string text;
};
struct SdkMalformed {
  std::string problem;
};
using SdkRecord =
    std::variant<SdkAssertion, SdkSetupComplete, SdkStopFaults, SdkEvent, SdkMalformed>;

class SdkReader {
 public:
  static constexpr std::size_t kLargestObject = 1 << 20;

  /// Returns the records that these bytes complete.
  std::vector<SdkRecord> read(std::string_view bytes);
  /// The beginning of an object whose end has not arrived.
  const std::string& incomplete() const { return text_; }

 private:
  void add(char c);
  void finish(std::string_view problem = "");

  std::string text_;
  std::size_t depth_ = 0;
  bool is_in_string_ = false, is_escaped_ = false;
  std::vector<SdkRecord> records_;
};

/// Whether an SDK prints this line to standard output when it is loaded.
bool is_sdk_banner(std::string_view line);

/// Returns the name of an assertion's check. It is the message, on one line, and differs from the
/// names of Seedbed's own checks.
std::string check_name_of(const SdkAssertion& assertion);

}  // namespace seedbed::servers
