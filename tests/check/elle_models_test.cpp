// Each anomaly fails the weakest of Elle's models that forbids it, and passes the one below.
#include "sim/check/transactions/elle_models.h"

#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

namespace seedbed::txn {
namespace {

struct ElleCase {
  std::string_view anomaly;
  std::vector<std::string> transactions;  // In one session, one after the other.
  std::string_view allowed_by;            // "": no model allows it.
  std::string_view forbidden_by;
};

Verdict elle_verdict(const ElleCase& c, std::string_view model) {
  History history({.timed = true});
  std::uint64_t time = 0;
  for (const std::string& transaction : c.transactions) {
    history.begin({.invoked = time, .returned = time + 1});
    time += 2;
    std::istringstream words(transaction);
    for (std::string action, key, value; words >> action >> key >> value;) {
      action == "r" ? history.read(key, value) : history.write(key, value);
    }
  }
  return check_elle_model(history, *elle_model_named(std::string(model) + ":elle"), {}).verdict;
}

TEST(ElleModels, ForbidTheirAnomaliesAndNoWeakerOnes) {
  const ElleCase cases[] = {
      {"G0", {"r x 2 w x 1", "r x 1 w x 2"}, "", "read-uncommitted"},
      {"unwritten read", {"w x 1", "r x 7"}, "", "read-uncommitted"},
      {"G1b", {"w x 1 w x 2", "r x 1"}, "read-uncommitted", "read-committed"},
      {"G1c", {"w x 1 r y 1", "w y 1 r x 1"}, "read-uncommitted", "read-committed"},
      {"G0-process", {"r x 1 w x 2", "w x 1"}, "read-committed", "strong-session-read-uncommitted"},
      {"G1c-realtime", {"r x 1", "w x 1"}, "strong-read-uncommitted", "strong-read-committed"},
      {"internal", {"w x 1", "w x 2 r x 1"}, "read-committed", "read-atomic"},
      {"lost update", {"r x nil w x 1", "r x nil w x 2"}, "read-atomic", "update-atomic"},
      {"lost update", {"r x nil w x 1", "r x nil w x 2"}, "read-committed", "cursor-stability"},
      {"G-single", {"w x 1 w y 1", "r x nil r y 1"}, "cursor-stability", "consistent-view"},
      {"write skew", {"r x nil w y 1", "r y nil w x 1"}, "consistent-view", "repeatable-read"},
      {"write skew", {"r x nil w y 1", "r y nil w x 1"}, "snapshot-isolation", "serializable"},
      {"stale read", {"w x 1", "r x nil"}, "prefix", "strong-session-snapshot-isolation"},
  };
  for (const ElleCase& c : cases) {
    EXPECT_EQ(elle_verdict(c, c.forbidden_by), Verdict::kFail) << c.anomaly;
    if (c.allowed_by.empty()) continue;
    EXPECT_EQ(elle_verdict(c, c.allowed_by), Verdict::kPass) << c.anomaly;
  }
}

TEST(ElleModels, DoNotReplaceTheLevelsOfTheSameName) {
  EXPECT_EQ(elle_model_named("read-committed"), nullptr);
  EXPECT_NE(elle_model_named("read-uncommitted"), nullptr);
  EXPECT_EQ(elle_model_named("linearizable:elle"), nullptr);
}

}  // namespace
}  // namespace seedbed::txn
