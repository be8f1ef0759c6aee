#include "sim/scenario/keys/property_form.h"

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/formula_text.h"

namespace seedbed {

namespace {

using temporal::Formula;
using temporal::Operator;
using temporal::Property;

struct FormulaForm {
  const PropertyForm& of;

  void read(const Cursor& at, Formula& out) const {
    const auto text = at.scalar("a condition, such as count(role == leader) <= 1");
    if (!text || of.protocol == nullptr) return;
    auto parsed = parse_formula(*text, words_of_properties(*of.protocol, of.groups, of.placement));
    if (!parsed.value) return at.error(std::move(parsed.error));
    out = std::move(*parsed.value);
  }
  Shape shape() const {
    Shape s;
    s.kind = Shape::Kind::kText;
    s.noun = "a condition";
    s.example = "count(role == leader) <= 1";
    return s;
  }
};

/// `eventually:` and `leads_to:`.
struct WindowForm {
  const PropertyForm& of;
  bool leads;

  template <class F>
  void keys(F& f, Property& out) const {
    if (leads) {
      f("from", out.from, "trigger condition", FormulaForm{of}, Need::kRequired);
    }
    f("to", out.what, "condition that must hold by the deadline", FormulaForm{of}, Need::kRequired);
    f("within", out.within,
      leads ? "deadline, measured from the trigger"
            : "deadline, measured from the start of the run",
      DurationForm{}, Need::kRequired);
  }
  void read(const Cursor& at, Property& out) const {
    if (!at.expect_map(leads ? "a map, such as { from: fault crash, to: any(role == leader), "
                               "within: 3s }"
                             : "a map, such as { to: any(role == leader), within: 3s }")) {
      return;
    }
    Reader reader(at);
    keys(reader, out);
    reader.finish();
  }
  Shape shape() const {
    Property scratch;
    ShapeWriter writer;
    keys(writer, scratch);
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.fields = writer.take();
    return s;
  }
};

constexpr std::string_view kOperators[] = {"always", "sometimes", "eventually", "leads_to"};

template <class F>
void property_keys(F& f, Property& p, const PropertyForm& of) {
  f("name", p.name, "name of the property, for use in `expect`",
    NameForm{"-_", true, false, "a property name"}, Need::kRequired);
  f("always", p.what, "condition that must hold after every event", FormulaForm{of});
  f("sometimes", p.what, "condition that must hold after at least one event", FormulaForm{of});
  f("eventually", p, "condition that must hold within a given time from the start of the run",
    WindowForm{of, false});
  f("leads_to", p,
    "condition that must hold within a given time whenever a trigger condition holds",
    WindowForm{of, true});
}

}  // namespace

void PropertyForm::read(const Cursor& at, Property& out) const {
  if (!at.expect_map("a property")) return;
  Reader reader(at);
  property_keys(reader, out, *this);
  reader.finish();
  if (!at.errors().clean(at.path())) return;
  if (!expect_one_key(at, "operators", {std::begin(kOperators), std::end(kOperators)})) return;
  for (std::size_t i = 0; i < std::size(kOperators); ++i) {
    if (at.node().find(kOperators[i]) != nullptr) out.is = static_cast<Operator>(i);
  }
}

Shape PropertyForm::shape() const {
  Property scratch;
  ShapeWriter writer;
  property_keys(writer, scratch, *this);
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.fields = writer.take();
  s.exactly_one.push_back({std::begin(kOperators), std::end(kOperators)});
  return s;
}

}  // namespace seedbed
