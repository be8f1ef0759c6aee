#include "sim/programs/servers/traffic/postgres_table.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/traffic/decoder.h"

namespace seedbed::traffic {

namespace {

/// Returns the name without its schema, as PostgreSQL stores it, or "" if the token is no name.
std::string stored_name(std::string_view token) {
  std::string name(token.substr(token.rfind('.') + 1));
  if (std::erase(name, '"') > 0) return name;
  name = in_lower_case(name);
  return name.find_first_of("abcdefghijklmnopqrstuvwxyz_") == 0 ? name : "";
}

/// The statement, or a part of it in parentheses.
struct Nesting {
  enum class Clause : std::uint8_t { kNone, kWith, kFrom, kOther };

  Clause clause = Clause::kNone;  // It stays so in the arguments of a function.
  bool is_recursive = false;
  std::string defined = {};            // The query of WITH that is being read.
  std::set<std::string> queries = {};  // Those that hide a table of their name from here on.
};

class TableFinder {
 public:
  std::string find(std::span<const std::string_view> tokens) {
    std::string previous;
    for (std::size_t i = 0; i < tokens.size() && tokens[i] != ";"; ++i) {
      std::string word = in_upper_case(tokens[i]);
      if (list_contains("ONLY, LATERAL", word)) continue;
      if (expected_ == Place::kTarget && !stored_name(word).empty()) return stored_name(tokens[i]);
      read(tokens[i], word, previous, i + 1 < tokens.size() ? tokens[i + 1] : "");
      previous = std::move(word);
    }
    return sources_.empty() ? "" : stored_name(sources_[0]);
  }

 private:
  using Clause = Nesting::Clause;
  enum class Place : std::uint8_t { kOther, kQuery, kSource, kTarget };

  void read(std::string_view token, const std::string& word, const std::string& previous,
            std::string_view next) {
    const Place place = std::exchange(expected_, Place::kOther);
    Clause& clause = open_.back().clause;
    const bool is_in_query = clause == Clause::kFrom || clause == Clause::kOther;
    if (word == "(" || word == "[") {
      if (place == Place::kSource) expected_ = place;  // It may enclose a join.
      open_.push_back({place == Place::kSource ? Clause::kFrom : Clause::kNone});
    } else if (word == ")" || word == "]") {
      close();
    } else if ((word == "WITH" && (previous.empty() || previous == "(")) ||
               (word == "," && clause == Clause::kWith)) {
      clause = Clause::kWith, expected_ = Place::kQuery;
    } else if (place == Place::kQuery && word == "RECURSIVE") {
      open_.back().is_recursive = true, expected_ = place;
    } else if (place == Place::kQuery) {
      define(stored_name(token));
    } else if (list_contains("SELECT, VALUES, TABLE", word)) {
      clause = Clause::kOther, expected_ = word == "TABLE" ? Place::kSource : Place::kOther;
    } else if (place == Place::kSource) {
      if (next != "(" && word != "ROWS") add_source(token);  // Otherwise it is a function.
    } else if (word == "INTO" || (word == "FROM" && previous == "DELETE") ||
               (word == "UPDATE" && !is_in_query)) {
      expected_ = Place::kTarget;
    } else if ((word == "FROM" && is_in_query && !list_contains("DISTINCT, ROWS", previous)) ||
               (clause == Clause::kFrom && (word == "," || word == "JOIN"))) {
      clause = Clause::kFrom, expected_ = Place::kSource;
    } else if (clause == Clause::kFrom && list_contains("WHERE, GROUP, WINDOW, ORDER, FOR", word)) {
      clause = Clause::kOther;
    }
  }

  /// With RECURSIVE, a name is also visible in its own query and in the earlier ones.
  void define(const std::string& name) {
    open_.back().defined = name;
    if (!open_.back().is_recursive) return;
    open_.back().queries.insert(name);
    std::erase_if(sources_, [this](std::string_view source) { return is_query(source); });
  }

  void close() {
    if (open_.size() == 1) return;
    const bool has_held_query = open_.back().clause != Clause::kNone;
    open_.pop_back();
    if (has_held_query) open_.back().queries.insert(open_.back().defined);
  }

  bool is_query(std::string_view token) const {
    const std::string name = stored_name(token);
    return !token.contains('.') &&
           std::ranges::any_of(open_, [&](const Nesting& n) { return n.queries.contains(name); });
  }

  void add_source(std::string_view token) {
    if (!stored_name(token).empty() && !is_query(token)) sources_.push_back(token);
  }

  std::vector<Nesting> open_ = std::vector<Nesting>(1);
  std::vector<std::string_view> sources_;  // The tables that it reads.
  Place expected_ = Place::kOther;         // What the next token is.
};

}  // namespace

std::string table_of_postgres(std::span<const std::string_view> tokens) {
  return TableFinder().find(tokens);
}

}  // namespace seedbed::traffic
