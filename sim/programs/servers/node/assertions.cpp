// Enters what a node's programs report through Antithesis's SDKs into the run's journal.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/programs/os/point_template.h"
#include "sim/programs/servers/node/host.h"

namespace seedbed::servers {

void Host::on_sdk_output(Context& ctx, std::string_view bytes) {
  for (const SdkRecord& read : sdk_.read(bytes)) {
    std::visit([&, this](const auto& content) { this->record(ctx, content); }, read);
  }
  auto& incomplete = server_journal(ctx).tests.incomplete;
  if (sdk_.incomplete().empty()) incomplete.erase(ctx.self());
  else incomplete[ctx.self()] = nodes::printable(sdk_.incomplete(), 200);
}

void Host::record_installation(Context& ctx, const std::string& sdk_output) const {
  SdkReader reader;
  for (const SdkRecord& read : reader.read(sdk_output)) {
    if (const auto* assertion = std::get_if<SdkAssertion>(&read)) record(ctx, *assertion);
    if (const auto* malformed = std::get_if<SdkMalformed>(&read)) record(ctx, *malformed);
  }
  if (reader.incomplete().empty()) return;
  record(ctx, SdkMalformed{"the object has no end: " + nodes::printable(reader.incomplete(), 200)});
}

/// What a program held in a buffer when it was killed is lost, whatever its successor does.
void Host::on_incidents(Context& ctx, const tracer::Incidents& incidents) {
  note_unreached(ctx, incidents.unreached);
  record_holds(ctx, incidents);
  if (!incidents.has_unwritten_report) return;
  auto& unwritten = server_journal(ctx).tests.unwritten;
  if (*incidents.has_unwritten_report) unwritten.emplace(ctx.self(), launched_at_);
  else unwritten.erase({ctx.self(), launched_at_});
}

void Host::record(Context& ctx, const SdkAssertion& assertion) const {
  constexpr std::size_t kMostAssertions = 2'000, kLongestDetails = 1'000;
  TestRecord& tests = server_journal(ctx).tests;
  const std::string name = check_name_of(assertion);
  const bool is_one_too_many =
      tests.assertions.size() >= kMostAssertions && !tests.assertions.contains(name);
  if (is_one_too_many && !assertion.fails()) {
    return record(ctx, SdkMalformed{fmt::format(
                           "there are more than {} different messages; put values in the details",
                           kMostAssertions)});
  }
  AssertionRecord& known = tests.assertions[name];
  known.kind = assertion.kind;
  known.must_hit = assertion.must_hit;
  known.was_hit |= assertion.is_hit;
  known.has_held |= assertion.holds();
  const bool is_goal = assertion.kind != AssertionRecord::Kind::kAlways;
  if (is_goal && assertion.holds() && cluster_.watches_points &&
      ctx.self().value <= cluster_.servers) {
    ctx.after({}, programs::Reached{{"assert " + os::point_template(name)}});
  }
  if (!assertion.fails() || std::exchange(known.has_failed, true)) return;
  const bool is_always = assertion.kind == AssertionRecord::Kind::kAlways;
  std::string message =
      fmt::format("the assertion {} on {}", is_always ? "is false" : "was reached",
                  cluster_.name_of(ctx.self()));
  if (!assertion.location.empty()) message += " at " + nodes::printable(assertion.location);
  if (!assertion.details.empty()) {
    message += "; its details: " + nodes::printable(assertion.details, kLongestDetails);
  }
  if (assertion.details.size() > kLongestDetails) message += "...";
  remark(ctx, fmt::format("{}: {}", name, message));
  tests.failures.push_back({name, std::move(message), "the assertion fails", ctx.self()});
  if (ctx.self().value > cluster_.servers)
    tests.failures.back().later_final_command = tests.later_final_command;
}

/// Test commands start only after the setup, so theirs would come too late.
void Host::record(Context& ctx, const SdkSetupComplete&) const {
  std::optional<Time>& completed_at = server_journal(ctx).setup_completed_at;
  if (completed_at || ctx.self().value > cluster_.servers) return;
  completed_at = ctx.true_now();
  remark(ctx, "the setup is complete");
  skip_warmup(ctx);
}

void Host::record(Context& ctx, const SdkStopFaults& request) {
  TestRecord& tests = server_journal(ctx).tests;
  const Time from = std::max(tests.quiet_until, ctx.true_now());
  tests.quiet_until = std::max(from, ctx.true_now() + request.length);
  tests.quiet_time += tests.quiet_until - from;
  remark(ctx, fmt::format("no faults until {}", to_text(tests.quiet_until)));
}

void Host::record(Context& ctx, const SdkEvent& event) {
  ctx.after({}, programs::Said{"event: " + nodes::printable(event.text, kLongestLogLine)});
}

void Host::record(Context& ctx, const SdkMalformed& output) const {
  std::string& first = server_journal(ctx).tests.malformed;
  if (first.empty()) first = fmt::format("on {}, {}", cluster_.name_of(ctx.self()), output.problem);
}

}  // namespace seedbed::servers
