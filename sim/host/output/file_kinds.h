// The kinds of output, and how to recognize an earlier output of each kind by its contents.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace seedbed::host {

enum class FileKind : std::uint8_t {
  kReport,
  kHistory,
  kTrace,
  kNodeLog,
  kScenario,
  kJunit,
  kSummary,
  kCsv,
  kManPage,
  kCore,
  kDatabase,
  kDatabaseJournal,  // SQLite creates and removes these files beside a database.
  kExtended,         // The command adds to the file and keeps its contents.
  kNew,              // Nothing may exist at the path.
  kFolder,
  kEmptyFolder,
};

/// Returns the noun for error messages, such as "an HTML report".
std::string_view noun_of(FileKind kind);

/// Whether a file that begins with `text` is an earlier output of this kind.
bool is_earlier_output(FileKind kind, std::string_view text);

/// Appends a comment with a checksum, which tells a generated scenario from one that was written or
/// edited by hand.
std::string marked_as_generated(std::string_view scenario);

}  // namespace seedbed::host
