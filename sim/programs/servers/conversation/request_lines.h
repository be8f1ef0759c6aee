// What the readers of Hurl and of .http files have in common: a text that consists of lines, in
// which a request may also be a command of curl, or have its body on the line of its URL.
#pragma once

#include "sim/programs/servers/conversation/script.h"

namespace seedbed::conversation {

using Line = std::string_view;

/// Returns the trimmed texts before and after the first of the separators.
std::pair<Line, Line> split_at(Line line, Line separators);
/// Returns the place of the first of these characters that no backslash escapes, or the end.
std::size_t first_unescaped(Line text, Line characters);
/// Returns the length of the object, list or string of JSON at the beginning, or 0 if it has no
/// end.
std::size_t length_of_json(Line text);
std::vector<Line> lines_with_ends(std::string_view text);
bool is_comment(Line line);
bool is_header_line(Line line);
bool is_request_line(Line line);
/// These are lines of Hurl.
bool is_status_line(Line line);
bool is_section(Line line);
inline constexpr Line kSections =
    "[Query], [QueryStringParams], [Form], [FormParams], [Multipart], [MultipartFormData], "
    "[BasicAuth], [Cookies], [Options], [Captures], [Asserts]";

class RequestLines {
 public:
  RequestLines(std::string_view text, Format format, Script& script)
      : lines_(lines_with_ends(text)), format_(format), script_(script) {}
  RequestLines(const RequestLines&) = delete;
  RequestLines& operator=(const RequestLines&) = delete;
  virtual ~RequestLines() = default;

  /// Adds all requests to the script.
  void read();

 protected:
  /// Reads a request with what is said about its response, and returns how often it is sent.
  virtual int read_entry() = 0;
  virtual bool is_past_body() const = 0;

  bool is_at_end() const { return at_ == lines_.size(); }
  Line line() const { return is_at_end() ? "" : trimmed(lines_[at_]); }
  Line take() { return last_read_ = at_ + 1, trimmed(lines_.at(at_++)); }
  /// Reads the method and the URL. It returns false if it has read the whole request.
  bool read_request_line();
  /// Returns the text from this place in the last line up to the end of the body.
  std::string text_from(Line start);
  void read_short_body(Line start);

  std::vector<Line> lines_;
  std::size_t at_ = 0, last_read_ = 1;
  Format format_;
  Script& script_;
  Request request_;

 private:
  /// Reads up to the next request, and returns whether there is one.
  bool read_preamble();

  std::size_t earlier_requests_ = script_.requests.size();
  std::string name_;
};

void read_hurl(std::string_view text, Script& script);
/// The format is kHttpFile, or kUnknown for requests with headers but without a mark of either.
void read_http_file(std::string_view text, Format format, Script& script);
/// Applies an entry of Hurl's [Options] other than `variable`. `times` is how often it is sent.
void apply_hurl_option(Line name, const std::string& value, Request& request, int& times);

}  // namespace seedbed::conversation
