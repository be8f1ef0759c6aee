// What the requests of `verify` show of one round. The round's identifier is written as {id}, so
// the views of different rounds can be compared.
#pragma once

#include <nlohmann/json.hpp>
#include <set>

#include "sim/programs/servers/conversation/forms.h"
#include "tools/http/client/session.h"

namespace seedbed::http {

struct Fact {
  enum class Kind : char {
    kStatus,     // The response has the expected status and a value for each capture.
    kAssertion,  // It also meets the assertion whose index is in `query`.
    kField,      // A request without assertions shows `text`, which the round has sent.
    kOrder,      // It also shows two such values in the order that `predicate` describes.
    kMention,    // A request with assertions shows the identifier somewhere.
  };
  /// Returns the assertion of Hurl that requires a field so often.
  std::string assertion(int count) const;
  auto operator<=>(const Fact&) const = default;

  std::size_t request = 0;
  Kind kind = Kind::kStatus;
  std::string query = {}, predicate = {}, text = {};  // A query without a predicate is counted.
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(Fact, request, kind, query, predicate, text)
};

struct View {
  int count(const Fact& fact) const { return counts.contains(fact) ? counts.at(fact) : 0; }
  bool mentions(std::size_t request) const;

  std::map<Fact, int> counts;   // None of them is 0.
  std::set<std::size_t> asked;  // The other requests need a value that the round lacks.
  std::map<Fact, std::string> errors;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(View, counts, asked)
};

class Viewer {
 public:
  /// With `reports`, each request becomes an operation of the history.
  Viewer(const Plan& plan, bool reports);

  /// Returns one view for each instance that serves. It throws if none does.
  std::vector<View> views_of(const Session& round);
  /// Returns all that any instance shows.
  View merged_view_of(const Session& round);
  /// These return the latest request with this index, and the responses of the instances.
  const std::string& text_of(std::size_t request) { return responses_[request].first; }
  const std::vector<Response>& responses_to(std::size_t request) {
    return responses_[request].second;
  }
  /// Rounds share the response to an equal request, such as a list, until this is called.
  void forget_responses() { responses_.clear(); }

  /// For each request, the addresses that have served it, and why the others have not.
  std::map<std::size_t, std::set<std::string>> serving;
  std::map<std::size_t, std::map<std::string, std::string>> silent;

 private:
  const std::vector<Response>& fetch(const Session& session, const Step& step, std::size_t index);
  void add_facts(Session& session, const Step& step, const Response& response, std::size_t index,
                 View& view) const;

  const Plan& plan_;
  bool reports_;
  std::set<conversation::Fields::value_type> sent_;  // The names and values that a round writes.
  std::map<std::size_t, std::pair<std::string, std::vector<Response>>> responses_;
};

}  // namespace seedbed::http
