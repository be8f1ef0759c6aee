#include "sim/programs/program_runtime.h"

#include "sim/base/os/scratch.h"
#include "sim/base/text.h"
#include "sim/explore/swarm_draws.h"
#include "sim/programs/containment.h"
#include "sim/programs/masked_result.h"
#include "sim/programs/nodes/replay_warning.h"
#include "sim/programs/program_auditor.h"
#include "sim/programs/servers/compose/project_env.h"
#include "sim/programs/tracer/turn_cache.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/workload/workload.h"

namespace seedbed::programs {

/// As in Maelstrom, clients wait for 5 s, and the final reads come 10 s after the end, because some
/// programs gossip only every 5 s.
void ProgramKeys::choose_defaults(const Cursor& root, Scenario& s) {
  if (root.node().find("settle") == nullptr) s.settle = 20_s;
  // Losing all unsynced data shows a missing sync best, so most crashes do that.
  if (const YamlNode* disk = root.node().find("disk"); !disk || !disk->find("torn"))
    s.world.disk.torn = Probability::percent(33);
  if (!s.workload) return;
  const Cursor workload = root.nearest("workload");
  if (workload.node().find("timeout") == nullptr) s.workload->timeout = 5_s;
  for (const std::string_view key : {"retry", "backoff", "retry_budget"}) {
    if (workload.node().find(key) == nullptr) continue;
    workload.nearest(key).key_error(
        "has no effect, because requests to external programs are never retried");
  }
}

void ProgramKeys::resolve(YamlNode&, ReadContext& context) const {
  compose::read_project_env(context.project);
}

void ProgramKeys::settle(const Cursor& root, Draft& draft) const {
  Scenario& s = draft.scenario;
  choose_defaults(root, s);
  if (!s.workload || s.workload->kind->name != "bank") return;
  root.nearest("workload")
      .nearest("kind")
      .error("external programs do not support transfers; use `txn` for reads, writes and appends");
}

void ProgramKeys::check_adversary(const Cursor& key) const {
  key.key_error("applies only to models and plugins, not to real programs");
}

void ProgramKeys::check_group(const Cursor& entry, const NodeGroup& group) const {
  if (group.change != detail::ServerVersion{})
    entry.error("`variant`, `mutant` and `with` of a group apply only to models");
}

void ProgramKeys::check_clients(const Cursor& keys, const WorkloadConfig& workload) const {
  if (!workload.value_size) return;
  keys.nearest("value_size")
      .key_error("applies only to models, because a real program's adapter makes its values");
}

void ProgramKeys::add_words(PropertyWords& words) const { words.has_logs = true; }

/// Its state is elsewhere, so it cannot be booted here.
void ProgramKeys::list_fields(const Scenario& scenario, std::size_t, FieldSink& sink) const {
  scenario.protocol->make(scenario.parameters)->fields(sink);
}

/// A model writes a few bytes where a real program writes whole pages.
std::string_view ProgramSearch::swarm_values(const Scenario&, std::string_view path,
                                             std::string_view usual) const {
  if (path == "disk.torn") return " | | 100%";
  return path == "disk.bandwidth" ? " | 100Mbps | 1Gbps" : usual;
}

/// A program may not support every shape of request, so a key that the scenario has changed stays.
std::optional<detail::RuntimeSearch::Values> ProgramSearch::workload_values(
    const WorkloadConfig& workload, const SwarmDraws& draws) const {
  const WorkloadConfig usual;
  Values keys;
  const auto vary = [&](std::string_view key, bool is_usual, std::string values) {
    if (is_usual) keys.emplace_back(key, std::move(values));
  };
  // Transactions conflict more if they follow each other closely.
  if (workload.kind->service == kTxnWorkload.service) {
    vary("think_time", !workload.rate_millihertz && workload.think >= 10_ms,
         " | " + to_text(workload.think / 5));
  }
  if (workload.kind == &kBankWorkload) {
    vary("reads", workload.bank.reads == usual.bank.reads, " | 5% | 50%");
  }
  if (workload.kind != &kTxnWorkload) return keys;
  vary("max_length", workload.txn.most == usual.txn.most, " | | 2 | 8");
  vary("reads", workload.txn.reads == usual.txn.reads, " | 30% | 70%");
  if (workload.maelstrom.is_used) return keys;
  vary("keys", workload.keys == usual.keys, " | 2 | 8");
  // The first write of a key is an insert, which takes other paths than an update.
  const bool has_fresh_keys =
      workload.txn.key_life == usual.txn.key_life && draws.happens("fresh keys", 60);
  vary("key_lifetime", has_fresh_keys, "4 | 8 | 16");
  vary("shared_lifetime", has_fresh_keys, "true");
  return keys;
}

SwarmProfile ProgramSearch::profile(std::uint64_t drawn) const {
  if (drawn < 4 || drawn >= 80) return detail::RuntimeSearch::profile(drawn);
  if (drawn < 20) return SwarmProfile::kLight;
  return drawn < 42 ? SwarmProfile::kChurn : SwarmProfile::kAimed;
}

const detail::RuntimeSearch* ProgramRuntime::search() const {
  static const ProgramSearch kSearch;
  return &kSearch;
}

std::span<const verdict::Rule> ProgramRuntime::rules() const { return verdict::program_rules(); }

std::unique_ptr<detail::Phases> ProgramRuntime::make_phases() const {
  return std::make_unique<ProgramAuditor>();
}

std::shared_ptr<void> ProgramRuntime::remember_runs() const {
  return std::make_shared<tracer::TurnCache>();
}

void ProgramRuntime::clean_up_after_process() const { os::remove_abandoned_folders(); }

bool ProgramRuntime::promises(const Scenario& scenario, std::string_view check) const {
  return judges_clients_by(scenario, check);
}

bool ProgramRuntime::postpones_recovery(const Scenario&, const verdict::Disturbance& fault) const {
  return fault.counts();
}

/// The recovery time is a parameter that the user sets, and not one that the protocol derives.
void ProgramRuntime::complete_promise(const Run&, verdict::Promise& promise) const {
  promise.derives_recovery_time = false;
  promise.has_transport = true;
}

void ProgramRuntime::add_remark(const Violation& note, Result& result) const {
  result.notes.push_back(note.message);
  result.warnings.emplace_back(note.shape, note.message);
}

void ProgramRuntime::mask_result(Result& result) const { mask_secrets(result); }

void ProgramRuntime::add_checks(const Run& run, const std::vector<Operation>&,
                                std::vector<CheckOutcome>& outcomes) const {
  if (const auto containment = check_containment(run)) outcomes.emplace_back(*containment);
}

void ProgramRuntime::add_results(const Run& run, Result& result) const {
  const World& world = run.world();
  const auto* const program = dynamic_cast<const ObservedProgram*>(&world.prototype(NodeId{1}));
  if (program == nullptr) return;
  std::string warning = nodes::replay_warning(program->observations_in(world));
  if (!warning.empty()) result.warnings.emplace_back(nodes::kReplayWarning, std::move(warning));
}

}  // namespace seedbed::programs
