#include "tools/cli/help/catalogue.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/text.h"
#include "sim/chaos/fault.h"
#include "sim/check/history/check_report.h"
#include "sim/host/installed.h"
#include "sim/host/scenario_source.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/workload/workload.h"
#include "tools/cli/help/topics.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

static std::vector<CheckInfo> own_checks() {
  return {
      {"progress",
       "The run made progress: each kind of operation succeeded, and every fault took effect. "
       "Enabled unless the scenario sets `progress: off` and gives a "
       "reason. `progress: { within: 3s, from: 10s }` also requires that, from 10s until the end "
       "of `duration`, no more than 3s passes without an acknowledged operation.",
       ""},
      {"recovery",
       "At the end of the run, with or without faults, each kind of operation must work again, for "
       "each client and each server that is meant to serve it. The clients continue on a reliable "
       "network until it does or the recovery time has passed, which overload lengthens. The key "
       "`promise` states what the system owes.",
       "Dwork, Lynch, Stockmeyer 1988, Consensus in the Presence of Partial Synchrony"},
      {"availability",
       "At least the fraction of all operations that the scenario's `availability` gives was "
       "served. Timeouts and errors are failures. A compare-and-set mismatch or an aborted "
       "transaction is one only under `protocol: maelstrom`. Enabled only by that key.",
       ""},
      {"slo",
       "The run meets the service level objectives that the scenario states, such as `slo: { "
       "success_rate: 99%, p99: 300ms, recovery: 40s }`. `bench` ranks settings by them. The "
       "verdict is unknown if an objective cannot be measured. A swarm omits this check.",
       "Beyer et al. 2016, Site Reliability Engineering, chapter 4"},
      {"assert", "No assertion in the protocol's code failed. Always enabled.", ""},
      {"first-request", "The workload `http` gets a round accepted before any fault.", ""},
      {"request", "The workload `http` can carry out each of its rounds.", ""},
      {"last-request", "The workload `http` gets a round accepted after the faults.", ""},
      {"read-back",
       "With the workload `http`, the requests of `verify` find each accepted round.", ""},
      {"exactly-once",
       "With the workload `http`, each accepted round reaches the stubs of `exactly_once` once.",
       ""},
      {"at-least-once",
       "With the workload `http`, each accepted round reaches the stubs of `at_least_once`.", ""},
      {"always",
       "A temporal property, declared under `check:` with a name: { name: one-leader, always: "
       "count(role == leader) <= 1 }. The condition must hold after every event. A condition can "
       "test state: all(...), any(...) and count(...) >= 2 range over the running servers and "
       "compare their described fields (`explain PROTOCOL` lists them) or their role and epoch; up "
       "== 5 counts running servers; time < 2s tests the clock. It can also test the current "
       "event: sent, delivered or fired with a message or timer; fault or over with a fault; "
       "becomes with a role; invoke, ok, fail or info with a workload operation (read, write, cas, "
       "or `operation` for any). Combine conditions with and, or, not and parentheses.",
       "Pnueli 1977, The Temporal Logic of Programs"},
      {"sometimes",
       "A temporal property: { name: election-starts, sometimes: becomes candidate }. The "
       "condition (see `always`) must hold after at least one event. Each run is checked "
       "separately.",
       "Pnueli 1977, The Temporal Logic of Programs"},
      {"eventually",
       "A temporal property: { name: first-leader, eventually: { to: any(role == leader), within: "
       "2s } }. The condition (see `always`) must hold at some point from the start of the run up "
       "to and including the deadline. The verdict is unknown if the run ends before the deadline.",
       "Koymans 1990, Specifying Real-Time Properties with Metric Temporal Logic"},
      {"leads_to",
       "A temporal property: { name: comes-back, leads_to: { from: fault crash, to: any(role == "
       "leader), within: 3s } }. Whenever the `from` condition (see `always`) holds, the `to` "
       "condition must hold immediately or within the deadline. The verdict is unknown if the run "
       "ends while a deadline is pending; `from: ... and time < 60s` excludes triggers that come "
       "too late.",
       "Koymans 1990, Specifying Real-Time Properties with Metric Temporal Logic"},
  };
}

const std::vector<CheckInfo>& general_checks() {
  static const std::vector<CheckInfo> checks = [] {
    std::vector<CheckInfo> all = own_checks();
    for (const ServerCheck& check : kServerChecks) all.push_back({check.name, check.about, ""});
    return all;
  }();
  return checks;
}

