// seedbed explain NAME: whatever has a name, such as a protocol, mutant, fault, check, workload,
// key of scenarios or topic; or the network of a scenario.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/base/text.h"
#include "sim/chaos/fault.h"
#include "sim/check/history/check_report.h"
#include "sim/protocol/word_list.h"
#include "sim/run/figures/run_measures.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/scenario/keys/workload_fields.h"
#include "sim/scenario/migration/migration.h"
#include "sim/scenario/migration/renames.h"
#include "tools/cli/common/command.h"
#include "tools/cli/help/catalogue.h"
#include "tools/cli/help/explanations.h"
#include "tools/cli/help/glossary.h"
#include "tools/cli/help/rules.h"
#include "tools/cli/help/topics.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

/// Returns the measures that not every protocol has.
std::vector<MeasureInfo> own_measures(const Protocol& protocol) {
  std::vector<MeasureInfo> own;
  for (const MeasureInfo* measure : detail::measures_of(protocol)) own.push_back(*measure);
  own.resize(own.size() - run_measures().size());
  return own;
}

struct ExplainOptions {
  std::vector<std::string> words;  // The name as typed: hash ring, without quotes.
  std::string name;
  std::vector<std::string> plugins;
  std::vector<std::pair<std::string, std::string>> commands;  // seedbed's own, and what each does
};

std::string heading(std::string_view text) {
  return fmt::format("\n{}\n", styled(Style::kBold, text));
}

std::string bounds_of(const Parameter& p) {
  if (p.kind == ValueKind::kBoolean || p.kind == ValueKind::kCommand) return "";
  if (p.kind == ValueKind::kTextMap) return "";
  if (p.kind == ValueKind::kWord) {
    std::string words;
    for (std::int64_t i = p.bounds.lo; i <= p.bounds.hi; ++i) {
      words += fmt::format("{} {}", words.empty() ? ":" : ",", p.word(i));
    }
    return words;
  }
  const ValueKind one = p.kind == ValueKind::kDurationRange ? ValueKind::kDuration : p.kind;
  return fmt::format(", {} to {}", to_text(one, {p.bounds.lo, 0}), to_text(one, {p.bounds.hi, 0}));
}

/// "bank, txn": what a protocol can be asked for.
std::string workloads_of(const Protocol& p) {
  std::vector<std::string_view> names;
  for (const Workload* w : all_workloads()) {
    if (p.offers(w->service)) names.push_back(w->name);
  }
  return names.empty() ? "none" : fmt::format("{}", fmt::join(names, ", "));
}

/// Its other names, and the scenario that shows it.
std::string names_and_scenario(const Topic& t) {
  const std::vector<std::string_view> also = t.other_names();
  std::string text;
  if (!also.empty()) text = fmt::format("Also called: {}.\n", fmt::join(also, ", "));
  if (t.scenario().empty()) return text;
  const std::string command = t.comparison().empty()
                                  ? fmt::format("run {}", t.scenario())
                                  : fmt::format("bench {} {}", t.scenario(), t.comparison());
  return text + fmt::format("Try: {} {}\n  {}\n", program_called(), command, t.shows());
}

std::string explain_topic(const Topic& t) {
  std::string text = fmt::format("{}: {}\n", styled(Style::kBold, t.info.name), t.about());
  if (t.protocol != nullptr) {
    text += fmt::format("Part of the protocol {0}: {1} explain {0}\n", t.protocol->name,
                        program_called());
  }
  return text + names_and_scenario(t);
}

std::string source_of(const InvariantInfo& i) {
  return i.source.empty() ? "" : fmt::format(" ({})", i.source);
}

