#include "sim/scenario/keys/fault_form.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "sim/base/text.h"
#include "sim/chaos/common_fields.h"
#include "sim/chaos/rolling_restart.h"
#include "sim/scenario/keys/churn_form.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/latency_form.h"
#include "sim/scenario/keys/runtime_keys.h"
#include "sim/scenario/keys/uneven_forms.h"

namespace seedbed {

namespace {

// The keys of an entry that say when; a fault has none of these names.
constexpr std::string_view kTiming[] = {"at",    "after", "every",  "gap",       "from",
                                        "until", "id",    "one_of", "ends_after", "occurrence",
                                        "episode", "wait", "skip"};

constexpr Choice<bool> kEverything[] = {{"all", true, "every active fault"}};

struct LinkForm {
  const Who* who;
  template <class F>
  void ends(F& f, Link& link) const {
    f("from", link.from, "sending nodes", SelectorForm{who}, Need::kRequired);
    f("to", link.to, "receiving nodes", SelectorForm{who}, Need::kRequired);
  }
  void read(const Cursor& at, Link& out) const {
    if (!at.expect_map("a link, such as { from: leader, to: followers }")) return;
    Reader reader(at);
    ends(reader, out);
    reader.finish();
  }
  Shape shape() const {
    ShapeWriter writer;
    Link scratch;
    ends(writer, scratch);
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.fields = writer.take();
    return s;
  }
};

/// `on:` of the weather.
struct ScopeForm {
  const Who* who;
  void read(const Cursor& at, Scope& out) const {
    if (!at.node().is_map()) return SelectorForm{who}.read(at, out.who);
    LinkForm{who}.read(at, out.link.emplace());
  }
  Shape shape() const { return Shape::either({SelectorForm{who}.shape(), LinkForm{who}.shape()}); }
};

struct RateOfUplinkForm {
  void read(const Cursor& at, Rate& out) const {
    read_unit(at, out.bits, kBandwidthForm, parse_bandwidth);
  }
  Shape shape() const { return shape_of(kBandwidthForm); }
};

}  // namespace

template <class F>
void fields(F& f, HeldBack& held) {
  f("chance", held.chance, "probability that a message is delayed", Need::kRequired);
  f("by", held.by, "extra delay", Need::kRequired);
}

namespace {

/// What a key says that goes wrong: a fault, or what a protocol adds to them.
struct Meaning {
  const FaultInfo* fault = nullptr;
  const ProtocolAction* action = nullptr;
  explicit operator bool() const { return fault != nullptr || action != nullptr; }
  std::string_view name() const { return fault != nullptr ? fault->name : action->name; }
  bool operator==(const Meaning&) const = default;
};

/// Calls `f(protocol, action)` for the actions of `protocol`; where it is not known, for all there
/// are.
void each_action(const Protocol* protocol, auto f) {
  for (const Protocol* p : all_protocols()) {
    if (protocol != nullptr && p != protocol) continue;
    for (const ProtocolAction& action : p->actions) f(*p, action);
  }
}

/// Reads, or describes, a field by its type.
template <class F>
struct FieldVisitor {
  F& f;
  const FaultField& field;
  Fault& fault;
  const Who* who;