namespace {

std::vector<NamedThing> mutants() {
  std::vector<NamedThing> things;
  for (const Protocol* p : all_protocols()) {
    for (const MutantInfo& m : p->mutants) {
      things.push_back({std::string(m.name),
                        fmt::format("{}: {}; killed by {}", p->name, m.about, m.dies_by), "",
                        std::string(p->name), std::string(m.dies_by)});
    }
  }
  return things;
}

std::vector<NamedThing> checks() {
  std::vector<NamedThing> things;
  for (const CheckInfo& c : general_checks()) {
    things.push_back({std::string(c.name), std::string(c.about), std::string(c.source)});
  }
  for (const Workload* w : all_workloads()) {
    for (const WorkloadCheck& c : w->checks) {
      things.push_back({std::string(c.name), fmt::format("workload {}: {}", w->name, c.about),
                        std::string(c.source)});
    }
  }
  for (const HistoryCheck* c : history_checks()) {
    things.push_back({std::string(c->name), std::string(c->about), std::string(c->source)});
  }
  for (const Protocol* p : all_protocols()) {
    for (const InvariantInfo& i : p->invariants) {
      things.push_back({std::string(i.name), fmt::format("{}: {}", p->name, i.about),
                        std::string(i.source), std::string(p->name)});
    }
  }
  return things;
}

/// Every scenario below ./scenarios, or installed with the program.
std::vector<NamedThing> scenarios() {
  namespace fs = std::filesystem;
  std::vector<NamedThing> things;
  const fs::path folder = folder_of_scenarios();
  if (!fs::is_directory(folder / "scenarios")) {
    throw BadInput(
        "no 'scenarios' directory found; run this command from the directory that contains it");
  }
  for (const auto& entry : fs::recursive_directory_iterator(folder / "scenarios")) {
    if (entry.path().extension() != ".yaml") continue;
    const ReadResult read = read_scenario_file(entry.path().string(), {});
    things.push_back(
        {folder.empty() ? entry.path().string() : entry.path().lexically_relative(folder).string(),
         read.scenario ? read.scenario->about
                       : "invalid scenario; run seedbed validate for details",
         ""});
  }
  std::sort(things.begin(), things.end(),
            [](const NamedThing& a, const NamedThing& b) { return a.name < b.name; });
  return things;
}

std::vector<NamedThing> topics() {
  std::vector<NamedThing> things;
  for (const Topic& t : all_topics()) {
    const std::string_view owner = t.protocol == nullptr ? "" : t.protocol->name;
    const std::string_view about = t.about().substr(0, t.about().find('\n'));  // without a table
    const std::vector<std::string_view> also = t.other_names();
    things.push_back({.name = std::string(t.info.name),
                      .about = fmt::format("{}{}{}", owner, owner.empty() ? "" : ": ", about),
                      .source = "",
                      .protocol = std::string(owner),
                      .also = {also.begin(), also.end()},
                      .scenario = std::string(t.scenario()),
                      .vary = std::string(t.comparison()),
                      .shows = std::string(t.shows())});
  }
  return things;
}

const std::vector<NamedThing>& kinds() {
  static const std::vector<NamedThing> all = {
      {"protocols", "the systems that a scenario can run", ""},
      {"mutants", "protocols with one deliberate bug that the checks must detect", ""},
      {"faults", "faults to inject into nodes, disks, clocks and the network", ""},
      {"checks", "properties to check in a run or a recorded history", ""},
      {"workloads", "the operations that clients issue", ""},
      {"scenarios", "the scenario files under scenarios/", ""},
      {"topics", "distributed systems terms, such as 2PC or outbox, with a scenario for each", ""}};
  return all;
}

}  // namespace

std::vector<NamedThing> catalogue(const std::string& what) {
  std::vector<NamedThing> things;
  if (what.empty()) return kinds();
  if (what == "mutants") return mutants();
  if (what == "checks") return checks();
  if (what == "scenarios") return scenarios();
  if (what == "topics") return topics();
  if (what == "protocols") {
    for (const Protocol* p : all_protocols()) {
      things.push_back({std::string(p->name), std::string(p->about), std::string(p->paper)});
    }
  } else if (what == "faults") {
    for (const FaultInfo* f : all_faults()) {
      things.push_back({std::string(f->name), std::string(f->about), std::string(f->source)});
    }
    for (const Protocol* p : all_protocols()) {
      for (const ProtocolAction& a : p->actions) {
        things.push_back({std::string(a.name), fmt::format("{}: {}", p->name, a.about),
                          std::string(a.source), std::string(p->name)});
      }
    }
  } else if (what == "workloads") {
    for (const Workload* w : all_workloads()) {
      things.push_back({std::string(w->name), std::string(w->about), ""});
    }
  } else {
    std::vector<std::string_view> known;
    for (const NamedThing& kind : kinds()) known.push_back(kind.name);
    const std::string_view near = nearest(what, known);
    throw BadInput(fmt::format("list: unknown category '{}'; {}{}", what,
                               near.empty() ? "" : fmt::format("did you mean '{}'? ", near),
                               fmt::format("expected one of: {}", fmt::join(known, ", "))));
  }
  return things;
}

}  // namespace seedbed::cli
