#include "sim/explore/results/result_store.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <sstream>

#include "sim/explore/results/database_format.h"

namespace seedbed {

namespace {

std::string hex(std::uint64_t n) { return fmt::format("{:016x}", n); }

std::uint64_t number(std::string_view text, int base = 10) {
  std::uint64_t n = 0;
  std::from_chars(text.data(), text.data() + text.size(), n, base);
  return n;
}

std::string key_of_dealt(Job job) { return fmt::format("dealt {} {}", job.scenario, job.seed); }

std::int64_t as_signed(std::uint64_t n) { return static_cast<std::int64_t>(n); }
std::uint64_t as_unsigned(std::int64_t n) { return static_cast<std::uint64_t>(n); }

void bind_text_or_null(Statement& statement, int parameter, const std::string& text) {
  if (!text.empty()) statement.bind(parameter, text);
}

/// Files are compared by their contents, for their paths may differ from machine to machine.
std::string difference_in_files(const SweptScenario& a, const SweptScenario& b) {
  if (!a.files || !b.files) return "";
  if (a.files->size() != b.files->size())
    return "the files that the scenario " + a.name + " references";
  for (std::size_t i = 0; i < a.files->size(); ++i) {
    if ((*a.files)[i].hash == (*b.files)[i].hash) continue;
    return fmt::format("the content of {}, which the scenario {} uses", (*b.files)[i].path, a.name);
  }
  return "";
}

}  // namespace

std::string difference(const SweepHeader& a, const SweepHeader& b) {
  if (a.version != b.version) {
    return fmt::format("the version of Seedbed ({} and {})", a.version, b.version);
  }
  if (a.compares != b.compares) return "the command (one is from bench, the other from sweep)";
  if (a.swarm != b.swarm) return "--swarm, which only one of them uses";
  if (a.like != b.like) return "the seed whose settings they use (--like)";
  if (a.scenarios.size() != b.scenarios.size()) {
    return fmt::format("the number of scenarios ({} and {})", a.scenarios.size(),
                       b.scenarios.size());
  }
  for (std::size_t i = 0; i < a.scenarios.size(); ++i) {
    const SweptScenario& left = a.scenarios[i];
    const SweptScenario& right = b.scenarios[i];
    if (left.name != right.name) {
      return fmt::format("the scenarios ('{}' and '{}')", left.name, right.name);
    }
    if (left.settings != right.settings) return "the settings (--set) of " + left.name;
    if (left.mutant != right.mutant) return "the mutant of " + left.name;
    if (left.hash != right.hash) {
      return fmt::format("the text {}of the scenario {}", a.compares ? "or the measures " : "",
                         left.name);
    }
    if (std::string files = difference_in_files(left, right); !files.empty()) return files;
  }
  return "";
}

ResultStore ResultStore::create(const std::string& path, const SweepHeader& header) {
  if (!path.empty() && open(path))
    throw StoreError(path + ": already contains the results of a sweep");
  ResultStore store(Database::open(path, Database::Mode::kCreate));
  store.db_.run("PRAGMA journal_mode=WAL");
  store.db_.run("BEGIN IMMEDIATE");
  migration::create_tables(store.db_, header.compares);
  store.write_header(header);
  store.db_.run("COMMIT");
  store.checkpoint();
  store.header_ = header;
  return store;
}

std::optional<ResultStore> ResultStore::open(const std::string& path) {
  std::error_code none;
  if (!std::filesystem::exists(path, none)) return std::nullopt;
  ResultStore store(Database::open(path, Database::Mode::kExisting));
  bool empty = true;
  bool ours = false;
  for (Statement tables(store.db_, "SELECT name FROM sqlite_schema"); tables.step();) {
    empty = false;
    ours |= tables.text(0) == "sweep";
  }
  if (empty) return std::nullopt;
  const std::string format = ours ? store.value_of("format") : "";
  store.db_ = migration::in_current_format(std::move(store.db_), format);
  store.read_header();
  store.exercised_.add(store.value_of("exercised"));
  return store;
}

void ResultStore::write_header(const SweepHeader& header) {
  Statement value(db_, "INSERT INTO sweep VALUES (?, ?)");
  const auto set = [&](std::string_view key, const std::string& text) {
    value.bind(1, key).bind(2, text).run();
  };
  set("format", std::string(migration::kDatabaseFormat));
  set("version", header.version);
  set("program", hex(header.program));
  set("swarm", header.swarm ? "1" : "0");
  if (header.like) set("like", std::to_string(*header.like));
  if (header.compares) set("compares", "1");
  set("first_seed", std::to_string(header.seeds.first));
  set("last_seed", std::to_string(header.seeds.last));
  set("shard", std::to_string(header.shard.index));
  set("shards", std::to_string(header.shard.count));
  if (!header.plugins.empty()) set("plugins", fmt::format("{}", fmt::join(header.plugins, "\n")));
  const auto has_files = [](const SweptScenario& s) { return s.files.has_value(); };
  if (std::ranges::all_of(header.scenarios, has_files)) set("files", "1");
  Statement file(db_, "INSERT INTO files VALUES (?, ?, ?, ?)");
  Statement scenario(db_, "INSERT INTO scenarios VALUES (?, ?, ?, ?, ?, ?, ?)");
  for (std::size_t i = 0; i < header.scenarios.size(); ++i) {
    const SweptScenario& s = header.scenarios[i];
    scenario.bind(1, static_cast<std::int64_t>(i)).bind(2, s.name).bind(3, s.file);
    scenario.bind(4, s.settings).bind(7, hex(s.hash));
    bind_text_or_null(scenario, 5, s.mutant);
    bind_text_or_null(scenario, 6, s.expect_violates);
    scenario.run();
    write_journal(s);
    std::int64_t place = 0;
    for (const NamedFile& named : s.files.value_or(std::vector<NamedFile>{})) {
      file.bind(1, s.name).bind(2, place++).bind(3, named.path).bind(4, hex(named.hash)).run();
    }
  }
}

std::string ResultStore::value_of(std::string_view key) {
  Statement value(db_, "SELECT value FROM sweep WHERE key = ?");
  value.bind(1, key);
  return value.step() ? value.text(0) : "";
}

void ResultStore::read_header() {
  header_ = {};
  header_.version = value_of("version");
  header_.program = number(value_of("program"), 16);
  header_.swarm = value_of("swarm") == "1";
  if (const std::string like = value_of("like"); !like.empty()) header_.like = number(like);
  header_.compares = value_of("compares") == "1";
  header_.seeds = {number(value_of("first_seed")), number(value_of("last_seed"))};
  header_.shard = {number(value_of("shard")), number(value_of("shards"))};
  for (Statement s(db_, "SELECT * FROM scenarios ORDER BY place"); s.step();) {
    header_.scenarios.push_back(
        {s.text(1), s.text(2), s.text(3), s.text(4), s.text(5), number(s.text(6), 16)});
    read_journal(header_.scenarios.back());
  }
  std::istringstream plugins(value_of("plugins"));
  for (std::string path; std::getline(plugins, path);) header_.plugins.push_back(path);
  if (value_of("files") == "1") read_files();
}

void ResultStore::set_value(const std::string& key, const std::string& value) {
  if (value.empty()) return;
  begin_writing();
  Statement(db_, "INSERT OR REPLACE INTO sweep VALUES (?, ?)").bind(1, key).bind(2, value).run();
}

void ResultStore::write_journal(const SweptScenario& s) {
  set_value("pilot " + s.name, s.pilot);
  set_value("recording " + s.name, s.journal.pilot);
  set_value("inherited " + s.name, encode_experiments(s.journal.inherited));
  set_value("experiments " + s.name, encode_experiments(s.journal.table));
  set_value("omissions " + s.name, s.journal.omissions);
  if (!s.journal.pilot_failure.empty()) set_value("failure " + s.name, s.journal.pilot_failure);
  if (!s.journal.doubt.empty()) set_value("doubt " + s.name, s.journal.doubt);
  if (!s.journal.earlier_failures.empty())
    set_value("replays " + s.name, encode_failed_runs(s.journal.earlier_failures));
  set_value("known " + s.name, fmt::format("{:016x}", fmt::join(s.journal.known, " ")));
  set_value("accepted " + s.name, fmt::format("{:016x}", fmt::join(s.journal.accepted, " ")));
}

void ResultStore::read_journal(SweptScenario& s) {
  s.pilot = value_of("pilot " + s.name);
  s.journal = {value_of("recording " + s.name), decode_experiments(value_of("inherited " + s.name)),
               decode_experiments(value_of("experiments " + s.name)),
               value_of("omissions " + s.name), value_of("failure " + s.name),
               value_of("doubt " + s.name)};
  s.journal.earlier_failures = decode_failed_runs(value_of("replays " + s.name));
  std::istringstream known(value_of("known " + s.name)), accepted(value_of("accepted " + s.name));
  for (std::string word; known >> word;) s.journal.known.insert(number(word, 16));
  for (std::string word; accepted >> word;) s.journal.accepted.insert(number(word, 16));
}

void ResultStore::set_journal(std::uint32_t scenario, StoredJournal journal) {
  header_.scenarios[scenario].journal = std::move(journal);
  write_journal(header_.scenarios[scenario]);
}

void ResultStore::read_files() {
  Statement s(db_, "SELECT path, hash FROM files WHERE scenario = ? ORDER BY place");
  for (SweptScenario& scenario : header_.scenarios) {
    std::vector<NamedFile> files;
    for (s.bind(1, scenario.name); s.step();) files.push_back({s.text(0), number(s.text(1), 16)});
    scenario.files = std::move(files);
  }
}

void ResultStore::begin_writing() {
  if (!db_.in_transaction()) db_.run("BEGIN IMMEDIATE");
}

void ResultStore::add_details(const RunRow& row) {
  if (row.details == RunDetails{} && !is_failure(row.ending)) return;
  if (!insert_details_) {
    insert_details_ = std::make_unique<Statement>(db_, "INSERT INTO details VALUES (?, ?, ?)");
  }
  insert_details_->bind(1, header_.scenarios[row.job.scenario].name);
  insert_details_->bind(2, as_signed(row.job.seed)).bind(3, record_of(row.details)).run();
}

std::int64_t ResultStore::coverage_id(const std::string& coverage) {
  constexpr std::size_t kMostCached = 1'000;
  const auto known = coverage_ids_.find(coverage);
  if (known != coverage_ids_.end()) return known->second;
  if (coverage_ids_.size() == kMostCached) coverage_ids_.clear();
  Statement(db_, "INSERT OR IGNORE INTO coverage (checks) VALUES (?)").bind(1, coverage).run();
  Statement id(db_, "SELECT id FROM coverage WHERE checks = ?");
  id.bind(1, coverage).step();
  return coverage_ids_[coverage] = id.integer(0);
}

void ResultStore::grow(SeedRange seeds) {
  Statement set(db_, "UPDATE sweep SET value = ? WHERE key = ?");
  set.bind(1, std::to_string(seeds.first)).bind(2, "first_seed").run();
  set.bind(1, std::to_string(seeds.last)).bind(2, "last_seed").run();
  header_.seeds = seeds;
}

bool ResultStore::add(const RunRow& row) {
  begin_writing();
  if (!insert_) {
    insert_ = std::make_unique<Statement>(
        db_,
        "INSERT OR IGNORE INTO runs VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) "
        "RETURNING 1");
  }
  Statement& insert = *insert_;
  insert.bind(1, header_.scenarios[row.job.scenario].name).bind(2, as_signed(row.job.seed));
  insert.bind(3, name_of(row.ending));
  if (row.digest) insert.bind(4, hex(*row.digest));
  if (row.fingerprint) insert.bind(5, hex(*row.fingerprint));
  bind_text_or_null(insert, 6, row.check);
  bind_text_or_null(insert, 7, row.message);
  bind_text_or_null(insert, 8, row.settings);
  insert.bind(9, as_signed(row.events)).bind(10, row.simulated_ns);
  insert.bind(11, as_signed(row.ok)).bind(12, as_signed(row.fail)).bind(13, as_signed(row.info));
  insert.bind(14, as_signed(row.wall_us));
  if (!row.coverage.empty()) insert.bind(15, coverage_id(row.coverage));
  const bool added = insert.step();
  if (added) insert.run();
  if (added && header_.compares) {
    Statement figures(db_, "INSERT INTO figures VALUES (?, ?, ?)");
    figures.bind(1, header_.scenarios[row.job.scenario].name).bind(2, as_signed(row.job.seed));
    figures.bind(3, row.figures).run();
  }
  if (added) add_details(row);
  if (added) add_exercised(row.exercised);
  if (!added && supersedes(row, find(row.job).value())) replace(row);
  return added;
}

void ResultStore::replace(const RunRow& row) {
  begin_writing();
  for (const std::string_view table : {"runs", "details", "figures"}) {
    if (table == "figures" && !header_.compares) continue;
    Statement s(db_, fmt::format("DELETE FROM {} WHERE scenario = ? AND seed = ?", table).c_str());
    s.bind(1, header_.scenarios[row.job.scenario].name).bind(2, as_signed(row.job.seed)).run();
  }
  add(row);
}

SweepSummary ResultStore::summary() {
  SweepSummary all(header_.scenarios);
  each([&](const RunRow& row) { all.add(row); });
  for (const Straggler& straggler : stragglers()) all.add_straggler(straggler);
  return all;
}

void ResultStore::add_exercised(std::string_view record) {
  if (exercised_.add(record)) set_value("exercised", exercised_.record());
}

void ResultStore::add_straggler(const Straggler& straggler) {
  begin_writing();
  Statement s(db_, "INSERT OR REPLACE INTO stragglers VALUES (?, ?, ?, ?)");
  s.bind(1, header_.scenarios[straggler.job.scenario].name).bind(2, as_signed(straggler.job.seed));
  s.bind(3, as_signed(straggler.wall_us)).bind(4, as_signed(straggler.usual_us)).run();
  set_value(key_of_dealt(straggler.job), fmt::format("{}", fmt::join(straggler.dealt, "\n")));
}

std::vector<Straggler> ResultStore::stragglers() {
  std::vector<Straggler> all;
  for (Statement s(db_,
                   "SELECT seed, scenario, stragglers.wall_us, usual_us FROM stragglers "
                   "LEFT JOIN runs USING (scenario, seed) WHERE verdict IS NULL ORDER BY 1, 2");
       s.step();) {
    const Job job{as_unsigned(s.integer(0)), scenario_named(s.text(1))};
    all.push_back({job, as_unsigned(s.integer(2)), as_unsigned(s.integer(3))});
    std::istringstream dealt(value_of(key_of_dealt(job)));
    for (std::string line; std::getline(dealt, line);) all.back().dealt.push_back(line);
  }
  return all;
}

void ResultStore::commit() {
  if (db_.in_transaction()) db_.run("COMMIT");
}

void ResultStore::checkpoint() { db_.run("PRAGMA wal_checkpoint(PASSIVE)"); }

std::uint32_t ResultStore::scenario_named(const std::string& name) const {
  for (std::uint32_t i = 0; i < header_.scenarios.size(); ++i) {
    if (header_.scenarios[i].name == name) return i;
  }
  throw StoreError("the database has a run of an unknown scenario: " + name);
}

std::vector<Job> ResultStore::done() {
  std::vector<Job> jobs;
  for (Statement s(db_, "SELECT seed, scenario FROM runs"); s.step();) {
    jobs.push_back({as_unsigned(s.integer(0)), scenario_named(s.text(1))});
  }
  std::sort(jobs.begin(), jobs.end());
  return jobs;
}

std::string ResultStore::select_runs() const {
  return fmt::format(
      "SELECT scenario, seed, verdict, digest, fingerprint, check_name, message, settings, events, "
      "simulated_ns, ok, fail, info, wall_us, "
      "(SELECT checks FROM coverage WHERE id = runs.coverage), "
      "(SELECT record FROM details d WHERE d.scenario = runs.scenario AND d.seed = runs.seed), {} ",
      header_.compares ? "numbers FROM runs JOIN figures USING (scenario, seed)" : "'' FROM runs");
}

RunRow ResultStore::row_at(const Statement& s) const {
  RunRow row;
  row.job = {as_unsigned(s.integer(1)), scenario_named(s.text(0))};
  row.ending = ending_named(s.text(2)).value_or(Ending::kUnknown);
  if (!s.is_null(3)) row.digest = number(s.text(3), 16);
  if (!s.is_null(4)) row.fingerprint = number(s.text(4), 16);
  row.check = s.text(5);
  row.message = s.text(6);
  row.settings = s.text(7);
  row.events = as_unsigned(s.integer(8));
  row.simulated_ns = s.integer(9);
  row.ok = as_unsigned(s.integer(10));
  row.fail = as_unsigned(s.integer(11));
  row.info = as_unsigned(s.integer(12));
  row.wall_us = as_unsigned(s.integer(13));
  row.coverage = s.text(14);
  row.details = parse_details(s.text(15));
  row.figures = s.text(16);
  return row;
}

std::optional<RunRow> ResultStore::find(Job job) {
  Statement s(db_, (select_runs() + "WHERE scenario = ? AND seed = ?").c_str());
  s.bind(1, header_.scenarios[job.scenario].name).bind(2, as_signed(job.seed));
  if (!s.step()) return std::nullopt;
  return row_at(s);
}

void ResultStore::each(const std::function<void(const RunRow&)>& visit) {
  for (Statement s(db_, (select_runs() + "ORDER BY seed").c_str()); s.step();) {
    visit(row_at(s));
  }
}

}  // namespace seedbed
