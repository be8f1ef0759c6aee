#include "sim/scenario/keys/protocol_forms.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/text.h"
#include "sim/protocol/declared_actions.h"
#include "sim/run/declared_checks.h"
#include "sim/run/evaluation/durability.h"
#include "sim/run/figures/run_measures.h"
#include "sim/run/own_names.h"
#include "sim/run/plugin.h"
#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/property_form.h"
#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed {

namespace {

template <class Infos>
std::vector<Word> words_of(const Infos& infos) {
  std::vector<Word> words;
  for (const auto& info : infos) words.push_back({info.name, info.about});
  return words;
}

/// Its own measures, and those of any run.
std::vector<Word> measure_words(const Protocol& protocol) {
  std::vector<Word> words;
  for (const MeasureInfo* m : detail::measures_of(protocol)) words.push_back({m->name, m->about});
  return words;
}

std::vector<Word> protocol_words() {
  std::vector<Word> words;
  for (const Protocol* p : all_protocols()) words.push_back({p->name, p->title});
  return words;
}

Shape any_name() {
  Shape s;
  s.kind = Shape::Kind::kText;
  s.noun = "a name";
  return s;
}

/// One of the protocol's own words. It may have none.
void read_own_word(const Cursor& at, const Protocol& protocol, std::string_view noun,
                   const std::vector<Word>& words, std::string& out) {
  if (words.empty()) return at.error(fmt::format("{} has no {}s", protocol.name, noun));
  const auto i = read_word(at, words, fmt::format("{} {}", protocol.name, noun));
  if (i) out = words[*i].name;
}

void read_text_map(const Cursor& at, Value& out) {
  if (!at.expect_map("a map from names to strings")) return;
  std::vector<std::string> words;
  for (const YamlNode& child : at.node().children) {
    words.push_back(child.key);
    TextForm{}.read(at.child(child), words.emplace_back());
  }
  out.lo = keep_command(std::move(words)).number;
}

Shape text_map_shape() {
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.open = true;
  return s;
}

struct ParameterForm {
  const Parameter* parameter;

  void read(const Cursor& at, Value& out) const {
    const auto [lo, hi] = parameter->bounds;
    switch (parameter->kind) {
      case ValueKind::kInteger: return IntegerForm{lo, hi}.read(at, out.lo);
      case ValueKind::kBoolean: {
        bool value = false;
        BooleanForm{}.read(at, value);
        out.lo = value ? 1 : 0;
        return;
      }
      case ValueKind::kDuration: {
        Duration d;
        DurationForm{Duration(lo), Duration(hi)}.read(at, d);
        out.lo = d.count();
        return;
      }
      case ValueKind::kDurationRange: {
        Range<Duration> range;
        RangeForm{Duration(lo), Duration(hi)}.read(at, range);
        out = {range.min.count(), range.max.count()};
        return;
      }
      case ValueKind::kProbability: return read_probability(at, out);
      case ValueKind::kWord: {
        if (const auto i = read_word(at, words(), "value")) {
          out.lo = lo + static_cast<std::int64_t>(*i);
        }
        return;
      }
      case ValueKind::kRate: return read_rate(at, out);
      case ValueKind::kCommand: return read_words(*parameter, at, out);
      case ValueKind::kTextMap:
        return detail::holds_actions(*parameter) ? read_actions(at, out) : read_text_map(at, out);
    }
  }

  Shape shape() const {
    const auto [lo, hi] = parameter->bounds;
    switch (parameter->kind) {
      case ValueKind::kInteger: return IntegerForm{lo, hi}.shape();
      case ValueKind::kBoolean: return BooleanForm{}.shape();
      case ValueKind::kDuration: return DurationForm{Duration(lo), Duration(hi)}.shape();
      case ValueKind::kDurationRange: return RangeForm{Duration(lo), Duration(hi)}.shape();
      case ValueKind::kProbability: return PercentForm{}.shape();
      case ValueKind::kWord: return shape_of(words());
      case ValueKind::kRate: return RateForm{}.shape();
      case ValueKind::kCommand: return shape_of_words(*parameter);
      case ValueKind::kTextMap: return text_map_shape();
    }
    return {};
  }