std::string explain_protocol(const Protocol& p) {
  std::string text = fmt::format("{}: {}\n{}\n\nWorkloads: {}. Requires at least {} node{}.\n",
                                 styled(Style::kBold, p.title), p.about, p.paper, workloads_of(p),
                                 p.min_nodes, p.min_nodes == 1 ? "" : "s");
  std::string topics;
  for (const TopicInfo& info : p.topics) {
    const Topic t{info, &p};
    if (t.is_protocol()) {
      text += names_and_scenario(t);
    } else {
      topics += fmt::format("  {}: {}\n", info.name, info.about);
    }
  }
  text += heading("parameters (with:)");
  for (const Parameter& parameter : p.parameters) {
    text += fmt::format("  {}: {}\n      {} ({}{})\n",
                        parameter.name,
                        to_text(parameter, parameter.initial), parameter.about,
                        type_name_of(parameter), bounds_of(parameter));
  }
  if (!p.variants.empty()) text += heading("variants (variant:)");
  for (const VariantInfo& v : p.variants) text += fmt::format("  {}: {}\n", v.name, v.about);
  if (!p.components.empty())
    text += heading(p.counts_groups() ? "components" : "components (components:)");
  for (const detail::ComponentInfo& c : p.components) {
    text += fmt::format("  {}{}{}{}\n", c.name, c.is_service() ? " (a service)" : "",
                        c.about.empty() ? "" : ": ", c.about);
  }
  text += heading("roles (node selectors for faults)");
  for (const RoleInfo& r : p.roles) {
    text += fmt::format("  {}{}{}", r.name, r.plural.empty() ? "" : ", ", r.plural);
    text += r.also.empty() ? "\n" : fmt::format(" (also: {}, {})\n", r.also, r.also_plural);
  }
  text += heading("invariants");
  for (const InvariantInfo& i : p.invariants) {
    text += fmt::format("  {}: {}{}\n", i.name, i.about, source_of(i));
  }
  text += heading("fields (for temporal properties; see `seedbed explain always`)");
  for (const PropertyWords::Field& field : words_of_properties(p).fields) {
    constexpr std::string_view kKinds[] = {"an optional value", "a number", "a name"};
    text += fmt::format("  {}: {}\n", field.name, kKinds[static_cast<std::size_t>(field.kind)]);
  }
  text += heading("mutants (--mutant)");
  for (const MutantInfo& m : p.mutants) {
    text += fmt::format("  {}: {}; killed by {}\n", m.name, m.about, m.dies_by);
  }
  if (!p.traitors.empty())
    text += heading("Byzantine behaviours (values of `how` in the fault `byzantine`)");
  for (const TraitorInfo& t : p.traitors) text += fmt::format("  {}: {}\n", t.name, t.about);
  if (!p.actions.empty()) text += heading("actions (protocol-specific entries for chaos:)");
  for (const ProtocolAction& a : p.actions) text += fmt::format("  {}: {}\n", a.name, a.about);
  text += heading("metrics");
  for (const MetricInfo& m : p.metrics) text += fmt::format("  {}: {}\n", m.name, m.about);
  if (!p.fault_points.empty()) text += heading("fault points (fault_points:)");
  for (const FaultPointInfo& f : p.fault_points) text += fmt::format("  {}: {}\n", f.name, f.about);
  if (!own_measures(p).empty()) text += heading("measures (published:, for bench)");
  for (const MeasureInfo& m : own_measures(p)) {
    text += fmt::format("  {}: {} ({})\n", m.name, m.about, m.source);
  }
  return topics.empty() ? text : text + heading("topics") + topics;
}

std::string explain_fault(const FaultInfo& f) {
  std::string text = fmt::format("{}: {}\n", styled(Style::kBold, f.name), f.about);
  if (!f.source.empty()) text += fmt::format("{}\n", f.source);
  text += heading("keys");
  for (const FaultField& field : f.fields) {
    text += fmt::format("  {}{}: {}\n", field.name,
                        field.required ? "" : " (optional)", field.about);
  }
  return text;
}

std::string explain_action(const Protocol& p, const ProtocolAction& a) {
  std::string text = fmt::format("{}: {}\nAn action of {}, triggered from `chaos:`{}.\n",
                                 styled(Style::kBold, a.name), a.about, p.name,
                                 a.source.empty() ? "" : fmt::format(" ({})", a.source));
  return text + heading("keys") + fmt::format("  {}: {}\n", a.name, a.who);
}

std::string explain_history_check(const HistoryCheck& c) {
  std::string text =
      fmt::format("{}: {}\n{}\nA check for recorded histories: seedbed check FILE --model {}\n",
                  styled(Style::kBold, c.name), c.about, c.source, c.name);
  if (!c.levels.empty()) {
    text += heading("levels (--level)") + fmt::format("  {}\n", fmt::join(c.levels, ", "));
  }
  return text + heading("formats (--format)") + fmt::format("  {}\n", fmt::join(c.formats, ", "));
}

