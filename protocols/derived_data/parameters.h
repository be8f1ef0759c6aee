// What a scenario can set of derived data (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::derived_data {

/// How a change comes into the log.
enum class Publish : std::uint8_t { kDualWrite, kRetryJob, kOutbox, kCdc, kEventSourced };
constexpr std::string_view name_of(Publish p) {
  constexpr std::string_view kNames[] = {"dual_write", "retry_job", "outbox", "cdc",
                                         "event_sourced"};
  return kNames[static_cast<std::uint8_t>(p)];
}

enum class Reads : std::uint8_t { kView, kSource };
constexpr std::string_view name_of(Reads r) { return r == Reads::kView ? "view" : "source"; }

struct Parameters {
  Publish publish = Publish::kOutbox;
  Reads reads = Reads::kView;
  Duration poll = 100_ms;
  std::uint32_t batch = 100;
  Range<Duration> takes{1_ms, 3_ms};
  bool once = true;
  Probability only = Probability::percent(100);
  Duration refresh;
  std::uint32_t joins = 0;
  bool joined = false;
  bool push = false;
  std::uint32_t snapshot = 100;

  constexpr void parameters(auto& p) {
    p("publish", publish,
      "how a change comes into the log. dual_write: the source saves it, then publishes it; "
      "retry_job: and a job publishes again what is not marked as done; outbox: a relay reads and "
      "marks rows that were saved with it; cdc: a relay reads the source's journal; event_sourced: "
      "the log is the truth",
      Publish::kDualWrite, Publish::kEventSourced);
    p("reads", reads, "who answers reads", Reads::kView, Reads::kSource, "view | source");
    p("poll", poll,
      "how often the relay or the job looks for what is to be published, and, without push, a "
      "subscriber for what is new",
      1_ms, 3'600_s, "20ms | 100ms");
    p("batch", batch, "so many changes at most are published, read, or applied in one write", 1,
      256, "10 | 100");
    p("takes", takes, "how long a transaction takes; a dual write takes as long again to publish",
      Duration{}, 3'600_s, "1ms..3ms | 1ms..3ms | 1ms..50ms");
    // A swarm leaves `once` on: without it, a change that is published again counts twice.
    p("once", once, "a view remembers what it has applied, and passes over what comes again");
    p("only", only, "the share of the keys that views copy; for all others they ask the source",
      Probability{}, Probability::percent(100), "50% | 100%");
    p("refresh", refresh,
      "a view copies all rows of the source so often, and follows no log; 0s: it follows the log",
      Duration{}, 3'600_s, "0s | 0s | 500ms");
    p("joins", joins, "so many other rows are wanted with each that is read", 0, 100, "0 | 2");
    p("joined", joined,
      "a view keeps what is read together as one document; else it asks the source for each other "
      "row",
      "false | true");
    p("push", push, "views tell a subscriber what is new, and it need not ask", "false | true");
    p("snapshot", snapshot,
      "event_sourced: after so many events the source saves what they make, and reads on from "
      "there after a crash",
      1, 1'000'000, "10 | 100");
  }
};

}  // namespace seedbed::derived_data
