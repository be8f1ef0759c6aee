#include "tools/http/client/view.h"

#include <arpa/inet.h>

#include <thread>

#include "sim/base/list_text.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/sent_fields.h"

namespace seedbed::http {

std::string Fact::assertion(int count) const {
  if (predicate.empty()) return query + " count == " + std::to_string(count);
  if (query != "body" || count == 0 || !predicate.starts_with("contains") || !text.contains("{id}"))
    return query + (count == 0 ? " not " : " ") + predicate;
  return "body split " + nlohmann::json(text).dump() + " count == " + std::to_string(count + 1);
}

bool View::mentions(std::size_t request) const {
  return std::ranges::any_of(counts, [&](const auto& entry) {
    return entry.first.request == request && entry.first.text.contains("{id}");
  });
}

Viewer::Viewer(const Plan& plan, bool reports)
    : plan_(plan), reports_(reports), sent_(fields_sent_by(plan.round)) {}

const std::vector<Response>& Viewer::fetch(const Session& session, const Step& step,
                                           std::size_t index) {
  auto& [key, responses] = responses_[index];
  std::string request = step.text();
  for (const std::string& cookie : session.cookies()) request += cookie;
  if (std::exchange(key, request) == request) return responses;
  responses.clear();
  for (const std::string& address : addresses_of(Url(step.url).host)) {
    std::string error = " got 503";
    Response response;
    // An audit sends many requests at once, so it waits for a rate limit.
    for (int pause = 1; pause < 100 && !silent[index].contains(address); pause *= 2) {
      if (reports_) report(servers::kReadMark, request_line(step));
      try {
        response = session.exchange(step, address);
      } catch (const std::runtime_error& failure) {
        response = {}, error = std::string(" failed: ") + failure.what();
      }
      if (reports_)
        report(servers::kReadMark, std::to_string(response.status) + " " +
                                       std::to_string(ntohl(inet_addr(address.c_str()))));
      if (response.status != 429) break;
      std::this_thread::sleep_for(std::chrono::seconds(pause));
    }
    if (response.status == 0 || response.status == 503) silent[index].emplace(address, error);
    else responses.push_back(std::move(response)), serving[index].insert(address);
  }
  if (!responses.empty()) return responses;
  key.clear();
  throw std::runtime_error(name_of(step) + silent[index].begin()->second);
}

void Viewer::add_facts(Session& session, const Step& step, const Response& response,
                       std::size_t index, View& view) const {
  using enum Fact::Kind;
  view.asked.insert(index);
  Step single = step;
  for (std::size_t i = 0; i <= step.assertions.size(); ++i) {
    single.assertions.clear();
    if (i > 0) single.assertions.push_back(step.assertions[i - 1]);
    const Fact fact = {index, i == 0 ? kStatus : kAssertion, std::to_string(i)};
    if (std::string error = session.accept(single, response); error.empty()) view.counts[fact] = 1;
    else view.errors[fact] = std::move(error);
  }
  if (response.status >= 400) return;
  // A request that only fetches a value for a later one has selected that value.
  const auto selects = [](const conversation::Expression& assertion) {
    return !list_contains("cookie, duration, header, headers, redirects, url, version",
                          assertion[0]);
  };
  const bool is_selective = std::ranges::any_of(step.assertions, selects) ||
                            (!step.captures.empty() && index + 1 < plan_.verify.size());
  if (is_selective && response.body.contains(session.identifier))
    view.counts[{index, kMention, "body", "contains \"{id}\"", "{id}"}] = 1;
  if (is_selective) return;
  for (const Shown& shown : fields_shown_in(response, sent_, session.identifier, step))
    ++view.counts[{index, shown.text.empty() ? kOrder : kField, shown.query, shown.predicate,
                   shown.text}];
}

std::vector<View> Viewer::views_of(const Session& round) {
  std::vector<View> views(1);
  Session session = round;
  for (std::size_t index = 0; index < plan_.verify.size(); ++index) {
    if (!session.can_evaluate(plan_.verify[index])) continue;
    const Step step = session.fill(plan_.verify[index]);
    const std::vector<Response>& responses = fetch(session, step, index);
    views.resize(std::max(views.size(), responses.size()), View(views.back()));
    for (std::size_t i = 0; i < views.size(); ++i)
      add_facts(session, step, responses[i % responses.size()], index, views[i]);
  }
  return views;
}

View Viewer::merged_view_of(const Session& round) {
  forget_responses();
  View merged;
  for (View& view : views_of(round)) {
    merged.asked.merge(view.asked);
    for (const auto& [fact, count] : view.counts)
      merged.counts[fact] = std::max(merged.counts[fact], count);
  }
  return merged;
}

}  // namespace seedbed::http
