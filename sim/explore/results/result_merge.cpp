// Joins the databases of the parts of one sweep.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/os/replacement.h"
#include "sim/explore/results/result_store.h"

namespace seedbed {

namespace {

ResultStore open_part(const std::string& path) {
  std::optional<ResultStore> store = ResultStore::open(path);
  if (!store) throw StoreError(path + ": no sweep database found");
  return std::move(*store);
}

void add_part(ResultStore& all, const std::string& path) {
  ResultStore part = open_part(path);
  for (const Straggler& straggler : part.stragglers()) all.add_straggler(straggler);
  all.add_exercised(part.exercised().record());
  part.each([&](const RunRow& row) {
    const std::optional<RunRow> known = all.find(row.job);
    if (all.add(row) || is_provisional(row) || is_provisional(known.value())) return;
    if (!known->digest || !row.digest || known->digest == row.digest) return;
    if (known->details.dealt != row.details.dealt) {
      throw StoreError(fmt::format(
          "{}: seed {} has other experiments here than in another database; the parts of a search "
          "must not share seeds",
          path, row.job.seed));
    }
    throw StoreError(fmt::format(
        "{}: seed {} of {} has the digest {:016x} here, but {:016x} in another database", path,
        row.job.seed, all.header().scenarios[row.job.scenario].name, *row.digest, *known->digest));
  });
}

/// The header of the whole sweep.
SweepHeader joined_header(const std::vector<std::string>& inputs) {
  SweepHeader header = open_part(inputs.front()).header();
  for (const std::string& path : inputs) {
    const SweepHeader other = open_part(path).header();
    if (const std::string what = difference(header, other); !what.empty()) {
      throw StoreError(fmt::format("{} and {} are from different sweeps: they differ in {}",
                                   inputs.front(), path, what));
    }
    header.seeds.first = std::min(header.seeds.first, other.seeds.first);
    header.seeds.last = std::max(header.seeds.last, other.seeds.last);
    if (other.program != header.program) header.program = 0;  // no one build can resume it
    if (header.plugins.empty()) header.plugins = other.plugins;
    for (std::size_t i = 0; i < header.scenarios.size(); ++i) {
      if (!header.scenarios[i].files) header.scenarios[i].files = other.scenarios[i].files;
      if (header.scenarios[i].pilot.empty()) header.scenarios[i].pilot = other.scenarios[i].pilot;
      header.scenarios[i].journal.add(other.scenarios[i].journal);
    }
  }
  header.shard = {};
  return header;
}

}  // namespace

ResultStore merge_results(const std::string& out, const std::vector<std::string>& inputs) {
  // SQLite takes the files with these names for its own, and removes them.
  const std::string files[] = {out, out + "-wal", out + "-shm", out + "-journal"};
  std::error_code none;
  for (const std::string& file : files) {
    const auto status = std::filesystem::symlink_status(file, none);
    if (out.empty() || !std::filesystem::exists(status)) continue;
    throw StoreError(file + ": already exists; the merged database must be a new file");
  }
  const SweepHeader header = joined_header(inputs);
  const auto merge_into = [&](const std::string& path) {
    ResultStore all = ResultStore::create(path, header);
    for (const std::string& part : inputs) add_part(all, part);
    all.commit();
    return all;
  };
  if (out.empty()) return merge_into("");
  const os::Replacement replacement(out);
  try {
    merge_into(replacement.draft());  // Closing it moves the log into the file.
  } catch (const StoreWriteError& e) {
    std::string message = e.what();
    if (message.starts_with(replacement.draft()))
      message.replace(0, replacement.draft().size(), out);
    throw StoreWriteError(message);
  }
  if (std::filesystem::exists(replacement.draft() + "-wal", none) || !replacement.commit())
    throw StoreWriteError(out + ": write failed");
  return open_part(out);
}

}  // namespace seedbed
