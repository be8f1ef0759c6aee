#include "sim/servers/search/journal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <tuple>

#include "sim/base/hash.h"
#include "sim/chaos/fault_effects.h"
#include "sim/external/base/libdw.h"
#include "sim/scenario/forms/aliases.h"
#include "sim/servers/checks/episode_audits.h"
#include "sim/servers/search/experiments.h"
#include "sim/servers/search/journal_row.h"
#include "sim/servers/search/point.h"
#include "sim/servers/search/schedule_rows.h"
#include "sim/servers/search/swarm_clients.h"

namespace seedbed::detail {

namespace {

constexpr std::uint64_t kSeedsPerRandomSchedule = 4;

bool has_random_schedule(const Scenario& scenario, std::uint64_t seed) {
  // A random schedule would keep no promise.
  return scenario.promise.faults == PromisedFaults::kAll && scenario.promise.repair.empty() &&
         seed % kSeedsPerRandomSchedule == 0;
}

void sort_hand(auto& rows) {
  // An earlier fault would excuse the server errors that a race causes.
  std::stable_partition(rows.begin(), rows.end(), [](const auto* row) {
    return row->experiment.family == Experiment::Family::kFirstUse ||
           row->experiment.looks_for_race();
  });
  // A series of failed calls takes long, so it should not delay what the others find.
  std::stable_partition(rows.begin(), rows.end(), [](const auto* row) {
    return !row->experiment.is_series() && row->experiment.family != Experiment::Family::kDamage;
  });
  // Time cannot run backwards, so the rows with dates exchange their places.
  for (auto a = rows.begin(); a != rows.end(); ++a) {
    for (auto b = a + 1; b != rows.end(); ++b) {
      if ((*b)->experiment.date && (*b)->experiment.date < (*a)->experiment.date)
        std::iter_swap(a, b);
    }
  }
}

class Journal final : public ExperimentJournal {
 public:
  Journal(Scenario scenario, Pilot pilot, Shard shard)
      : scenario_(std::move(scenario)), pilot_(std::move(pilot)), shard_(shard) {
    for (const SwarmItem& item : scenario_.swarm) {
      if (item.chance != Probability::percent(100)) continue;
      excluded_.insert(excluded_.end(), item.without.begin(), item.without.end());
    }
    add_inherited_exclusions(excluded_);
    for (const Pilot::Point& point : pilot_.points) {
      points_.add(point);
      if (PointName(point.name).has_address()) build_ = hash_of(build_, hash_text(point.name));
    }
    if (std::ranges::count(excluded_, "faults") > 0) return;
    for (Experiment& experiment : experiments_of(scenario_, pilot_))
      add(std::move(experiment), true);
    const auto is_of_shard = [&](const Row& row) { return shard.has(row.key); };
    if (std::ranges::none_of(rows_, is_of_shard)) return;  // There are more shards than rows.
    for (Row& row : rows_) row.is_ours = is_of_shard(row);
  }

  void inherit(std::span<const ExperimentRecord> records) override {
    for (Row& row : rows_) row.is_new = !records.empty();
    for (const ExperimentRecord& record : records) {
      adopt(record, shard_.has(key_of(record)));
      learn(record);
      if (Row* const row = find(record)) row->is_new = false;
    }
    for (Row& row : rows_) row.failed_earlier = row.record.outcome == Outcome::kFailed;
    // Each sweep begins with new shares, so short ones would never get to the costly rows.
    for (Row& row : rows_) row.is_overdue = !records.empty();
  }

  void deal_each_row_once() override { repeats_ = false; }
  bool can_deal() const override {
    return repeats_ || std::ranges::any_of(rows_, [this](const Row& row) { return is_open(row); });
  }