 private:
  std::vector<Word> words() const {
    std::vector<Word> all;
    for (std::int64_t i = parameter->bounds.lo; i <= parameter->bounds.hi; ++i) {
      all.push_back({parameter->word(i), ""});
    }
    return all;
  }
  void read_rate(const Cursor& at, Value& out) const {
    std::uint64_t millihertz = 0;
    RateForm{}.read(at, millihertz);
    out.lo = static_cast<std::int64_t>(millihertz);
    if (out.lo >= parameter->bounds.lo && out.lo <= parameter->bounds.hi) return;
    at.error(fmt::format("{} is out of range: expected {} to {}", in_quotes(at.node().text),
                         to_text(*parameter, {parameter->bounds.lo, 0}),
                         to_text(*parameter, {parameter->bounds.hi, 0})));
  }
  void read_probability(const Cursor& at, Value& out) const {
    const auto [lo, hi] = parameter->bounds;
    Probability p{static_cast<std::uint32_t>(lo)};
    PercentForm{}.read(at, p);
    if (p.ppb < lo || p.ppb > hi) {
      at.error(fmt::format("{} is out of range: expected {} to {}", to_text(p),
                           to_text(parameter->kind, {lo, 0}), to_text(parameter->kind, {hi, 0})));
    }
    out.lo = p.ppb;
  }
};

template <class F>
void parameter_fields(F& f, const Protocol& protocol, ParameterValues& values) {
  values.resize(protocol.parameters.size());
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Parameter& p = protocol.parameters[i];
    const std::string about = fmt::format("{} (default: {})", p.about, to_text(p, p.initial));
    f(p.name, values[i], about, ParameterForm{&p});
  }
}

/// The names that `check:` may list; with `built_in` also those that every run has.
std::vector<Word> check_words(const Judged& judged, bool built_in) {
  std::vector<Word> words;
  const std::vector<const Workload*> workloads = judged.workloads();
  for (const Workload* workload : workloads) {
    for (const WorkloadCheck& check : workload->checks) words.push_back({check.name, check.about});
  }
  if (!workloads.empty()) {
    words.push_back({kRecoveryCheck,
                     "the service responds again within its recovery time after the last fault"});
  }
  const std::span<const ServerCheck> own = detail::runtime_of(*judged.protocol).checks();
  for (const ServerCheck& check : own) words.push_back({check.name, check.about});
  if (!workloads.empty() && std::ranges::count(words, kDurabilityCheck.name, &Word::name) == 0) {
    words.push_back({kDurabilityCheck.name, kDurabilityCheck.about});
  }
  for (const InvariantInfo& info : judged.protocol->invariants) {
    words.push_back({info.name, info.about});
  }
  if (built_in) {
    words.push_back({kAssertCheck, "no assertion in the protocol fails"});
    words.push_back({kProgressCheck, "operations are acknowledged and faults take effect"});
    words.push_back({"availability", "the required fraction of the operations succeeds"});
    words.push_back({kSloCheck, "the run meets the objectives under `slo`"});
  }
  return words;
}

/// Some workload has this check.
bool is_of_workloads(std::string_view name) {
  const auto is_it = [&](const WorkloadCheck& check) { return check.name == name; };
  return name == kRecoveryCheck || name == kDurabilityCheck.name ||
         std::any_of(all_workloads().begin(), all_workloads().end(), [&](const Workload* w) {
           return std::any_of(w->checks.begin(), w->checks.end(), is_it);
         });
}

/// One name of a check.
struct CheckNameForm {
  Judged judged;
  bool built_in;
  std::span<const temporal::Property> properties = {};

  void read(const Cursor& at, std::string& out) const {
    if (judged.protocol == nullptr) return;
    const std::string& name = at.node().text;
    const auto is_property = [&](const temporal::Property& p) { return p.name == name; };
    if (built_in && std::ranges::none_of(properties, is_property) &&
        (name.starts_with(detail::kBuiltInPrefix) || detail::may_name_own_test(judged, name))) {
      return TextForm{true}.read(at, out);
    }
    const auto& invariants = judged.protocol->invariants;
    const bool own = std::any_of(invariants.begin(), invariants.end(),
                                 [&](const InvariantInfo& i) { return i.name == name; });
    if (!own && std::ranges::none_of(properties, is_property) && is_of_workloads(name) &&
 judged.workloads().empty()) {
      return at.error(fmt::format("{} requires a workload, but the scenario has none", name));
    }
    std::vector<Word> words = check_words(judged, built_in);
    for (const temporal::Property& p : properties)
      words.push_back({p.name, "property defined in this scenario"});
    if (const auto i = read_word(at, words, "check")) out = words[*i].name;
  }
  Shape shape() const {
    if (judged.protocol == nullptr) return any_name();
    Shape words = shape_of(check_words(judged, built_in));
    if (!built_in) return words;
    return Shape::either({std::move(words), any_name()});  // or a property of the scenario's own
  }
};

