// A failure that a worker has found counts even if the worker never gets to simplify it.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <utility>

#include "sim/host/drivers/workers.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::host {
namespace {

/// Returns the messages of the rows of one job, which calls `then` after its provisional row.
std::string messages_of_job(const std::function<void()>& then, const std::function<bool()>& stop) {
  Workers workers(1, {}, [&](Job job, Workplace& place) {
    place.send_provisional(row_without_end(job, Ending::kFail, "", "provisional"));
    then();
    return row_without_end(job, Ending::kFail, "", "final");
  });
  std::optional<Job> job = Job{};
  std::string messages;
  workers.run([&] { return std::exchange(job, std::nullopt); },
              [&](const RunRow& row) { messages += row.message; }, stop);
  return messages;
}

TEST(ProvisionalRow, CountsOnlyIfNoFinalOneFollows) {
  const auto never = [] { return false; };
  EXPECT_EQ(messages_of_job([] {}, never), "final");
  EXPECT_EQ(messages_of_job([] { _exit(1); }, never), "provisional");
  const testing::TemporaryFolder folder;
  const auto hang = [&] {
    std::filesystem::create_directory(folder / "sent");
    for (;;) pause();
  };
  EXPECT_EQ(messages_of_job(hang, [&] { return std::filesystem::exists(folder / "sent"); }),
            "provisional");
}

TEST(ProvisionalRow, APassKeepsItsExperimentsButIsNoVerdict) {
  const testing::TemporaryFolder folder;
  Workers workers(1, {}, [&](Job job, Workplace& place) -> RunRow {
    RunRow so_far{.job = job};
    so_far.details.outcomes = {{.outcome = ExperimentRecord::Outcome::kPassed, .strikes = 1}};
    place.send_provisional(so_far);
    std::filesystem::create_directory(folder / "sent");
    for (;;) pause();
  });
  std::optional<Job> job = Job{};
  const auto unfinished =
      workers.run([&] { return std::exchange(job, std::nullopt); },
                  [](const RunRow&) { ADD_FAILURE() << "the run has not ended"; },
                  [&] { return std::filesystem::exists(folder / "sent"); });
  EXPECT_EQ(unfinished.at(0).outcomes.at(0).strikes, 1U);
}

}  // namespace
}  // namespace seedbed::host
