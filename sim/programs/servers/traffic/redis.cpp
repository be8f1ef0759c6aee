// RESP2 and RESP3, the protocols of Redis. hiredis is not used, because its reader keeps whole
// values and cannot be copied.
#include <charconv>
#include <utility>

#include "sim/base/credentials.h"
#include "sim/programs/servers/traffic/decoder.h"

namespace seedbed::traffic {

bool RedisDecoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  Side& side = is_from_client ? client_ : server_;
  if (is_from_client && is_last_command_) return !has_ended_;
  side.stream.read(bytes, [&](std::string_view unread) -> std::uint64_t {
    const std::uint64_t used =
        has_ended_ || (is_from_client && is_last_command_) ? 0 : read_element(side, unread);
    if (used == 0 || side.left > 0 || side.type == 0) return used;
    const char type = std::exchange(side.type, 0);
    is_from_client ? on_command(std::exchange(side.text, ""), parts)
                   : on_reply(type, std::exchange(side.text, ""), parts);
    return used;
  });
  return !has_ended_;
}

/// Nested values need no stack, because only their number matters.
std::uint64_t RedisDecoder::read_element(Side& side, std::string_view bytes) {
  constexpr std::size_t kLongestLine = 65'536;
  if (bytes[0] == '\n') return 1;  // A primary sends these while it prepares a snapshot.
  const std::size_t end = bytes.find("\r\n");
  if (end == bytes.npos) return has_ended_ = bytes.size() > kLongestLine, 0;
  const char type = bytes[0];
  const auto is_one_of = [type](std::string_view types) { return types.contains(type); };
  std::int32_t count = 0;
  const bool is_counted = is_one_of("$!=*~>%|");
  if (is_counted ? std::from_chars(bytes.data() + 1, bytes.data() + end, count).ec != std::errc()
                 : !is_one_of("+-:_,#("))
    return has_ended_ = true, 0;
  const auto size = static_cast<std::uint64_t>(std::max(count, 0));
  const bool is_bulk = is_one_of("$!=") && count >= 0;
  const std::size_t shown = std::min<std::uint64_t>(size, kLongestText);
  if (is_bulk && bytes.size() < end + 2 + shown) return 0;
  if (side.left == 0) {
    side.left = 1, side.type = type, side.secrets = 0;
    side.failure = count < 0 || type == '_' ? "aborted" : "";
  }
  const std::string_view word = is_bulk ? bytes.substr(end + 2, shown) : bytes.substr(1, end - 1);
  if (is_one_of("-!") && side.failure.empty()) side.failure = word.substr(0, word.find(' '));
  if (type != '|') --side.left;  // Attributes precede the value.
  if (is_one_of("*~>%|")) side.left += is_one_of("%|") ? 2 * size : size;
  if (is_bulk || !is_counted) add_element(side, word);
  return end + 2 + (is_bulk ? size + 2 : 0);
}

/// A credential follows the name of its key, field or option, or is a password rule of ACL SETUSER.
void RedisDecoder::add_element(Side& side, std::string_view word) {
  if (side.text.size() >= kLongestText) return;
  const std::string start = in_upper_case(side.text.substr(0, 6));
  const bool is_rule = start.starts_with("ACL ") && word.substr(0, 1).find_first_of("><#!") == 0;
  const bool is_secret = side.secrets > 0 || is_rule;
  append_word(side.text, is_secret ? detail::kMask : word);
  side.secrets = std::max(side.secrets - 1, 0);
  if (is_secret || word.find_first_of(" {") != word.npos || !detail::is_secret_name(word)) return;
  // A user or a lifetime comes first.
  side.secrets = in_upper_case(word) == "AUTH2" || start.ends_with("SETEX") ? 2 : 1;
  names_secret_ |= &side == &client_;
}

void RedisDecoder::on_command(const std::string& text, Parts& parts) {
  const std::string upper = in_upper_case(text.substr(0, 32)),
                    name = upper.substr(0, upper.find(' '));
  // After these, the server no longer sends one reply for each command.
  is_last_command_ = name.ends_with("SUBSCRIBE") || name.ends_with("SYNC") || name == "MONITOR";
  has_ended_ = upper.starts_with("CLIENT REPLY");
  if (has_ended_) return;
  parts.push_back({Part::Kind::kRequest, name, name == "AUTH" || name == "HELLO" ? name : text});
  unanswered_.push_back({name == "EXEC", std::exchange(names_secret_, false)});
}

void RedisDecoder::on_reply(char type, std::string text, Parts& parts) {
  if (unanswered_.empty() || (type == '>' && !(is_last_command_ && unanswered_.size() == 1)))
    return;
  const bool has_failed =
      type == '-' || type == '!' || (unanswered_.front().is_exec && !server_.failure.empty());
  if (unanswered_.front().names_secret && !has_failed && type != '+' && type != ':')
    text = detail::kMask;
  parts.push_back({Part::Kind::kResponse, has_failed ? server_.failure : "ok", std::move(text)});
  unanswered_.pop_front();
  has_ended_ = unanswered_.empty() && is_last_command_;
}

}  // namespace seedbed::traffic
