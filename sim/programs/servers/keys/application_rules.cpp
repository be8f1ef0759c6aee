#include "sim/programs/servers/keys/application_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/server_errors.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/keys/commands_in_image.h"
#include "sim/programs/servers/node/calendar.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/races/interleaver.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/servers/traffic/forgery.h"
#include "sim/protocol/declared_actions.h"
#include "sim/scenario/forms/reader.h"

namespace seedbed::servers {

namespace {

void resolve_called_servers(const Cursor& root, Draft& draft) {
  WorkloadConfig& config = *draft.scenario.workload;
  const Cursor at = root.nearest("workload").nearest("servers");
  if (config.server_names.empty()) return;
  const Who who = who_of(draft);
  Selector selector;
  SelectorForm{&who}.read(at, selector);
  if (!root.errors().clean(at.path()) || !who.certain) return;
  if (selector.kind != Selector::Kind::kNodes || selector.nodes.back().value > who.servers()) {
    return at.error("expected the names of services, groups or servers");
  }
  config.servers = selector.nodes;
}

/// The commands keep their records on their machine, which must therefore stay up.
void check_faults_of_commands(const Cursor& root, const Scenario& s) {
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    for (const Fault& fault : s.chaos[i].one_of) {
      const bool hits_them = std::ranges::count(fault.who.nodes, NodeId{s.servers() + 1}) > 0;
      const bool is_hold = fault.info == &kHoldThreads || fault.info == &kSwitchThreads;
      if (!hits_them || fault.info->cuts || is_hold) continue;
      root.nearest("chaos").item(i).error(
          "only network faults, `hold_threads` and `switch_threads` can affect the test commands");
    }
  }
}

void check_cluster_keys(const Cursor& root, const Scenario& s, const Parameters& with) {
  const Cursor promise = root.nearest("promise");
  const bool has_adapters = s.workload && !runs_commands(s.workload);
  if (s.promise.interruption && (s.application || s.nodes < 3 || !has_adapters))
    promise.nearest("interruption").key_error("requires at least 3 `nodes`, and `with.client`");
  else if (s.promise.interruption && !s.promise.recovers)
    promise.nearest("interruption").key_error("cannot be combined with `recovery: none`");
  if (s.promise.changes_at_once > 1 && !with.changes_members())
    promise.nearest("changes_at_once")
        .key_error("requires `with.add_member` or `with.remove_member`");
  if (with.add_member_on != CommandHost::kOthers && !with.add_member)
    root.nearest("with").nearest("add_member_on").key_error("requires `with.add_member`");
  if (with.remove_member_on != CommandHost::kOthers && !with.remove_member)
    root.nearest("with").nearest("remove_member_on").key_error("requires `with.remove_member`");
}

void check_server_faults(const Cursor& root, const Scenario& s) {
  if (!root.errors().none()) return;
  const std::vector<std::string> names = detail::action_names(s.protocol->parameters, s.parameters);
  const auto with = bind_parameters<Parameters>(s.parameters);
  for (const char* key : {"view", "add_member", "remove_member", "upgrade"}) {
    if (s.application && root.nearest("with").node().find(key) != nullptr)
      root.nearest("with").nearest(key).key_error("cannot be combined with services");
  }
  check_cluster_keys(root, s, with);
  if (!s.promise.repair.empty() && std::ranges::count(names, s.promise.repair) == 0) {
    root.nearest("promise").nearest("repair").error("`with.actions` does not declare " +
                                                    in_quotes(s.promise.repair));
  }
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    const Cursor at = root.nearest("chaos").item(i);
    for (const Fault& fault : s.chaos[i].one_of) {
      const std::string& name = fault.own.get<ActionOptions>().name;
      const auto& request = fault.own.get<RequestOptions>();
      const std::string& date = fault.own.get<SkipOptions>().date;
      if (fault.info == &kRunAction && std::ranges::count(names, name) == 0) {
        const std::vector<std::string_view> known(names.begin(), names.end());
        at.nearest("action").error(fmt::format("`with.actions` does not declare {}{}",
                                               in_quotes(name), suggestion(name, known)));
      }
      for (const auto& [kind, command] : {std::pair{&kAddMember, with.add_member},
                                          {&kRemoveMember, with.remove_member},
                                          {&kUpgrade, with.upgrade}}) {
        if (fault.info != kind || command) continue;
        const std::string_view key = kind == &kUpgrade ? "upgrade" : kind->name;
        at.nearest(kind->name).key_error(fmt::format("requires `with.{}`", key));
      }
      const std::string status = in_upper_case(request.status);
      if (fault.info == &kFailRequest && !status.empty() &&
          traffic::protocol_of_error(status).empty())
        at.nearest("status").error(
            "expected 400 to 599, a SQLSTATE such as 40001, an error number of MySQL, or an error "
            "of Redis such as OOM");
      if (at.node().find("confirm") != nullptr && (s.chaos[i].episode == 0 || request.times < 10))
        at.nearest("confirm").key_error("requires `episode`, and at least `times: 10`");
      if (fault.info == &kSkipTo && !parse_date(date).value)
        at.nearest("skip_to").error(parse_date(date).error);
      if ((fault.info == &kRepeatRequest || fault.info == &kAbandonRequest) && !sends_rounds(s))
        at.nearest(fault.info->name).key_error("requires the workload `http`");
      if ((fault.info == &kCorruptFile || fault.info == &kTruncateFile) &&
          !fault.own.get<DamageOptions>().file.starts_with('/')) {
        at.nearest("file").error("expected an absolute path, such as /data/wal/*.log");
      }
    }
  }
}

