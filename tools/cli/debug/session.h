// The state of `seedbed debug`: a recorded run, and the moment of it that the user is at.
//
// Nothing changes the recording. A command that looks at a machine uses a copy of the run,
// and discards it. The turns of real programs come from a cache, so a replay runs only the programs
// that the command touches.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/host/scenario_source.h"
#include "sim/programs/tracer/turn_cache.h"
#include "tools/cli/debug/recording.h"

namespace seedbed::cli {

class Session {
 public:
  /// Returns the user's next line, or nothing at the end of the input.
  using Input = std::function<std::optional<std::string>(const std::string& prompt)>;

  Session(const host::ScenarioOptions& options, Input input);

  const Recording& recording() const { return versions_.back(); }
  Moment moment() const { return moment_; }
  /// It lies between this moment's event and the next one.
  Time now() const { return now_; }

  /// Replays to the moment, and lets the time pass until `at`, which is not after the next event.
  /// Throws NotDeterministic if the digest there is not the recorded one.
  void move_to(Moment moment, Time at = {});
  void move_to(Time at) { move_to(recording().moment_at(at), at); }
  /// The same, but the replay waits until a command needs it.
  void return_to(Moment moment);
  /// Returns the run at the present moment, which the caller must not change.
  const Run& present();
  /// Returns a copy for a caller that does, so that the next move goes on from the original. If a
  /// machine cannot be copied, it returns the original, and the next move starts again.
  std::unique_ptr<Run> copy_present();

  /// Records another version of the scenario, and moves to the same time in it.
  void change_to(Reproduction source);
  /// Returns to the previous version, or throws BadInput.
  void undo();
  /// The options that reproduce the present version, if there are any.
  std::optional<host::ScenarioOptions> options() const;
  void note_saved(const std::string& file) { files_.back() = file; }

  /// Throws BadInput if no node has this name.
  NodeId node(std::string_view name) const;
  std::string name(NodeId node) const { return recording().scenario->node_names()(node); }

  Input input;
  StatusLine status;
  bool has_failed_command = false;  // A command on a node has not exited with 0.

 private:
  host::ScenarioOptions options_;
  tracer::TurnCache turns_;
  std::vector<Recording> versions_;
  std::vector<std::string> files_ = {""};  // Where each version was saved.
  Moment moment_ = 0;
  Time now_;
  std::unique_ptr<Run> run_;  // It is at `moment_`, unless it is null.
};

}  // namespace seedbed::cli
