#include "sim/programs/servers/search/journal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <tuple>

#include "sim/base/hash.h"
#include "sim/chaos/fault_effects.h"
#include "sim/programs/os/libdw.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/search/conditions.h"
#include "sim/programs/servers/search/swarm_clients.h"
#include "sim/programs/servers/search/variable_words.h"
#include "sim/scenario/migration/migration.h"

namespace seedbed::servers {

namespace {

constexpr std::uint64_t kSeedsPerRandomSchedule = 4;

bool has_random_schedule(const Scenario& scenario, std::uint64_t seed) {
  // A random schedule would keep no promise.
  return scenario.promise.faults == detail::PromisedFaults::kAll &&
         scenario.promise.repair.empty() && seed % kSeedsPerRandomSchedule == 0;
}

/// A program has far more log lines and bare return addresses than a sweep can try. Such a point
/// stays new while many of them are waiting, and gets its rows when an experiment reaches it again.
bool is_plentiful_point(std::string_view name) {
  const PointName point(name);
  return point.call == PointName::Call::kLog || point.has_address();
}

class Journal final : public detail::ExperimentJournal {
 public:
  Journal(Scenario scenario, Pilot pilot, Shard shard, int cheap_boots)
      : scenario_(std::move(scenario)), pilot_(std::move(pilot)), cheap_boots_(cheap_boots) {
    for (const SwarmItem& item : scenario_.swarm) {
      if (item.chance != Probability::percent(100)) continue;
      excluded_.insert(excluded_.end(), item.without.begin(), item.without.end());
    }
    detail::add_inherited_exclusions(excluded_);
    for (const Pilot::Point& point : pilot_.points) {
      points_.add(point);
      file_names_.add_fixed(point.name);
      if (PointName(point.name).has_address()) build_ = hash_of(build_, hash_text(point.name));
    }
    if (std::ranges::count(excluded_, "faults") > 0) return;
    for (Experiment& experiment : experiments_of(scenario_, pilot_, &omissions_))
      add(std::move(experiment), true);
    const auto is_of_shard = [&](const Row& row) { return shard.has(row.key); };
    if (std::ranges::none_of(rows_, is_of_shard)) return;  // There are more shards than rows.
    for (Row& row : rows_) row.is_ours = is_of_shard(row);
  }

  void inherit(std::span<const ExperimentRecord> records) override {
    for (const ExperimentRecord& stored : records) {
      if (stored.strikes > 0) file_names_.add_fixed(stored.trigger);
    }
    for (ExperimentRecord record : records) {
      // A stored row may have this label for a point that an experiment reached early.
      constexpr std::string_view kFirstUse = "first use: ";
      if (const auto at = record.trigger.find(kFirstUse); at != std::string::npos && !find(record))
        record.trigger.replace(at, kFirstUse.size(), "after more load: ");
      add_results(record, /*limits_backlog=*/false);
      if (Row* const row = find(record)) row->earlier_strikes = row->record.strikes;
    }
    for (Row& row : rows_) {
      row.failed_earlier = row.record.outcome == Outcome::kFailed;
      row.own = *row.of_kind = {};
    }
  }

  void deal_each_row_once() override { repeats_ = false; }
  bool can_deal() const override {
    return repeats_ || std::ranges::any_of(rows_, [this](const Row& row) { return is_open(row); });
  }