std::string explain_workload(const Workload& w) {
  std::string text = fmt::format("{}: {}\n", styled(Style::kBold, w.name), w.about);
  text += heading("parameters (workload:)");
  if (w.runs_commands) {
    const bool is_http = w.name == "http";
    text += fmt::format(
        "  clients: number of drivers that run at once (default: 2)\n"
        "  think_time: mean pause between two runs of a driver (default: {})\n"
        "  timeout: time limit of each {}\n",
        is_http ? "400ms" : "1s", is_http ? "request (default: 5s)" : "command (default: 120s)");
  }
  for (const FieldShape& key : keys_of(w)) {
    constexpr std::string_view kOfBuiltInClients =
        "clients, think_time, timeout, rate, arrivals, hot_client_factor, servers";
    if (w.runs_commands && list_contains(kOfBuiltInClients, key.name)) continue;
    text += fmt::format("  {}: {}\n", key.name, key.about);
  }
  if (!w.checks.empty()) text += heading("checks (run on the complete history)");
  for (const WorkloadCheck& c : w.checks) text += fmt::format("  {}: {}\n", c.name, c.about);
  text += heading("protocols that support it");
  for (const Protocol* p : all_protocols()) {
    if (p->workload == w.service) text += fmt::format("  {}: {}\n", p->name, p->title);
  }
  return text;
}

std::string explain_workload_check(const Workload& w, const WorkloadCheck& c) {
  return fmt::format("{}: {}\n{}\nA check of the workload {}.\n", styled(Style::kBold, c.name),
                     c.about, c.source, w.name);
}

void add_new(std::string text, std::vector<std::string>& texts) {
  const bool told = std::find(texts.begin(), texts.end(), text) != texts.end();
  if (!told) texts.push_back(std::move(text));
}

/// Adds a text for each thing that has just this name.
void explain_all(std::string_view name, const ExplainOptions& options,
                 std::vector<std::string>& texts) {
  const auto add = [&](std::string text) { add_new(std::move(text), texts); };
  bool is_fault = false;
  for (const FaultInfo* f : all_faults()) {
    if (f->name != migration::current_fault(name)) continue;
    is_fault = true;
    add(explain_fault(*f));
  }
  for (const CheckInfo& c : general_checks()) {
    if (c.name != name) continue;
    add(fmt::format("{}: {}\n{}{}{}", styled(Style::kBold, c.name), c.about, c.source,
                    c.source.empty() ? "" : "\n", explain_rules(c.name)));
  }
  const bool is_general = std::ranges::count(general_checks(), name, &CheckInfo::name) > 0;
  if (const std::string rules = explain_rules(name); !is_general && !rules.empty()) {
    add(fmt::format("{}: The rules of this check.{}", styled(Style::kBold, name), rules));
  }
  if (const HistoryCheck* c = find_history_check(name)) add(explain_history_check(*c));
  for (const Workload* w : all_workloads()) {
    if (w->name == name) add(explain_workload(*w));
    for (const WorkloadCheck& c : w->checks) {
      if (c.name == name) add(explain_workload_check(*w, c));
    }
  }
  for (const Protocol* p : all_protocols()) {
    if (p->name == name) add(explain_protocol(*p));
    for (const InvariantInfo& i : p->invariants) {
      if (i.name != name) continue;
      add(fmt::format("{}: {}\nAn invariant of {}, checked {}{}.\n", styled(Style::kBold, i.name),
                      i.about, p->name,
                      i.at_end || i.kind == InvariantKind::kLiveness ? "at the end of a run"
                                                                     : "after every event",
                      source_of(i)));
    }
    for (const ProtocolAction& a : p->actions) {
      if (a.name == name) add(explain_action(*p, a));
    }
    for (const MeasureInfo& m : own_measures(*p)) {
      if (m.name != name) continue;
      add(fmt::format("{}: {}\nA measure of {}, {} ({}).\n", styled(Style::kBold, m.name), m.about,
                      p->name, noun_of(m.kind), m.source));
    }
    for (const MutantInfo& m : p->mutants) {
      if (m.name != name) continue;
      add(fmt::format("{}: {}\nA mutant of {}, killed by {}.\n", styled(Style::kBold, m.name),
                      m.about, p->name, m.dies_by));
    }
  }
  const std::string keys = is_fault ? "" : explain_key(name);  // a fault has told its own
  if (!keys.empty()) add(keys);
  for (std::string& part : explain_parts(name)) add(std::move(part));
  for (const auto& [command, about] : options.commands) {
    if (command != name) continue;
    add(fmt::format("{}: {}\nA command: {} {} --help\n", styled(Style::kBold, command), about,
                    program_called(), command));
  }
}

