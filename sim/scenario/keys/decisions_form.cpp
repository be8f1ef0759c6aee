#include "sim/scenario/keys/decisions_form.h"

#include <limits>

#include "sim/scenario/forms/reader.h"

namespace seedbed {

void SingleNodeForm::read(const Cursor& at, NodeId& out) const {
  Selector selector;
  SelectorForm{who}.read(at, selector);
  if (!at.errors().clean(at.path())) return;
  if (selector.kind != Selector::Kind::kNodes || selector.nodes.size() != 1) {
    return at.error("expected a single node, such as n1 or c1");
  }
  out = selector.nodes.front();
}

Shape SingleNodeForm::shape() const {
  return shape_of(UnitForm{"a node", "n1, n2, ..., c1, ...", "^(n0|[nc][1-9][0-9]*)$", "n1"});
}

namespace {

struct DecisionDraft {
  std::optional<std::string> lose, keep, delay, duplicate;
  Decision decision;
  std::optional<Duration> by;
  Duration sent{};
};

struct DecisionForm {
  const Who* who;

  template <class F>
  void keys(F& f, DecisionDraft& d) const {
    const TextForm name{true};
    f("lose", d.lose, "name of the message to drop", name);
    f("keep", d.keep, "name of the message to deliver regardless of network conditions", name);
    f("delay", d.delay, "name of the message to delay", name);
    f("duplicate", d.duplicate, "name of the message to duplicate", name);
    f("from", d.decision.key.from, "sender of the message", SingleNodeForm{who}, Need::kRequired);
    f("to", d.decision.key.to, "receiver of the message", SingleNodeForm{who}, Need::kRequired);
    f("sent", d.sent, "exact time at which the message is sent", Need::kRequired);
    f("nth", d.decision.key.nth,
      "zero-based index among the messages that the sender sends at that time",
      IntegerForm{0, std::numeric_limits<std::uint32_t>::max()});
    f("by", d.by, "extra delay of the message or of its duplicate");
  }

  void read(const Cursor& at, Decision& out) const {
    if (!at.expect_map("a decision, such as { lose: Reply, from: n1, to: c1, sent: 1.2s }")) return;
    DecisionDraft d;
    Reader reader(at);
    keys(reader, d);
    reader.finish();
    if (!at.errors().clean(at.path())) return;
    if (!expect_one_key(at, "decisions", {"lose", "keep", "delay", "duplicate"})) return;
    if (d.lose && d.by) at.nearest("by").key_error("cannot be combined with `lose`");
    if (d.keep && d.by) at.nearest("by").key_error("cannot be combined with `keep`");
    if (!d.lose && !d.keep && !d.by) at.missing("by", "the extra delay");
    out = d.decision;
    out.kind = d.lose    ? Decision::Kind::kLose
               : d.keep  ? Decision::Kind::kKeep
               : d.delay ? Decision::Kind::kDelay
                         : Decision::Kind::kDuplicate;
    out.message = d.lose ? *d.lose : d.keep ? *d.keep : d.delay ? *d.delay : *d.duplicate;
    out.key.sent = Time{} + d.sent;
    out.by = d.by.value_or(Duration{});
  }

  Shape shape() const {
    ShapeWriter writer;
    DecisionDraft scratch;
    keys(writer, scratch);
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.fields = writer.take();
    s.exactly_one.push_back({"lose", "keep", "delay", "duplicate"});
    return s;
  }
};

}  // namespace

void DecisionsForm::read(const Cursor& at, Decisions& out) const {
  std::vector<Decision> decisions;
  ListForm<DecisionForm>{"a list of decisions", {&who}}.read(at, decisions);
  out = sorted(std::move(decisions));
}

Shape DecisionsForm::shape() const {
  return ListForm<DecisionForm>{"a list of decisions", {&who}}.shape();
}

}  // namespace seedbed
