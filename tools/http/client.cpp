// The requests of the workload `http`. Their records are in $SHARED.
#include <sys/random.h>

#include <cstdio>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "sim/servers/traffic/round_report.h"
#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

std::string sent_file(const std::string& identifier) {
  return std::string(kRecords).append("/").append(kSentPrefix) + identifier;
}

std::string fresh_identifier() {
  while (true) {
    std::uint64_t bits = 0;
    if (getrandom(&bits, sizeof bits, 0) < 0) throw std::runtime_error("no random bytes");
    std::string identifier = std::to_string(100'000'000 + bits % 900'000'000);
    const int file = open(sent_file(identifier).c_str(), O_CREAT | O_EXCL | O_WRONLY, 0644);
    if (file >= 0) return close(file), identifier;
    if (errno != EEXIST) throw std::runtime_error("cannot record an identifier");
  }
}

std::string filled(std::string text, const std::string& identifier) {
  const std::pair<std::string_view, std::string> kPlaceholders[] = {
      {"{id}", identifier}, {"{uuid}", "00000000-0000-4000-8000-aaa" + identifier}};
  for (const auto& [name, value] : kPlaceholders) {
    for (std::size_t at = text.find(name); at != text.npos; at = text.find(name, at))
      text.replace(at, name.size(), value);
  }
  return text;
}

/// Returns the beginning of an error page as one line.
std::string gist_of(const std::string& body) {
  constexpr std::size_t kLongest = 200;
  std::istringstream words(body);
  std::string gist;
  for (std::string word; gist.size() <= kLongest && words >> word;) gist += " " + word;
  return gist.substr(0, kLongest + 1);
}

class Round {
 public:
  Round(Clock::duration timeout, bool reports) : timeout_(timeout), reports_(reports) {}

  /// Returns why a request was not accepted, or "".
  std::string send(Arguments requests) {
    constexpr std::size_t kWords = 4;
    for (; index_ * kWords < requests.size(); ++index_) {
      if (std::string error = send_one(requests.subspan(index_ * kWords)); !error.empty())
        return error;
    }
    if (std::ofstream(kAccepted, std::ios::app) << identifier_ << '\n' << std::flush) return "";
    throw std::runtime_error("cannot record an accepted identifier");
  }

 private:
  std::string send_one(Arguments request) {
    const std::string head = filled(request[2], identifier_),
                      body = filled(request[3], identifier_);
    const std::string name = head.substr(0, head.find(" HTTP/1.1")) + " to " + request[0];
    unsigned failure = detail::kNotConnected;
    address_.reset();
    try {
      Connection connection(
          request[0], request[1], Clock::now() + timeout_,
          [&](std::uint32_t next) {
            if (address_) report(detail::kFailedOver);
            address_ = next;
          },
          /*skips_silent=*/!reports_);
      failure = detail::kNoResponse;
      connection.write(head + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
      const Response response = connection.read_response(head.starts_with("HEAD "));
      report(response.status);
      if (detail::is_accepted_status(response.status)) return "";
      return name + " got " + std::to_string(response.status) + gist_of(response.body);
    } catch (const std::runtime_error& error) {
      report(failure);
      return name + " failed: " + error.what();
    }
  }

  void report(unsigned status) const {
    if (!reports_) return;
    std::printf("%c%zu %u %u\n", detail::kAttemptMark[0], index_, address_.value_or(0), status);
    std::fflush(stdout);  // Seedbed notes the time.
  }

  Clock::duration timeout_;
  bool reports_;
  std::string identifier_ = fresh_identifier();
  std::size_t index_ = 0;  // Of the request that is being sent.
  std::optional<std::uint32_t> address_;
};

}  // namespace

int run_round(Arguments arguments) {
  const std::string error = Round(milliseconds_in(arguments[0]), true).send(arguments.subspan(1));
  if (!error.empty()) std::puts(error.c_str());
  return 0;
}

int send_requests(Arguments arguments) {
  const auto end = Clock::now() + milliseconds_in(arguments[1]);
  for (;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    const std::string error =
        Round(milliseconds_in(arguments[0]), false).send(arguments.subspan(2));
    if (error.empty()) return 0;
    if (Clock::now() >= end) return std::puts(error.c_str()), 1;
  }
}

}  // namespace seedbed::http