  Hand deal(std::uint64_t seed) override {
    Hand hand = {{}, {}, points_.size(), seed};
    // All seeds of a shard may be of the kind that would have a random schedule.
    if (repeats_ && has_random_schedule(scenario_, seed) && !std::exchange(was_random_, true))
      return hand;
    was_random_ = false;
    std::vector<Row*> taken;
    std::map<std::uint64_t, std::vector<ExperimentStep>> experiments;
    // At least every second hand has the settings of its own seed, so that they keep varying.
    std::optional<std::uint64_t> like =
        has_borrowed_ && repeats_ ? std::optional(seed) : std::nullopt;
    while (taken.size() < size_of_hand(like.value_or(seed))) {
      Row* const row = choose(taken, seed, like);
      if (row == nullptr) break;
      if (row->like()) like = row->like();
      taken.push_back(row);
      experiments[row->key] = steps_of(*row);
      charge(*row);
      if (row->experiment.family == Family::kDamage) break;
    }
    hand.like = like.value_or(seed);
    has_borrowed_ = hand.like != seed;
    sort_hand(taken);
    for (const Row* row : taken) {
      std::vector<ExperimentStep>& steps = experiments[row->key];
      hand.records.push_back({row->record.trigger, row->record.fault});
      if (has_borrowed_) steps[0] = steps[0].led_by(kLikeKey, std::to_string(hand.like));
      hand.experiments.push_back(ExperimentStep::text_of(steps));
    }
    return hand;
  }

  /// Cuts the table into hands, and returns the one whose turn it is.
  std::vector<std::string> slice(std::uint64_t turn) const {
    constexpr std::size_t kBasicRows = 2;
    std::vector<const Row*> first, basic, others, last, taken;
    for (const auto& [key, row] : by_key_) {
      const Experiment& e = row->experiment;
      if (!pilot_.is_audit_repeatable || e.family == Family::kFirstUse) first.push_back(row);
      else if (e.family == Family::kDamage) last.push_back(row);
      else (e.rank == Experiment::Rank::kBasic ? basic : others).push_back(row);
    }
    const auto take = [&](const std::vector<const Row*>& ring, std::size_t count) {
      for (std::size_t i = 0; i < std::min(count, ring.size()); ++i)
        taken.push_back(ring[(turn * count + i) % ring.size()]);
    };
    take(first, 1);
    take(basic, kBasicRows);
    take(others, kExperimentsPerBoot - kBasicRows - 2);
    take(last, 1);
    sort_hand(taken);
    std::vector<std::string> hand;
    hand.reserve(taken.size());
    for (const Row* row : taken) hand.push_back(ExperimentStep::text_of(steps_of(*row)));
    return hand;
  }

  void complete(const Hand& hand, std::vector<ExperimentRecord>& records) const override {
    const bool is_schedule = hand.records.empty();
    SEEDBED_ASSERT(is_schedule || records.size() == hand.records.size(),
                   "each experiment has one record");
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (!is_schedule) records[i].add(hand.records[i]);
      for (const std::string& text : std::exchange(records[i].discoveries, {})) {
        Discovery found = Discovery::decode(text).value();
        found.build = build_;
        found.like = hand.like;
        if (points_.novelty_of(found.name, found.is_recovering, hand.known_points))
          records[i].discoveries.push_back(found.encode());
      }
    }
    if (is_schedule) std::erase_if(records, [&](const auto& r) { return !leads_to_rows(hand, r); });
  }

  void learn(const ExperimentRecord& record) override {
    adopt(record, true);
    Row* const row = find(record);
    if (row == nullptr) return;  // The program no longer has its point.
    if (row->own.pending > 0) row->count({.pending = -1});
    row->count({.strikes = record.strikes, .misses = record.misses});
    if (row->origin != nullptr) reconsider(*row->origin, record);
    // A failure stays on record until the row passes, so that the next sweep begins with it.
    if (record.outcome == Outcome::kPassed && record.strikes > 0) row->record.outcome = {};
    row->record.add(record);
    if (record.strikes > 0) row->failed_earlier = false;
    for (const std::string& text : record.discoveries) add_discovery(*row, text);
  }

  std::vector<ExperimentRecord> records() const override {
    std::vector<ExperimentRecord> all;
    all.reserve(rows_.size());
    for (const Row& row : rows_) all.push_back(row.record);
    return all;
  }

