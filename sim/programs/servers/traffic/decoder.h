// Turns the two byte streams of a connection into requests and responses. Decoders have
// bounded memory. They never throw: what they do not understand ends the decoding.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/ascii.h"

namespace seedbed::traffic {

/// The bytes that are kept of each request and each response.
inline constexpr std::size_t kLongestText = 1'024;

/// Responses come in the order of their requests on the same stream.
struct Part {
  enum class Kind : std::uint8_t {
    kRequest,
    kResponse,
    kMoreOfRequest,
    kMoreOfResponse,
    kEndOfResponse,  // It ends one that `has_more`. A name replaces the status.
    kLateError,      // It replaces the status of the latest response.
    kFailedRequest,  // The server's bytes show that it was one. Its response follows.
  };
  Kind kind = Kind::kRequest;
  std::string name;  // The route, such as "POST /orders/*" or "COMMIT", or the status.
  std::string text;
  std::uint32_t stream = 0;
  bool is_grpc = false;
  bool has_more = false;  // The response has a body whose end can be told from a broken connection.
  bool has_credentials = false;
  /// It is set if the protocol tells, because a transaction need not have a BEGIN.
  std::optional<bool> is_in_transaction = {};
};
inline constexpr const char* kBrokenOff = "broken off";
using Parts = std::vector<Part>;

/// One direction of a connection.
class Stream {
 public:
  /// Calls `step` with the unread bytes until it consumes none. It returns how many it has
  /// consumed, which may include bytes that are yet to come.
  void read(std::string_view bytes, const auto& step) {
    const std::size_t skipped = std::min<std::uint64_t>(skip_, bytes.size());
    skip_ -= skipped;
    buffer_ += bytes.substr(skipped);
    std::uint64_t at = 0;
    for (std::uint64_t used = 1; used != 0 && at < buffer_.size(); at += used)
      used = step(std::string_view(buffer_).substr(at));
    if (at > buffer_.size()) skip_ = at - buffer_.size();
    buffer_.erase(0, at);
  }

 private:
  std::string buffer_;
  std::uint64_t skip_ = 0;
};

/// In each decoder, `feed` returns false once the rest of the connection cannot be decoded.
class HttpDecoder {
 public:
  static constexpr std::string_view kName = "HTTP";
  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);
  bool awaits_request_body() const { return client_.expects != Expects::kHead; }

 private:
  enum class Expects : std::uint8_t { kHead, kBody, kChunkSize, kChunk, kTrailer };
  struct Side {
    Stream stream;
    Expects expects = Expects::kHead;
    std::uint64_t left = 0;  // Of the body or the chunk.
  };
  std::uint64_t read_head(Side& side, bool is_request, std::string_view bytes, Parts& parts);
  std::uint64_t read_body(Side& side, bool is_request, std::string_view bytes, Parts& parts);

  Side client_, server_;
  std::deque<std::string> methods_;  // Of the requests without a response.
  bool has_ended_ = false;
};

/// Returns the method and the path, with `*` for each identifier.
std::string http_route(const std::string& method, std::string_view target);

/// It also decodes gRPC. Its copies share their tables of headers until one of them is fed.
class Http2Decoder {
 public:
  static constexpr std::string_view kName = "HTTP/2", kGrpc = "gRPC";
  /// Whether this machine has nghttp2, which decompresses the headers.
  static bool is_available();
  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);

 private:
  using Headers = std::map<std::string, std::string>;
  struct Side {
    Stream stream;
    std::shared_ptr<void> inflater;
    std::string block;  // The fragments of the headers so far.
    bool ends_stream = false, is_promise = false;
  };
  struct Call {
    bool is_grpc = false, is_answered = false;
    std::string status = {}, response = {};
    bool is_secret = false;  // Its gRPC method handles credentials, whose fields have no names.
  };
  std::uint64_t read_frame(bool is_request, std::string_view bytes, Parts& parts);
  Headers inflate(Side& side);
  void on_request(std::uint32_t stream, Headers headers, Parts& parts);
  void on_response(std::uint32_t stream, Headers headers, bool is_last, Parts& parts);

  Side client_, server_;
  std::map<std::uint32_t, Call> calls_;  // Those whose response has not ended, by their stream.
  std::uint32_t last_stream_ = 0;
  bool has_preface_ = false, has_ended_ = false;
};

class PostgresDecoder {
 public:
  static constexpr std::string_view kName = "PostgreSQL";
  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);

 private:
  enum class Awaits : std::uint8_t { kQuery, kParse, kExecute, kSync };
  std::uint64_t read_startup(std::string_view bytes);
  void on_client(char type, std::string_view body, Parts& parts);
  void on_server(char type, std::string_view body, Parts& parts);
  void note_columns(std::string_view description);
  void note_result_of(std::string_view sql);
  void on_error(Parts& parts);
  void respond(Parts& parts);

  Stream client_, server_;
  std::map<std::string, std::string> statements_;
  std::map<std::string, Part> portals_;
  std::deque<Awaits> awaited_;
  std::deque<std::string> parses_;  // The statement of each kParse in `awaited_`.
  bool has_executed_ = false;       // An Execute has succeeded since the server was last ready.
  /// A prepared statement's rows come without their description. So this holds, for each number of
  /// columns, the places at which any description had a secret.
  std::map<std::size_t, std::set<std::size_t>> secret_columns_;
  std::string status_, response_;  // Of the response so far.
  bool has_started_ = false, awaits_encryption_ = false, has_ended_ = false;
};

class RedisDecoder {
 public:
  static constexpr std::string_view kName = "Redis";
  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);

 private:
  struct Side {
    Stream stream;
    std::uint64_t left = 0;  // The elements that the present value still lacks.
    char type = 0;           // Of that value.
    std::string text;
    std::string failure;  // The first word of its first error, or "aborted" if it is null.
    int secrets = 0;      // How many of the next elements are credentials.
  };
  std::uint64_t read_element(Side& side, std::string_view bytes);
  void add_element(Side& side, std::string_view word);
  void on_command(const std::string& text, Parts& parts);
  void on_reply(char type, std::string text, Parts& parts);

  Side client_, server_;
  struct Command {
    bool is_exec = false, names_secret = false;
  };
  std::deque<Command> unanswered_;
  bool names_secret_ = false;  // The command so far has such a key or field.
  bool is_last_command_ = false, has_ended_ = false;
};

/// A request is one message, from the end of its data on.
class SmtpDecoder {
 public:
  static constexpr std::string_view kName = "SMTP";
  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);

 private:
  void on_client(std::string_view line, Parts& parts);
  void on_server(std::string_view line, Parts& parts);

  Stream client_, server_;
  std::string message_;
  bool has_greeted_ = false, is_in_data_ = false, is_in_head_ = false, awaits_reply_ = false;
  bool has_ended_ = false;
};

/// Appends as much as fits, after a space if both have something.
inline void append_word(std::string& text, std::string_view word) {
  if (text.size() >= kLongestText) return;
  if (!text.empty() && !word.empty()) text += ' ';
  text += word.substr(0, kLongestText - text.size());
}

}  // namespace seedbed::traffic
