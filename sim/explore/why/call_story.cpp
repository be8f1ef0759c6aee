#include "sim/explore/why/call_story.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "sim/protocol/design/sequential_process.h"
#include "sim/protocol/design/service_process.h"

namespace seedbed::detail {

namespace {

std::optional<std::uint64_t> number_in(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number)
                                                                  : std::nullopt;
}

std::optional<OperationId> id_of(const Operation* op) {
  return op != nullptr ? std::optional(op->id) : std::nullopt;
}

class CallTeller {
 public:
  CallTeller(const Record& record, const Focus& focus) : record_(record), focus_(focus) {
    for (std::size_t h = 0; h < record.handlers().size(); ++h) add_steps(h);
    weigh_reversals();
  }

  /// Takes the heaviest steps. One that is like a step already taken counts for less.
  std::vector<StoryLine> tell(const Mattered& mattered, std::size_t most) {
    add_faults(mattered);
    std::map<std::string, int> told;
    const auto worth = [&](const Step& step) {
      return step.line.weight * 2 / (2 + told[step.kind]);
    };
    std::ranges::reverse(steps_);  // Of equal steps, the latest wins.
    std::vector<StoryLine> story;
    while (story.size() < most && !steps_.empty()) {
      const auto best = std::ranges::max_element(steps_, {}, worth);
      if (worth(*best) <= kUnrelated / 2) break;
      story.push_back(std::move(best->line));
      ++told[best->kind];
      steps_.erase(best);
    }
    std::ranges::reverse(story);
    std::ranges::stable_sort(story, {}, &StoryLine::event);
    return story;
  }

 private:
  static constexpr int kEnd = 10'000, kReversal = 1'000, kClient = 300, kFault = 200;
  static constexpr int kOfSubject = 120, kOfOperation = 80, kUnrelated = 10;

  struct Step {
    StoryLine line;
    std::string kind;
    const CallNote* served = nullptr;
    bool is_related = true;
  };

  /// Returns the operation among the subjects for which the handler works, and passes it on to the
  /// tasks that the handler starts.
  const Operation* follow_tasks(std::size_t h) {
    const Record::Handler& handler = record_.handlers()[h];
    const bool is_request = handler.cause != Record::kNone &&
                            !record_.is_server(record_.handlers()[handler.cause].node);
    const Operation* op = is_request ? focus_.operation_of(h) : nullptr;
    for (const CallNote& note : record_.effects(h).notes) {
      if (note.kind == CallNote::Kind::kWorksFor) op = operation_of(note.task);
      if (note.kind == CallNote::Kind::kWaits && op != nullptr) operations_[note.task] = op;
    }
    return is_request ? op : nullptr;
  }
  const Operation* operation_of(const TaskId& task) const {
    const auto found = operations_.find(task);
    return found == operations_.end() ? nullptr : found->second;
  }

  void add_steps(std::size_t h) {
    const std::uint64_t event = record_.handlers()[h].event;
    const std::size_t before = steps_.size();
    const Operation* const requested = follow_tasks(h);
    const auto& notes = record_.effects(h).notes;
    const bool starts = std::ranges::count(notes, CallNote::Kind::kWaits, &CallNote::kind) > 0;
    const bool ends = std::ranges::count(focus_.operations(), event, &Operation::returned_in) > 0;
    if ((requested != nullptr && starts) || ends) add_handler(h, kClient);
    if (is_boot(h) && !changes_of(h).empty()) add_handler(h, kOfOperation, "restart");
    for (const CallNote& note : notes) {
      if (note.kind == CallNote::Kind::kServes || note.kind == CallNote::Kind::kGivesUp)
        add_call(h, note);
    }
    if (h != focus_.end()) return;
    if (steps_.size() == before) add_handler(h, kEnd);
    steps_.back().line.weight = kEnd;
    steps_.back().line.reason = StoryLine::Reason::kEnd;
  }

  bool is_boot(std::size_t h) const { return record_.handlers()[h].kind == "boot"; }

  void add_handler(std::size_t h, int weight, const std::string& kind = "") {
    StoryLine line = line_of_handler(record_, h);
    line.changes = changes_of(h);
    line.weight = weight;
    steps_.push_back({std::move(line), kind.empty() ? fmt::format("#{}", h) : kind});
  }

