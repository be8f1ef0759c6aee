// HTTP/2 without TLS, as in RFC 9113, and gRPC on it. nghttp2 decompresses the headers. It is
// loaded on demand, so that programs that link Seedbed do not depend on it.
#include "sim/base/credentials.h"
#include "sim/programs/servers/traffic/decoder.h"

#if __has_include(<nghttp2/nghttp2.h>)
#include <dlfcn.h>
#include <nghttp2/nghttp2.h>

#include <charconv>
#include <utility>

namespace seedbed::traffic {

namespace {

constexpr std::size_t kFrameHead = 9, kLongestBlock = 256 << 10, kMostCalls = 10'000;
constexpr std::string_view kGrpcStatuses[] = {
    "ok",        "CANCELLED",      "UNKNOWN",           "INVALID_ARGUMENT",   "DEADLINE_EXCEEDED",
    "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED", "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION",
    "ABORTED",   "OUT_OF_RANGE",   "UNIMPLEMENTED",     "INTERNAL",           "UNAVAILABLE",
    "DATA_LOSS", "UNAUTHENTICATED"};

/// The functions of nghttp2's inflater.
struct Hpack {
  template <class Function>
  static Function* load(const std::string& name) {
    static void* const library = dlopen("libnghttp2.so.14", RTLD_NOW | RTLD_LOCAL);
    if (library == nullptr) return nullptr;
    return reinterpret_cast<Function*>(dlsym(library, ("nghttp2_hd_inflate_" + name).c_str()));
  }
  decltype(&nghttp2_hd_inflate_new) create = load<decltype(nghttp2_hd_inflate_new)>("new");
  decltype(&nghttp2_hd_inflate_del) destroy = load<decltype(nghttp2_hd_inflate_del)>("del");
  decltype(&nghttp2_hd_inflate_hd2) next = load<decltype(nghttp2_hd_inflate_hd2)>("hd2");
  decltype(&nghttp2_hd_inflate_end_headers) end =
      load<decltype(nghttp2_hd_inflate_end_headers)>("end_headers");
  decltype(&nghttp2_hd_inflate_change_table_size) allow =
      load<decltype(nghttp2_hd_inflate_change_table_size)>("change_table_size");
  decltype(&nghttp2_hd_inflate_get_num_table_entries) entries =
      load<decltype(nghttp2_hd_inflate_get_num_table_entries)>("get_num_table_entries");
  decltype(&nghttp2_hd_inflate_get_table_entry) entry =
      load<decltype(nghttp2_hd_inflate_get_table_entry)>("get_table_entry");
  decltype(&nghttp2_hd_inflate_get_max_dynamic_table_size) capacity =
      load<decltype(nghttp2_hd_inflate_get_max_dynamic_table_size)>("get_max_dynamic_table_size");
};

const Hpack& hpack() {
  static const Hpack functions;
  return functions;
}

/// RFC 7541, section 5.1. `mask` has the bits of the first byte that belong to the number.
std::string hpack_integer(std::size_t number, std::size_t tag, std::size_t mask) {
  std::string bytes(1, static_cast<char>(tag | std::min(number, mask)));
  if (number < mask) return bytes;
  for (number -= mask; number >= 0x80; number >>= 7) bytes += static_cast<char>(number | 0x80);
  return bytes + static_cast<char>(number);
}

/// Returns a block of headers that gives a new inflater the dynamic table of this one.
std::string block_of_table(nghttp2_hd_inflater* inflater) {
  constexpr std::size_t kStaticEntries = 61;
  std::string block = hpack_integer(hpack().capacity(inflater), 0x20, 0x1f);
  for (std::size_t i = hpack().entries(inflater); i > kStaticEntries; --i) {
    const nghttp2_nv& field = *hpack().entry(inflater, i);
    block += '\x40' + hpack_integer(field.namelen, 0, 0x7f);
    block.append(field.name, field.name + field.namelen);
    block += hpack_integer(field.valuelen, 0, 0x7f);
    block.append(field.value, field.value + field.valuelen);
  }
  return block;
}

std::uint32_t big_endian(std::string_view bytes) {
  std::uint32_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<std::uint8_t>(byte);
  return number;
}

/// Protocol Buffers cannot be read without their schema, but their strings can.
std::string strings_in(std::string_view message) {
  std::string text(message.substr(0, kLongestText));
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, ' ');
  return text;
}

std::string grpc_status(const std::string& code) {
  std::size_t number = std::size(kGrpcStatuses);
  std::from_chars(code.data(), code.data() + code.size(), number);
  return number < std::size(kGrpcStatuses) ? std::string(kGrpcStatuses[number]) : "UNKNOWN";
}

}  // namespace

