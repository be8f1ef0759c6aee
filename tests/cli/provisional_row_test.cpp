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

}  // namespace
}  // namespace seedbed::host