  void take(auto& member, const auto& form) const {
    f(field.name, member, field.about, form, field.required ? Need::kRequired : Need::kOptional);
  }
  void operator()(Selector& value) const {
    if (field.least > 1) return take(value, EndsForm{who});
    take(value, SelectorForm{who});
  }
  void operator()(PartitionShape& value) const { take(value, PartitionForm{who}); }
  void operator()(Link& value) const { take(value, LinkForm{who}); }
  void operator()(Scope& value) const { take(value, ScopeForm{who}); }
  void operator()(Rate& value) const { take(value, RateOfUplinkForm{}); }
  void operator()(Probability& value) const { take(value, PercentForm{}); }
  void operator()(HeldBack& value) const {
    take(value, MapForm<HeldBack>{"a map, such as { chance: 1%, by: 10ms }"});
  }
  void operator()(Range<Duration>& value) const {
    take(value, RangeForm{Duration(field.least), std::min(Duration(field.most), kLongest)});
  }
  void operator()(std::optional<Range<Duration>>& value) const {
    take(value, DrawnForm{{}, &fault.lasts_law});
  }
  void operator()(std::uint64_t& value) const {
    take(value, IntegerForm{field.least, field.most});
  }
  void operator()(Factor& value) const {
    take(value.permille, FactorForm{static_cast<std::uint64_t>(field.least),
                                         static_cast<std::uint64_t>(field.most)});
  }
  void operator()(Range<std::int64_t>& value) const { take(value, DriftRangeForm{}); }
  void operator()(Duration& value) const { take(value, DurationForm{}); }
  void operator()(std::optional<Duration>& value) const { take(value, DurationForm{}); }
  void operator()(detail::ChangedParameters& value) const {
    take(value, detail::ChangedParametersForm{who->protocol});
  }
  void operator()(std::string& value) const {
    using detail::OrNoneForm;
    if (field.name == "variant") return take(value, OrNoneForm<VariantForm>{{who->protocol}});
    if (field.name == "mutant") return take(value, OrNoneForm<MutantForm>{{who->protocol}});
    take(value, TextForm{true});
  }
  void operator()(CommandLine& value) const { take(value, WordsForm{}); }
  void operator()(TextMap& value) const { take(value, VariablesForm{}); }
  void operator()(Latency& value) const { take(value, LatencyForm{}); }
  void operator()(std::optional<bool>& value) const { take(value, BooleanForm{}); }
  void operator()(bool& value) const { take(value, ChoiceForm<bool>{kEverything}); }
};

/// The keys of a fault, as its row has them (sim/chaos); of an action, its one key.
template <class F>
void fault_fields(F& f, const Meaning& meaning, Fault& fault, const Who* who) {
  if (const ProtocolAction* action = meaning.action) {
    f(action->name, fault.who, action->who, SelectorForm{who}, Need::kRequired);
    return;
  }
  for (const FaultField& field : meaning.fault->fields) {
    const FieldVisitor<F> visitor{f, field, fault, who};
    std::visit([&](auto member) { visitor(std::invoke(member, fault)); }, field.member);
  }
}

Meaning meaning_of(std::string_view key, const Protocol* protocol) {
  Meaning meaning;
  each_action(protocol, [&](const Protocol&, const ProtocolAction& action) {
    if (action.name == key) meaning.action = &action;
  });
  if (meaning) return meaning;
  const FaultInfo* const own = protocol ? detail::runtime_keys(*protocol).own_fault(key) : nullptr;
  if (own != nullptr) return {own};
  for (const FaultInfo* info : all_faults()) {
    if (info->name == key) meaning.fault = info;
  }
  return meaning;
}

/// Says so where `key` is known, but not to this scenario.
bool complain_of_stranger(const Cursor& at, std::string_view key, const Who& who) {
  const Protocol* owner = nullptr;
  each_action(nullptr, [&](const Protocol& p, const ProtocolAction& action) {
    if (action.name == key) owner = &p;
  });
  if (owner == nullptr) return false;
  at.key_error(fmt::format("this action belongs to {}, but the scenario's protocol is {}",
                           owner->name, who.protocol->name));
  return true;
}

/// Somebody can join, for all that is known; complains where nobody can.
bool can_join(const Cursor& at, const Who& who) {
  if (!who.certain || who.spares != 0) return who.certain;
  at.error("no server can join because the scenario has no spares; add `spares: 2`, for example");
  return false;
}

/// Only spares can.
void check_joiners(const Cursor& at, const Selector& joiners, const Who& who) {
  if (!who.certain || !at.errors().clean(at.path())) return;
  if (!joiners.role.empty()) {
    return at.error("a server has no role before it joins; name a spare, or use `random` or `all`");
  }
  for (const NodeId n : joiners.nodes) {
    if (n.value > who.nodes && n.value <= who.servers()) continue;
    return at.error(fmt::format("only spares can join: {}", who.spare_names()));
  }
}

/// `how` it betrays.
void check_way(const Cursor& at, const Fault& fault, const Who& who) {
  if (!who.certain) return;
  const auto& options = fault.own.get<detail::ByzantineOptions>();
  const std::string_view how = options.how.empty() ? kAsTwins : options.how;
  if (options.field.empty() && options.off_by != 0)
    at.nearest("off_by").key_error("requires `field`");
  if (!options.field.empty()) {
    if (how != kAsLiar) at.nearest("field").key_error("requires `how: lies`");
    return;
  }
  std::vector<std::string_view> ways = detail::runtime_keys(*who.protocol).betrayals();
  for (const TraitorInfo& traitor : who.protocol->traitors) ways.push_back(traitor.name);
  if (!who.protocol->components.empty()) std::erase(ways, kAsTwins);  // A twin copies one process.
  if (std::find(ways.begin(), ways.end(), how) != ways.end()) return;
  if (how == kAsLiar) return at.missing("field", "the message field to falsify");
  at.nearest("how").error(fmt::format("{} has no Byzantine behaviour {}{}", who.protocol->name,
                                      in_quotes(how), suggestion(how, ways, "expected one of:")));
}

/// No key of the map is a fault's name.
void complain_of_none(Reader& reader, const Who& who) {
  const Cursor& at = reader.at();
  const std::vector<std::string_view> keys = keys_of_entries();
  bool explained = false;
  for (const YamlNode& child : at.node().children) {
    if (std::find(keys.begin(), keys.end(), child.key) != keys.end()) continue;
    if (std::ranges::count(reader.known(), child.key) > 0) continue;
    std::vector<std::string_view> meant = fault_names(who.protocol);
    meant.insert(meant.end(), reader.known().begin(), reader.known().end());
    at.child(child).key_error("unknown fault " + in_quotes(child.key) +
                              suggestion(child.key, meant));
    explained = true;
  }
  if (explained) return;
  at.error("missing fault; expected one of: " + listed(fault_names(who.protocol)));
}

}  // namespace

std::vector<std::string_view> fault_names(const Protocol* protocol) {
  std::vector<std::string_view> names;
  for (const FaultInfo* info : all_faults()) names.push_back(info->name);
  each_action(protocol,
              [&](const Protocol&, const ProtocolAction& action) { names.push_back(action.name); });
  return names;
}

std::vector<std::string_view> keys_of_entries() {
  std::vector<std::string_view> keys(std::begin(kTiming), std::end(kTiming));
  for (const FaultInfo* info : all_faults()) {
    for (const FaultField& field : info->fields) keys.push_back(field.name);
  }
  each_action(nullptr,
              [&](const Protocol&, const ProtocolAction& action) { keys.push_back(action.name); });
  return keys;
}

void read_fault(Reader& reader, const Who& who, Fault& out) {
  const Cursor& at = reader.at();
  Meaning meant;
  std::string_view written;
  bool good = true;
  for (const YamlNode& child : at.node().children) {
    const Meaning found = meaning_of(child.key, who.protocol);
    if (!found) {
      if (complain_of_stranger(at.child(child), child.key, who)) good = false;
    } else if (!meant) {
      meant = found;
      written = child.key;
    } else if (meant != found) {
      at.child(child).key_error(fmt::format(
          "this entry already has the fault '{}'; use a separate entry or `one_of`", written));
      good = false;
    }
  }
  if (!meant) {
    if (good) complain_of_none(reader, who);
    return;
  }
  out.info = meant.fault != nullptr ? meant.fault : &faults::kAction;
  out.action = meant.action;
  const bool joins = meant.fault == &faults::kJoin;
  Who known = who;
  if (joins) known.certain = can_join(at.nearest(faults::kJoin.name), who);  // one error is enough
  fault_fields(reader, meant, out, joins ? &known : &who);
  if (joins) who.named = known.named;
  if (joins) check_joiners(at.nearest(faults::kJoin.name), out.who, who);
  if (meant.fault == &faults::kBetray) check_way(at, out, who);
  if (who.protocol != nullptr && !who.protocol->admits(*out.info)) {
    at.nearest(meant.name()).key_error("requires `protocol: servers`");
  }
  for (const FaultField& field : std::span(detail::kRollingRestartOfModelFields).subspan(1)) {
    const FaultInfo& of_model = faults::kRollingRestartOfModel;
    if (written == of_model.name && out.info != &of_model && at.node().find(field.name) != nullptr)
      at.nearest(field.name).key_error("applies only to models");
  }
  if (good) reader.finish(written, keys_of_entries());
  if (out.info == &faults::kCrash) detail::prefer_sigterm(out, who.protocol);
}

void FaultForm::read(const Cursor& at, Fault& out) const {
  if (!at.expect_map("a fault, such as { crash: random, for: 1s }")) return;
  Reader reader(at);
  read_fault(reader, *who, out);
  if (out.info == &faults::kChurn) at.nearest("churn").key_error("must be an entry of its own");
}

Shape FaultForm::shape() const { return fault_shape({}); }

Shape fault_shape(std::vector<FieldShape> others) {
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.fields = std::move(others);
  const std::size_t first = s.fields.size();
  const auto has = [](const std::vector<FieldShape>& fields, const std::string& name) {
    return std::any_of(fields.begin(), fields.end(),
                       [&](const FieldShape& f) { return f.name == name; });
  };
  const Who nobody;
  std::vector<std::string>& names = s.exactly_one.emplace_back();
  const auto add = [&](const Meaning& meaning) {
    Fault scratch;
    ShapeWriter writer;
    fault_fields(writer, meaning, scratch, &nobody);
    s.cases.push_back({std::string(meaning.name()), "", writer.take(), {}});
    names.emplace_back(meaning.name());
    for (const FieldShape& field : s.cases.back().fields) {
      if (!has(s.fields, field.name)) s.fields.push_back({field.name, "", false, {}});
    }
  };
  for (const FaultInfo* info : all_faults()) add({info, nullptr});
  each_action(nullptr, [&](const Protocol&, const ProtocolAction& action) {
    if (std::find(names.begin(), names.end(), action.name) == names.end()) add({nullptr, &action});
  });
  for (ShapeCase& c : s.cases) {
    for (std::size_t i = first; i < s.fields.size(); ++i) {
      if (!has(c.fields, s.fields[i].name)) c.without.push_back(s.fields[i].name);
    }
  }
  return s;
}

}  // namespace seedbed
