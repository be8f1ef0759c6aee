#include "sim/host/drivers/stored_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <fstream>
#include <map>

#include "sim/base/hash.h"
#include "sim/base/os/platform.h"
#include "sim/host/drivers/shard.h"
#include "sim/host/interrupts.h"
#include "sim/host/named_files.h"
#include "sim/run/plugin.h"

namespace seedbed::host {

namespace {

constexpr std::uint64_t kRowsPerCommit = 256;
constexpr std::chrono::milliseconds kCommitAfter{500};

/// Hashes a word at a time, because the program has tens of megabytes and every sweep reads it.
std::uint64_t hash_of_binary(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::uint64_t hash = 0;
  while (file) {
    std::array<std::uint64_t, 4096> words{};
    file.read(reinterpret_cast<char*>(words.data()), sizeof words);
    hash += static_cast<std::uint64_t>(file.gcount());
    for (const std::uint64_t word : words) hash = std::rotl((hash ^ word) * kGolden, 29);
  }
  return hash;
}

/// Hashes the program and its plugins, so that results from different builds are never mixed.
std::uint64_t program_hash(std::uint64_t sources, const std::vector<std::string>& plugins) {
  std::uint64_t hash = sources != 0 ? sources : hash_of_binary(os::kThisProgram);
  for (const std::string& file : plugins) hash = hash_of(hash, hash_of_binary(file));
  return hash;
}

/// Resumes the sweep in `store`, which must match `wanted`.
void resume_sweep(ResultStore& store, const SweepOptions& options, const SweepHeader& wanted,
                  bool sharded) {
  const SweepHeader& known = store.header();
  const auto refuse = [&](const std::string& why) {
    const bool has_search = !known.scenarios.at(0).journal.table.empty();
    throw BadInput(fmt::format(
        "{}: cannot resume, because the database holds a different sweep: {}{}", options.out, why,
        has_search ? "; to go on with its untried experiments, pass it as --journal" : ""));
  };
  const std::string what = difference(known, wanted);
  if (!what.empty()) refuse("they differ in " + what);
  if (known.program != wanted.program) refuse("the program or a plugin has been rebuilt");
  if (!std::ranges::equal(known.scenarios, wanted.scenarios, {}, &SweptScenario::pilot,
                          &SweptScenario::pilot)) {
    refuse("the pilot run differs, so the programs under test have changed");
  }
  if (sharded && known.shard != wanted.shard) {
    refuse(fmt::format("it holds shard {0}/{1}, not {2}/{3}; use --shard {0}/{1} to continue it",
                       known.shard.index, known.shard.count, wanted.shard.index,
                       wanted.shard.count));
  }
  if (options.seeds.empty()) return;
  if (wanted.seeds.first > known.seeds.first || wanted.seeds.last < known.seeds.last) {
    refuse(fmt::format("it covers seeds {}..{}; --seeds can extend that range but not narrow it",
                       known.seeds.first, known.seeds.last));
  }
  store.grow(wanted.seeds);
}

/// Commits and checkpoints into FILE.db periodically. A crash loses at most half a second of work,
/// even if only that file is copied without its log.
class Committer {
 public:
  explicit Committer(ResultStore& store) : store_(store) {}
  void add(const RunRow& row) {
    store_.add(row);
    if (++pending_ >= kRowsPerCommit) commit();
  }
  void tick() {
    if (std::chrono::steady_clock::now() - last_ < kCommitAfter) return;
    commit();
    store_.checkpoint();
    last_ = std::chrono::steady_clock::now();
  }
  void commit() {
    store_.commit();
    pending_ = 0;
  }

 private:
  ResultStore& store_;
  std::uint64_t pending_ = 0;
  std::chrono::steady_clock::time_point last_ = std::chrono::steady_clock::now();
};

/// Tracks how long the finished runs of one scenario took.
class Durations {
 public:
  void add(const RunRow& row) {
    if (!row.digest) return;  // The run did not finish.
    ++runs_;
    sum_us_ += row.wall_us;
    longest_us_ = std::max(longest_us_, row.wall_us);
  }

  /// A busy machine can delay any run, so a short delay counts only if the run was using the CPU.
  std::optional<Straggler> straggler(const Workers::Unfinished& run) const {
    using std::chrono_literals::operator""ms;
    const auto took_us = static_cast<std::uint64_t>(run.wall_time.count());
    const std::uint64_t usual_us = runs_ == 0 ? 0 : std::max<std::uint64_t>(sum_us_ / runs_, 1);
    const bool is_long = run.cpu_time >= 200ms || run.wall_time >= 2000ms;
    if (!is_long || took_us < 10 * usual_us || took_us < 2 * longest_us_) return std::nullopt;
    return Straggler{run.job, took_us, usual_us};
  }

