// Takes an example application that passes, and breaks one thing. No such sweep may pass.
#include <fmt/format.h>

#include "sim/base/rng.h"
#include "tests/servers/application.h"
#include "tests/support/paths.h"

namespace seedbed::testing {
namespace {

enum class Breakage { kNone, kHang, kExit, kCheckCannotStart, kDriversReachNothing };
constexpr Breakage kBreakages[] = {Breakage::kHang, Breakage::kExit, Breakage::kCheckCannotStart,
                                   Breakage::kDriversReachNothing};

/// From that many seconds after its first start, the program does this in each of its lives.
constexpr const char* kBrokenPython = R"(import ctypes, os, threading, time
def break_later():
    if not os.path.exists("/tmp/began"): open("/tmp/began", "w").close()
    time.sleep(max(0, os.path.getmtime("/tmp/began") + {} - time.time()))
    while True: {}
threading.Thread(target=break_later, daemon=True).start()
)";
constexpr const char* kBrokenShell = R"([ -e /tmp/broken ] && {1}
(sleep {0}; touch /tmp/broken; kill -KILL $$) &
)";

class BrokenExamples : public ApplicationTest {
 protected:
  void break_shop(Breakage breakage, Rng& rng) const {
    std::filesystem::remove_all(folder_ / "example");
    shell(fmt::format("cd {} && {} new app example", folder_ / "", binary()));
    const std::string service = rng.below(2) == 0 ? "api.py" : "payments.py";
    const auto prepend = [&](const std::string& statement) {
      edit(service, "", fmt::format(kBrokenPython, 3 + rng.below(6), statement));
    };
    // This call keeps the interpreter's lock, so all threads stop.
    if (breakage == Breakage::kHang) prepend("ctypes.PyDLL(None).sleep(9999)");
    if (breakage == Breakage::kExit) prepend(fmt::format("os._exit({})", rng.below(2)));
    if (breakage == Breakage::kCheckCannotStart) {
      edit(rng.below(2) == 0 ? "tests/first_smoke.py" : "tests/eventually_charged_once.py",
           "python3", "nosuchpython");
    }
    if (breakage == Breakage::kDriversReachNothing)
      edit("tests/parallel_driver_order.py", "8080", "8081");
  }

  void break_jobs(Breakage breakage, Rng& rng) const {
    std::filesystem::remove_all(folder_ / "example");
    std::filesystem::copy(source_dir() + "/scenarios/applications/jobs", folder_ / "example",
                          std::filesystem::copy_options::recursive);
    std::filesystem::rename(folder_ / "example/deployment.yaml", folder_ / "example/scenario.yaml");
    edit("scenario.yaml", "GRACEFUL: \"no\"", "GRACEFUL: \"yes\"");
    const auto prepend = [&](const std::string& command) {
      edit("worker.sh", "", fmt::format(kBrokenShell, 3 + rng.below(2), command));
    };
    if (breakage == Breakage::kHang) prepend("exec sleep 9999");
    if (breakage == Breakage::kExit) prepend(fmt::format("exit {}", rng.below(2)));
    if (breakage == Breakage::kCheckCannotStart) edit("tests/eventually_done.sh", "#!", "#!/no");
    if (breakage == Breakage::kDriversReachNothing)
      edit("tests/parallel_driver_enqueue.sh", "\n", "\nsleep 1; exit 0\n");
  }

  Outcome sweep(std::uint64_t seed) const {
    return seedbed(
        fmt::format("sweep {0} --seeds {1}..{1}", folder_ / "example/scenario.yaml", seed));
  }

  void expect_no_pass(std::uint64_t seed) const {
    Rng rng(seed);
    const bool has_redis = shell("command -v redis-server").code == 0;
    for (const Breakage breakage : kBreakages) {
      if (rng.below(2) == 0 && has_redis) break_jobs(breakage, rng);
      else break_shop(breakage, rng);
      const Outcome swept = sweep(seed);
      EXPECT_THAT(swept.code, ::testing::AnyOf(1, 3))
          << "seed " << seed << ", breakage " << static_cast<int>(breakage) << "\n"
          << slurp(folder_ / "example/scenario.yaml") << swept.out << swept.err;
    }
  }

 private:
  void edit(const std::string& file, const std::string& from, const std::string& to) const {
    std::string text = slurp(folder_ / ("example/" + file));
    ASSERT_NE(text.find(from), text.npos) << file;
    write("example/" + file, text.replace(text.find(from), from.size(), to));
  }
};

TEST_F(BrokenExamples, DoNotPass) { expect_no_pass(1); }

TEST_F(BrokenExamples, PassIfNothingIsBroken) {
  Rng rng(1);
  break_shop(Breakage::kNone, rng);
  EXPECT_THAT(sweep(1), Ends(0, "PASS"));
  SEEDBED_NEEDS("redis-server");
  break_jobs(Breakage::kNone, rng);
  EXPECT_THAT(sweep(1), Ends(0, "PASS"));
}

using BrokenExamplesLong = BrokenExamples;
TEST_F(BrokenExamplesLong, DoNotPass) {
  for (std::uint64_t seed = 2; seed <= 6; ++seed) expect_no_pass(seed);
}

}  // namespace
}  // namespace seedbed::testing
