// The requests of the workload `http`.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "sim/servers/traffic/round_report.h"
#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/identifiers.h"

namespace seedbed::http {

namespace {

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
  Round(Clock::duration timeout, bool reports, std::string copies = "", Clock::duration later = {})
      : timeout_(timeout), reports_(reports), copies_(std::move(copies)), later_(later) {}

  /// Returns why a request was not accepted, or "".
  std::string send(Arguments requests) {
    constexpr std::size_t kWords = 4;
    for (; index_ * kWords < requests.size(); ++index_) {
      if (std::string error = send_one(requests.subspan(index_ * kWords)); !error.empty())
        return error;
    }
    return record_acceptance(identifier_), "";
  }

 private:
  struct Attempt {
    std::optional<Connection> connection;
    std::optional<std::uint32_t> address;
    unsigned status = detail::kNotConnected;
    std::string error;

    /// A server may refuse one of two copies, so the one that is likelier to have an effect counts.
    int weight() const {
      if (detail::is_accepted_status(status)) return 3;
      return status == detail::kNotConnected ? 0 : status / 100 == 4 ? 1 : 2;
    }
  };

  std::string send_one(Arguments request) {
    std::vector<Attempt> attempts(index_ < copies_.size() && copies_[index_] == '2' ? 2 : 1);
    const std::size_t at_once = later_ == Clock::duration() ? attempts.size() : 1;
    exchange(request, std::span(attempts).first(at_once));
    if (at_once < attempts.size()) {
      attempts[0].connection.reset();
      std::this_thread::sleep_for(later_);
      exchange(request, std::span(attempts).last(1));
    }
    const Attempt& best = *std::ranges::max_element(attempts, {}, &Attempt::weight);
    report(best.address, best.status);
    return best.error;
  }

  /// All attempts take each step before any takes the next, so that they arrive together.
  void exchange(Arguments request, std::span<Attempt> attempts) const {
    const std::string head = filled(request[2], identifier_),
                      body = filled(request[3], identifier_);
    const std::string name = head.substr(0, head.find(" HTTP/1.1")) + " to " + request[0];
    const auto for_each = [&](const auto& step) {
      for (Attempt& attempt : attempts) {
        try {
          if (attempt.error.empty()) step(attempt);
        } catch (const std::runtime_error& error) {
          attempt.error = name + " failed: " + error.what();
          attempt.connection.reset();
        }
      }
    };
    for_each([&](Attempt& a) {
      const auto on_try = [&](std::uint32_t next) {
        if (a.address) report(a.address, detail::kFailedOver);
        a.address = next;
      };
      a.connection.emplace(request[0], request[1], Clock::now() + timeout_, on_try,
                           /*skips_silent=*/!reports_);
      a.status = detail::kNoResponse;
    });
    for_each([&](Attempt& a) {
      a.connection->write(head + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" +
                          body);
    });
    for_each([&](Attempt& a) {
      const Response response = a.connection->read_response(head.starts_with("HEAD "));
      a.status = response.status;
      if (attempts.size() > 1) a.connection.reset();  // The server may serve one at a time.
      if (!detail::is_accepted_status(a.status))
        a.error = name + " got " + std::to_string(a.status) + gist_of(response.body);
    });
  }

  void report(std::optional<std::uint32_t> address, unsigned status) const {
    if (!reports_) return;
    std::printf("%c%zu %u %u\n", detail::kAttemptMark[0], index_, address.value_or(0), status);
    std::fflush(stdout);  // Seedbed notes the time.
  }

  Clock::duration timeout_;
  bool reports_;
  std::string copies_;
  Clock::duration later_;
  std::string identifier_ = fresh_identifier();
  std::size_t index_ = 0;  // Of the request that is being sent.
};

}  // namespace

int run_round(Arguments arguments) {
  const std::string error = Round(milliseconds_in(arguments[0]), true).send(arguments.subspan(1));
  if (!error.empty()) std::puts(error.c_str());
  return 0;
}

int run_round_with_copies(Arguments arguments) {
  Round round(milliseconds_in(arguments[2]), true, arguments[0], milliseconds_in(arguments[1]));
  if (const std::string error = round.send(arguments.subspan(3)); !error.empty())
    std::puts(error.c_str());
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
