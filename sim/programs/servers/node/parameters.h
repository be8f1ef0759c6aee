// The keys under `with:`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/programs/nodes/cpu_limit.h"
#include "sim/programs/nodes/project_parameters.h"
#include "sim/programs/servers/node/command_host.h"
#include "sim/protocol/declared_actions.h"
#include "sim/protocol/word_list.h"

namespace seedbed::servers {

enum class Exits : std::uint8_t { kAllow, kForbid, kAuto };
constexpr std::string_view name_of(Exits exits) {
  if (exits == Exits::kAuto) return "auto";
  return exits == Exits::kAllow ? "allow" : "forbid";
}

enum class RepeatAudit : std::uint8_t { kAuto, kAlways, kNever };
constexpr std::string_view name_of(RepeatAudit repeat) {
  if (repeat == RepeatAudit::kAuto) return "auto";
  return repeat == RepeatAudit::kAlways ? "always" : "never";
}

enum class Addresses : std::uint8_t { kLoopback, kPrivate };
constexpr std::string_view name_of(Addresses addresses) {
  return addresses == Addresses::kLoopback ? "loopback" : "private";
}

struct Parameters {
  CommandLine command;
  CommandLine client;
  Duration warmup = 2_s;
  TextMap roles;
  TextMap env, inherits;
  TextMap needs;
  Duration restart = 1_s;
  Duration recovery = 20_s;
  Probability split = Probability::percent(5);
  Duration go_monitor_sleep = 50_ms;
  bool go_direct_io = true;
  std::uint32_t processors = 1;
  bool shuffle = false;
  std::uint32_t memory = 2'048;
  Duration cpu_limit = 60_s;  // Some servers compute for a long time when they start.
  Exits exits = Exits::kAuto, server_errors = Exits::kAuto, leaks = Exits::kAuto;
  CommandLine install;
  CommandLine ready;
  CommandLine disk;
  CommandLine project;
  Addresses addresses = Addresses::kLoopback;
  CommandLine workdir, writable, user;
  bool instant_warmup_syncs = false;
  TextMap actions;
  Duration processing;
  bool ends_early = false, brief_audits = false, forks_python = false;
  bool audits_episodes = false, instant_recovery_syncs = false;
  bool requires_strikes = false, test = false;
  RepeatAudit repeat_audit = RepeatAudit::kAuto;
  Duration setup_timeout;
  CommandLine routes, waive, expected_errors, latest_date, slow_start, symptoms;
  std::uint32_t segment = 16'384, padding = 0, append_block = 4096;
  bool merge_writes = true;
  CommandLine view, add_member, remove_member, upgrade;
  CommandHost add_member_on = CommandHost::kOthers, remove_member_on = CommandHost::kOthers;

  bool changes_members() const { return add_member || remove_member; }
  /// A duty's name is its description, with or without the verb.
  bool waives(std::string_view duty) const {
    return std::ranges::any_of(waive.words(), [&](std::string_view name) {
      return name == duty || name == duty.substr(duty.find(' ') + 1);
    });
  }

