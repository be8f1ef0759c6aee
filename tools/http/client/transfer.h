// One request with its response, which libcurl carries out. The first connection is made here,
// because Seedbed must learn which instance it has reached. Errors are exceptions.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/programs/servers/conversation/request.h"
#include "tools/http/connection.h"

struct curl_slist;

namespace seedbed::http {

using Step = conversation::Request;
using Cookies = std::vector<std::string>;  // As lines of curl's cookie file.

struct Response {
  /// Returns the body as JSON, which is discarded if it is none. The body is parsed only once.
  const nlohmann::json& json() const;

  unsigned status = 0;
  std::string body, url, version;
  std::int64_t milliseconds = 0;
  std::vector<std::string> redirects;  // The URLs to which the client has followed one.
  std::string redirect;                // The URL to which it leads or has led, or "".
  std::vector<std::pair<std::string, std::string>> headers;
  Cookies cookies;  // All that the client has now.
  mutable std::shared_ptr<const nlohmann::json> parsed;
};

struct Url {
  /// The text may be relative to the base.
  explicit Url(const std::string& given, const std::string& base = "", bool keeps_dots = true);
  std::string text, host, port, path;
};

/// Call this first. A process that forks does so for all of its children.
void load_curl();

class Transfer {
 public:
  /// The step must have no variables left.
  Transfer(Step step, const Cookies& cookies, Clock::duration timeout);
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;
  ~Transfer();

  /// See Connection. An address replaces the URL's host.
  void connect(const std::function<void(std::uint32_t)>& on_try = {}, bool skips_silent = false,
               const std::string& address = "");
  /// It does not wait. All transfers make progress while any of them receives.
  void send();
  Response receive();
  /// Sends half of the body, and gives the server a moment to read it. It always throws.
  [[noreturn]] void abandon();

 private:
  void set_request();
  void set_callbacks();
  void on_header(std::string_view line);
  void keep_secure_cookie(const std::string& header);
  void wait();
  static void advance();

  Step step_;
  Url url_;
  Clock::time_point deadline_;
  void* easy_;
  curl_slist *headers_ = nullptr, *route_ = nullptr;
  std::optional<Connection> connection_;
  std::optional<int> result_;
  bool is_decoded_ = false;
  Response response_;
};

}  // namespace seedbed::http
