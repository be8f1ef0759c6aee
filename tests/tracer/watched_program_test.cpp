// A program that is not traced, but watched.
#include "sim/tracer/watched_program.h"

#include <gtest/gtest.h>

#include "sim/tracer/environment.h"

namespace seedbed::external {
namespace {

TEST(WatchedProgram, AnswersEachMessageBeforeTheNext) {
  WatchedProgram cat({.command = {"cat"}, .environment = environment(), .directory = "/"});
  cat.start({});
  for (int i = 0; i < 100; ++i) {
    const std::string line = std::to_string(i) + "\n";
    cat.write_stdin(line);
    cat.run({i, i});
    EXPECT_EQ(cat.take_output(), line);
  }
  EXPECT_TRUE(cat.alive());
}

TEST(WatchedProgram, DoesByItselfWhatItDoesInRealTime) {
  WatchedProgram sleeper({.command = {"sh", "-c", "sleep 0.1; echo awake; cat"},
                          .environment = environment(),
                          .directory = "/"});
  sleeper.start({});
  std::string said;
  for (std::int64_t now = 0; said.empty() && sleeper.alive(); now = sleeper.wakes()) {
    sleeper.run({now, now});
    said = sleeper.take_output();
  }
  EXPECT_EQ(said, "awake\n");
}

TEST(WatchedProgram, ThatIsNotThereSaysSo) {
  WatchedProgram missing({.command = {"./no-such-program"}, .directory = "/"});
  EXPECT_THROW(missing.start({}), ProgramFailed);
}

}  // namespace
}  // namespace seedbed::external
