// Evidence that a test writes by hand.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "sim/programs/verdict/program_rules.h"
#include "sim/verdict/next_step.h"

namespace seedbed::verdict {

enum class Reply { kOk, kRejected, kRefused, kNone };
inline constexpr NodeId kFirstClient{4}, kSecondClient{5};

/// Three servers and two clients. A fault lasts from 10 s to 20 s, the bound is 5 s, and 30 reads
/// have succeeded before the fault and 30 after the bound.
struct Written {
  Written() {
    evidence.servers.resize(3);
    application_of(evidence).programs.resize(3);
    for (const std::uint32_t n : {1U, 2U}) {
      application_of(evidence).services.push_back(
          {.node = {n}, .has_peers = true, .last_reached = Time{} + 30_s});
    }
    add(30, 1_s, "read", Reply::kOk);
    add(30, 30_s, "read", Reply::kOk);
  }

  void add(int count, Duration at, std::string_view function, Reply reply,
           NodeId client = kFirstClient) {
    for (int i = 0; i < count; ++i) {
      Operation op;
      op.id = operations.size();
      op.client = client;
      op.server = {client.value - 3};
      op.function = function;
      op.asked = "1";
      op.invoked_at = Time{} + at;
      op.returned_at = op.invoked_at + 1_ms;
      op.completion = reply == Reply::kOk ? Completion::kOk : Completion::kFail;
      op.refused = reply == Reply::kRefused;
      op.timed_out = reply == Reply::kNone;
      operations.push_back(op);
    }
  }
  Service& service(std::size_t n = 0) { return application_of(evidence).services[n]; }
  TestCommands& commands() { return application_of(evidence).commands; }
  void fail_health_check() {
    service().has_health_check = true;
    service().unhealthy = "is unhealthy";
  }
  void drop_late_operations() { operations.resize(30); }

  /// The clients stay with their servers, and a few of their operations have always failed.
  void pin_clients() {
    promise.retry_after.reset();
    promise.clients_fail_over = false;
    add(1, 2_s, "read", Reply::kRefused);
  }
  /// After this, the writes of the second client have worked once, and failed `n` times since.
  void fail_writes_of_a_client(int n, Reply reply) {
    add(1, 1_s, "write", Reply::kOk, kSecondClient);
    add(n, 31_s, "write", reply, kSecondClient);
    add(1, 32_s, "write", Reply::kOk);
  }

  Case as_case() {
    std::ranges::stable_sort(operations, {}, &Operation::invoked_at);
    evidence.operations = operations;
    evidence.traffic = traffic;
    return {promise, evidence};
  }
  Decision decision(std::string_view check) { return decide(check, as_case()); }
  detail::Extension next(const Overload& overload = {}) {
    evidence.now = evidence.clients_stop();
    return next_step(as_case(), [&] { return overload; });
  }
  std::string_view rule(std::string_view check) {
    const Rule* const matched = decision(check).rule;
    return matched == nullptr ? "pass" : matched->name;
  }

  Workload workload{
      .name = "test", .about = "", .service = "", .functions = {}, .replies = {}, .checks = {}};
  std::vector<Operation> operations;
  std::vector<detail::ServerTraffic> traffic{3, {1, true, true}};
  Promise promise{.workload = &workload,
                  .timeout = 1_s,
                  .recovery_time = 5_s,
                  .retry_after = 200_ms,
                  .clients_fail_over = true};
  Evidence evidence{.now = Time{} + 100_s,
                    .names = {3},
                    .faults = {.are_planned = true, .first = Time{} + 10_s, .end = Time{} + 20_s},
                    .conditions = {.audit_begins = Time{} + 50_s, .longest_drain = 40_s}};
};

/// With `matching` as its argument, `write` produces evidence that matches the rule. With
/// `just_short`, the evidence falls short of it, and the decision is `otherwise`.
struct Example {
  std::string_view check, rule;
  int matching, just_short;
  void (*write)(Written& w, int n);
  std::string_view otherwise = "pass";
};

}  // namespace seedbed::verdict
