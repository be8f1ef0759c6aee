// HTTP/1.1, as in RFC 9112. Boost.Beast parses the heads. Its parsers cannot be copied, so the
// state between two segments is kept here.
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <charconv>

#include "sim/programs/servers/traffic/decoder.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/route_secrets.h"

namespace seedbed::traffic {

namespace {

namespace http = boost::beast::http;

constexpr std::uint32_t kLongestHead = 65'536;

std::string text_of(boost::beast::string_view view) { return {view.data(), view.size()}; }

template <class Parser>
bool parse_head(Parser& parser, std::string_view head) {
  boost::beast::error_code error;
  parser.header_limit(kLongestHead);
  parser.body_limit(UINT64_MAX);
  parser.put(boost::asio::const_buffer(head.data(), head.size()), error);
  return !error && parser.is_header_done();
}

}  // namespace

std::string http_route(const std::string& method, std::string_view target) {
  // A secret may span several segments, so it must go before any of them.
  return method + " " + with_wildcards(route_without_secrets(path_in(target)), is_identifier);
}

bool HttpDecoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  Side& side = is_from_client ? client_ : server_;
  side.stream.read(bytes, [&](std::string_view unread) -> std::uint64_t {
    if (has_ended_) return 0;
    const bool is_body = side.expects != Expects::kHead;
    const std::uint64_t used = is_body ? read_body(side, is_from_client, unread, parts)
                                       : read_head(side, is_from_client, unread, parts);
    if (is_body && !is_from_client && side.expects == Expects::kHead)
      parts.push_back({Part::Kind::kEndOfResponse, "", ""});
    has_ended_ |= used == 0 && unread.size() > kLongestHead;
    return used;
  });
  return !has_ended_;
}

std::uint64_t HttpDecoder::read_head(Side& side, bool is_request, std::string_view bytes,
                                     Parts& parts) {
  if (bytes.starts_with("\r\n")) return 2;
  const std::size_t end = bytes.find("\r\n\r\n");
  if (end == bytes.npos) return 0;
  const std::string_view head = bytes.substr(0, end + 4);
  const auto expect_body = [&](const auto& parser) {
    if (parser.is_done()) return;
    side.expects = parser.chunked() ? Expects::kChunkSize : Expects::kBody;
    side.left = parser.content_length().value_or(UINT64_MAX);
  };
  if (is_request) {
    http::request_parser<http::empty_body> parser;
    if (!parse_head(parser, head)) return has_ended_ = true, 0;
    const std::string method = text_of(parser.get().method_string()),
                      target = text_of(parser.get().target());
    std::string text = method + " " + target;
    // The other headers may hold credentials.
    for (const char* name : {"Idempotency-Key", "X-Request-Id"})
      append_word(text, text_of(parser.get()[name]));
    parts.push_back({Part::Kind::kRequest, http_route(method, target), text + " "});
    parts.back().has_credentials =
        parser.get().count(http::field::authorization) + parser.get().count(http::field::cookie) >
        0;
    methods_.push_back(method);
    expect_body(parser);
    return head.size();
  }
  http::response_parser<http::empty_body> parser;
  parser.skip(!methods_.empty() && methods_.front() == "HEAD");
  if (methods_.empty() || !parse_head(parser, head)) return has_ended_ = true, 0;
  const unsigned status = parser.get().result_int();
  if (status / 100 == 1 && status != 101) return head.size();
  parts.push_back({Part::Kind::kResponse, std::to_string(status), ""});
  parts.back().has_more = !parser.is_done() && (parser.chunked() || parser.content_length());
  has_ended_ = status == 101 || (methods_.front() == "CONNECT" && status / 100 == 2);
  methods_.pop_front();
  expect_body(parser);
  return head.size();
}

std::uint64_t HttpDecoder::read_body(Side& side, bool is_request, std::string_view bytes,
                                     Parts& parts) {
  if (side.expects == Expects::kBody || side.expects == Expects::kChunk) {
    const std::uint64_t size = std::min<std::uint64_t>(side.left, bytes.size());
    parts.push_back({is_request ? Part::Kind::kMoreOfRequest : Part::Kind::kMoreOfResponse, "",
                     std::string(bytes.substr(0, std::min<std::uint64_t>(size, kLongestText)))});
    side.left -= size;
    if (side.left > 0) return size;
    const bool is_chunk = side.expects == Expects::kChunk;
    side.expects = is_chunk ? Expects::kChunkSize : Expects::kHead;
    return size + (is_chunk ? 2 : 0);
  }
  const std::size_t end = bytes.find("\r\n");
  if (end == bytes.npos) return 0;
  if (side.expects == Expects::kTrailer) {
    if (end == 0) side.expects = Expects::kHead;
  } else {
    has_ended_ = std::from_chars(bytes.data(), bytes.data() + end, side.left, 16).ec != std::errc();
    side.expects = side.left == 0 ? Expects::kTrailer : Expects::kChunk;
  }
  return end + 2;
}

}  // namespace seedbed::traffic
