// The requests of the workload `http`, and its check. Both keep their records in $SHARED.
#include <sys/random.h>

#include <cstdio>
#include <filesystem>
#include <map>
#include <optional>
#include <stdexcept>
#include <thread>

#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

constexpr const char* kAccepted = "/data/accepted";
constexpr std::string_view kSent = "/data/sent-";  // An empty file for each identifier.
constexpr std::chrono::seconds kPause{1};

std::string sent_file(const std::string& identifier) { return std::string(kSent) + identifier; }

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

/// Returns why the request was not accepted, or "".
std::string send_request(Arguments request, const std::string& identifier,
                         Clock::duration timeout) {
  const std::string head = filled(request[2], identifier), body = filled(request[3], identifier);
  const std::string name = head.substr(0, head.find(" HTTP/1.1")) + " to " + request[0];
  try {
    Connection connection(request[0], request[1], Clock::now() + timeout);
    connection.write(head + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
    const Response response = connection.read_response(head.starts_with("HEAD "));
    if (response.status < 300) return "";
    return name + " got " + std::to_string(response.status) + " " +
           response.body.substr(0, std::min<std::size_t>(response.body.find('\n'), 200));
  } catch (const std::runtime_error& error) {
    return name + " failed: " + error.what();
  }
}

/// Without a route, all calls count that may change something.
bool has_route(std::string_view call, std::string_view route) {
  if (route.empty()) return !call.starts_with("GET ") && !call.starts_with("HEAD ");
  return call.starts_with(route) &&
         (route.ends_with('/') || std::string_view(" /?").find(call[route.size()]) != call.npos);
}

std::map<std::string, int> arrivals_at(const std::string& stub, const std::string& route) {
  std::map<std::string, int> arrivals;
  std::set<std::string> identities;
  for (const std::string& record : calls_of(stub)) {
    const std::size_t tab = record.find('\t');
    const std::string call = record.substr(tab + 1);
    if (!has_route(call, route) || (tab > 0 && !identities.insert(record.substr(0, tab)).second))
      continue;
    for (const std::string& identifier : identifiers_in(call)) ++arrivals[identifier];
  }
  return arrivals;
}

struct Findings {
  std::string missing, duplicate;
};

Findings examine(Arguments targets, int most) {
  Findings found;
  const std::vector<std::string> accepted = lines_of(kAccepted);
  for (; !targets.empty(); targets = targets.subspan(2)) {
    const std::string name = targets[1].empty() ? targets[0] : targets[0] + " " + targets[1];
    const std::map<std::string, int> arrivals = arrivals_at(targets[0], targets[1]);
    for (const std::string& identifier : accepted) {
      if (!found.missing.empty() || arrivals.contains(identifier)) continue;
      found.missing = "lost: " + identifier;
      found.missing.append(" was accepted, but has not reached ").append(name);
    }
    for (const auto& [identifier, count] : arrivals) {
      if (most == 0 || count <= most || !std::filesystem::exists(sent_file(identifier))) continue;
      found.duplicate = "duplicate: " + identifier;
      found.duplicate.append(" has reached ").append(name);
      found.duplicate += count == 2 ? " twice" : " " + std::to_string(count) + " times";
    }
  }
  return found;
}

}  // namespace

int send_requests(Arguments arguments) {
  const std::chrono::milliseconds patience = milliseconds_in(arguments[1]);
  for (const auto end = Clock::now() + patience;; std::this_thread::sleep_for(kPause)) {
    const std::string identifier = fresh_identifier();
    std::string error;
    for (Arguments rest = arguments.subspan(2); !rest.empty() && error.empty();
         rest = rest.subspan(4))
      error = send_request(rest, identifier, milliseconds_in(arguments[0]));
    if (error.empty()) {
      return (std::ofstream(kAccepted, std::ios::app) << identifier << '\n' << std::flush) ? 0 : 1;
    }
    if (Clock::now() < end) continue;
    std::puts(error.c_str());
    return patience.count() > 0 ? 1 : 0;
  }
}

int check_arrivals(Arguments arguments) {
  const auto look = [&] { return examine(arguments.subspan(3), std::stoi(arguments[2])); };
  const auto end = Clock::now() + milliseconds_in(arguments[0]);
  Findings found = look();
  for (auto pause = kPause; !found.missing.empty() && found.duplicate.empty() && Clock::now() < end;
       pause *= 2) {
    std::this_thread::sleep_until(std::min(Clock::now() + pause, end));
    found = look();
  }
  if (found.missing.empty() && found.duplicate.empty() && arguments[2] != "0") {
    std::this_thread::sleep_for(milliseconds_in(arguments[1]));
    found = look();
  }
  const std::string& message = found.duplicate.empty() ? found.missing : found.duplicate;
  if (!message.empty()) std::puts(message.c_str());
  return message.empty() ? 0 : 1;
}

}  // namespace seedbed::http
