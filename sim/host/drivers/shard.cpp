#include "sim/host/drivers/shard.h"

#include <fmt/format.h>

#include <charconv>
#include <cstdlib>
#include <optional>
#include <string_view>

#include "sim/host/errors.h"

namespace seedbed::host {

namespace {

std::optional<std::uint64_t> number(std::string_view text) {
  std::uint64_t n = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), n);
  if (text.empty() || error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return n;
}

/// A variable of the environment, which is a number if it is there.
std::optional<std::uint64_t> variable(const char* name) {
  const char* text = std::getenv(name);
  if (text == nullptr || *text == '\0') return std::nullopt;
  const auto n = number(text);
  if (!n) throw BadInput(fmt::format("{}: expected a number, got '{}'", name, text));
  return n;
}

Shard checked(std::uint64_t index, std::uint64_t count, std::string_view from) {
  if (index < 1 || index > count) {
    throw BadInput(fmt::format("{}: shard {} of {} is out of range; shards are numbered from 1",
                               from, index, count));
  }
  return {index, count};
}

/// With --shards a task's number is its shard, whichever others were submitted with it. Without,
/// the array says how many there are: it may begin anywhere and go in steps, but a list or a single
/// task may be what is left of a larger one.
std::optional<ShardChoice> slurm_shard(std::uint64_t shards) {
  constexpr const char* kTask = "SLURM_ARRAY_TASK_ID";
  const auto task = variable(kTask);
  if (!task) return std::nullopt;
  if (shards != 0) {
    if (*task > shards) {
      throw BadInput(
          fmt::format("{} is {}, but the shard count is {}: number the tasks from 1 to {}, or give "
                      "each task its shard, such as --shard 1/{}",
                      kTask, *task, shards, shards, shards));
    }
    return ShardChoice{{*task == 0 ? shards : *task, shards}, kTask};  // 0-7 are eight, too
  }
  const std::uint64_t count = variable("SLURM_ARRAY_TASK_COUNT").value_or(1);
  const std::uint64_t first = variable("SLURM_ARRAY_TASK_MIN").value_or(1);
  const std::uint64_t step = variable("SLURM_ARRAY_TASK_STEP").value_or(1);
  const bool in_step = step > 0 && *task >= first && (*task - first) % step == 0;
  const std::uint64_t last = variable("SLURM_ARRAY_TASK_MAX").value_or(first + (count - 1) * step);
  if (count < 2 || !in_step || last != first + (count - 1) * step) {
    throw BadInput(fmt::format(
        "{} is {}, but the shard count cannot be inferred from this job array: pass --shards N "
        "with the size of the whole array, or --shard I/N (1/1 runs all seeds)",
        kTask, *task));
  }
  return ShardChoice{checked((*task - first) / step + 1, count, kTask), kTask};
}

std::optional<ShardChoice> kubernetes_shard(std::uint64_t shards) {
  constexpr const char* kIndex = "JOB_COMPLETION_INDEX";
  const auto index = variable(kIndex);  // from 0
  if (!index) return std::nullopt;
  if (shards == 0) {
    throw BadInput(
        fmt::format("{} gives the shard index but not the shard count: pass --shards N with the "
                    "job's `completions`, or --shard 1/1 to run all seeds",
                    kIndex));
  }
  return ShardChoice{checked(*index + 1, shards, kIndex), kIndex};
}

}  // namespace

ShardChoice shard_of(const std::string& text, std::uint64_t shards) {
  if (!text.empty() && text != "auto") {
    const std::size_t slash = text.find('/');
    const auto index = number(std::string_view(text).substr(0, slash));
    const auto count = slash == std::string::npos
                           ? (shards != 0 ? std::optional(shards) : std::nullopt)
                           : number(std::string_view(text).substr(slash + 1));
    if (!index || !count) {
      throw BadInput(fmt::format("--shard: expected I/N (such as 2/8) or auto, got '{}'", text));
    }
    return {checked(*index, *count, "--shard"), ""};
  }
  if (const auto slurm = slurm_shard(shards)) return *slurm;
  if (const auto kubernetes = kubernetes_shard(shards)) return *kubernetes;
  if (text.empty() && shards == 0) return {};
  throw BadInput(
      "--shard: cannot determine the shard: neither SLURM_ARRAY_TASK_ID nor JOB_COMPLETION_INDEX "
      "is set");
}

}  // namespace seedbed::host
