// Databases that are known to survive power failures must survive those of the simulated disk, and
// must not if their syncs are turned off. testdata/ledger.h describes the workload.
#include <gtest/gtest.h>

#include <filesystem>
#include <ostream>
#include <string>

#include "sim/base/hash.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

struct LedgerMode {
  std::string database, mode, syncs;
  /// The acknowledged commits that one crash may undo. SQLite's commit in the mode "delete" is the
  /// removal of its journal, and only "extra" syncs the directory afterwards.
  long may_lose = 0;
};

void PrintTo(const LedgerMode& ledger, std::ostream* out) {
  *out << ledger.database << "_" << ledger.mode << "_" << ledger.syncs;
}

class Durability : public ::testing::TestWithParam<LedgerMode> {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("sh");
    const LedgerMode& ledger = GetParam();
    const std::string program = testing::built(ledger.database + "_ledger");
    if (ledger.database == "lmdb" && !std::filesystem::exists(program)) {
      GTEST_SKIP() << "liblmdb-dev is not installed";
    }
    ASSERT_EQ(driver_.run({program, ledger.mode, ledger.syncs, "create"}).size(), 0);
    ASSERT_EQ(driver_.node.ended(), 0);
    driver_.options.command.pop_back();
  }

  /// Tears the disk this many times, or until the database is damaged, which it then describes.
  std::string damage_after(int crashes) {
    std::uint64_t bits = hash_text(GetParam().mode + GetParam().syncs);
    for (int crash = 0; crash <= crashes; ++crash) {
      driver_.options.seed = bits = hash_of(bits);
      // The last boot has time to finish its recovery and its check.
      run_for(crash == crashes ? 50 : hash_of(bits, 1) % 20);
      if (const std::string damage = read_output(); !damage.empty()) {
        return damage + " after crash " + std::to_string(crash);
      }
      driver_.lose_power(bits, true);
    }
    RecordProperty("commits", static_cast<int>(acknowledged_));
    RecordProperty("checks", checks_);
    RecordProperty("lost", lost_);
    return "";
  }

  /// Starts the program and ends this many of its waits, each for a sync or between transactions.
  void run_for(std::uint64_t waits) {
    RealNode& node = driver_.node;
    RealNode::Moment& now = driver_.now;
    for (node.start(driver_.options, now); waits-- > 0 && node.alive(); node.run(now)) {
      for (const auto& sync : node.take_syncs())
        node.persist(sync.number), node.synced(sync.number);
      if (node.wakes() != os::kNever)
        now.time = now.clocks.wall = now.clocks.monotonic = node.wakes();
    }
  }

  std::string read_output() {
    for (const std::string& line : driver_.node.take_lines()) {
      if (line.starts_with("damaged")) return line;
      const long n = std::stol(line.substr(line.find(' ')));
      if (line.starts_with("found")) {
        ++checks_;
        lost_ += n < acknowledged_;
        if (acknowledged_ - n > GetParam().may_lose) return "an acknowledged commit is lost";
        if (acknowledged_ != 0 && n > acknowledged_ + 1) return "it has a commit that never began";
      }
      acknowledged_ = n;
    }
    return driver_.node.alive() ? "" : "the program " + driver_.node.end();
  }

  void expect_to_survive(int crashes) {
    EXPECT_EQ(damage_after(crashes), "");
    EXPECT_GT(checks_, crashes / 2);
    EXPECT_GT(acknowledged_, crashes / 2);
  }

  testing::NodeDriver driver_;
  long acknowledged_ = 0;
  int checks_ = 0, lost_ = 0;
};

using DurabilityLong = Durability;
using DurabilityControl = Durability;

TEST_P(Durability, SurvivesTornCrashes) { expect_to_survive(30); }

TEST_P(DurabilityLong, SurvivesTornCrashes) {
  expect_to_survive(500);
  EXPECT_EQ(lost_ != 0, GetParam().may_lose != 0);
}

/// The controls may lose any number of commits, so only real damage counts.
TEST_P(DurabilityControl, IsDamagedWithoutSyncs) {
  const std::string damage = damage_after(30);
  RecordProperty("damage", damage);
  EXPECT_NE(damage, "");
}

auto durable_ledgers() {
  return ::testing::ValuesIn(std::vector<LedgerMode>{{"sqlite", "delete", "full", 1},
                                                     {"sqlite", "delete", "extra"},
                                                     {"sqlite", "truncate", "full"},
                                                     {"sqlite", "truncate", "extra"},
                                                     {"sqlite", "persist", "full"},
                                                     {"sqlite", "persist", "extra"},
                                                     {"sqlite", "wal", "full"},
                                                     {"sqlite", "wal", "extra"},
                                                     {"lmdb", "write", "sync"},
                                                     {"lmdb", "writemap", "sync"}});
}

auto unsynced_ledgers() {
  constexpr long kAny = 1'000'000;
  return ::testing::ValuesIn(std::vector<LedgerMode>{{"sqlite", "delete", "off", kAny},
                                                     {"sqlite", "truncate", "off", kAny},
                                                     {"sqlite", "persist", "off", kAny},
                                                     {"sqlite", "wal", "off", kAny},
                                                     {"lmdb", "write", "nosync", kAny},
                                                     {"lmdb", "writemap", "nosync", kAny}});
}

INSTANTIATE_TEST_SUITE_P(, Durability, durable_ledgers(), ::testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(, DurabilityLong, durable_ledgers(), ::testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(, DurabilityControl, unsynced_ledgers(),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace seedbed::tracer
