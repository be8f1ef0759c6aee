// Finds the members of a real cluster that disagree with the others, or that give no answer.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/programs/verdict/program_rules.h"

namespace seedbed::verdict {

namespace {

/// Returns the members that have answered, by what they say of this subject.
std::map<std::string, std::vector<NodeId>> answers_on(const std::string& subject,
                                                      const MemberReadings& readings) {
  std::map<std::string, std::vector<NodeId>> answers;
  for (const MemberReading& reading : readings.members) {
    if (!reading.facts) continue;
    const auto fact = reading.facts->find(subject);
    answers[fact == reading.facts->end() ? "missing" : fact->second].push_back(reading.member);
  }
  return answers;
}

/// `what` is "replicas" or "views". The finding names the smallest group of members that agree.
Found disagreement(const Case& c, const MemberReadings& readings, std::string_view what) {
  std::set<std::string> subjects;
  for (const MemberReading& reading : readings.members) {
    if (!reading.facts) continue;
    for (const auto& [subject, value] : *reading.facts) subjects.insert(subject);
  }
  std::erase_if(subjects, [&](const std::string& s) { return answers_on(s, readings).size() < 2; });
  if (subjects.empty()) return std::nullopt;
  // Of "element 9" and "element 10", the shorter one was written first.
  const std::string subject = *std::ranges::min_element(subjects, {}, &std::string::size);
  const auto answers = answers_on(subject, readings);
  std::vector<std::pair<std::string, std::vector<NodeId>>> groups(answers.begin(), answers.end());
  std::ranges::stable_sort(groups, std::greater(), [](const auto& g) { return g.second.size(); });
  std::vector<std::string> parts;
  for (const auto& [value, members] : groups) {
    std::vector<std::string> names;
    for (const NodeId n : members) names.push_back(c.evidence.names(n));
    parts.push_back(fmt::format("{} on {}", value, fmt::join(names, " and ")));
  }
  const std::size_t more = subjects.size() - 1;
  return Finding{
      .message = fmt::format(
          "the {} have diverged, and still differed {} after the last request: {} is {}{}", what,
          rounded_text(readings.waited), subject, fmt::join(parts, ", but "),
          more == 0 ? "" : fmt::format(" ({} more difference{})", more, more == 1 ? "" : "s")),
      .shape = fmt::format("the {} have diverged", what),
      .node = groups.back().second.front()};
}

std::ptrdiff_t count_answers(const MemberReadings& readings) {
  return std::ranges::count_if(readings.members, [](const auto& r) { return r.facts.has_value(); });
}

/// If no member answers, the cause is rather the cluster or the scenario than one of them.
Found member_without_answer(const Case& c, const MemberReadings& readings, const char* shape) {
  for (const MemberReading& reading : readings.members) {
    if (reading.facts || !reading.must_answer || count_answers(readings) == 0) continue;
    return Finding{.message = fmt::format("{} is a member, but {} within {}: {}",
                                          c.evidence.names(reading.member), shape,
                                          rounded_text(readings.waited), reading.error),
                   .shape = fmt::format("a member {}", shape),
                   .node = reading.member};
  }
  return std::nullopt;
}

}  // namespace

Found replicas_not_read(const Case& c) {
  return because(application_of(c.evidence).replicas.why_not_read);
}

Found diverged_replicas(const Case& c) {
  return disagreement(c, application_of(c.evidence).replicas, "replicas");
}

Found unreadable_replica(const Case& c) {
  return member_without_answer(c, application_of(c.evidence).replicas, "answered no read");
}

Found single_replica(const Case& c) {
  if (count_answers(application_of(c.evidence).replicas) > 1) return std::nullopt;
  return Finding{"fewer than two members answered a read"};
}

Found views_not_read(const Case& c) {
  return because(application_of(c.evidence).views.why_not_read);
}

Found diverged_views(const Case& c) {
  const MemberReadings& views = application_of(c.evidence).views;
  return disagreement(c, views, "views").or_else([&] {
    return member_without_answer(c, views, "printed no view");
  });
}

Found no_view(const Case& c) {
  const MemberReadings& views = application_of(c.evidence).views;
  if (count_answers(views) > 0 || views.members.empty()) return std::nullopt;
  const MemberReading& first = views.members.front();
  return Finding{fmt::format("no member printed a view; on {}, {}", c.evidence.names(first.member),
                             first.error)};
}

Found stuck_member_change(const Case& c) {
  return application_of(c.evidence).stuck_change.transform([](const StuckChange& stuck) {
    return Finding{stuck.message, stuck.shape, stuck.at, stuck.member};
  });
}

Found incomplete_member_change(const Case& c) {
  for (const DeclaredDuty& duty : application_of(c.evidence).member_changes) {
    if (!duty.why_unmet.empty()) return Finding{duty.why_unmet};
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
