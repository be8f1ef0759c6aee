// A stand-in for an outside API or a mail server.
#include <sys/random.h>
#include <sys/socket.h>

#include <algorithm>
#include <csignal>
#include <mutex>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/stub_port.h"
#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/fields.h"
#include "tools/http/mail.h"
#include "tools/http/mime.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

constexpr std::string_view kEndOfRecords = "end";

struct Route {
  std::string pattern;
  int status = 200;
  std::string body = "{}";
};

struct StubOptions {
  std::vector<int> ports;
  std::vector<Route> routes;
  Route otherwise;
  std::chrono::milliseconds delay = {};
};

int number_in(const std::string& option, const std::string& text, int least, int most) {
  const bool is_number =
      !text.empty() && text.size() < 10 && text.find_first_not_of("0123456789") == text.npos;
  if (is_number && std::stoi(text) >= least && std::stoi(text) <= most) return std::stoi(text);
  throw std::runtime_error(option + ": expected a number from " + std::to_string(least) + " to " +
                           std::to_string(most) + ", got '" + text + "'");
}

/// A tab follows the pattern, and the status is optional.
Route route_in(const std::string& text) {
  Route route = {text.substr(0, text.find('\t')), 200, text.substr(text.find('\t') + 1)};
  const std::string word = route.body.substr(0, route.body.find_first_of(" \n"));
  if (word.size() != 3 || word.find_first_not_of("0123456789") != word.npos) return route;
  route.status = number_in(route.pattern, word, 200, 599);
  route.body.erase(0, 4);
  return route;
}

constexpr std::string_view kUnique = "{unique}";

/// Returns a number of ten digits that is the same only for the repetitions of an idempotent
/// request.
std::string number_for(const Request& request) {
  std::uint64_t bits = std::hash<std::string>()(request.target + request.idempotency_key);
  if (request.idempotency_key.empty() && getrandom(&bits, sizeof bits, 0) < 0)
    throw std::runtime_error("no random bytes");
  return std::to_string(1'000'000'000 + bits % 1'000'000'000);
}

std::string with_number(std::string body, const std::string& number) {
  for (std::size_t at = 0; (at = body.find(kUnique, at)) != body.npos;)
    body.replace(at, kUnique.size(), number);
  return body;
}