bool Http2Decoder::is_available() { return hpack().next != nullptr; }

bool Http2Decoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  (is_from_client ? client_ : server_).stream.read(bytes, [&](std::string_view unread) {
    if (is_from_client && !std::exchange(has_preface_, true))
      return std::uint64_t{NGHTTP2_CLIENT_MAGIC_LEN};
    return has_ended_ ? 0 : read_frame(is_from_client, unread, parts);
  });
  return !has_ended_;
}

std::uint64_t Http2Decoder::read_frame(bool is_request, std::string_view bytes, Parts& parts) {
  if (bytes.size() < kFrameHead) return 0;
  Side& side = is_request ? client_ : server_;
  const std::size_t length = big_endian(bytes.substr(0, 3));
  const std::uint32_t type = big_endian(bytes.substr(3, 1)), flags = big_endian(bytes.substr(4, 1)),
                      stream = big_endian(bytes.substr(5, 4)) & INT32_MAX;
  const bool begins_block = type == NGHTTP2_HEADERS || type == NGHTTP2_PUSH_PROMISE,
             is_block = begins_block || type == NGHTTP2_CONTINUATION;
  if (is_block && side.block.size() + length > kLongestBlock) return has_ended_ = true, 0;
  const std::size_t needed = is_block ? length : std::min(length, kLongestText);
  if (bytes.size() < kFrameHead + needed) return 0;
  const bool is_padded = (begins_block || type == NGHTTP2_DATA) && (flags & NGHTTP2_FLAG_PADDED);
  const std::size_t padding = is_padded ? big_endian(bytes.substr(kFrameHead, 1)) : 0;
  const std::size_t prefix = (is_padded ? 1U : 0U) + (type == NGHTTP2_PUSH_PROMISE ? 4U : 0U) +
                             (type == NGHTTP2_HEADERS && (flags & NGHTTP2_FLAG_PRIORITY) ? 5U : 0U);
  if (prefix + padding > length) return has_ended_ = true, 0;
  const std::string_view payload =
      bytes.substr(kFrameHead + prefix, std::min(needed, length - padding) - prefix);
  const bool is_last = (flags & NGHTTP2_FLAG_END_STREAM) != 0;
  if (begins_block) side.ends_stream = is_last, side.is_promise = type == NGHTTP2_PUSH_PROMISE;
  if (is_block) side.block += payload;
  if (is_block && (flags & NGHTTP2_FLAG_END_HEADERS)) {
    Headers headers = inflate(side);
    if (is_request) on_request(stream, std::move(headers), parts);
    else if (!side.is_promise) on_response(stream, std::move(headers), side.ends_stream, parts);
  }
  const auto call = calls_.find(stream);
  if (call != calls_.end() && type == NGHTTP2_DATA) {
    std::string text = call->second.is_grpc ? strings_in(payload) : std::string(payload);
    if (call->second.is_secret) text = detail::kMask;
    if (!is_request && call->second.is_grpc) append_word(call->second.response, text);
    else
      parts.push_back({is_request ? Part::Kind::kMoreOfRequest : Part::Kind::kMoreOfResponse, "",
                       std::move(text), stream});
    if (!is_request && is_last) on_response(stream, {}, true, parts);
  }
  if (type == NGHTTP2_RST_STREAM && calls_.erase(stream) > 0)
    parts.push_back({Part::Kind::kEndOfResponse, is_request ? "" : kBrokenOff, "", stream});
  return kFrameHead + length;
}

