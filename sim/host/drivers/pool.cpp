#include "sim/host/drivers/pool.h"

#include <set>
#include <utility>

#include "sim/host/drivers/workers.h"

namespace seedbed::host {

std::optional<RunRow> first_match(const Pool& pool, const Search& search) {
  if (pool.processes == 0) {
    Workplace place;
    for (std::uint64_t i = 0; search.exists(i) && !search.stop(); ++i) {
      if (RunRow row = search.run(Job{i, 0}, place); search.matches(row)) return row;
    }
    return std::nullopt;
  }
  std::optional<RunRow> first;
  std::set<std::uint64_t> pending;
  std::uint64_t next = 0;
  Workers(pool.processes, pool.limits, search.run)
      .run(
          [&]() -> std::optional<Job> {
            if (first || !search.exists(next)) return std::nullopt;
            pending.insert(next);
            return Job{next++, 0};
          },
          [&](RunRow row) {
            pending.erase(row.job.seed);
            if (!search.matches(row)) return;
            if (!first || row.job.seed < first->job.seed) first = std::move(row);
          },
          [&] {
            const bool decided = first && (pending.empty() || *pending.begin() > first->job.seed);
            return decided || search.stop();
          });
  return first;
}

RunRow run_once(const Pool& pool, const RunOne& run) {
  const auto only_first = [](std::uint64_t number) { return number == 0; };
  return first_match(pool, {only_first, run, [](const RunRow&) { return true; }}).value();
}

}  // namespace seedbed::host
