#include "sim/scenario/keys/exhaust_form.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/decisions_form.h"

namespace seedbed {

namespace {

constexpr Choice<std::uint8_t> kNoBound[] = {{"any", ExhaustBounds::kAny, "no limit"}};
constexpr IntegerForm kBoundNumber{0, 100};

struct BoundForm {
  void read(const Cursor& at, std::uint8_t& out) const {
    const auto text = at.scalar("a number or `any`");
    if (!text) return;
    if (*text == kNoBound[0].name) return void(out = ExhaustBounds::kAny);
    if (text->find_first_of("0123456789") != text->npos) return kBoundNumber.read(at, out);
    at.error("expected a number or `any`, got " + in_quotes(*text));
  }
  Shape shape() const {
    return Shape::either({kBoundNumber.shape(), ChoiceForm<std::uint8_t>{kNoBound}.shape()});
  }
};

struct ScheduleStepDraft {
  std::optional<std::string> deliver, duplicate, lose, fire, call;
  std::optional<std::vector<NodeId>> on;
  bool waits = false;
  std::optional<NodeId> sync, crash, from, to, node;
  std::optional<std::uint32_t> nth, kept;
};

struct ScheduleStepForm {
  const Who* who;

  static std::vector<std::string_view> actions() {
    return {"deliver", "duplicate", "lose", "fire", "sync", "crash", "call"};
  }

  template <class F>
  void keys(F& f, ScheduleStepDraft& d) const {
    const TextForm text{true};
    const SingleNodeForm node{who};
    f("deliver", d.deliver, "message to deliver: its name, or its text as a trace prints it", text);
    f("duplicate", d.duplicate, "message to deliver a copy of; it stays in flight", text);
    f("lose", d.lose, "message to drop", text);
    f("fire", d.fire, "timer to fire: its name, or its text as a trace prints it", text);
    f("sync", d.sync, "node whose disk completes its sync", node);
    f("crash", d.crash, "server that crashes and restarts at once", node);
    f("call", d.call, "name of the administrative action to call", text);
    f("on", d.on, "servers with which the action is called",
      ListForm<SingleNodeForm>{"a list of servers", node, 1});
    f("waits", d.waits,
      "whether the requests that the action injects wait, like timers, until a later step fires "
      "them (default: false)");
    f("from", d.from, "sender of the message", node);
    f("to", d.to, "receiver of the message", node);
    f("node", d.node, "node that has set the timer", node);
    f("nth", d.nth, "zero-based index among the pending messages or timers that match",
      IntegerForm{0, 1'000'000});
    f("kept", d.kept,
      "number of the writes being synced that reach the disk before the crash (default: 0)",
      IntegerForm{0, 1'000'000});
  }

  void read(const Cursor& at, ScheduleStep& out) const {
    if (!at.expect_map("a step, such as { deliver: Ping, from: n1, to: n2 }")) return;
    ScheduleStepDraft d;
    Reader reader(at);
    keys(reader, d);
    reader.finish();
    if (!at.errors().clean(at.path()) || !expect_one_key(at, "step", actions())) return;
    const bool is_message = d.deliver || d.duplicate || d.lose;
    const auto expect = [&](std::string_view key, bool given, bool needed, std::string_view about) {
      if (needed && !given) at.missing(key, about);
      if (given && !needed) at.nearest(key).key_error(fmt::format("this step has no {}", about));
    };
    expect("from", d.from.has_value(), is_message, "sender");
    expect("to", d.to.has_value(), is_message, "receiver");
    expect("node", d.node.has_value(), d.fire.has_value(), "node with a timer");
    expect("on", d.on.has_value(), d.call.has_value(), "servers of an action");
    if (d.waits) expect("waits", true, d.call.has_value(), "requests of an action");
    if (d.nth) expect("nth", true, is_message || d.fire || d.sync, "message or timer to select");
    if (d.kept) expect("kept", true, d.crash.has_value(), "crash");
    if (d.crash && who->certain && d.crash->value > who->nodes) {
      at.nearest("crash").error(fmt::format("expected a server from n1 to n{}", who->nodes));
    }
    using Action = Stepper::Action;
    const NodeId to = d.to.value_or(kNobody);
    if (d.deliver) out = {Action::kDeliver, to, {}, *d.deliver};
    if (d.duplicate) out = {Action::kDuplicate, to, {}, *d.duplicate};
    if (d.lose) out = {Action::kLose, to, {}, *d.lose};
    if (d.fire) out = {Action::kFire, d.node.value_or(kNobody), {}, *d.fire};
    if (d.sync) out = {Action::kSync, *d.sync};
    if (d.crash) out = {Action::kCrash, *d.crash};
    if (d.call && d.on) read_call(at, *d.call, *d.on, out);
    out.from = d.from.value_or(kNobody);
    out.nth = d.nth.value_or(0);
    out.kept = d.kept.value_or(0);
    out.waits = d.waits;
  }