void check_repeated_requests(const Cursor& root, const Scenario& s) {
  const std::vector<TestSuite::Request>& round = s.workload->suite->round;
  for (std::size_t i = 0; i < s.chaos.size() && !round.empty(); ++i) {
    for (const Fault& fault : s.chaos[i].one_of) {
      const auto is_meant = [&](const auto& r) {
        return has_route(r, fault.own.get<RequestOptions>().route);
      };
      const auto first = std::ranges::find_if(round, is_meant);
      if (fault.info == &kAbandonRequest && (first == round.end() || !first->has_body)) {
        root.nearest("chaos")
            .item(i)
            .nearest("abandon_request")
            .error("expected a route of `workload.requests` that has a body");
      }
      if (fault.info != &kRepeatRequest || first != round.end()) continue;
      root.nearest("chaos")
          .item(i)
          .nearest("repeat_request")
          .error("expected a route of `workload.requests`, such as " + round.front().route);
    }
  }
}

/// A route has a slash, and any other activity is the background work of these nodes.
std::vector<NodeId> nodes_of_activity(const Cursor& at, const Scenario& s,
                                      const std::string& name) {
  std::vector<NodeId> nodes;
  if (name.contains('/')) return nodes;
  for (NodeId n{1}; n.value <= s.servers() + 1; ++n.value) {
    const bool has_service = s.application && n.value <= s.servers() && s.application->of(n);
    if (s.node_names()(n) == name || (has_service && s.application->of(n)->name == name))
      nodes.push_back(n);
  }
  if (nodes.empty())
    at.error("expected a route such as POST /orders/{id}, or a service; got " + in_quotes(name));
  return nodes;
}

void settle_interleavings(const Cursor& root, Scenario& s) {
  for (std::size_t i = 0; i < s.chaos.size() && root.errors().none(); ++i) {
    for (Fault& fault : s.chaos[i].one_of) {
      if (fault.info != &kInterleave) continue;
      const Cursor at = root.nearest("chaos").item(i);
      if (!runs_commands(s.workload))
        return at.nearest("interleave").key_error("requires the workload `http` or `commands`");
      const auto& options = fault.own.get<InterleaveOptions>();
      const std::vector<NodeId> held = nodes_of_activity(at.nearest("interleave"), s, options.held);
      s.watches_points |= races::is_file_operation(options.before);
      if (races::is_file_operation(options.before) && !held.empty())
        at.nearest("before").error("only a request can be held before a file operation");
      fault.own.edit(&InterleaveOptions::nodes_of_held) = held;
      fault.own.edit(&InterleaveOptions::nodes_of_other) =
          options.with.empty() ? held : nodes_of_activity(at.nearest("with"), s, options.with);
    }
  }
}

void settle_everyday_keys(const Cursor& with, Scenario& s) {
  if (!with.errors().none()) return;
  if (const std::string wrong = malformed_expectation(s); !wrong.empty()) {
    with.nearest("expected_errors")
        .error(
            fmt::format("expected a status from 500 to 599, one of gRPC, 40P01 or 1213, which may "
                        "follow a route; got {}",
                        in_quotes(wrong)));
  }
  const auto parameters = bind_parameters<Parameters>(s.parameters);
  if (parameters.latest_date) {
    const auto date = parse_date(fmt::to_string(fmt::join(parameters.latest_date.words(), ", ")));
    const std::int64_t start = s.world.clocks.start;
    if (!date.value) with.nearest("latest_date").error(date.error);
    else if (*date.value < start - start % Calendar::kDay)
      with.nearest("latest_date").error("is before `clocks.start`, which is " + date_text(start));
  }
  for (const std::string& name : parameters.slow_start.words()) {
    if (!s.application || s.application->find(name) == nullptr)
      with.nearest("slow_start").error(in_quotes(name) + " is not the name of a service");
    s.watches_points = true;
  }
}

std::string ignored_files_text(const Cursor& root, std::vector<std::string> files) {
  constexpr std::size_t kMostNames = 8;
  if (files.size() > kMostNames + 1) {
    files[kMostNames] = fmt::format("and {} more", files.size() - kMostNames);
    files.resize(kMostNames + 1);
  }
  return fmt::format("{}: these files do not run as test commands: {}",
                     root.nearest("workload").nearest("folder").path(), fmt::join(files, ", "));
}

