// The direct serialization graph of a history (Adya 1999): who must come before whom, as far as it
// is known without a search, and which pairs of writes could be either way round. Where many come
// before many, nodes of no transaction stand between them: the graph stays linear in the history.
//
//   const Dependencies d = dependencies_of(history, facts, {.sessions = true});
//   for (const Step& e : d.edges) ...
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "sim/check/transactions/facts.h"
#include "sim/check/transactions/history.h"

namespace seedbed::txn {

struct Dependencies {
  Id nodes = 0;  // those of Facts, and after them those of no transaction
  std::vector<Step> edges;
  /// For each key with several installs of unknown order: their positions in Facts::installs.
  std::vector<std::vector<Id>> unordered;
  /// Who read each install: by position in Facts::installs, and one more.
  std::vector<std::size_t> first_reader;
  std::vector<Id> readers;

  std::span<const Id> readers_of(Id install) const {
    return std::span(readers).subspan(first_reader[install],
                                      first_reader[install + 1] - first_reader[install]);
  }
};

struct DependencyOptions {
  bool sessions = false;
  bool real_time = false;
  bool choices = false;
};

Dependencies dependencies_of(const History& history, const Facts& facts,
                             const DependencyOptions& options);

}  // namespace seedbed::txn
