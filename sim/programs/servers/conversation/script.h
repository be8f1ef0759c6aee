// Reads requests as people have them: on one line, as a command of curl, or in the formats of Hurl
// and of .http files. Whatever would not be sent as its own tool sends it is refused.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include "sim/programs/servers/conversation/request.h"

namespace seedbed::conversation {

struct Refusal : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A scenario holds this in place of a value that only the user knows.
inline constexpr std::string_view kUnfilled = "FILL_IN";

enum class Format : char { kUnknown, kHurl, kHttpFile };

/// The requests of a workload so far. All functions of this header throw Refusal.
struct Script {
  /// Returns the text with the values of constants, and with the marks of captured variables.
  /// With kUrl, the text itself is encoded too.
  std::string resolve(std::string_view text, Escaping escaping = Escaping::kNone);
  /// Does the same for a body. It escapes the variables within the strings of JSON.
  std::string resolve_body(std::string_view text);
  /// Completes a request with the common headers, and appends it. A literal one has no variables.
  void add(Request request, bool is_literal = false);

  /// The Content-Type among the common headers, or "".
  std::string common_type() const;

  Stage stage = Stage::kRound;
  std::vector<Request> requests;
  std::map<std::string, std::string> constants;
  std::set<std::string> fixed_constants;     // The scenario sets them, so no file can.
  std::set<std::string> constants_of_login;  // The values of those that `login` uses.
  std::vector<std::pair<std::string, std::string>> common_headers;
  std::map<std::string, Stage> captured;
  std::map<std::string, std::size_t> named_requests;
  std::function<std::string(const std::string& name)> read_file;
  bool keeps_unknown_braces = false;   // They may belong to a template that the body holds.
  bool has_header_lines = false;       // A line under a URL has been read as a header.
  std::size_t work = 0;                // The bytes that it has resolved and added so far.
  std::vector<std::string> resolving;  // The constants whose values are being resolved.
};

/// What marks a text as more than METHOD URL BODY. A weak mark could also be a line of a body.
enum class Mark : char { kNone, kWeak, kStrong };
Mark mark_of_format(std::string_view text, const Script& script);
/// Adds a text without such a mark. Returns a note if it has another reading, and otherwise "".
std::string read_plain_request(const std::string& text, Script& script);
/// Adds the requests of a text in any of the formats.
void read_requests(std::string_view text, Format format, Script& script);
Request read_curl_command(std::string_view text, Script& script);
Expression read_assertion(std::string_view line, Script& script);
/// A capture is secret if it belongs to `login`, ends with `redact`, or is named like a credential.
Request::Capture read_capture(std::string_view name, std::string_view line, Stage stage,
                              Script& script);

// --- For the readers

bool is_name(std::string_view text);
/// Whether it is a number of JSON without an exponent.
bool is_number(std::string_view text);
inline bool is_curl(std::string_view word) { return word == "curl" || word == "curl.exe"; }
/// Returns a text that stands for exactly these bytes.
std::string as_bytes(std::string_view bytes);
/// These are Hurl's `base64,...;`, `hex,...;` and `file,...;`.
bool is_binary_literal(std::string_view text);
std::string bytes_of_literal(std::string_view text, Script& script);
/// Applies the escapes of Hurl.
std::string without_escapes(std::string_view text);
/// The name is in lower case. It returns null if the request lacks the header.
const std::string* find_header(const Request& request, std::string_view name);
void add_header(Request& request, std::string_view name, std::string_view value);
void default_header(Request& request, std::string_view name, std::string_view value);
void add_query(Request& request, std::string_view pair);
/// Adds a field or a file to a body of the type multipart/form-data.
void add_part(Request& request, const std::string& name, const std::string& content,
              const std::string& file = "", std::string type = "");

inline constexpr const char* kFormType = "application/x-www-form-urlencoded";

}  // namespace seedbed::conversation
