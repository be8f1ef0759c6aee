#include "sim/report/why_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/run/result.h"

namespace seedbed::host {

namespace {

using WhyJson = nlohmann::ordered_json;

double at_seconds(Time t) { return static_cast<double>(t.count()) / 1e9; }

}  // namespace

std::string reason_text(StoryLine::Reason reason, const std::string& check) {
  using Reason = StoryLine::Reason;
  switch (reason) {
    case Reason::kEnd: return check.empty() ? "the requested event" : check + " is violated";
    case Reason::kNeeded: return "without this event, " + check + " holds";
    case Reason::kMissed: return "if this message had arrived, " + check + " would hold";
    case Reason::kLed: return "caused the later events";
    case Reason::kIdle: return "no state change";
    case Reason::kMilestone: return "first occurrence of a number in the violation message";
  }
  return "";
}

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

std::string why_json(const WhyStory& story) {
  const NodeNames& name = story.run.world().names();
  const std::string check = story.violation ? story.violation->check : "";
  const auto line_json = [&](const StoryLine& line) -> WhyJson {
    return {{"event", line.event},
            {"at_s", at_seconds(line.at)},
            {"node", line.node ? WhyJson(name(line.node)) : WhyJson(nullptr)},
            {"what", line.what},
            {"content", line.content},
            {"changed", line.changed}};
  };
  const auto futures_json = [](const Futures& f) -> WhyJson {
    return {{"event", f.event}, {"at_s", at_seconds(f.at)}, {"failed", f.failed}, {"of", f.count}};
  };
  WhyJson json{{"scenario", story.run.scenario().name}, {"seed", story.run.scenario().world.seed}};
  json["violation"] = nullptr;
  if (const auto& v = story.violation) {
    json["violation"] = {{"check", check}, {"at_s", at_seconds(v->at)}, {"message", v->message}};
  }
  json["first_event"] = story.found.first_event;
  json["story"] = WhyJson::array();
  for (const StoryLine& line : story.found.story) {
    json["story"].push_back(line_json(line));
    json["story"].back()["reason"] = reason_text(line.reason, check);
  }
  json["decided"] = nullptr;
  if (const auto& decided = story.found.no_return.decided) {
    json["decided"] = line_json(*story.found.turn);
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