  Hand deal(std::uint64_t seed) override {
    Hand hand = {{}, {}, points_.size(), seed};
    // A sweep begins with the table, and all seeds of a shard may be multiples of four.
    if (repeats_ && ++seeds_since_schedule_ >= kSeedsPerRandomSchedule &&
        has_random_schedule(scenario_, seed)) {
      seeds_since_schedule_ = 0;
      return hand;
    }
    std::vector<Try> taken;
    // At least every second hand has the settings of its own seed, so that they keep varying.
    std::optional<std::uint64_t> like =
        has_borrowed_ && repeats_ ? std::optional(seed) : std::nullopt;
    // A sweep of a heavy system may have time for only a few boots.
    if (cheap_boots_ > 0) {
      --cheap_boots_;
      if (const std::uint64_t cheap = seed_with_few_clients(scenario_, seed); cheap != seed)
        like = cheap;
    }
    while (taken.size() < size_of_hand(like.value_or(seed))) {
      Row* const row = choose(taken, seed, like);
      if (row == nullptr) break;
      if (row->like()) like = row->like();
      taken.push_back(next_try(*row, seed));
      row->count({.pending = 1});
      ++row->deals, ++dealt_;
    }
    hand.like = like.value_or(seed);
    has_borrowed_ = hand.like != seed;
    arrange(taken);
    for (auto& [row, conditions, e] : taken) {
      // A brief audit can miss delayed damage, so it does not suffice for the only try of a row.
      if (repeats_ && taken.size() > 1) e.steps[0] = e.steps[0].led_by(kAuditsKey, "brief");
      if (has_borrowed_) e.steps[0] = e.steps[0].led_by(kLikeKey, std::to_string(hand.like));
      hand.experiments.push_back(ExperimentStep::text_of(e.steps));
      hand.records.push_back({e.trigger, e.fault});
      hand.conditions.push_back(conditions);
    }
    return hand;
  }

  void complete(const Hand& hand, std::vector<ExperimentRecord>& records) const override {
    SEEDBED_ASSERT(records.size() == hand.records.size(), "each experiment has one record");
    for (std::size_t i = 0; i < records.size(); ++i) {
      records[i].add(hand.records[i]);
      for (const std::string& text : std::exchange(records[i].discoveries, {})) {
        Discovery found = Discovery::decode(text).value();
        found.name = generalized(found.name, pilot_.variable_parts);
        found.build = build_;
        found.like = hand.like;
        found.conditions = hand.conditions[i];
        if (points_.novelty_of(found.name, found.is_recovering, hand.known_points))
          records[i].discoveries.push_back(found.encode());
      }
    }
  }

  void learn(const ExperimentRecord& record) override { add_results(record, repeats_); }

  std::vector<ExperimentRecord> records() const override {
    std::vector<ExperimentRecord> all;
    all.reserve(rows_.size());
    for (const Row& row : rows_) all.push_back(row.record);
    return all;
  }

  std::string omissions() const override {
    std::string lines;
    for (const std::string& omission : omissions_) lines += omission + '\n';
    if (!dropped_.empty())
      lines += fmt::format("{} (excluded by `without` in `swarm`)\n", fmt::join(dropped_, ", "));
    if (rows_.size() >= kMostRows)
      lines += fmt::format("further points (a sweep is limited to {} experiments)\n", kMostRows);
    if (!pilot_.is_audit_repeatable && can_repeat_workload(scenario_))
      lines += "load after an audit (it needs `with.repeat_audit: always`)\n";
    if (os::libdw() == nullptr)
      lines += "points that differ only in their stacks (they need the library libdw)\n";
    return lines;
  }

  /// The pilot run crashes all servers, which not every scenario promises to survive.
  std::string pilot_failure() const override {
    const bool is_promised = has_random_schedule(scenario_, 0) && !dropped_.contains("crash");
    return is_promised && !rows_.empty() ? pilot_.failed_check : "";
  }

  std::string doubt() const override {
    if (pilot_.audit_failure.empty()) return "";
    return fmt::format(
        "continued after an audit (in the pilot run, {}; that is a bug unless the final commands "
        "change what they check, so set `with.repeat_audit` to `always` or `never`)",
        pilot_.audit_failure);
  }

 private:
  using Outcome = ExperimentRecord::Outcome;
  using Place = Experiment::Place;
  struct Tries {
    std::int64_t pending = 0, strikes = 0, misses = 0;
    std::int64_t total() const { return pending + strikes + misses; }
  };
  /// A discovery that has led to rows.
  struct Origin {
    std::string point;
    bool is_recovering = false;
    std::optional<std::uint64_t> like;      // As in Discovery.
    std::uint64_t context = 0;              // The key of the row that has led to it.
    bool needs_settings = false;            // Its rows have missed it with those of other seeds.
    std::uint64_t strikes = 0, misses = 0;  // Those of its rows.
  };
  struct Row {
    Experiment experiment;
    ExperimentRecord record;
    std::uint64_t key = 0;
    Tries own, *of_kind, *of_trigger;  // Only the last includes earlier sweeps.
    bool is_ours = true, failed_earlier = false;
    std::int64_t earlier_strikes = -1;  // It is negative if no earlier sweep had the row.
    Origin* origin = nullptr;
    bool is_in_backlog = false;  // It is untried, and at a plentiful point.
    std::uint32_t deals = 0;
    /// A long experiment waits as if its kind had already had this many tries.
    std::int64_t handicap = expected_length(experiment.steps).count() / (10_s).count();