/// One name of a check, or a list of them.
struct CheckNamesForm {
  CheckNameForm name;

  void read(const Cursor& at, std::vector<std::string>& out) const {
    if (at.node().kind != YamlNode::Kind::kSequence) return name.read(at, out.emplace_back());
    list().read(at, out);
    if (!at.errors().clean(at.path())) return;
    for (std::size_t i = 0; i < out.size(); ++i) {
      const auto first = std::ranges::find(out, out[i]) - out.begin();
      if (static_cast<std::size_t>(first) < i) at.item(i).error("duplicate entry");
    }
  }
  Shape shape() const { return Shape::either({name.shape(), list().shape()}); }
  ListForm<CheckNameForm> list() const { return {"a list of checks", name, 1}; }
};

struct Expectation {
  std::vector<std::string> violates;
  CheckNamesForm form;
};
template <class F>
void fields(F& f, Expectation& expectation) {
  f("violates", expectation.violates, "check or checks that must fail; all others must pass",
    expectation.form, Need::kRequired);
}

struct FaultPointNameForm {
  const Protocol* protocol;
  void read(const Cursor& at, std::string& out) const {
    if (protocol == nullptr) return;
    read_own_word(at, *protocol, "fault point", words_of(protocol->fault_points), out);
  }
  Shape shape() const {
    return protocol == nullptr ? any_name() : shape_of(words_of(protocol->fault_points));
  }
};

template <class F>
void fault_point_fields(F& f, FaultPointConfig& points, const Protocol* protocol) {
  f("chance", points.chance, "probability that an active fault point fires when it is reached",
    Need::kRequired);
  f("active", points.active, "probability that a fault point is active in a given run");
  f("only", points.only, "names of the fault points to enable (default: all)",
    ListForm<FaultPointNameForm>{"a list of fault points", {protocol}, 1});
}

constexpr Word kPass[] = {{"pass", "no check fails"}};

}  // namespace

bool detail::may_name_own_test(const Judged& judged, std::string_view name) {
  if (judged.protocol == nullptr) return false;
  std::vector<std::string_view> known;
  for (const Word& word : check_words(judged, true)) known.push_back(word.name);
  // The checks of test commands may have the names of another workload's checks.
  const bool has_commands = judged.workload != nullptr && judged.workload->runs_commands;
  return (has_commands || !is_of_workloads(name)) && std::ranges::count(known, name) == 0 &&
         runtime_keys(*judged.protocol).may_name_test(judged.workload, name, known);
}

void PluginForm::read(const Cursor& at, std::string& out) const {
  std::string file;
  TextForm{true}.read(at, file);
  if (!at.errors().clean(at.path())) return;
  const std::string path = (std::filesystem::path(at.directory()) / file).string();
  const std::string wrong = load_plugin_for(protocol, path);
  if (!wrong.empty()) return at.error(wrong);
  out = path;
}
Shape PluginForm::shape() const { return TextForm{true}.shape(); }

void ProtocolForm::read(const Cursor& at, const Protocol*& out) const {
  const std::vector<Word> words = protocol_words();
  constexpr std::string_view kHint = "load a custom protocol with `plugin: FILE` or --plugin FILE";
  const auto i = read_word(at, words, "protocol", kHint);
  if (!i) return;
  out = all_protocols()[*i];
  if (std::string wrong = unimplemented_check(*out); !wrong.empty()) at.error(std::move(wrong));
}
Shape ProtocolForm::shape() const { return shape_of(protocol_words()); }

void VariantForm::read(const Cursor& at, std::string& out) const {
  if (protocol == nullptr) return;
  read_own_word(at, *protocol, "variant", words_of(protocol->variants), out);
}
Shape VariantForm::shape() const {
  return protocol == nullptr ? any_name() : shape_of(words_of(protocol->variants));
}

void MeasureForm::read(const Cursor& at, const MeasureInfo*& out) const {
  if (protocol == nullptr) return;
  std::string name;
  read_own_word(at, *protocol, "measure", measure_words(*protocol), name);
  for (const MeasureInfo* m : detail::measures_of(*protocol)) {
    if (m->name == name) out = m;
  }
}
Shape MeasureForm::shape() const {
  return protocol == nullptr ? any_name() : shape_of(measure_words(*protocol));
}