StubOptions stub_options(Arguments words, bool is_mail) {
  StubOptions options;
  for (; !words.empty(); words = words.subspan(2)) {
    const std::string& name = words[0];
    if (words.size() == 1) throw std::runtime_error(name + ": expected a value");
    if (name == "--port") options.ports.push_back(number_in(name, words[1], 1, 65'535));
    else if (is_mail && name != "--delay-ms")
      throw std::runtime_error(name + ": expected --port or --delay-ms");
    else if (name == "--route") options.routes.push_back(route_in(words[1]));
    else if (name == "--status") options.otherwise.status = number_in(name, words[1], 200, 599);
    else if (name == "--body") options.otherwise.body = words[1];
    else if (name == "--delay-ms")
      options.delay = std::chrono::milliseconds(number_in(name, words[1], 0, 3'600'000));
    else throw std::runtime_error(name + ": expected --port, --status, --body or --delay-ms");
  }
  if (options.ports.empty())
    options.ports = is_mail ? std::vector{25, 465, 587, 1025, 2525} : std::vector{80, 443, 8080};
  return options;
}

std::string one_line(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  return text;
}

class Stub {
 public:
  explicit Stub(StubOptions options) : options_(std::move(options)) {}

  void answer(Connection& connection) {
    while (const std::optional<Request> request = connection.read_request()) {
      const Route& route = route_of(*request);
      Call call = call_of(*request);
      if (route.body.contains(kUnique)) call.issued = number_for(*request);
      // A call that the stub refuses has no effect.
      const int status = route.status >= 300 || record(call) ? route.status : 500;
      std::this_thread::sleep_for(options_.delay);
      const std::string body =
          status == 204 || status == 304 ? "" : with_number(route.body, call.issued);
      connection.write(
          "HTTP/1.1 " + std::to_string(status) + " Stub\r\nContent-Type: application/" +
          (body.starts_with('<') ? "xml" : "json") +
          "\r\nContent-Length: " + std::to_string(body.size()) +
          "\r\nConnection: " + (request->keeps_alive ? "keep-alive\r\n\r\n" : "close\r\n\r\n") +
          (request->method == "HEAD" ? "" : body));
      if (!request->keeps_alive) return;
    }
  }
  void take_mail(Connection& connection) {
    receive_mail(connection, [this](const Call& message) {
      const bool is_stored = record(message);
      return std::this_thread::sleep_for(options_.delay), is_stored;
    });
  }
  void report(Connection& connection) {
    std::unique_lock lock(mutex_);
    const std::string records = journal_.records();
    lock.unlock();
    connection.write(records + std::string(kEndOfRecords));
  }

 private:
  const Route& route_of(const Request& request) const {
    const std::string line = request.method + " " + std::string(traffic::path_in(request.target));
    for (const Route& route : options_.routes) {
      const std::string_view pattern = route.pattern;
      const std::size_t query = pattern.find('?');
      if (query != pattern.npos && !request.target.contains(pattern.substr(query + 1))) continue;
      const bool is_below =
          pattern.ends_with("/*") && line.starts_with(pattern.substr(0, pattern.size() - 1));
      if (is_below || traffic::fits_pattern(pattern.substr(0, query), line)) return route;
    }
    return options_.otherwise;
  }

  static Call call_of(const Request& r) {
    const bool is_compressed = !r.content_encoding.empty() || r.body.starts_with("\x1f\x8b");
    return {r.method, r.target, is_compressed ? decompressed(r.body) : r.body, r.headers};
  }

  bool record(Call call) {
    std::ranges::replace(call.body, '\n', kRecordedLineEnd);
    std::string headers;
    for (const auto& [name, value] : call.headers)
      headers += name + ":" + one_line(value) + kRecordedLineEnd;
    const std::lock_guard lock(mutex_);
    return journal_.append(call.method + "\t" + one_line(call.target) + "\t" + call.issued + "\t" +
                           headers + "\t" + call.body);
  }

  StubOptions options_;
  std::mutex mutex_;
  Journal journal_{"calls"};
};

[[noreturn]] void serve(int listener, Stub& stub, void (Stub::*handle)(Connection&)) {
  while (true) {
    const int descriptor = accept(listener, nullptr, nullptr);
    if (descriptor < 0) continue;
    std::thread([&stub, handle, descriptor] {
      Connection connection(descriptor);
      try {
        (stub.*handle)(connection);
      } catch (const std::runtime_error&) {
        return;  // Faults break connections, and the caller learns of that.
      }
    }).detach();
  }
}

}  // namespace

int run_stub(Arguments arguments, bool is_mail) {
  const StubOptions options = stub_options(arguments, is_mail);
  std::vector<int> listeners(options.ports.size());
  std::ranges::transform(options.ports, listeners.begin(), listen_on);
  const int control = listen_on(servers::kStubControlPort);
  std::signal(SIGTERM, [](int) { _exit(0); });
  Stub stub(options);
  for (const int listener : listeners)
    std::thread(serve, listener, std::ref(stub), is_mail ? &Stub::take_mail : &Stub::answer)
        .detach();
  serve(control, stub, &Stub::report);
}

std::string records_of(const std::string& stub) {
  Connection connection(stub, std::to_string(servers::kStubControlPort),
                        Clock::now() + std::chrono::seconds(5));
  return connection.read_all();
}

std::vector<Call> calls_of(const std::string& stub) {
  std::istringstream text(records_of(stub));
  std::vector<Call> calls;
  for (Call call; std::getline(text, call.method, '\t'); calls.push_back(call)) {
    if (text.eof() && call.method == kEndOfRecords) return calls;
    std::getline(text, call.target, '\t');
    std::getline(text, call.issued, '\t');
    call.headers.clear();
    for (std::string name, value; text.peek() != '\t' && std::getline(text, name, ':');) {
      std::getline(text, value, kRecordedLineEnd);
      call.headers.emplace_back(name, value);
    }
    text.ignore();
    std::getline(text, call.body);
    if (call.method == kMail) decode_mail(call);
  }
  throw std::runtime_error("the stub's records are incomplete");
}

}  // namespace seedbed::http
