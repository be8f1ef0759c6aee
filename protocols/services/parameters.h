// What a scenario can set of services (`with:`).
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/traffic/balancer.h"

namespace seedbed::services {

struct Parameters {
  Duration timeout = 1_s;
  std::uint32_t retries = 1;
  Range<Duration> backoff{100_ms, 1_s};
  Probability retry_budget = Probability::percent(20);
  Duration hedge_after;
  traffic::Balance balance = traffic::Balance::kLeastRequests;
  std::uint32_t choices = 2;
  std::uint32_t points = 100;
  Duration tells_load;
  std::uint32_t connections = 0;
  bool breaker = true;
  bool eject = true;
  std::uint32_t pool = 100;
  std::uint32_t queue = 100;
  bool deadlines = true;
  Duration token_life;
  PerSecond limit;
  std::uint32_t burst = 10;
  Probability use;
  Duration boots_in = 30_s;

  constexpr void parameters(auto& p) {
    p("timeout", timeout, "how long a service waits for the answer to a call", 1_ms, 3'600_s,
      "100ms | 1s");
    p("retries", retries, "how often it repeats a call that failed; a write only if it was refused",
      0, 100, "0 | 1 | 3");
    p("backoff", backoff, "the pause before that: doubled each time, from the first to the second",
      Duration{}, 3'600_s, " | 10ms..100ms");
    p("retry_budget", retry_budget,
      "the share of the calls under way to a service that may be retries, but three always may; "
      "100%: no limit",
      Probability{}, Probability::percent(100), "20% | 100%");
    p("hedge_after", hedge_after,
      "after so long without an answer a second instance is asked, too; 0s: never", Duration{},
      3'600_s, "0s | 20ms");
    p("balance", balance,
      "which instance is called; ring: by consistent hashing always the same for a client; "
      "bounded_ring: unless it has more than 5/4 of the mean load",
      traffic::Balance::kRandom, traffic::Balance::kBoundedRing,
      "random | round_robin | least_requests | least_of_all | ring | bounded_ring");
    p("choices", choices, "least_requests: of how many drawn instances", 1,
      int{traffic::Balancer::kMostChoices});
    p("points", points, "at how many points of the ring each instance stands", 1, 1'000, "1 | 100");
    p("tells_load", tells_load,
      "how often an instance tells its callers how many requests it has, which is then the load "
      "that they go by; 0s: they go by their own requests under way",
      Duration{}, 3'600_s, "0s | 100ms");
    p("connections", connections,
      "layer 4: so many connections to a service, each to an instance chosen once, carry all "
      "calls; 0, layer 7: an instance is chosen for each call",
      0, 10'000, "0 | 4");
    p("breaker", breaker,
      "a circuit breaker: when half of 20 calls in 10s have failed, none goes out for 5s",
      "true | true | false");
    p("eject", eject, "an instance that fails five times in a row is left out for 30s and more",
      "true | true | false");
    p("pool", pool, "bulkhead: the most calls to one service that an instance has under way", 1,
      1'000'000, "5 | 100");
    p("queue", queue, "requests that wait for a worker; beyond them an instance refuses", 0,
      1'000'000'000, "0 | 100");
    p("deadlines", deadlines,
      "calls say how long their caller waits, and nobody begins what comes too late",
      "true | true | false");
    p("token_life", token_life,
      "a client needs a token, which every service checks: the first one refuses a request without "
      "a valid one, and gives the client a token for so long; 0s: nobody asks for one",
      Duration{}, 3'600_s, "0s | 60s");
    p("limit", limit,
      "requests a second that an instance of the first service lets in from each client; 0/s: all",
      PerSecond{}, PerSecond{1'000'000'000}, " | | | 10/s");
    p("burst", burst, "so many of them may come at once", 1, 1'000'000, "2 | 10");
    p("use", use,
      "autoscaling: the share of its workers that an instance shall have busy; as many instances "
      "run as that takes, from one to all that the scenario has; 0%: all run",
      Probability{}, Probability::percent(100), "0% | 0% | 0% | 50%");
    p("boots_in", boots_in, "how long an instance takes to start", Duration{}, 3'600_s, "0s | 30s");
  }
};

}  // namespace seedbed::services