void MutantForm::read(const Cursor& at, std::string& out) const {
  if (protocol == nullptr || at.node().kind == YamlNode::Kind::kNull) return;
  read_own_word(at, *protocol, "mutant", words_of(protocol->mutants), out);
}
Shape MutantForm::shape() const {
  Shape none;
  none.kind = Shape::Kind::kNull;
  return Shape::either(
      {protocol == nullptr ? any_name() : shape_of(words_of(protocol->mutants)), std::move(none)});
}

void SettingForm::read(const Cursor& at, Value& out) const {
  ParameterForm{parameter}.read(at, out);
}
Shape SettingForm::shape() const { return ParameterForm{parameter}.shape(); }

void WithForm::read(const Cursor& at, ParameterValues& out) const {
  if (!at.expect_map("a map of protocol parameters") || protocol == nullptr) return;
  Reader reader(at);
  parameter_fields(reader, *protocol, out);
  reader.finish();
}
Shape WithForm::shape() const {
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.open = protocol == nullptr;
  if (protocol != nullptr) {
    ShapeWriter writer;
    ParameterValues scratch;
    parameter_fields(writer, *protocol, scratch);
    s.fields = writer.take();
  }
  return s;
}

std::vector<const Workload*> Judged::workloads() const {
  if (workload != nullptr) return {workload};
  std::vector<const Workload*> served;
  for (const Workload* w : all_workloads()) {
    if (any_workload && protocol != nullptr && protocol->offers(w->service)) {
      served.push_back(w);
    }
  }
  return served;
}

void CheckForm::read(const Cursor& at, Scenario& out) const {
  if (!at.expect_list("a list of checks")) return;
  const std::size_t count = at.node().children.size();
  std::vector<std::string> names;
  for (std::size_t i = 0; i < count; ++i) {
    if (at.item(i).node().is_map()) {
      PropertyForm{judged.protocol, groups, placement}.read(at.item(i),
                                                            out.properties.emplace_back());
    } else {
      CheckNameForm{judged, false}.read(at.item(i), names.emplace_back());
    }
  }
  if (!names.empty() || count == 0) out.checks = names;
  if (!at.errors().clean(at.path())) return;
  std::vector<std::string_view> listed;
  std::size_t next_name = 0, next_property = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const bool own = at.item(i).node().is_map();
    const std::string& name = own ? out.properties[next_property++].name : names[next_name++];
    // Any other name is the user's to take (sim/run/own_names.h).
    if (own && (name == kAssertCheck || name == kProgressCheck)) {
      at.item(i).nearest("name").error(in_quotes(name) + " is already the name of a check");
    } else if (std::find(listed.begin(), listed.end(), name) != listed.end()) {
      at.item(i).error("duplicate entry");
    }
    listed.push_back(name);
  }
}
Shape CheckForm::shape() const {
  return Shape::list_of(
      Shape::either({CheckNameForm{judged, false}.shape(), PropertyForm{judged.protocol}.shape()}));
}

void FaultPointsForm::read(const Cursor& at, FaultPointConfig& out) const {
  if (!at.expect_map("a map, such as { chance: 5% }")) return;
  Reader reader(at);
  fault_point_fields(reader, out, protocol);
  reader.finish();
}
Shape FaultPointsForm::shape() const {
  ShapeWriter writer;
  FaultPointConfig scratch;
  fault_point_fields(writer, scratch, protocol);
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.fields = writer.take();
  return s;
}

void ExpectForm::read(const Cursor& at, Scenario& out) const {
  if (at.node().is_scalar()) {
    read_word(at, kPass, "value", "to expect a failure, write { violates: CHECK }");
    return;
  }
  Expectation expectation{{}, {{judged, true, properties}}};
  if (!at.expect_map("pass or { violates: CHECK }")) return;
  Reader reader(at);
  fields(reader, expectation);
  reader.finish();
  if (expectation.violates.empty()) return;
  out.expected_violations = expectation.violates;
}
Shape ExpectForm::shape() const {
  Expectation scratch{{}, {{judged, true}}};
  ShapeWriter writer;
  fields(writer, scratch);
  Shape map;
  map.kind = Shape::Kind::kMap;
  map.fields = writer.take();
  return Shape::either({shape_of(kPass), std::move(map)});
}

}  // namespace seedbed
