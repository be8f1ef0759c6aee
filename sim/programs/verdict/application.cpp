// The rules for the services of real programs, and for the user's own tests.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/verdict/program_rules.h"

namespace seedbed::verdict {

namespace {

template <class Predicate>
const Service* find_service(const Case& c, Predicate matches) {
  const std::vector<Service>& services = application_of(c.evidence).services;
  const auto found = std::ranges::find_if(services, matches);
  return found == services.end() ? nullptr : &*found;
}

std::string about_server(const Case& c, const Service& service, std::string_view predicate) {
  return fmt::format("the server on {} {}", c.evidence.names(service.node), predicate);
}

Time end_of_faults_at(const Case& c, const Service& service) {
  return std::max(c.evidence.faults.end, c.evidence.disturbances.end(service.node));
}

bool is_unhealthy(const Service& service) {
  return service.is_running && !service.unhealthy.empty();
}

/// A fault has removed it, or it refuses to work with damaged data.
bool is_lost(const Service& service) {
  return service.is_removed || (service.is_damaged && (service.exit || is_unhealthy(service)));
}

bool must_run(const Service& service) { return !is_lost(service) && !service.has_completed; }

/// Whether a fault explains that it does not work. Nobody knows which of its peers it needs.
bool is_excused(const Case& c, const Service& service) {
  const auto impairs_it = [&](const Disturbance& f) {
    return f.persists && f.reach == Disturbance::Reach::kOwnNodes && f.hits(service.node);
  };
  if (service.is_damaged || service.is_removed || !c.evidence.faults.persistent.empty() ||
      c.evidence.disturbances.any(impairs_it))
    return true;
  return service.has_peers && !application_of(c.evidence).survives_its_losses &&
         find_service(c, is_lost) != nullptr;
}

const Service* find_unhealthy(const Case& c) {
  return find_service(c, [&](const Service& s) { return is_unhealthy(s) && !is_excused(c, s); });
}

bool is_reached_after_faults(const Case& c, const Service& service) {
  return service.last_reached && *service.last_reached >= c.evidence.faults.end;
}

/// `is_blocking` selects the duties that keep this run from passing, or else the others.
Found unmet_duty(const std::vector<DeclaredDuty>& duties, bool is_blocking) {
  for (const DeclaredDuty& duty : duties) {
    if (!duty.why_unmet.empty() && duty.check.empty() != is_blocking)
      return Finding{duty.why_unmet};
  }
  return std::nullopt;
}

}  // namespace

// --- running

Found exited_service(const Case& c) {
  const Service* const service = find_service(c, [&](const Service& s) {
    return must_run(s) && s.exit && (s.exit->is_final || s.exit->at >= end_of_faults_at(c, s));
  });
  if (service == nullptr) return std::nullopt;
  return Finding{about_server(c, *service, service->exit->text),
                 "a server is not running at the end" + service->exit->cause, service->exit->at,
                 service->node};
}

Found service_not_restarted(const Case& c) {
  const Service* const service = find_service(c, [&](const Service& s) {
    const auto keeps_it_down = [&](const Disturbance& f) { return f.persists && f.hits(s.node); };
    return must_run(s) && !s.is_running && !c.evidence.disturbances.any(keeps_it_down);
  });
  if (service == nullptr) return std::nullopt;
  return Finding{fmt::format("the run ended before {} was started again; lengthen `settle`",
                             c.evidence.names(service->node))};
}

Found all_services_lost(const Case& c) {
  if (!std::ranges::all_of(application_of(c.evidence).services, is_lost)) return std::nullopt;
  return Finding{"faults removed every server, or damaged its data"};
}

// --- healthy

/// The run has waited for the recovery time before it ends with such a service.
Found unhealthy_service(const Case& c) {
  const Service* const service = find_unhealthy(c);
  if (service == nullptr) return std::nullopt;
  return Finding{about_server(c, *service, service->unhealthy),
                 "a server is not healthy at the end", std::nullopt, service->node};
}

Found excused_service(const Case& c) {
  const auto is_checked = [](const Service& s) { return s.has_health_check && !is_lost(s); };
  const auto has_failed = [&](const Service& s) { return is_checked(s) && is_unhealthy(s); };
  // A server that a persistent fault has paused cannot run its health check again.
  if (c.evidence.faults.persistent.empty() && find_service(c, is_checked) != nullptr &&
      find_service(c, has_failed) == nullptr) {
    return std::nullopt;
  }
  return Finding{"a fault has removed a server or damaged its data, or persists"};
}

// --- commands

Found no_driver_finished(const Case& c) {
  if (application_of(c.evidence).commands.has_finished_a_driver) return std::nullopt;
  return Finding{fmt::format(
      "no driver finished; each has `workload.timeout` ({}), and must start within `duration`",
      to_text(c.promise.timeout))};
}

Found unfinished_commands(const Case& c) {
  const TestCommands& commands = application_of(c.evidence).commands;
  if (!commands.are_over) return Finding{"the run ended before its last command"};
  if (commands.missing_final_check.empty()) return std::nullopt;
  return Finding{commands.missing_final_check};
}

Found commands_before_faults(const Case& c) {
  const TestCommands& commands = application_of(c.evidence).commands;
  if (commands.first_planned_fault.value_or(Time{}) <= commands.last_end) return std::nullopt;
  return Finding{fmt::format("the last command ended at {}, before the first fault",
                             to_text(commands.last_end))};
}

Found no_service_reached(const Case& c) {
  const auto is_reached = [](const Service& s) { return s.last_reached.has_value(); };
  if (!application_of(c.evidence).commands.must_reach_a_service || find_service(c, is_reached))
    return std::nullopt;
  return Finding{"no service accepted a connection of a test command, or sent data to one"};
}

// --- recovery, with test commands

Found service_known_to_fail(const Case& c) {
  const Service* const service =
      find_service(c, [](const Service& s) { return must_run(s) && (s.exit || is_unhealthy(s)); });
  if (service == nullptr) return std::nullopt;
  return Finding{about_server(c, *service, "is not running or not healthy")};
}

Found silent_service(const Case& c) {
  const auto requests_to = [&](const Service& s) {
    return static_cast<std::size_t>(std::ranges::count_if(s.unanswered, [&](Time at) {
      return at >= c.evidence.faults.end && at + 1_s <= c.evidence.now;
    }));
  };
  const Service* const service = find_service(c, [&](const Service& s) {
    return !is_excused(c, s) && requests_to(s) >= (s.has_health_check ? kFew : 2);
  });
  if (service == nullptr) return std::nullopt;
  return Finding{about_server(
      c, *service,
      fmt::format("has answered none of its last {} requests, although no fault was active",
                  requests_to(*service)))};
}

Found service_not_reached_again(const Case& c) {
  if (c.promise.serving != PromisedServers::kAll) return std::nullopt;
  const Service* const service = find_service(c, [&](const Service& s) {
    return must_run(s) && s.last_reached && !is_reached_after_faults(c, s);
  });
  if (service == nullptr) return std::nullopt;
  return Finding{about_server(c, *service, "was not reached after the last fault")};
}

Found nothing_audited(const Case& c) {
  const auto shows_recovery = [&](const Service& s) {
    return (s.has_health_check && s.is_running) || is_reached_after_faults(c, s);
  };
  if (!c.evidence.faults.first || application_of(c.evidence).commands.has_passed_final_check ||
      find_service(c, shows_recovery) != nullptr) {
    return std::nullopt;
  }
  return Finding{
      "no service was called after the last fault; add a `healthcheck` or an `eventually_` "
      "command"};
}

// --- actions and upgrades

Found planned_action_unmet(const Case& c) {
  return unmet_duty(application_of(c.evidence).actions, true);
}
Found swarm_action_unmet(const Case& c) {
  return unmet_duty(application_of(c.evidence).actions, false);
}
Found upgrade_unmet(const Case& c) { return unmet_duty(application_of(c.evidence).upgrades, true); }

}  // namespace seedbed::verdict