    bool is_due() const {
      return (experiment.is_required || failed_earlier) && own.total() == own.misses && deals < 3;
    }
    /// One miss is free, so that the row is dealt again in the same round.
    std::int64_t round() const {
      const std::int64_t futile = std::max(own.misses, of_trigger->misses - of_trigger->strikes);
      return (own.pending + own.strikes) * (record.outcome > Outcome::kPassed ? 4 : 1) +
             std::max<std::int64_t>(futile - 1, 0);
    }
    bool is_inexhaustible() const {
      return experiment.list == Experiment::List::kWalks && record.outcome <= Outcome::kPassed;
    }
    /// The seed whose settings it needs.
    std::optional<std::uint64_t> like() const {
      return origin != nullptr && origin->needs_settings ? origin->like : std::nullopt;
    }
    void count(const Tries& more) {
      for (Tries* t : {&own, of_kind, of_trigger})
        *t = {t->pending + more.pending, t->strikes + more.strikes, t->misses + more.misses};
    }
  };
  struct Try {
    const Row* row = nullptr;
    std::uint64_t conditions = 0;
    Experiment experiment;
  };
  static constexpr std::size_t kExperimentsPerBoot = 8, kExperimentsOfBusyBoot = 3,
                               kMostRows = 10'000, kLongestBacklog = 64;

  /// The key selects the shard, whose stored journal has the row.
  static std::uint64_t key_of(const ExperimentRecord& record) {
    return hash_of(hash_text(record.trigger),
                   hash_text(migration::first_name_of_fault(record.fault)));
  }
  Row* find(const ExperimentRecord& record) {
    const auto found = by_key_.find(key_of(record));
    return found == by_key_.end() ? nullptr : found->second;
  }

  /// A row stays untried if its run ends before its turn, which may happen with every seed.
  bool is_open(const Row& row) const {
    constexpr std::uint32_t kMostDeals = kExperimentsPerBoot;
    const bool is_tried = row.own.pending + row.record.strikes > 0 || row.record.misses > 1;
    return row.is_ours && (repeats_ || row.is_due() || (!is_tried && row.deals < kMostDeals));
  }

  std::size_t size_of_hand(std::uint64_t like) const {
    if (!pilot_.is_audit_repeatable) return 1;
    return draws_many_clients(scenario_, like) ? kExperimentsOfBusyBoot : kExperimentsPerBoot;
  }

  void add(Experiment e, bool is_ours) {
    if (const std::string_view why = why_beyond_promise(scenario_, e.steps); !why.empty())
      return void(omissions_.emplace(why));
    for (const std::string& fault : excluded_) {
      if (has_any_fault(scenario_, e.steps, {&fault, 1})) return void(dropped_.insert(fault));
    }
    if (has_any_fault(scenario_, e.second_restart, excluded_)) e.second_restart.clear();
    const ExperimentRecord record = {e.trigger, e.fault};
    if (find(record) != nullptr) return;
    has_walks_ |= e.list == Experiment::List::kWalks;
    Tries &kind = kinds_[{e.list, e.depth > 0, e.kind.empty() ? e.fault : e.kind}],
          &trigger = triggers_[e.trigger];
    rows_.push_back({std::move(e), record, key_of(record), {}, &kind, &trigger, is_ours});
    by_key_[key_of(record)] = &rows_.back();
  }

  void add_results(const ExperimentRecord& record, bool limits_backlog) {
    Row* const row = find(record);
    if (row == nullptr) return;  // The program no longer has its point.
    if (record.strikes + record.misses > 0) backlog_ -= std::exchange(row->is_in_backlog, false);
    if (row->own.pending > 0) row->count({.pending = -1});
    row->count({.strikes = record.strikes, .misses = record.misses});
    if (row->origin != nullptr) reconsider(*row->origin, record);
    // A failure stays on record until the row passes, so that the next sweep begins with it.
    if (record.outcome == Outcome::kPassed && record.strikes > 0) row->record.outcome = {};
    row->record.add(record);
    if (record.strikes > 0) row->failed_earlier = false;
    for (const std::string& text : record.discoveries) add_discovery(*row, text, limits_backlog);
  }