/// All names but those of topics.
std::vector<std::string> known_names(const ExplainOptions& options) {
  std::vector<std::string> names;
  for (const char* what : {"protocols", "mutants", "checks", "workloads", "faults"}) {
    for (const NamedThing& t : catalogue(what)) names.push_back(t.name);
  }
  for (std::string& key : scenario_keys()) names.push_back(std::move(key));
  for (const auto& [command, about] : options.commands) names.push_back(command);
  for (std::string& part : part_names()) names.push_back(std::move(part));
  return names;
}

[[noreturn]] void complain(const ExplainOptions& options) {
  const std::vector<std::string> names = known_names(options);
  std::vector<std::string_view> candidates(names.begin(), names.end());
  const std::vector<Topic> topics = all_topics();
  for (const Topic& t : topics) {
    candidates.push_back(t.info.name);
    for (const std::string_view other : t.other_names()) candidates.push_back(other);
  }
  for (const GlossaryEntry& term : glossary()) candidates.push_back(term.name);
  const std::string_view near = nearest(options.name, candidates);
  throw BadInput(fmt::format("explain: unknown name '{}'; {}", options.name,
                             near.empty() ? "seedbed list shows the available names"
                                          : fmt::format("did you mean '{}'?", near)));
}

}  // namespace

static int explain(const ExplainOptions& options) {
  load_plugins(options.plugins);
  const std::string& name = options.name;
  if (name.ends_with(".yaml") || name.ends_with(".yml")) {
    print_wrapped(result_stream(), explain_network(*load({name, {}, {}, "", {}})));
    return kAsExpected;
  }
  std::vector<std::string> texts;
  explain_all(name, options, texts);
  if (texts.empty()) {
    std::set<std::string> renamed;
    for (const Protocol* protocol : all_protocols())
      renamed.insert(migration::current_path(name, protocol));
    for (const migration::Rename& rename : migration::renames()) {
      if (rename.former == name) renamed.emplace(rename.current);
    }
    renamed.erase(name);
    for (const std::string& path : renamed) explain_all(path, options, texts);
  }
  if (texts.empty()) {  // or is written in another way: "Pre Vote"
    for (const std::string& known : known_names(options)) {
      if (is_same_name(known, name)) explain_all(known, options, texts);
    }
  }
  for (const Topic& t : all_topics()) {
    if (!t.is_called(name)) continue;
    add_new(t.is_protocol() ? explain_protocol(*t.protocol) : explain_topic(t), texts);
  }
  for (const GlossaryEntry& term : glossary()) {
    const bool synonym = !term.synonym.empty() && is_same_name(term.synonym, name);
    if (!synonym && !is_same_name(term.name, name)) continue;
    texts.insert(texts.begin(),
                 fmt::format("{}: {}\n", styled(Style::kBold, term.name), term.definition));
  }
  if (texts.empty()) complain(options);
  print_wrapped(result_stream(), fmt::format("{}", fmt::join(texts, "\n")));
  return kAsExpected;
}

void add_explain_command(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("explain",
                                         "Describe a protocol, fault, check, scenario key, "
                                         "command or term, or the network of a scenario");
  const auto options = std::make_shared<ExplainOptions>();
  command->add_option("name", options->words, "name or term to explain, or a scenario file")
      ->required();
  add_plugins(*command, options->plugins);
  command->callback([options, &app, &exit_code] {
    options->name = fmt::format("{}", fmt::join(options->words, " "));
    for (const CLI::App* c : app.get_subcommands([](const CLI::App*) { return true; })) {
      options->commands.emplace_back(c->get_name(), c->get_description());
    }
    exit_code = explain(*options);
  });
}

}  // namespace seedbed::cli
