// Keeps credentials out of the reports on real programs, which people attach to jobs and tickets.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "sim/base/secrets.h"

namespace seedbed {
class Run;
struct Scenario;
}  // namespace seedbed

namespace seedbed::host {

inline constexpr std::string_view kMaskingNotice =
    "credentials that Seedbed recognises are shown as ***, but logs and requests may hold others";

class Masker {
 public:
  /// The credentials of this text are from now on also masked where they have no name. Short ones
  /// are not, because they may be ordinary words.
  void learn(std::string_view source);
  /// Learns from its file, its parameters and requests, and its services' commands and variables.
  void learn(const Scenario& scenario);
  /// Also learns the secrets that its client has received.
  void learn(const Run& run);

  /// It also omits the bytes that a description of a packet quotes, which have no structure.
  std::string text(std::string_view text) const;
  /// Whether the text holds a credential.
  bool finds_any(const std::string& text) const;
  /// Masks only what it has learned from texts, none of which is an ordinary word.
  std::string without_known(std::string text) const;
  /// Masks each string of a JSON document.
  std::string json(std::string_view document) const;

 private:
  std::set<std::string, std::greater<>> known_;  // A secret precedes its own beginning.
  detail::Secrets secrets_;
};

}  // namespace seedbed::host