  /// Something else in its run may have led to a point, such as the clocks of that seed. So rows
  /// that miss get its settings. If they keep missing, the next context that reaches it gets rows.
  void reconsider(Origin& origin, const ExperimentRecord& record) {
    const auto is_futile = [&] { return origin.misses >= 2 * (origin.strikes + 1); };
    const bool was_futile = is_futile();
    origin.strikes += record.strikes;
    origin.misses += record.misses;
    if (origin.misses > origin.strikes && !std::exchange(origin.needs_settings, true)) {
      // The other points of that experiment probably have the same cause.
      for (Origin& other : origins_)
        other.needs_settings |= other.context == origin.context && other.strikes == 0;
    }
    if (!was_futile && is_futile()) points_.forget(origin.point, origin.is_recovering);
  }

  void add_discovery(Row& row, const std::string& text, bool limits_backlog) {
    std::optional<Discovery> found = Discovery::decode(text);
    if (found) found->name = file_names_.name_for(found->name, found->like.value_or(0));
    const auto novelty =
        found ? points_.novelty_of(found->name, found->is_recovering) : std::nullopt;
    if (!novelty || rows_.size() >= kMostRows) return;
    if (found->build != build_ && PointName(*novelty).has_address()) return;
    const bool is_plentiful = is_plentiful_point(*novelty);
    if (is_plentiful && limits_backlog && backlog_ >= kLongestBacklog) return;
    const std::string call(split_at_caller(found->name).first);
    if (call != found->name && points_.novelty_of(call, found->is_recovering)) return;
    const std::size_t first = rows_.size();
    if (!novelty->empty()) {
      const Experiment context = finished(row, found->conditions);
      for (Experiment& e : experiments_at(scenario_, pilot_, context, *found, *novelty))
        add(std::move(e), row.is_ours);
      if (rows_.size() == first) return;  // Another context may yield some.
    }
    points_.add(found->name, found->is_recovering);
    row.record.discoveries.push_back(found->encode());
    origins_.push_back({*novelty, found->is_recovering, found->like, row.key});
    for (std::size_t i = first; i < rows_.size(); ++i) {
      rows_[i].origin = &origins_.back();
      backlog_ += rows_[i].is_in_backlog = is_plentiful && rows_[i].is_ours;
    }
  }

  /// Returns the row's experiment with all the steps of one try.
  Experiment finished(const Row& row, std::uint64_t conditions) const {
    Experiment e = row.experiment;
    const auto waits = [](const ExperimentStep& step) { return step.has("wait"); };
    const auto trigger = std::find_if(e.steps.rbegin(), e.steps.rend(), waits);
    if (e.patience > Duration{} && row.of_trigger->misses > 0 && trigger != e.steps.rend())
      *trigger = trigger->with("wait", e.patience);
    const ExperimentTable table(scenario_, pilot_);
    return with_initial_members(table, with_conditions(table, std::move(e), conditions));
  }

  /// A try that must strike has no conditions, because they can make it miss.
  Try next_try(const Row& row, std::uint64_t seed) const {
    const bool must_strike = !repeats_ || row.is_due() || row.own.misses > row.own.strikes;
    const std::uint64_t conditions = must_strike ? 0 : hash_of(seed, row.key);
    Try next = {&row, conditions, finished(row, conditions)};
    Experiment& e = next.experiment;
    if (!why_beyond_promise(scenario_, e.steps).empty() ||
        has_any_fault(scenario_, e.steps, excluded_))
      next = {&row, 0, finished(row, 0)};
    if (row.record.outcome > Outcome::kPassed && e.place == Place::kAny) e.place = Place::kLate;
    return next;
  }