 private:
  std::uint64_t runs_ = 0, sum_us_ = 0, longest_us_ = 0;
};

struct Stock {
  std::vector<Job> finished;  // They are sorted.
  std::map<Job, RunRow> provisional;
};

/// Passes on the rows that need no second run. A search deals its experiments again, so it cannot
/// repeat any.
Stock take_stock(ResultStore& store, const std::function<void(const RunRow&)>& take) {
  Stock stock;
  store.each([&](const RunRow& row) {
    if (is_provisional(row) && store.header().scenarios[row.job.scenario].journal.table.empty())
      return void(stock.provisional.emplace(row.job, row));
    stock.finished.push_back(row.job);
    take(row);
  });
  std::sort(stock.finished.begin(), stock.finished.end());
  return stock;
}

}  // namespace

SeedRange seeds_of(const SweepOptions& options) {
  if (options.seeds.empty()) {
    const bool ends_otherwise =
        !options.budget.empty() || options.until_failure || options.until_tried;
    return {1, ends_otherwise ? kMostSeed : 100};
  }
  const SeedRange seeds = parse_seeds(options.seeds);
  if (seeds.last > kMostSeed) {
    throw BadInput(fmt::format("--seeds: the maximum seed for a sweep is {}", kMostSeed));
  }
  return seeds;
}

ResultStore open_store(const SweepOptions& options, SweepHeader wanted, Listener& listener) {
  duration_of(options.budget, "--budget");  // Validate it before creating a file.
  const ShardChoice choice = shard_of(options.shard, options.shards);
  wanted.shard = choice.shard;
  if (!choice.from.empty()) {
    listener.note(
        fmt::format("shard {}/{}, from {}", choice.shard.index, choice.shard.count, choice.from));
  }
  if (options.out.empty()) {
    if (options.resume) throw BadInput("--resume: requires --out FILE.db");
    return ResultStore::create("", wanted);
  }
  wanted.program = program_hash(options.sources, loaded_plugins());
  std::optional<ResultStore> known = ResultStore::open(options.out);
  if (!known) return ResultStore::create(options.out, wanted);
  if (!options.resume) {
    throw BadInput(options.out + ": already contains sweep results; use --resume to continue");
  }
  const bool sharded = !choice.from.empty() || !options.shard.empty() || options.shards != 0;
  resume_sweep(*known, options, wanted, sharded);
  return std::move(*known);
}

Completed complete(ResultStore& store, Workers& workers, const SweepOptions& options,
                   Listener& listener, const Workers::Found& found, Dealer* dealer) {
  std::uint64_t done = 0;
  std::uint64_t failures = 0;
  std::vector<Durations> durations(store.header().scenarios.size());
  const auto count = [&](const RunRow& row) {
    found(row);
    durations[row.job.scenario].add(row);
    ++done;
    failures += is_failure(row.ending) && !store.header().scenarios[row.job.scenario].accepts(row);
  };
  auto [finished, provisional] = take_stock(store, count);
  const std::uint64_t done_before = done;
  const std::uint64_t failures_before = failures;

  const SweepHeader& header = store.header();
  SweepPlan plan(header.seeds, header.shard, static_cast<std::uint32_t>(header.scenarios.size()),
                 std::move(finished));
  const auto budget = duration_of(options.budget, "--budget");
  const bool bounded = header.seeds.last != kMostSeed;
  listener.begin(bounded ? std::optional(plan.total()) : std::nullopt, done, budget);
  const auto start = std::chrono::steady_clock::now();
  const auto elapsed = [&] { return std::chrono::steady_clock::now() - start; };
  Committer committer(store);
  const auto dealt = [&](Job job) {
    return dealer != nullptr ? dealer->experiments_of(job) : std::vector<std::string>{};
  };
  std::optional<Job> waiting = plan.next();
  const std::vector<Workers::Unfinished> unfinished = workers.run(
      [&]() -> std::optional<Job> {
        for (; waiting && dealer != nullptr && !dealer->deal(*waiting); waiting = plan.next()) {
          if (!dealer->is_exhausted(waiting->scenario) || dealer->is_exhausted())
            return std::nullopt;
        }
        if (!waiting) return std::nullopt;
        return std::exchange(waiting, plan.next());
      },
      [&](RunRow row) {
        if (dealer != nullptr) dealer->collect(row);
        if (provisional.erase(row.job) > 0) store.replace(row);
        committer.add(row);
        count(row);
      },
      [&] {
        committer.tick();
        if (const auto run = workers.oldest_run(); run && dealer != nullptr) {
          listener.searching(dealer->counts(), fmt::format("seed {} is at {} s", run->first.seed,
                                                           run->second.count() / (1_s).count()));
        }
        listener.tick(done, failures);
        const bool spent = budget && elapsed() >= *budget;
        return spent || interrupted() || (options.until_failure && failures > failures_before);
      },
      dealt);
  for (const Workers::Unfinished& run : unfinished) {
    if (dealer != nullptr) dealer->collect_unfinished(run.job, run.outcomes);
    std::optional<Straggler> slow = durations[run.job.scenario].straggler(run);
    if (!slow) continue;
    slow->dealt = dealt(run.job);
    store.add_straggler(*slow);
  }
  const std::uint64_t here = done - done_before;
  for (const auto& [job, row] : provisional) count(row);
  if (dealer != nullptr) dealer->finish();
  committer.commit();
  listener.end();
  return {plan.total(), here, std::chrono::duration<double>(elapsed()).count()};
}

}  // namespace seedbed::host
