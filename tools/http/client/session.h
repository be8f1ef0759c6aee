// What a client remembers between its requests. Each round is a process, which begins with a copy
// of the session that the latest login has stored.
#pragma once

#include <algorithm>
#include <map>
#include <thread>

#include "tools/http/client/expression.h"
#include "tools/http/commands.h"

namespace seedbed::http {

struct Plan {
  Plan(Clock::duration time, Arguments requests);

  Clock::duration timeout;
  std::vector<Step> setup, login, round, verify, logged_out;
};

/// What a check makes of something that it has seen.
enum class Weight : char { kNone, kDoubt, kFailure };

/// How a round has ended, and so what an audit must find of it.
struct Ending {
  std::size_t accepted = 0;  // The number of its requests that count as accepted.
  std::string error = {};    // Why the next one was not, or "".
  /// The weights of missing something that the accepted requests did, and of finding the effect of
  /// the next one.
  Weight loss = Weight::kFailure, effect = Weight::kNone;
  bool has_missed_write = false;  // The next one has not found an earlier write.
};

class Session {
 public:
  /// Sends `setup`, and repeats a request that finds its server unavailable. Like `open`, it throws
  /// if a request is not accepted.
  static void set_up(const Plan& plan, Clock::time_point deadline);
  /// Returns the stored session, after a login if that has expired.
  static Session open(const Plan& plan, std::string identifier);
  /// Lets the next `open` log in again.
  static void expire(const Plan& plan);

  /// Returns this session with the cookies and captures of another login, or with invalid ones.
  Session with_login_of(const Session* other) const;

  const Cookies& cookies() const { return cookies_; }
  bool can_fill(const std::string& text) const;
  /// Whether it has the values for the request, and for its captures and assertions.
  bool can_evaluate(const Step& step) const;
  /// Returns the step with the values of its placeholders.
  Step fill(Step step) const;
  std::unique_ptr<Transfer> prepare(const Step& step) const;
  /// Returns why the response to a filled step is not accepted, or "". It takes over the cookies,
  /// and the captures of an accepted one.
  std::string accept(const Step& step, const Response& response);

  /// Sends a filled step to the instance with this address.
  Response exchange(const Step& step, const std::string& address) const;

  /// Records the outcome of its round for the audits.
  void record(const Ending& ending) const;
  struct Record;
  /// Returns the recorded rounds, each as this session with the round's own values.
  std::vector<Record> records() const;

  std::string identifier;

 private:
  Session(const Plan& plan, std::string own) : identifier(std::move(own)), plan_(&plan) {}
  std::string fill(const std::string& text) const;
  conversation::Expression with_values(conversation::Expression words) const;
  void report_rejected_secrets(const Step& step, const Response& response) const;
  std::string mismatch(const Step& step, const Response& response);
  bool is_logged_out(const Step& step, const Response& response) const;
  void converse(std::span<const Step> steps, Clock::time_point deadline);
  bool load(const char* file);
  void store(const char* file) const;

  const Plan* plan_;
  Variables variables_;
  Cookies cookies_;
  std::string last_url_;
};

struct Session::Record : Ending {
  Session session;
};

/// It exists once `first-request` has passed.
inline constexpr const char* kStartedFile = "/data/.started";
/// Whether a response of this stage has met the guess for `logged_out` right after a login. The
/// guess then does not apply to that stage.
bool has_refuted_guess(conversation::Stage stage);

inline bool writes_identifier(const Step& step) { return !step.reads() && step.has_identifier; }
inline bool has_write(std::span<const Step> steps) {
  return std::ranges::any_of(steps, writes_identifier);
}

/// Calls `attempt` after the step's delay, and again as its options allow until that returns true.
inline void with_retries(const Step& step, const auto& attempt) {
  for (int tries = 0; tries <= step.options.retries; ++tries) {
    const int pause = tries == 0 ? step.options.delay : step.options.retry_interval;
    if (pause > 0) std::this_thread::sleep_for(std::chrono::milliseconds(pause));
    if (attempt()) return;
  }
}

/// Returns "POST /orders?a=1", also for a step that has variables.
std::string request_line(const Step& step);
/// Returns "POST /orders?a=1 to api".
std::string name_of(const Step& step);

}  // namespace seedbed::http