  static bool can_share_boot(const Row& a, const Row& b) {
    const Experiment &x = a.experiment, &y = b.experiment;
    return &a != &b && !(a.failed_earlier && b.failed_earlier) &&
           (x.place != y.place || (x.place != Place::kFirst && x.place != Place::kLast)) &&
           (!x.date || x.date != y.date || x.date == Experiment::kAfterAllDates);
  }

  /// Returns null if no row can join those that are taken. `like` is set once the settings of the
  /// hand are decided.
  Row* choose(const std::vector<Try>& taken, std::uint64_t seed,
              std::optional<std::uint64_t> like) {
    // A very short list would otherwise repeat its rows many times before the others had one try.
    const auto latest_round = static_cast<std::int64_t>(1 + dealt_ / 100);
    // In the first two boots, the walks share the turn of the outages, whose severe ones come
    // first.
    const std::uint64_t lists = has_walks_ && dealt_ >= 2 * kExperimentsPerBoot ? 4 : 3;
    const auto order = [&](const Row& row) {
      const auto turn =
          (static_cast<std::uint64_t>(row.experiment.list) + lists - dealt_ % lists) % lists;
      // A second try waits longest for its trigger, so it must not use up the time for first tries.
      const bool is_deferred =
          repeats_ ? row.round() > latest_round && !row.is_inexhaustible() : row.own.misses > 0;
      return std::tuple(!row.is_due(), is_deferred, turn, row.round(), row.earlier_strikes,
                        !row.experiment.is_severe, row.of_kind->total() + row.handicap,
                        hash_of(row.key, seed));
    };
    Row* best = nullptr;
    std::invoke_result_t<decltype(order), Row> least;
    for (Row& row : rows_) {
      const auto own = order(row);
      if ((best != nullptr && own >= least) || !is_open(row)) continue;
      if (like && row.like() && row.like() != like) continue;
      if (std::ranges::all_of(taken, [&](const Try& t) { return can_share_boot(row, *t.row); }))
        best = &row, least = own;
    }
    return best;
  }

  static void arrange(std::vector<Try>& tries) {
    std::ranges::stable_sort(tries, {}, [](const Try& t) { return t.experiment.place; });
    // Time cannot run backwards, so the rows with dates exchange their places.
    for (auto a = tries.begin(); a != tries.end(); ++a) {
      for (auto b = a + 1; b != tries.end(); ++b) {
        if (b->experiment.date && b->experiment.date < a->experiment.date) std::iter_swap(a, b);
      }
    }
  }

  Scenario scenario_;
  Pilot pilot_;
  std::set<std::string> omissions_;
  std::vector<std::string> excluded_;
  std::set<std::string_view> dropped_;  // Those of them that have cost a row.
  std::deque<Row> rows_;                // Their addresses do not change.
  std::deque<Origin> origins_;
  std::map<std::uint64_t, Row*> by_key_;
  std::map<std::string, Tries> triggers_;
  std::map<std::tuple<Experiment::List, bool, std::string>, Tries> kinds_;
  LaterFileNames file_names_;
  KnownPoints points_;       // Those that have rows.
  std::uint64_t build_ = 0;  // A hash of the stacks of the pilot run.
  std::size_t backlog_ = 0;
  int cheap_boots_;  // How many of the next hands avoid the settings with many clients.
  std::uint64_t dealt_ = 0, seeds_since_schedule_ = 0;
  bool repeats_ = true, has_walks_ = false;
  bool has_borrowed_ = false;  // Whether the previous hand has had another seed's settings.
};

}  // namespace

std::unique_ptr<detail::ExperimentJournal> make_journal(const Scenario& scenario,
                                                        const Pilot& pilot, Shard shard) {
  return std::make_unique<Journal>(scenario, pilot, shard, 2);
}

std::optional<std::vector<std::string>> experiments_of_seed(const Scenario& scenario,
                                                            const Pilot& pilot,
                                                            std::uint64_t seed) {
  if (has_random_schedule(scenario, seed)) return std::nullopt;
  // It takes one of the first hands of a sweep, so that not every seed has the severe outages.
  Journal journal(scenario, pilot, {}, 0);
  for (std::uint64_t earlier = seed / kSeedsPerRandomSchedule % 8; earlier > 0; --earlier)
    journal.deal(seed);
  return journal.deal(seed).experiments;
}

}  // namespace seedbed::servers