  void add_call(std::size_t h, const CallNote& note) {
    const Record::Handler& handler = record_.handlers()[h];
    const bool is_served = note.kind == CallNote::Kind::kServes;
    const Operation* const op = operation_of(note.task);
    const std::string text = record_.scenario().node_names().rewritten_content(
        is_served ? note.text + " -> " + note.result : note.text);
    const std::size_t blank = text.find(' ');
    const std::string name = text.substr(0, blank);
    const bool is_alarm =
        note.task.component == Address{handler.node, record_.effects(h).component} &&
        note.task.boot == 0;
    StoryLine line{.event = handler.event, .at = handler.at, .node = handler.node};
    line.what = fmt::format("{}: {}{}", note.component, name,
                            !is_served ? " times out"
                            : is_alarm ? ""
                                       : " from " + record_.name(note.task.component.node));
    line.content = text.substr(blank + 1);
    if (const std::size_t arrow = text.rfind(" -> "); is_served && arrow != text.npos) {
      constexpr std::size_t kLongestKept = 32;
      if (text.size() - arrow <= kLongestKept) line.received_field = text.substr(arrow + 1);
    }
    if (note.task.boot != 0) note_earlier_fate(note, line);
    if (op != nullptr) line.what += " for " + record_.name(op->client);
    // A batch of a replicated service has one set of changes for all its calls.
    const auto& notes = record_.effects(h).notes;
    if (is_served && std::ranges::count(notes, note.kind, &CallNote::kind) == 1)
      line.changes = changes_of(h);
    const bool is_about = focus_.mentions(text);
    line.weight = is_about && (op != nullptr || focus_.operations().empty()) ? kOfSubject
                  : op != nullptr                                            ? kOfOperation
                  : is_about                                                 ? kOfOperation / 3
                                                                             : kUnrelated;
    // Calls that differ only in their numbers are alike.
    std::string kind = text;
    std::erase_if(kind, [](char c) { return c >= '0' && c <= '9'; });
    kind += fmt::format(" {} {} {}", op ? op->id + 1 : 0, is_about, line.notes.size());
    steps_.push_back(
        {std::move(line), kind, is_served ? &note : nullptr, op != nullptr || is_about});
  }

  /// Says if the caller has already given up on a call that is served.
  void note_earlier_fate(const CallNote& note, StoryLine& line) {
    if (note.kind == CallNote::Kind::kGivesUp) {
      abandoned_[{note.task, note.text}] = line.event;
      return;
    }
    const auto found =
        abandoned_.find({note.task, fmt::format("{} at {}", note.text, note.component)});
    if (found != abandoned_.end())
      line.notes.push_back(fmt::format("after its caller's timeout at #{}", found->second));
  }

  /// Those of the handler's own component, without its name and its list of waits. A boot is that
  /// of all components.
  std::vector<Change> changes_of(std::size_t h) const {
    if (!record_.is_server(record_.handlers()[h].node)) return {};
    const std::string prefix =
        is_boot(h) ? "" : (*record_.scenario().placement)[record_.effects(h).component].name + '.';
    std::vector<Change> own;
    for (Change change : record_.effects(h).changes) {
      if (!change.field.starts_with(prefix) || change.field.contains(".waiting")) continue;
      change.field.erase(0, prefix.size());
      own.push_back(std::move(change));
    }
    return own;
  }

  /// Finds a call whose numeric results otherwise rise, and which returned less to a subject than
  /// it had returned before.
  void weigh_reversals() {
    struct Series {
      std::uint64_t last = 0, highest = 0;
      Step* highest_step = nullptr;
      int rises = 0, falls = 0;
    };
    std::map<std::pair<std::string_view, std::string_view>, Series> all;
    std::set<std::optional<OperationId>> told;
    for (Step& step : steps_) {
      const auto result = step.served ? number_in(step.served->result) : std::nullopt;
      if (!result) continue;
      Series& series = all[{step.served->component, step.served->text}];
      ++(*result > std::exchange(series.last, *result) ? series.rises : series.falls);
      if (series.highest_step == nullptr || *result >= series.highest) {
        series.highest = *result;
        series.highest_step = &step;
      } else if (step.is_related && series.rises > series.falls &&
                 told.insert(id_of(operation_of(step.served->task))).second) {
        step.line.notes.push_back(fmt::format("goes backwards: #{} returned {}",
                                              series.highest_step->line.event, series.highest));
        for (Step* end : {&step, series.highest_step}) {
          end->line.weight = std::max(end->line.weight, kReversal);
          end->kind = fmt::format("#{}", end->line.event);
        }
      }
    }
  }

  void add_faults(const Mattered& mattered) {
    for (std::size_t f = 0; f < mattered.faults.size(); ++f) {
      if (!mattered.faults[f]) continue;
      StoryLine line = line_of_fault(record_, f);
      if (mattered.tested) line.reason = StoryLine::Reason::kNeeded;
      line.weight = kFault;
      steps_.push_back({std::move(line), "fault"});
    }
  }

  const Record& record_;
  const Focus& focus_;
  std::map<TaskId, const Operation*> operations_;  // The tasks that work for the subjects.
  std::map<std::pair<TaskId, std::string>, std::uint64_t> abandoned_;  // The events of timeouts.
  std::vector<Step> steps_;
};

}  // namespace

bool is_about_calls(const Record& record, const Focus& focus) {
  if (!record.scenario().placement) return false;
  for (const MakeWatch make : record.scenario().protocol->watches) {
    const std::unique_ptr<WatchBase> watch = make();
    const ProcessType* const type = &watch->type();
    if (type == &ServiceProcess::kType || type == &SequentialProcess::kType) continue;
    if (watch->has(focus.violation().check)) return false;
  }
  // Without tasks, the calls are only a part of the story, and messages are the rest.
  const auto is_of_task = [](const CallNote& note) { return note.kind != CallNote::Kind::kServes; };
  for (std::size_t h = 0; h < record.handlers().size(); ++h) {
    if (std::ranges::any_of(record.effects(h).notes, is_of_task)) return true;
  }
  return false;
}

std::vector<StoryLine> tell_calls(const Record& record, const Focus& focus,
                                  const Mattered& mattered, std::size_t most) {
  return CallTeller(record, focus).tell(mattered, most);
}

}  // namespace seedbed::detail
