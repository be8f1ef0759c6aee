#include "protocols/shared_tables/invariants.h"

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed::shared_tables {

namespace {

std::string text_of_row(const Row& row) {
  return fmt::format("{} {}", name_of(row.id.table), row.id.key);
}

}  // namespace

void OwnRows::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  if (!steps_.any(servers, n, s) || s.last_step().kind != Step::Kind::kAnswers) return;
  const Tenant tenant = s.last_step().request.client;
  for (const Row& row : s.last_step().rows) {
    report.examined();
    if (row.id.tenant == tenant) continue;
    report.fail("a row of another tenant", {n, tenant, row.id.tenant},
                fmt::format("{} returned another tenant's row: {}", to_text(n), text_of_row(row)));
    return;
  }
}

void FindsAll::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  if (!steps_.any(servers, n, s)) return;
  const Step& step = s.last_step();
  const Tenant tenant = step.request.client;
  switch (step.kind) {
    case Step::Kind::kKeeps: written_.put(step.rows.at(0)); return;
    case Step::Kind::kBegins: {
      const bool behind =
          step.asked.function == tables::Function::kFind && s.parameters().index == Index::kGlobal;
      if (!behind || strict_) expected_.try_emplace(step.request, acknowledged(tenant, step.asked));
      return;
    }
    case Step::Kind::kAnswers: compare(n, step, report);
  }
  if (step.asked.function != tables::Function::kPut) return;
  acknowledged_.put(
      {{tenant, step.asked.table, step.asked.key}, step.asked.value, step.request.sequence});
}

std::vector<Row> FindsAll::acknowledged(Tenant tenant, const tables::Asked& asked) const {
  if (asked.function == tables::Function::kPut) return {};
  const bool by_value = asked.function == tables::Function::kFind;
  std::vector<Row> rows = by_value ? acknowledged_.with_value(asked.table, asked.value)
                                   : acknowledged_.with_key(tenant, asked.key);
  std::erase_if(rows, [&](const Row& row) {
    const bool of_table = asked.function == tables::Function::kJoin || row.id.table == asked.table;
    return row.id.tenant != tenant || !of_table;
  });
  return rows;
}

void FindsAll::compare(NodeId n, const Step& answer, Report& report) {
  const auto expected = expected_.find(answer.request);
  if (expected == expected_.end()) return;
  for (const Row& row : expected->second) {
    report.examined();
    const bool found = std::any_of(answer.rows.begin(), answer.rows.end(), [&](const Row& other) {
      return other.id == row.id && other.version >= row.version;
    });
    // The row may have a different value by now.
    const bool changed = answer.asked.function == tables::Function::kFind &&
                         written_.find(row.id)->version > row.version;
    if (found || changed) continue;
    report.fail(
        "an answer without a row that was acknowledged", {n, row.id.tenant},
        fmt::format("the response of {} lacks {}, which was acknowledged before the request",
                    to_text(n), text_of_row(row)));
    return;
  }
}

void IndexAgrees::eventually(const Servers<Server>& servers, Report& report) {
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    if (servers.incarnation({id}) > 0 && servers[{id}] == nullptr) {
      return report.skip("a server is down at the end of the run");
    }
  }
  const Server& any = *servers[{1}];
  if (any.parameters().index != Index::kGlobal) return report.skip("there is no global index");
  const auto knows = [&](NodeId index, const Row& row) {
    const Row* const known = servers[index]->index().find(row.id);
    return known != nullptr && known->version >= row.version;
  };
  for (std::uint32_t id = 1; id <= servers.count(); ++id) {
    if (servers[{id}] == nullptr) continue;
    for (const auto& [row_id, row] : servers[{id}]->rows().all()) {
      if (any.placement().copies_of(row_id).front() != NodeId{id}) continue;
      for (const NodeId index : any.placement().index_of(row_id.tenant, row_id.table, row.value)) {
        report.examined();
        if (knows(index, row)) continue;
        report.fail("an index never heard of a row", {NodeId{id}, index},
                    fmt::format("{} stores {}, but the index on {} lacks this version of the row",
                                to_text(NodeId{id}), text_of_row(row), to_text(index)));
        return;
      }
    }
  }
}

}  // namespace seedbed::shared_tables