  std::string omissions() const override {
    std::string lines = omitted_experiments(scenario_, pilot_);
    if (!dropped_.empty())
      lines += fmt::format("{} (excluded by `without` in `swarm`)\n", fmt::join(dropped_, ", "));
    if (rows_.size() >= kMostRows)
      lines += fmt::format("further points (the table is limited to {} rows)\n", kMostRows);
    if (!pilot_.audit_failure.empty()) {
      lines += fmt::format(
          "load after an audit (in the pilot run, {}; that is a bug unless the final commands "
          "change what they check, so set `with.repeat_audit` to `always` or `never`)\n",
          pilot_.audit_failure);
    } else if (!pilot_.is_audit_repeatable && can_repeat_workload(scenario_)) {
      lines += "load after an audit (it needs `with.repeat_audit: always`)\n";
    }
    if (external::libdw() == nullptr)
      lines += "points that differ only in their stacks (they need the library libdw)\n";
    return lines;
  }

  /// The pilot run crashes all servers, which not every scenario promises to survive.
  std::string pilot_failure() const override {
    const bool is_promised = has_random_schedule(scenario_, 0) && !dropped_.contains("crash");
    return is_promised && !rows_.empty() ? pilot_.failed_check : "";
  }

 private:
  using Family = Experiment::Family;
  using Outcome = ExperimentRecord::Outcome;
  using Origin = journal::Origin;
  using Row = journal::Row;
  using Tries = journal::Tries;
  static constexpr std::size_t kExperimentsPerBoot = 8, kExperimentsOfBusyBoot = 3,
                               kMostRows = 10'000;

  static std::uint64_t key_of(const ExperimentRecord& record) {
    return hash_of(hash_text(record.trigger), hash_text(record.fault));
  }
  Row* find(const ExperimentRecord& record) {
    const auto found = by_key_.find(key_of(record));
    return found == by_key_.end() ? nullptr : found->second;
  }

  /// A row stays untried if its run ends before its turn, which may happen with every seed.
  bool is_open(const Row& row) const {
    constexpr std::uint32_t kMostDeals = kExperimentsPerBoot;
    const bool is_due = !row.is_tried() || (row.failed_earlier && row.own.pending == 0);
    return row.is_ours && (repeats_ || (is_due && row.deals < kMostDeals));
  }

  std::size_t size_of_hand(std::uint64_t like) const {
    if (!pilot_.is_audit_repeatable) return 1;
    return draws_many_clients(scenario_, like) ? kExperimentsOfBusyBoot : kExperimentsPerBoot;
  }

  /// An audit, a restart and four seconds of load cost about the same.
  std::int64_t cost_of(const Experiment& e) const {
    static const std::string kRestarts[] = {"crash", "terminate", "torn_write", "stop",
                                            "rolling_restart"};
    // The clients go on during a boot. A pilot run that has not seen its end has measured none.
    const Duration restart = 4_s + (pilot_.boot > Duration{} ? pilot_.boot : 12_s);
    Duration cost = 4_s + e.length + (e.second_restart.empty() ? 0_s : restart);
    for (const ExperimentStep& step : e.steps)
      cost += has_any_fault(scenario_, {&step, 1}, kRestarts) ? restart : 0_s;
    // Code that runs rarely is tested least, so it gets a larger share.
    if (e.family == Family::kDiscovered) return cost.count() / (3_s).count();
    const bool is_at_work = e.family == Family::kLoad || e.family == Family::kAction ||
                            e.family == Family::kInterleaving;
    return cost.count() / (is_at_work ? 2_s : 1_s).count();
  }

  void add(Experiment e, bool is_ours) {
    for (const std::string& fault : excluded_) {
      if (has_any_fault(scenario_, e.steps, {&fault, 1}))
        return void(dropped_.insert(standard_fault_name(fault)));
    }
    if (has_any_fault(scenario_, e.second_restart, excluded_)) e.second_restart.clear();
    const ExperimentRecord record = {e.trigger, e.fault};
    if (find(record) != nullptr) return;
    const std::int64_t cost = cost_of(e);
    Tries* const of_subject = &subjects_[{e.family, e.subject.empty() ? e.fault : e.subject}];
    rows_.push_back({std::move(e),
                     record,
                     key_of(record),
                     cost,
                     {},
                     &triggers_[record.trigger],
                     of_subject,
                     is_ours});
    by_key_[key_of(record)] = &rows_.back();
  }