  constexpr void parameters(auto& p) {
    p("command", command,
      "the command that starts a server on each node, and again after it has stopped; file names "
      "are relative to the scenario");
    p("client", client,
      "the adapter that runs beside each client; it reads requests as lines of JSON and makes them "
      "of the servers");
    p("warmup", warmup,
      "time at the start of the run before clients and repeating faults begin; it is part of "
      "`duration`",
      Duration{}, 3'600_s, kNotDrawn);
    p("roles", roles,
      "for leader, follower and candidate, a part of the log line by which a server announces that "
      "role; separate alternatives with ' | '");
    p("env", env, "environment variables for the servers and adapters");
    p("needs", needs,
      "programs or absolute paths that must exist, each with the command that installs it");
    p("restart", restart, "delay before a server that has exited is started again", 1_ms, 3'600_s,
      kNotDrawn);
    p("recovery", recovery,
      "time after the faults within which clients must be served again, unless `promise.recovery` "
      "is set; unlike that promise, it needs no fault to test it",
      Duration{}, 3'600_s, kNotDrawn);
    p("split", split, "probability that a TCP segment is split in two, which causes short reads",
      Probability{}, Probability::percent(100), " | 0% | 50%");
    p("go_monitor_sleep", go_monitor_sleep,
      "shortest sleep of the Go runtime's monitor thread; longer makes runs faster", Duration{},
      1_s, kNotDrawn);
    p("go_direct_io", go_direct_io,
      "whether Go programs read and write sockets without stopping, which is faster but hides "
      "these calls from --syscalls");
    p("processors", processors, "number of CPUs reported to the programs", 1U, 64U, kNotDrawn);
    p("shuffle", shuffle,
      "whether the seed may hold a thread for some microseconds at any system call, so that others "
      "go first",
      " | true");
    p("memory", memory, "memory limit per process, in MiB", 16U, 1'048'576U, kNotDrawn);
    p("exits", exits,
      "whether a server may exit by itself; `no_crash` fails at every exit with `forbid`, and with "
      "`auto` at one that neither the boot nor a fault explains",
      Exits::kAllow, Exits::kAuto, kNotDrawn);
    setup_parameters(p);
    detail::declare_actions(p, actions);
    p("processing", processing,
      "time that a server takes to notice a packet; those that arrive meanwhile are delivered "
      "together, so its threads run concurrently",
      Duration{}, 60_s, " | | 1ms | 10ms");
    p("ends_early", ends_early,
      "whether the run ends as soon as its verdict is known: `calm` is extended only until clients "
      "are served again, and `settle` ends after the final reads; swarms set it",
      "true");
    audit_parameters(p);
    p("setup_timeout", setup_timeout,
      "if set, an application's faults and tests wait until a service reports Antithesis's "
      "`setup_complete`, which must happen within this time; the wait is not part of `duration`",
      Duration{}, 3'600_s, kNotDrawn);
    declare_words(p, "routes", routes, WordList::kTexts,
                  "paths of HTTP requests, such as /users/{name}; the first that matches a request "
                  "is its route");
    declare_words(p, "waive", waive, WordList::kTexts,
                  "duties that no run needs to meet, each named by the words after \"no run has\", "
                  "such as `completed anytime_watch.sh`");
    nodes::declare_cpu_limit(p, cpu_limit);
    search_parameters(p);
  }

  constexpr void search_parameters(auto& p) {
    p("requires_strikes", requires_strikes,
      "whether a run is unknown unless each fault of its episodes is injected, as with "
      "--experiment",
      kNotDrawn);
    size_parameters(p);
    cluster_parameters(p);
    p("test", test,
      "whether `command` is a test instead of a server: it runs once on a single node, must end "
      "within `duration`, "
      "and its exit code is the verdict",
      kNotDrawn);
    declare_words(p, "symptoms", symptoms, WordList::kTexts,
                  "with `test`, parts of lines of its output that tell its failures apart, such "
                  "as the name of a test case; `shrink` then keeps those that have occurred");
    p("inherits", inherits,
      "with `test`, the variables of the shell that it gets in place of a server's, each with a "
      "checksum of its value");
  }

  constexpr void size_parameters(auto& p) {
    p("append_block", append_block,
      "on a full disk, a file can grow only to the next multiple of this many bytes, or into "
      "space that it has reserved; swarms lower it to 32, so that small appends soon fail",
      1U, 4096U, kNotDrawn);
    p("segment", segment,
      "most bytes in a TCP segment; `network.bandwidth` may lower it, and half of the seeds of a "
      "cluster's swarm set it to 1448",
      536U, 16'384U, kNotDrawn);
    p("merge_writes", merge_writes,
      "whether a TCP segment may hold the data of several writes, which is faster; most seeds of a "
      "cluster's swarm turn that off",
      kNotDrawn);
    p("padding", padding,
      "number of bytes that the adapter should add to each value, which it gets as $PADDING; a "
      "swarm also tries smaller ones",
      0U, 16U << 20, kNotDrawn);
  }

  constexpr void cluster_parameters(auto& p) {
    p("view", view,
      "a command that prints a member's view of the cluster, such as its peers; in each audit, all "
      "members must print the same lines");
    p("add_member", add_member,
      "a command that adds the server $MEMBER to the cluster; it is repeated until it exits with "
      "code 0");
    p("add_member_on", add_member_on,
      "where that command runs: on the `others` in turn, or on the new `member` after its start",
      CommandHost::kOthers, CommandHost::kMember, kNotDrawn);
    p("remove_member", remove_member,
      "a command that removes the server $MEMBER from the cluster; it is repeated until it exits "
      "with code 0");
    p("remove_member_on", remove_member_on,
      "where that command runs: on the `others` in turn, or on the `member` that leaves; with "
      "`member_if_up`, the others take over while that one is not running",
      CommandHost::kOthers, CommandHost::kMemberIfUp, kNotDrawn);
    p("upgrade", upgrade,
      "the command that starts the next version of a server, in place of `command`");
  }

  constexpr void setup_parameters(auto& p) {
    p("install", install,
      "a command that prepares each node's disk before the run, such as initdb; all seeds reuse "
      "its result");
    p("ready", ready,
      "a health check that runs on each server; when it has passed on all, the programs skip the "
      "rest of the warm-up");
    declare_words(p, "disk", disk, WordList::kNodeFolders,
                  "folders that are on each server's disk besides /data, such as /var/lib/mysql");
    declare_words(p, "project", project, WordList::kHostFolder,
                  "the folder that programs see as /project; by default, that of the scenario");
    p("addresses", addresses,
      "`loopback` gives server N the address 127.0.1.N; `private` gives it an eth0 with 10.0.1.N, "
      "which requires network namespaces",
      Addresses::kLoopback, Addresses::kPrivate, kNotDrawn);
    nodes::declare_project_access(p, workdir, writable);
    declare_words(p, "user", user, WordList::kName,
                  "the name of the account that runs the programs, for a launcher that insists on "
                  "its package's; by default, seedbed");
    p("instant_warmup_syncs", instant_warmup_syncs,
      "whether syncs take no time during the warm-up; swarms set it, so that a slow disk does not "
      "keep a server from booting",
      "true");
  }

  constexpr void audit_parameters(auto& p) {
    p("brief_audits", brief_audits,
      "whether an episode's audit ends as soon as it passes, and only the last one waits for "
      "`settle`; it needs `ends_early`, and swarms that repeat their experiments set it",
      kNotDrawn);
    p("audits_episodes", audits_episodes,
      "whether the run ends with the audit of its last episode, regardless of `duration`, and "
      "stops its clients for each audit even if they cannot continue; swarms set it",
      kNotDrawn);
    p("forks_python", forks_python,
      "whether a test command in Python that runs repeatedly is forked from an interpreter that "
      "has already started; experiments set it",
      kNotDrawn);
    p("repeat_audit", repeat_audit,
      "whether the workload can go on after the final commands; if not, a swarm boots the servers "
      "for each experiment; with `auto`, the pilot run tries it",
      RepeatAudit::kAuto, RepeatAudit::kNever, kNotDrawn);
    p("instant_recovery_syncs", instant_recovery_syncs,
      "whether syncs take no time once a recovery has lasted for a second; a swarm sets it if "
      "it has chosen `disk.sync`",
      kNotDrawn);
    p("leaks", leaks,
      "resources that grow with repeated faults fail a run, unless this is `allow`; with `forbid`, "
      "a swarm must also look for them",
      Exits::kAllow, Exits::kAuto, kNotDrawn);
    p("server_errors", server_errors,
      "a server error or a database deadlock that no fault explains fails a run, unless this is "
      "`allow`; `forbid` also applies to adapters, and demands a response that could show one",
      Exits::kAllow, Exits::kAuto, kNotDrawn);
    declare_words(p, "expected_errors", expected_errors, WordList::kTexts,
                  "statuses that `server_errors` accepts without a fault, each with an optional "
                  "route, such as `40P01` or `GET /ready 503`");
    declare_words(
        p, "latest_date", latest_date, WordList::kTexts,
        "date until which nothing is meant to expire; a swarm changes the time only if it "
        "is set, and `skip_time` and `skip_to` do not pass it");
    declare_words(p, "slow_start", slow_start, WordList::kTexts,
                  "services whose first start takes up to 5 s longer, while their health checks "
                  "run at every step; experiments set it");
  }
};

}  // namespace seedbed::servers
