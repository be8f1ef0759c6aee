#include "protocols/shared_tables/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace seedbed::shared_tables {

namespace {

bool has_version(const std::map<RowId, Row>& rows, const Row& row) {
  const auto found = rows.find(row.id);
  return found != rows.end() && found->second.version >= row.version;
}

bool matches(const Row& row, Tenant tenant, const tables::Asked& asked) {
  const bool of_table = asked.function == tables::Function::kJoin || row.id.table == asked.table;
  const bool by_value = asked.function == tables::Function::kFind;
  return row.id.tenant == tenant && of_table &&
         (by_value ? row.value == asked.value : row.id.key == asked.key);
}

std::uint64_t refusals(const World& world) {
  for (const auto& [name, count] : world.metrics()) {
    if (name == "refused") return count;
  }
  return 0;
}

void fail_about(const RowId& id, std::string_view what, NodeId n, Report& report) {
  report.fail(
      std::string(what), {n, id.tenant},
      fmt::format("{} (table {}, key {}, on {})", what, name_of(id.table), id.key, to_text(n)));
}

}  // namespace

const RowsAreDurable::Replayed& RowsAreDurable::replay(const World& world, NodeId n) {
  Replayed& disk = disks_[n];
  const SharedLog<Kept> log = world.durable(n).log<Kept>();
  while (disk.read < log.last_index()) {
    const auto& [action, row] = log[++disk.read];
    auto& rows = action == Action::kPut ? disk.rows : disk.index;
    if (!has_version(rows, row)) rows[row.id] = row;
  }
  return disk;
}

void RowsAreDurable::after(const Servers<Server>& servers, NodeId n, const Server& s,
                           Report& report) {
  const World& world = servers.world();
  if (steps_.any(servers, n, s) && s.last_step().kind == Step::Kind::kAnswers &&
      s.last_step().asked.function == tables::Function::kPut) {
    check_put(world, n, s, report);
  }
  auto& [life, events] = events_[n];
  if (std::exchange(life, servers.incarnation(n)) != life) events = 0;
  if (events++ % (256 + 64 * s.rows().all().size()) != 0) return;
  check_index_updates(world, n, s, report);
  const Replayed& disk = replay(world, n);
  if (world.is_synced(n) && (disk.rows != s.rows().all() || disk.index != s.index().all())) {
    report.fail("memory and disk differ", {n},
                fmt::format("the rows or the index of {} differ from its disk", to_text(n)));
  }
}

void RowsAreDurable::check_put(const World& world, NodeId n, const Server& s, Report& report) {
  const auto& [kind, request, asked, rows] = s.last_step();
  const Row row{{request.client, asked.table, asked.key}, asked.value, request.sequence};
  std::uint32_t have = 0;
  report.examined();
  for (const NodeId copy : s.placement().copies_of(row.id)) {
    if (has_version(replay(world, copy).rows, row)) continue;
    return fail_about(row.id, "an acknowledged row is not on the disk of a copy", copy, report);
  }
  for (NodeId other{1}; other.value <= world.initial_servers(); ++other.value) {
    have += has_version(replay(world, other).rows, row) ? 1U : 0U;
  }
  const Parameters& p = s.parameters();
  const std::uint32_t servers = world.initial_servers();
  const std::uint32_t available = p.federated && servers >= 3 ? servers / 3 : servers;
  if (p.tenancy != Tenancy::kSilo && have < std::min(p.copies, available)) {
    fail_about(row.id, "an acknowledged row has too few copies", n, report);
  }
}

void RowsAreDurable::check_index_updates(const World& world, NodeId n, const Server& s,
                                         Report& report) {
  if (s.parameters().index != Index::kGlobal) return;
  for (const auto& [id, row] : s.rows().all()) {
    if (s.placement().copies_of(id).front() != n) continue;
    for (const NodeId index : s.placement().index_of(id.tenant, id.table, row.value)) {
      const auto update = s.index_updates_.find({id, index});
      if (update != s.index_updates_.end() && update->second == row) continue;
      if (has_version(replay(world, index).index, row)) continue;
      return fail_about(id, "a server stops sending a row that an index lacks", n, report);
    }
  }
}

void AnswersMatch::after(const Servers<Server>& servers, NodeId n, const Server& s,
                         Report& report) {
  if (!steps_.any(servers, n, s) || s.last_step().kind != Step::Kind::kAnswers) return;
  const auto& [kind, request, asked, rows] = s.last_step();
  if (asked.function == tables::Function::kPut) return;
  for (const Row& row : rows) {
    report.examined();
    if (!matches(row, request.client, asked)) {
      return fail_about(row.id, "a response has a row that does not match the query", n, report);
    }
    if (std::ranges::count(rows, row.id, &Row::id) > 1) {
      return fail_about(row.id, "a response has a row twice", n, report);
    }
  }
}

void WorkFinishes::after(const Servers<Server>& servers, NodeId n, const Server& s,
                         Report& report) {
  const World& world = servers.world();
  if (!steps_.any(servers, n, s) || world.settled_since() == Time::never()) return;
  const Step& step = s.last_step();
  const Time since = world.settled_since() + 1_s;
  if (step.kind == Step::Kind::kAnswers && open_.erase(step.request) > 0) report.examined();
  if (step.kind == Step::Kind::kBegins && world.now() > since + world.config().disk.restart) {
    open_[step.request] = {n, step.asked, world.now(), refusals(world)};
  }
}

/// This is not `when_settled`, because it also holds while some servers stay down.
void WorkFinishes::eventually(const Servers<Server>& servers, Report& report) const {
  const auto is_up = [&](NodeId n) { return servers[n] != nullptr; };
  const auto has_live_copy = [&](const auto& part) {
    return std::ranges::any_of(part.copies, is_up);
  };
  for (const auto& [request, open] : open_) {
    const Server* const s = servers[open.server];
    if (s == nullptr || open.refused != refusals(servers.world())) continue;
    const Parameters& p = s->parameters();
    const Duration enough = (p.retry * 2 + p.patience + p.takes + p.stall) * p.copies;
    if (servers.world().now() - open.since < enough + 1_s) continue;
    if (!std::ranges::all_of(s->parts_of(request, open.asked), has_live_copy)) continue;
    return report.fail("a request gets no response", {open.server, request.client},
                       fmt::format("{} received `{} {}` at {}, and never responded",
                                   to_text(open.server), name_of(open.asked.function),
                                   tables::text_of(open.asked), to_text(open.since)));
  }
}

void WorkFinishes::when_settled(const Servers<Server>& servers, Report& report) {
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const Server* const s = servers[n];
    if (s == nullptr) continue;
    if (!s->index_updates_.empty()) {
      return fail_about(s->index_updates_.begin()->first.first, "an index never confirms a row", n,
                        report);
    }
    for (const auto& [id, row] : s->index().all()) {
      const Server* const first = servers[s->placement().copies_of(id).front()];
      const Row* const current = first != nullptr ? first->rows().find(id) : nullptr;
      const Copies asked = s->placement().index_of(id.tenant, id.table, row.value);
      if (current == nullptr || current->value == row.value) continue;
      if (std::ranges::count(asked, n) == 0) continue;
      return fail_about(id, "an index finds a row by an old value", n, report);
    }
  }
}

}  // namespace seedbed::shared_tables
