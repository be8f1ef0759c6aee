// A store without a leader with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/quorum_store/server.h"

namespace seedbed::quorum_store {

/// Its own copy counts for two.
struct CountsItselfTwice : Mutant<CountsItselfTwice, Server> {
  std::uint32_t own_votes() const override { return 2; }
};

/// Stamps are what the clock says, whatever is known already.
struct WallClockWins : Mutant<WallClockWins, Server> {
  Stamp stamp(Context& ctx) const override { return {ctx.wall(), ctx.self()}; }
};

/// Of a long vector only the last two entries are passed on. Dynamo did so from ten on.
struct CutsItsVectors : Mutant<CutsItsVectors, Server> {
  causality::Dots replaced(const Copy& read) const override {
    causality::VersionVector cut = read.context().vector();
    while (cut.counts.size() > 2) cut.counts.erase(cut.counts.begin());
    return causality::Dots(cut);
  }
};

/// Compares what copies know as a whole, not version by version, as Riak did before version 2.0.
struct CountsServersNotWrites : Mutant<CountsServersNotWrites, Server> {
  void join(Copy& ours, const Copy& theirs) const override {
    if (ours.context().includes(theirs.context())) return;
    if (theirs.context().includes(ours.context())) {
      ours = theirs;
      return;
    }
    for (const auto& version : theirs.versions()) {
      if (!ours.holds(version.dot)) ours.add(version.dot, version.value);
    }
    ours.know(theirs.context());
  }
};

/// Forgets deletions at once.
struct BuriesTooSoon : Mutant<BuriesTooSoon, Server> {
  Duration grace() const override { return {}; }
};

/// Who has missed a write never hears of it.
struct NeverRepairs : Mutant<NeverRepairs, Server> {
  bool repairs() const override { return false; }
};

/// A read answers with what it found, though the next one may not find it.
struct ReadsWithoutWritingBack : Mutant<ReadsWithoutWritingBack, Server> {
  bool writes_back() const override { return false; }
};

/// A read does not wait for R responses.
struct ReadsOne : Mutant<ReadsOne, Server> {
  void configure(Parameters parameters) {
    parameters.read = 1;
    Server::configure(parameters);
  }
};

}  // namespace seedbed::quorum_store