  /// Some points never get a row, such as the requests of an adapter, and so they stay new.
  bool leads_to_rows(const Hand& hand, const ExperimentRecord& record) const {
    const std::optional<Experiment> context = experiment_of_schedule(record);
    return context && std::ranges::any_of(record.discoveries, [&](const std::string& text) {
             const Discovery found = Discovery::decode(text).value();
             const auto novelty =
                 points_.novelty_of(found.name, found.is_recovering, hand.known_points);
             return novelty && !novelty->name.empty() &&
                    !experiments_at(scenario_, pilot_, *context, found, *novelty).empty();
           });
  }

  /// Adds a row from a random schedule, unless the promise has ruled those out since.
  void adopt(const ExperimentRecord& record, bool is_ours) {
    if (!has_random_schedule(scenario_, 0) || rows_.empty() || rows_.size() >= kMostRows) return;
    if (auto experiment = experiment_of_schedule(record)) add(std::move(*experiment), is_ours);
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

  void add_discovery(Row& row, const std::string& text) {
    const std::optional<Discovery> found = Discovery::decode(text);
    const auto novelty =
        found ? points_.novelty_of(found->name, found->is_recovering) : std::nullopt;
    if (!novelty || rows_.size() >= kMostRows) return;
    if (found->build != build_ && PointName(novelty->name).has_address()) return;
    const std::string call(split_at_caller(found->name).first);
    if (call != found->name && points_.novelty_of(call, found->is_recovering)) return;
    std::vector<Experiment> more;
    if (!novelty->name.empty()) {
      Experiment context = row.experiment;
      add_second_restart(row, context.steps);
      more = experiments_at(scenario_, pilot_, context, *found, *novelty);
      std::erase_if(more, [&](const Experiment& e) {
        return find({e.trigger, e.fault}) != nullptr;
      });
      if (more.empty()) return;  // Another context may yield some.
    }
    points_.add(found->name, found->is_recovering);
    row.record.discoveries.push_back(text);
    const std::size_t first = rows_.size();
    for (Experiment& experiment : more) add(std::move(experiment), row.is_ours);
    origins_.push_back({novelty->name, found->is_recovering, found->like, row.key});
    for (std::size_t i = first; i < rows_.size(); ++i) rows_[i].origin = &origins_.back();
  }

  void add_second_restart(const Row& row, std::vector<ExperimentStep>& steps) const {
    std::vector<ExperimentStep> more = row.experiment.second_restart;
    if (more.empty()) return;
    if (pilot_.is_audit_repeatable) steps.push_back(ExperimentStep::audit());
    else more[0] = more[0].at(pilot_.boot * 2 + 2_s);
    steps.insert(steps.end(), more.begin(), more.end());
  }

  std::vector<ExperimentStep> steps_of(const Row& row) const {
    std::vector<ExperimentStep> steps = row.experiment.steps;
    const auto waits = [](const ExperimentStep& step) { return step.has("wait"); };
    const auto trigger = std::find_if(steps.rbegin(), steps.rend(), waits);
    const bool needs_load = row.experiment.patience > Duration{} && row.of_trigger->misses > 0;
    if (needs_load && trigger != steps.rend())
      *trigger = trigger->with("wait", row.experiment.patience);
    // Without an audit between them, the second restart might heal what the first fault has done.
    if (pilot_.is_audit_repeatable || row.own.hits() % 2 == 1) add_second_restart(row, steps);
    return steps;
  }

  /// Returns null if no row can follow those that are taken. `like` is set once the settings of
  /// the hand are decided.
  Row* choose(const std::vector<Row*>& taken, std::uint64_t seed,
              std::optional<std::uint64_t> like) {
    // Equal rows are ordered by the seed, so sweeps from different seeds try different ones.
    const auto order = [&](const Row* row) {
      return std::tuple(row->is_tried(), price_of(*row), hash_of(row->key, seed));
    };
    std::map<Family, Row*> cheapest;
    Row* urgent = nullptr;
    const bool is_last_place = taken.size() + 1 >= size_of_hand(like.value_or(seed));
    // A second try waits longest for its trigger, so it must not use up the time for first tries.
    const auto is_fresh = [this](const Row& row) { return is_open(row) && row.own.misses == 0; };
    const bool defers_retries = !repeats_ && std::ranges::any_of(rows_, is_fresh);
    for (Row& row : rows_) {
      const auto excludes_it = [&row, date = row.experiment.date](const Row* other) {
        return other == &row ||
               (date && date != Experiment::kAfterAllDates && date == other->experiment.date);
      };
      if (!is_open(row) || std::ranges::any_of(taken, excludes_it)) continue;
      if (defers_retries && !is_fresh(row) && !row.failed_earlier) continue;
      if (row.experiment.family == Family::kFirstUse && !taken.empty()) continue;
      if (like && row.like() && row.like() != like) continue;
      // It will probably fail again, which ends its boot.
      if (row.failed_earlier && !taken.empty()) continue;
      Row*& best = cheapest[row.experiment.family];
      if (best == nullptr || order(&row) < order(best)) best = &row;
      // A series leaves the first place to a first use, and damage would end the hand early.
      const bool yields =
          row.experiment.family == Family::kDamage || (taken.empty() && row.experiment.is_series());
      if (urgency_of(row) == 0 || (yields && !is_last_place && !row.failed_earlier)) continue;
      if (urgent == nullptr ||
          std::pair(urgency_of(*urgent), order(&row)) < std::pair(urgency_of(row), order(urgent))) {
        urgent = &row;
      }
    }
    if (urgent != nullptr && (dealt_ % 2 == 1 || urgency_of(*urgent) > 1)) return urgent;
    if (cheapest.empty()) return nullptr;
    const auto total = [&](const std::pair<const Family, Row*>& entry) {
      const auto [family, row] = entry;
      // A first use has only this one chance in its hand.
      const std::int64_t discount = family == Family::kFirstUse && row->own.hits() == 0 ? 4 : 1;
      return std::pair(spent_by(family) + charge_for(*row) / discount, hash_of(row->key, seed));
    };
    return std::ranges::min_element(cheapest, {}, total)->second;
  }

  /// A family that has had no rows for a long time must not crowd out the others once it has some.
  std::int64_t spent_by(Family family) {
    return spent_.try_emplace(family, latest_spent_).first->second;
  }

  void charge(Row& row) {
    if (urgency_of(row) == 0) {
      const Family family = row.experiment.family;
      latest_spent_ = spent_by(family);
      spent_[family] += charge_for(row);
    }
    row.count({.pending = 1});
    ++row.deals, ++dealt_;
  }

  Scenario scenario_;
  Pilot pilot_;
  Shard shard_;
  std::vector<std::string> excluded_;
  std::set<std::string_view> dropped_;  // Those of them that have cost a row.
  std::deque<Row> rows_;                // Their addresses do not change.
  std::deque<Origin> origins_;
  std::map<std::uint64_t, Row*> by_key_;
  std::map<std::string, Tries> triggers_;
  std::map<std::pair<Family, std::string>, Tries> subjects_;
  KnownPoints points_;       // Those that have rows.
  std::uint64_t build_ = 0;  // A hash of the stacks of the pilot run.
  std::map<Family, std::int64_t> spent_;
  std::int64_t latest_spent_ = 0;
  std::uint64_t dealt_ = 0;
  bool repeats_ = true;
  bool was_random_ = false;    // Whether the previous seed has had a random schedule.
  bool has_borrowed_ = false;  // Whether the previous hand has had another seed's settings.
};

}  // namespace

std::unique_ptr<ExperimentJournal> make_journal(const Scenario& scenario, const Pilot& pilot,
                                                Shard shard) {
  return std::make_unique<Journal>(scenario, pilot, shard);
}

std::optional<std::vector<std::string>> experiments_of_seed(const Scenario& scenario,
                                                            const Pilot& pilot,
                                                            std::uint64_t seed) {
  if (has_random_schedule(scenario, seed)) return std::nullopt;
  const std::uint64_t random =
      has_random_schedule(scenario, 0) ? seed / kSeedsPerRandomSchedule : 0;
  return Journal(scenario, pilot, {}).slice(seed - random);
}

}  // namespace seedbed::detail