/// Returns a role that the fault selects but that no server can have, or "".
std::string unknown_role(const Fault& fault, const Scenario& s) {
  std::vector<const Selector*> selectors = {&fault.who, &fault.link.from, &fault.link.to,
                                            &fault.on.who};
  if (auto& link = fault.on.link) selectors.insert(selectors.end(), {&link->from, &link->to});
  for (const Selector* selector : selectors) {
    const std::string& role = selector->role;
    const NetworkServers& servers = *s.protocol->network_servers;
    if (!role.empty() && !servers.knows_role(s.parameters, role)) return role;
  }
  return "";
}

void choose_for_servers(const Cursor& root, Scenario& s) {
  if (!root.errors().none()) return;
  const Duration warmup = s.protocol->network_servers->warmup(s.parameters);
  if (s.first_node != 1) {
    root.nearest("first_node").error("expected n1, because server nN has the address 127.0.1.N");
  }
  if (warmup >= s.duration) {
    root.nearest("duration")
        .error(fmt::format("expected more than the warm-up of {}, which is part of it, got {}",
                           to_text(warmup), to_text(s.duration)));
  }
  if (s.workload) {
    // Real servers respond in no simulated time, so clients that never pause are very expensive.
    const YamlNode& keys = root.nearest("workload").node();
    if (keys.find("think_time") == nullptr && keys.find("rate") == nullptr)
      s.workload->think = 100_ms;
    const auto is_early = [&](const ListedOperation& op) { return op.at < Time{} + warmup; };
    if (std::ranges::any_of(s.workload->listed, is_early)) {
      root.nearest("workload")
          .error(fmt::format("an operation starts during the warm-up of {}", to_text(warmup)));
    }
  }
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    const Cursor at = root.nearest("chaos").item(i);
    if (!s.chaos[i].at && at.node().find("from") == nullptr) s.chaos[i].from = Time{} + warmup;
    for (const Fault& fault : s.chaos[i].one_of) {
      if (fault.info == &faults::kBetray) {
        at.error("real servers cannot be made Byzantine; to silence one, use `one_way`");
      } else if (fault.info == &faults::kLoseTail) {
        at.error("real servers have files, not log entries; use `sync_lies` or `bit_rot`");
      }
      if (const std::string role = unknown_role(fault, s); !role.empty()) {
        at.error(
            fmt::format("no server can be recognised as {0}; name a line of its log in "
                        "`with: {{ roles: {{ {0}: TEXT }} }}`",
                        role));
      }
    }
  }
}

}  // namespace

void settle_application(const Cursor& root, Draft& draft) {
  Scenario& s = draft.scenario;
  choose_for_servers(root, s);
  check_server_faults(root, s);
  settle_everyday_keys(root.nearest("with"), s);
  if (s.application && s.spares > 0)
    root.nearest("spares").key_error("cannot be combined with services");
  if (!s.application && root.nearest("with").node().find("setup_timeout") != nullptr)
    root.nearest("with")
        .nearest("setup_timeout")
        .key_error("requires services, in `groups` or `compose`");
  for (const ChaosEntry& entry : s.chaos) {
    s.watches_points |= std::ranges::count(entry.one_of, &faults::kStall, &Fault::info) > 0;
  }
  // The search learns from the points that its experiments reach.
  const YamlNode* const audits = root.nearest("with").node().find("audits_episodes");
  s.watches_points |= audits != nullptr && audits->text != "false";
  settle_interleavings(root, s);
  if (s.workload && !runs_commands(s.workload)) resolve_called_servers(root, draft);
  if (!runs_commands(s.workload) || !root.errors().none()) return;
  check_faults_of_commands(root, s);
  settle_commands_in_image(root.nearest("workload"), s);
  if (!root.errors().none()) return;
  // Each invocation starts a process, which costs far more than an adapter's request.
  const YamlNode& keys = root.nearest("workload").node();
  if (keys.find("think_time") == nullptr) s.workload->think = 1_s;
  if (keys.find("timeout") == nullptr) s.workload->timeout = 120_s;
  TestSuite suite = s.workload->suite ? *s.workload->suite : TestSuite{"", {{}}};
  suite.timeout = s.workload->timeout;
  suite.must_recover = s.promise.recovers;
  // The engine's final audit needs clients whose requests it can continue.
  if (s.workload->kind == &kHttpWorkload) settle_http_workload(root.nearest("workload"), s, suite);
  else s.promise.recovers = false;
  if (!suite.ignored.empty()) s.warnings.push_back(ignored_files_text(root, suite.ignored));
  s.workload->suite = std::make_shared<const TestSuite>(std::move(suite));
  check_repeated_requests(root, s);
  if (root.node().find("settle") == nullptr) s.settle = 5_s;  // Final commands extend it.
}

}  // namespace seedbed::servers
