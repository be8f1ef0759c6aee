#include "sim/report/why_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/run/result.h"

namespace seedbed::host {

namespace {

using WhyJson = nlohmann::ordered_json;

double at_seconds(Time t) { return static_cast<double>(t.count()) / 1e9; }

std::string reason_text(StoryLine::Reason reason, const std::string& check) {
  using Reason = StoryLine::Reason;
  switch (reason) {
    case Reason::kEnd: return check.empty() ? "the requested event" : check + " is violated";
    case Reason::kNeeded: return "in one replay without this event, " + check + " holds";
    case Reason::kMissed: return "in one replay with this message, " + check + " holds";
    case Reason::kLed: return "concerns the violation, or caused the later events";
    case Reason::kRepeats: return "keeps repeating";
  }
  return "";
}

/// Describes a search that found no critical event, claiming only what the replays showed.
std::string undecided_text(const NoReturn& n) {
  if (n.curve.empty()) return "the search for a critical event was skipped";
  const bool always = std::ranges::all_of(n.curve, [](auto& f) { return f.failed == f.count; });
  const Futures& first = n.curve.front();
  if (always && first.event == 0)
    return "no critical event: the run fails under every schedule tried";
  if (always) {
    return fmt::format(
        "no critical event found: all replays from {:.3f}s fail, and the search stopped there",
        at_seconds(first.at));
  }
  return "no single event makes the failure more likely";
}

WhyJson story_line_json(const StoryLine& line, const NodeNames& names) {
  WhyJson changes = WhyJson::array(), message;
  std::string changed;
  for (const Change& c : line.changes) {
    changed += (changed.empty() ? "" : ", ") + text_of(c);
    changes.push_back({{"field", c.field}, {"before", c.before}, {"after", c.after}});
  }
  WhyJson held = WhyJson::object();
  for (const auto& [field, value] : line.held) held[field] = value;
  if (const auto& m = line.message) {
    message = {{"from", names(m->from)},
               {"to", names(m->to)},
               {"sent_event", m->sent_in},
               {"sent_at_s", at_seconds(m->sent)},
               {"lost", m->lost}};
  }
  return {{"event", line.event},
          {"at_s", at_seconds(line.at)},
          {"node", line.node ? WhyJson(names(line.node)) : WhyJson(nullptr)},
          {"what", line.what},
          {"content", line.content},
          {"excerpt", line.excerpt.empty() ? line.content : line.excerpt},
          {"suspect", line.is_suspect},
          {"changed", changed},
          {"changes", changes},
          {"notes", line.notes},
          {"held", held},
          {"sent", line.sent},
          {"message", message}};
}

WhyJson subjects_json(const WhyStory& story, const Violation& violation) {
  WhyJson nodes = WhyJson::array(), values = WhyJson::array();
  for (const NodeId n : violation.nodes) nodes.push_back(story.run.world().names()(n));
  for (const Subject& s : story.found.subjects)
    values.push_back({{"field", s.field}, {"value", s.value}});
  return {{"nodes", nodes}, {"operations", violation.subjects.operations}, {"values", values}};
}

WhyJson why_states_json(const seedbed::States& states, const NodeNames& names) {
  WhyJson json = WhyJson::array();
  for (const auto& [node, fields] : states) {
    json.push_back({{"node", names(node)}, {"fields", WhyJson::object()}});
    for (const auto& [name, value] : fields) json.back()["fields"][name] = value;
  }
  return json;
}

}  // namespace

std::string why_json(const WhyStory& story) {
  constexpr std::string_view kMarks[] = {"end", "needed", "missed", "led", "repeats"};
  const NodeNames& names = story.run.world().names();
  const std::string check = story.violation ? story.violation->check : "";
  const auto futures_json = [](const Futures& f) -> WhyJson {
    return {{"event", f.event}, {"at_s", at_seconds(f.at)}, {"failed", f.failed}, {"of", f.count}};
  };
  WhyJson json{{"scenario", story.run.scenario().name}, {"seed", story.run.scenario().world.seed}};
  json["violation"] = nullptr;
  if (const auto& v = story.violation) {
    json["violation"] = {{"check", check}, {"at_s", at_seconds(v->at)}, {"message", v->message}};
    json["verdict"] = name_of(v->is_doubt ? Verdict::kUnknown : Verdict::kFail);
    json["subjects"] = subjects_json(story, *v);
  }
  if (!story.shrunk.empty()) json["shrunk"] = story.shrunk;
  json["summary"] = story.found.summary;
  if (const auto& table = story.found.interleaving) {
    json["interleaving"]["titles"] = table->titles;
    for (const auto& [side, at, what, reply, waits] : table->steps) {
      json["interleaving"]["steps"].push_back({{"side", side},
                                               {"at_s", at_seconds(at)},
                                               {"what", what},
                                               {"reply", reply},
                                               {"waits", waits}});
    }
  }
  json["first_event"] = story.found.first_event;
  json["story"] = WhyJson::array();
  for (const StoryLine& line : story.found.story) {
    json["story"].push_back(story_line_json(line, names));
    json["story"].back()["reason"] = reason_text(line.reason, check);
    json["story"].back()["mark"] = kMarks[static_cast<std::size_t>(line.reason)];
  }
  json["states"] = why_states_json(story.found.states, names);
  json["decided"] = nullptr;
  if (const auto& decided = story.found.no_return.decided) {
    json["decided"] = story_line_json(*story.found.turn, names);
    json["decided"]["before"] = futures_json(decided->before);
    json["decided"]["after"] = futures_json(decided->after);
  } else if (story.violation && story.found.missing.empty()) {
    json["undecided"] = undecided_text(story.found.no_return);
  }
  json["futures"] = WhyJson::array();
  for (const Futures& f : story.found.no_return.curve) json["futures"].push_back(futures_json(f));
  if (!story.found.missing.empty()) json["missing"] = story.found.missing;
  json["command"] = story.command;
  return json.dump(2, ' ', false, WhyJson::error_handler_t::replace) + "\n";
}

}  // namespace seedbed::host
