#include "sim/programs/servers/checks/unreached.h"

#include <fmt/format.h>

#include <map>
#include <set>

#include "sim/base/known_secrets.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/tracer/net/tls_options.h"

namespace seedbed::servers {

namespace {

std::string stub_entry_for(const std::string& host) {
  const bool is_mail = host.contains("smtp") || host.starts_with("mail");
  std::string name = detail::holds_secret(host) ? "outside" : host;
  std::ranges::replace(name, '.', '-');
  return fmt::format("{{ name: {}, like: {}{} }}", name, is_mail ? "smtp" : "stub",
                     name == host ? "" : ", aliases: [" + host + "]");
}

}  // namespace

/// A port that was open at any time has only refused connections during a boot or a fault.
static void note_closed_ports(const Run& run, const ServerJournal& journal,
                              std::vector<verdict::Note>& notes) {
  constexpr std::size_t kMostPorts = 10;
  std::map<std::pair<NodeId, std::uint16_t>, NodeId> refused;
  std::set<std::pair<const ServiceSpec*, std::uint16_t>> open;
  const Application& application = *run.scenario().application;
  for (const auto& [number, c] : journal.shared_traffic->connects) {
    if (c.callee.value > run.world().servers() || c.ended_at == Time::never()) continue;
    if (c.is_accepted || journal.of(c.callee).first_listen.contains(c.port))
      open.emplace(application.of(c.callee), c.port);
    else if (refused.size() < kMostPorts) refused.insert({{c.callee, c.port}, c.caller});
  }
  for (const auto& [target, caller] : refused) {
    const auto [callee, port] = target;
    const ServiceSpec* const service = application.of(callee);
    if (service == nullptr || !open.emplace(service, port).second) continue;
    notes.push_back(
        note_of(verdict::kUnreachableNote,
                fmt::format("{} has refused every connection of {} to port {}{}", service->name,
                            service_at(run, caller), port,
                            service->is_stub()
                                ? fmt::format("; to open it, give {} the line `command: --port {}`",
                                              service->name, port)
                                : "")));
  }
}

void note_unreachable(const Run& run, std::vector<verdict::Note>& notes) {
  if (!run.scenario().application) return;
  const ServerJournal journal = server_journal(run.world());
  note_closed_ports(run, journal, notes);
  for (const std::pair<NodeId, NodeId>& link : journal.failed_handshakes) {
    const auto is_on_link = [&](const traffic::Exchange& e) {
      return std::pair(e.caller, e.callee) == link;
    };
    notes.push_back(note_of(
        verdict::kUnreachableNote,
        fmt::format("a TLS handshake of {} with {} has failed; if that client has its own trust "
                    "store, add {} to it",
                    service_at(run, link.first), service_at(run, link.second),
                    tracer::kAuthorityFile)));
    // A fault may break off the handshake of a client that trusts the stub.
    notes.back().is_allowed = std::ranges::any_of(journal.shared_traffic->exchanges(), is_on_link);
  }
}

std::vector<std::string> notes_about_unreached(const Run& run) {
  std::vector<std::string> notes;
  if (!run.scenario().application) return notes;
  const ServerJournal journal = server_journal(run.world());
  for (const auto& [host, caller] : journal.unresolved_names) {
    notes.push_back(fmt::format("{} could not resolve {}; to answer it, add `{}` to `groups`",
                                service_at(run, caller), host, stub_entry_for(host)));
  }
  return notes;
}

}  // namespace seedbed::servers
