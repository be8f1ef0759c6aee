// How a round of the workload `http` tells Seedbed what became of each of its requests. It prints
// one line for each address that it tries: the mark, the request's index, the IPv4 address as a
// number, the status, and 1 if the response was as expected or else 0.
#pragma once

#include <string_view>

namespace seedbed::servers {

inline constexpr std::string_view kAttemptMark = "\x1e";
/// These stand in for a status. After the first, the request goes to another address.
inline constexpr unsigned kFailedOver = 0, kNotConnected = 1, kNoResponse = 2;

/// An audit prints two lines with this mark for each request of `verify`. Before it, that is its
/// method and target. After it, that is its status or 0, and the address of the instance.
inline constexpr std::string_view kReadMark = "\x1d";
/// The rest of the line is a note for the result, such as a guess on which that rests.
inline constexpr std::string_view kGuessMark = "\x1c";

/// The rest of a line that begins with this is a value that reports must not show.
inline constexpr char kSecretMark[] = "\x1fsecret ";

/// How the two requests of a pair relate. A line with only the mark announces that they follow.
enum class PairIdentifiers : char {
  kSeparate = 's',  // They belong to two rounds.
  kRepeated = 'r',  // One round sends an idempotent request twice.
  kShared = 'o',    // They have one identifier, although no round would send them together.
};

/// A check of the workload exits with this if it cannot decide. Its last line says why.
inline constexpr int kUndecidedExitCode = 75;
/// This machine lacks the library that the last line names, so the run cannot go on.
inline constexpr int kMissingLibraryExitCode = 76;

}  // namespace seedbed::servers