  void read_call(const Cursor& at, const std::string& name, const std::vector<NodeId>& on,
                 ScheduleStep& out) const {
    if (!who->certain) return;
    const std::span<const ProtocolAction> known = who->protocol->actions;
    const auto action = std::ranges::find(known, name, &ProtocolAction::name);
    if (action == known.end()) {
      return at.nearest("call").error(
          fmt::format("{} has no action {}", who->protocol->name, in_quotes(name)));
    }
    out = {.action = Stepper::Action::kCall,
           .node = {},
           .what = name,
           .call = static_cast<std::uint32_t>(action - known.begin())};
    for (const NodeId n : on) {
      if (n.value > std::min(who->nodes + who->spares, ServerSet::kMost))
        return at.nearest("on").error("expected servers, and only the first 64 of them");
      out.on.insert(n);
    }
  }

  Shape shape() const {
    ShapeWriter writer;
    ScheduleStepDraft scratch;
    keys(writer, scratch);
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.fields = writer.take();
    const std::vector<std::string_view> names = actions();
    s.exactly_one.emplace_back(names.begin(), names.end());
    return s;
  }
};

}  // namespace

template <class F>
void fields(F& f, ExhaustBounds& bounds) {
  f("timeouts", bounds.timeouts, "number of timers that may fire in one schedule (default: 2)",
    BoundForm{});
  f("crashes", bounds.crashes, "number of crashes, each with an immediate restart (default: 0)",
    BoundForm{});
  f("duplicates", bounds.duplicates, "number of duplicated messages (default: 0)", BoundForm{});
  f("losses", bounds.losses,
    "number of lost messages (default: any, or 0 with `synchronous` and for protocols that assume "
    "a reliable network)",
    BoundForm{});
  f("slow_syncs", bounds.slow_syncs,
    "number of disk syncs that other events may overtake; the rest complete at once (default: 0)",
    BoundForm{});
  f("timers", bounds.timers, "names of the timers that may fire (default: all)",
    ListForm<TextForm>{"a list of timer names", {true}, 1});
  f("actions", bounds.actions,
    "number of calls of the protocol's administrative actions (default: 0)", BoundForm{});
  f("action_names", bounds.action_names, "names of the actions that may be called (default: all)",
    ListForm<TextForm>{"a list of action names", {true}, 1});
  f("synchronous", bounds.synchronous,
    "whether a timer fires only when no message or sync is pending (default: false)");
  f("symmetry", bounds.symmetry,
    "whether to merge states that differ only in the names of servers (default: true)");
  f("partial_order", bounds.partial_order,
    "whether to skip orders of events that cannot change the verdict (default: true)");
}

void ExhaustForm::read(const Cursor& at, ExhaustBounds& out) const {
  MapForm<ExhaustBounds>{"a map of bounds, such as { timeouts: 2, crashes: 1 }"}.read(at, out);
}

Shape ExhaustForm::shape() const { return MapForm<ExhaustBounds>{}.shape(); }

void ScheduleForm::read(const Cursor& at, std::vector<ScheduleStep>& out) const {
  ListForm<ScheduleStepForm>{"a list of steps", {&who}}.read(at, out);
}

Shape ScheduleForm::shape() const {
  return ListForm<ScheduleStepForm>{"a list of steps", {&who}}.shape();
}

void settle_schedule(const Cursor& root, Scenario& scenario) {
  if (!scenario.schedule || !root.errors().none()) return;
  for (const char* key : {"chaos", "decisions", "calm", "network", "clocks", "cpu", "fault_points",
                          "extra_operations"}) {
    if (root.node().find(key) == nullptr) continue;
    root.nearest(key).key_error(
        "cannot be combined with `schedule`, which lists everything that happens");
  }
  set_schedule(scenario, *scenario.schedule);
}

}  // namespace seedbed
