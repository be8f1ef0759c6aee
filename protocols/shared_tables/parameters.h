// What a scenario can set of shared tables (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::shared_tables {

/// Which servers have the rows of a tenant.
enum class Tenancy : std::uint8_t { kPool, kSilo, kCells, kShuffled };
constexpr std::string_view name_of(Tenancy t) {
  constexpr std::string_view kNames[] = {"pool", "silo", "cells", "shuffled"};
  return kNames[static_cast<std::uint8_t>(t)];
}

/// Who knows which rows have a value.
enum class Index : std::uint8_t { kLocal, kGlobal };
constexpr std::string_view name_of(Index i) {
  constexpr std::string_view kNames[] = {"local", "global"};
  return kNames[static_cast<std::uint8_t>(i)];
}

struct Parameters {
  Tenancy tenancy = Tenancy::kPool;
  std::uint32_t copies = 1;
  bool federated = false;
  Index index = Index::kLocal;
  Duration takes = 1_ms;
  Probability stalls;
  Duration stall = 1_s;
  Duration retry = 200_ms;
  Duration patience = 500_ms;

  constexpr void parameters(auto& p) {
    p("tenancy", tenancy,
      "where a tenant's rows are. pool: on all servers; silo: on one, which nobody else has while "
      "there are enough; cells: on one of the groups of `copies` servers; shuffled: on so many "
      "servers, drawn for each tenant",
      Tenancy::kPool, Tenancy::kShuffled, "pool | silo | cells | shuffled");
    p("copies", copies,
      "how many servers have each row, if there are so many; a write waits for all of them, a read "
      "for one",
      1, 100, "1 | 2 | 3");
    p("federated", federated, "each table has servers of its own, where there are three or more",
      "false | true");
    p("index", index,
      "how rows are found by a value. local: each server knows its own, so all that may have some "
      "are asked; global: one is asked for each value, which is told of rows a little later",
      Index::kLocal, Index::kGlobal, "local | global");
    p("takes", takes, "how long a core of a server works on each thing that it is asked",
      Duration{}, 3'600_s, "0s | 1ms");
    p("stalls", stalls, "the share of them that take it `stall` longer", Probability{},
      Probability::percent(100), "0% | 1%");
    p("stall", stall, "see there", Duration{}, 3'600_s, "10ms");
    p("retry", retry,
      "after so long without an answer another copy is asked, and an index is told again", 1_ms,
      3'600_s, "50ms | 200ms");
    p("patience", patience, "a server begins nothing that would have to wait for longer", 1_ms,
      3'600_s);
  }
};

}  // namespace seedbed::shared_tables
