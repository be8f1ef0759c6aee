// The steps of an experiment, and the one place where they become text:
//
//   [{ after: "reaches \"sync /data/wal\"", crash: it, for: 10ms }, audit, { crash: it }]
//
// Each is an entry of `chaos` without `id` and `episode`, or the word that ends an episode. The
// first one may also have the key `like`, which names the seed whose settings the run is to have.
// Its `audits: brief` sets `with.brief_audits`.
// The step `{ slow_start: SERVICE }` stands for `with.slow_start` and some load after that boot.
// Likewise, a step with `during: warmup` stands for a fault in the boot and some load after it.
// One with `during: operation` counts as injected only within a change of the members or an
// upgrade.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::servers {

class ExperimentStep {
 public:
  /// The value of a key.
  struct Field {
    Field(std::string_view text);
    Field(const char* text) : Field(std::string_view(text)) {}
    Field(const std::string& text) : Field(std::string_view(text)) {}
    Field(Duration length);
    Field(Range<Duration> lengths);
    Field(Range<std::uint64_t> numbers);
    Field(const std::vector<std::string>& list);
    static Field link(std::string_view from, std::string_view to);

    YamlNode node;
  };

  ExperimentStep(std::string_view fault, Field subject);
  static ExperimentStep audit();

  /// Returns a copy with this key. A new key comes last, or with `led_by`, first.
  ExperimentStep with(std::string_view key, Field value) const;
  ExperimentStep led_by(std::string_view key, Field value) const;
  ExperimentStep without(std::string_view key) const;
  ExperimentStep at(Field delay) const { return led_by("at", std::move(delay)); }

  bool is_audit() const { return !node_.is_map(); }
  bool has(std::string_view key) const { return node_.find(key) != nullptr; }
  std::string text(std::string_view key) const { return has(key) ? node_.find(key)->text : ""; }
  const YamlNode& node() const { return node_; }

  static YamlNode list_of(std::span<const ExperimentStep> steps);
  static std::string text_of(std::span<const ExperimentStep> steps);
  /// Throws CannotRun unless the text is a list of such steps. The scenario checks their keys.
  static std::vector<ExperimentStep> parse(std::string_view text);

 private:
  explicit ExperimentStep(YamlNode node) : node_(std::move(node)) {}

  YamlNode node_;
};

/// Estimates the simulated time that the steps and their audits take.
Duration expected_length(std::span<const ExperimentStep> steps);

inline constexpr std::string_view kLikeKey = "like", kSlowStartKey = "slow_start",
                                  kAuditsKey = "audits", kDuringKey = "during",
                                  kDuringOperation = "operation";
/// The id of the entry of `chaos` that `during: warmup` yields.
inline constexpr std::string_view kFaultOfWarmup = "swarm-warmup";
/// Returns the value of `like`. Throws CannotRun if it is no seed, or if the experiments disagree.
std::optional<std::uint64_t> borrowed_seed(std::span<const std::string> experiments);

}  // namespace seedbed::servers
