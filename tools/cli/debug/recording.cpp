#include "tools/cli/debug/recording.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/host/limits.h"
#include "sim/programs/nodes/host.h"
#include "sim/programs/tracer/core_file.h"
#include "sim/run/runtime.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/trace/span_trace.h"
#include "tools/cli/text/node_logs.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/timeline.h"
#include "tools/cli/text/verdict_text.h"

namespace seedbed::cli {

namespace {

std::shared_ptr<Scenario> scenario_to_record(const Reproduction& source) {
  ReadResult read = read_scenario(source.file, to_document(source.root), {});
  if (!read.scenario) throw BadInput(read.errors.front().message);
  read.scenario->world.seed = source.seed;
  return std::make_shared<Scenario>(std::move(*read.scenario));
}

/// A model runs in the debugger's process. A trial in another one finds the event in which it would
/// crash or hang, so that the run can stop before that.
void stop_before_breakdown(const std::shared_ptr<Scenario>& scenario, const WorkerLimits& limits) {
  Workplace place;
  const Outcome trial = run_apart(limits, place, [&] {
    try {
      place.begin(scenario).to_end();
    } catch (const CannotRun&) {
      return 1;  // The recorded run reports it.
    }
    return 0;
  });
  const Death& death = trial.death;
  if (trial.exit_code) return;
  if (death.event == 0) throw RunAborted(death_text(death));
  scenario->breakdown =
      Breakdown{std::string(name_of(death.ending)), death.shape, death.message, death.event};
}

class Recorder final : public Observer {
 public:
  Recorder(const Run& run, Recording& recording) : run_(run), out_(recording) {}

  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override {
    if (out_.instants.size() == 1 || out_.instants.back().at != now) out_.instants.emplace_back();
    out_.instants.back() = {now, number, digest};
    add_line(number, event, payload);
  }

  void add_line(Moment moment, const Event& event, const PayloadHeader* payload) {
    if (payload == nullptr) return;
    if (!out_.has_programs()) {
      out_.lines.push_back({moment, event.node, text_of(event, payload, run_.world().names())});
    } else if (payload->type->name == programs::Said::kName) {
      const auto& said = *static_cast<const programs::Said*>(payload->object());
      out_.lines.push_back({moment, event.node, brief_text(said)});
    }
    if (out_.lines.size() > Recording::kMostLines) out_.lines.pop_front();
  }

  /// `moments` has the one before each of the run's fault records.
  void add_faults(const std::vector<Moment>& moments) {
    std::map<std::size_t, std::uint32_t> firings;
    for (std::size_t i = 0; i < moments.size(); ++i) {
      const FaultRecord& fault = run_.chaos().records()[i];
      const std::uint32_t firing = ++firings[fault.entry];
      if (fault.on.empty()) continue;
      std::string text =
          fmt::format("{} {}", fault.name, join_names(fault.on, run_.world().names()));
      if (!fault.detail.empty()) text += fmt::format(" ({})", fault.detail);
      if (fault.until) text += " for " + brief(*fault.until - fault.at);
      out_.faults.push_back({moments[i], text, fault.entry, firing});
      out_.lines.push_back(
          {moments[i] + 1, kNobody, fmt::format("fault {}: {}", out_.faults.size(), text)});
    }
  }

  /// A request appears at the node that receives it, or at its sender if it is never answered.
  void add_requests() {
    detail::runtime_of(run_.scenario()).trace_requests(run_, [this](const Trace& trace) {
      const Span &call = trace.spans.front(), &last = trace.spans.back();
      const std::string text =
          &call == &last
              ? fmt::format("request without a reply: {}", call.content)
              : fmt::format("request from {}: {}", run_.world().names()(call.node), call.content);
      out_.lines.push_back({out_.moment_at(last.start), last.node, text});
    });
  }

 private:
  const Run& run_;
  Recording& out_;
};

}  // namespace

const Recording::Instant& Recording::instant_of(Moment moment) const {
  return *std::ranges::lower_bound(instants, std::min(moment, end()), {}, &Instant::moment);
}

Moment Recording::moment_at(Time at) const {
  return std::prev(std::ranges::upper_bound(instants, std::max(at, Time{}), {}, &Instant::at))
      ->moment;
}

std::size_t Recording::lines_until(Moment moment) const {
  const auto next = std::ranges::upper_bound(lines, moment, {}, &Line::moment);
  return static_cast<std::size_t>(next - lines.begin());
}

Recording record(Reproduction source, const WorkerLimits& limits, StatusLine& status) {
  const std::shared_ptr<Scenario> scenario = scenario_to_record(source);
  if (!scenario->protocol->real_programs) stop_before_breakdown(scenario, limits);
  Run run(scenario);
  const World& world = run.world();
  Recording recording{std::move(source), scenario, world.nodes()};
  Recorder recorder(run, recording);
  run.observers().add(recorder);
  std::vector<Moment> before_faults;
  {
    const tracer::CrashWatch watch([&](const tracer::CrashWatch::Crash& crash) {
      recording.crashes.push_back({world.events(), crash.node, crash.process, crash.signal});
    });
    while (!run.over()) {
      status.show("running", double(world.now().count()) / double(scenario->end().count()));
      const Moment before = world.events();
      run.step();
      before_faults.resize(run.chaos().records().size(), before);
    }
  }
  run.observers().remove(recorder);
  if (recording.has_programs()) {
    peek_at_due_events(world, [&](const Event& event, const PayloadHeader* payload) {
      recorder.add_line(world.events(), event, payload);
    });
  }
  recorder.add_faults(before_faults);
  recorder.add_requests();
  for (const Recording::Crash& crash : recording.crashes) {
    recording.lines.push_back({crash.moment, kNobody,
                               fmt::format("process {} on {} {}", crash.process, crash.node,
                                           nodes::death_by(crash.signal))});
  }
  std::ranges::stable_sort(recording.lines, {}, &Recording::Line::moment);
  const Result result = judge(run);
  recording.verdict = render_summary(run, result);
  recording.violation = result.first_violation;
  status.clear();
  return recording;
}

}  // namespace seedbed::cli