/// It keeps only the headers that hold no credentials.
Http2Decoder::Headers Http2Decoder::inflate(Side& side) {
  if (side.inflater.use_count() > 1) {
    Side own;
    own.block = block_of_table(static_cast<nghttp2_hd_inflater*>(side.inflater.get()));
    inflate(own);
    side.inflater = std::move(own.inflater);
  }
  if (!side.inflater) {
    nghttp2_hd_inflater* made = nullptr;
    if (hpack().create(&made) != 0) return has_ended_ = true, Headers();
    side.inflater = std::shared_ptr<nghttp2_hd_inflater>(made, hpack().destroy);
    hpack().allow(made, kLongestBlock);
  }
  auto* const inflater = static_cast<nghttp2_hd_inflater*>(side.inflater.get());
  const std::string block = std::exchange(side.block, "");
  const auto text_of = [](const std::uint8_t* bytes, std::size_t size) {
    return std::string(reinterpret_cast<const char*>(bytes), std::min(size, kLongestText));
  };
  Headers headers;
  int flags = 0;
  for (std::size_t at = 0; (flags & NGHTTP2_HD_INFLATE_FINAL) == 0;) {
    nghttp2_nv field = {};
    const ssize_t used = hpack().next(inflater, &field, &flags,
                                      reinterpret_cast<const std::uint8_t*>(block.data()) + at,
                                      block.size() - at, 1);
    if (used < 0) return has_ended_ = true, Headers();
    at += static_cast<std::size_t>(used);
    if ((flags & NGHTTP2_HD_INFLATE_EMIT) == 0) continue;
    for (const char* name : {":method", ":path", ":status", "content-type", "grpc-status",
                             "grpc-message", "idempotency-key", "x-request-id"}) {
      if (text_of(field.name, field.namelen) == name)
        headers[name] = text_of(field.value, field.valuelen);
    }
  }
  hpack().end(inflater);
  return headers;
}

void Http2Decoder::on_request(std::uint32_t stream, Headers headers, Parts& parts) {
  has_ended_ |= calls_.size() >= kMostCalls;
  if (has_ended_ || stream <= last_stream_) return;  // These are trailers.
  last_stream_ = stream;
  const std::string &method = headers[":method"], &path = headers[":path"];
  const bool is_grpc = headers["content-type"].starts_with("application/grpc") && path.size() > 1;
  std::string text = is_grpc ? path.substr(1) : method + " " + path;
  for (const char* name : {"idempotency-key", "x-request-id"}) append_word(text, headers[name]);
  parts.push_back({Part::Kind::kRequest, is_grpc ? path.substr(1) : http_route(method, path),
                   text + " ", stream, is_grpc});
  const std::string upper = in_upper_case(path);
  const auto has = [&](const char* word) { return upper.contains(word); };
  calls_[stream] = {.is_grpc = is_grpc,
                    .is_secret = is_grpc && (detail::is_secret_name(path) || has("AUTHENTICAT") ||
                                             has("LOGIN") || has("SIGNIN") || has("SIGNUP"))};
}

/// The status of gRPC comes last.
void Http2Decoder::on_response(std::uint32_t stream, Headers headers, bool is_last, Parts& parts) {
  const auto found = calls_.find(stream);
  if (has_ended_ || found == calls_.end() || headers[":status"].starts_with('1')) return;
  Call& call = found->second;
  if (call.status.empty()) call.status = headers[":status"];
  if (headers.contains("grpc-status")) call.status = grpc_status(headers["grpc-status"]);
  append_word(call.response, headers["grpc-message"]);
  if ((is_last || !call.is_grpc) && !std::exchange(call.is_answered, true))
    parts.push_back({Part::Kind::kResponse, call.status, call.response, stream, false, !is_last});
  if (!is_last) return;
  parts.push_back({Part::Kind::kEndOfResponse, "", "", stream});
  calls_.erase(found);
}

}  // namespace seedbed::traffic
#else
namespace seedbed::traffic {

bool Http2Decoder::is_available() { return false; }
bool Http2Decoder::feed(bool, std::string_view, Parts&) { return false; }

}  // namespace seedbed::traffic
#endif
