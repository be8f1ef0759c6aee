// Follows an identifier from the message of a failure through the requests and the logs.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/programs/servers/traffic/traffic.h"
#include "sim/programs/servers/why/log_excerpts.h"

namespace seedbed::servers {

struct Mentions {
  std::string identifier;  // It is empty if the message has none that occurs elsewhere.
  std::vector<const traffic::Exchange*> exchanges;
  std::vector<std::size_t> lines;  // Of the logs.
  Time first = Time::never(), last;
};

/// An identifier is a word with a digit that only a few different requests and lines contain.
/// The folders of `scenario_path`, which a backtrace names, are no identifiers.
Mentions follow_identifier(const std::string& message, const std::string& scenario_path,
                           const traffic::Traffic& traffic, const LogRecorder& logs,
                           NodeId last_server);

/// Returns the route, and the part of the request around the identifier.
std::string request_gist(const traffic::Exchange& exchange, const std::string& identifier);

}  // namespace seedbed::servers
