// SMTP, as in RFC 5321.
#include <utility>

#include "sim/programs/servers/traffic/decoder.h"

namespace seedbed::traffic {

bool SmtpDecoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  constexpr std::size_t kLongestLine = 1 << 20;
  (is_from_client ? client_ : server_).read(bytes, [&](std::string_view unread) -> std::uint64_t {
    const std::size_t end = unread.find('\n');
    has_ended_ |=
        unread.starts_with("\x16\x03") || (end == unread.npos && unread.size() > kLongestLine);
    if (has_ended_ || end == unread.npos) return 0;
    std::string_view line = unread.substr(0, end);
    if (line.ends_with('\r')) line.remove_suffix(1);
    is_from_client ? on_client(line, parts) : on_server(line, parts);
    return end + 1;
  });
  return !has_ended_;
}

void SmtpDecoder::on_client(std::string_view line, Parts& parts) {
  const std::string start = in_upper_case(line.substr(0, 8));
  if (!std::exchange(has_greeted_, true)) {  // A server of FTP has the same greeting.
    has_ended_ = !start.starts_with("EHLO") && !start.starts_with("HELO");
  } else if (!is_in_data_) {
    if (start == "MAIL FRO") message_ = "MAIL to";
    if (start == "RCPT TO:") append_word(message_, line.substr(start.size()));
  } else if (line == ".") {
    parts.push_back({Part::Kind::kRequest, "MAIL", std::exchange(message_, "")});
    is_in_data_ = false, awaits_reply_ = true;
  } else {
    is_in_head_ &= !line.empty();
    if (!is_in_head_ || start == "SUBJECT:") append_word(message_, line);
  }
}

void SmtpDecoder::on_server(std::string_view line, Parts& parts) {
  if (line.starts_with("354")) is_in_data_ = is_in_head_ = true;
  if (!std::exchange(awaits_reply_, false)) return;
  parts.push_back({Part::Kind::kResponse,
                   std::string(line.starts_with('2') ? "ok" : line.substr(0, 3)),
                   std::string(line)});
}

}  // namespace seedbed::traffic
