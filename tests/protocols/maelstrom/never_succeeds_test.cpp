// Programs that Maelstrom fails although no history check finds an anomaly.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <string>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tests/support/programs.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::never_succeeds {
namespace {

/// One node that serves four workloads correctly, except for the flaw that its argument names.
constexpr auto kProgram = R"py(
import json, sys
flaw, values, log, echoes = sys.argv[1], {}, {}, 0
def answer(b):
    global echoes
    kind = b["type"]
    if kind == flaw: return None
    if kind == "echo":
        echoes += 1
        return None if flaw == "once" and echoes > 1 else {"echo": b["echo"]}
    if kind == "broadcast":
        values[b["message"]] = 1
        return {"note": 1} if flaw == "extra" else {}
    if kind == "read":
        return {"value": values.get(b["key"])} if "key" in b else {"messages": list(values)}
    if kind == "write": values[b["key"]] = b["value"]
    if kind == "cas":
        if flaw == "mismatch" or values.get(b["key"]) != b["from"]:
            return {"type": "error", "code": 22}
        values[b["key"]] = b["to"]
    if kind == "send":
        log.setdefault(b["key"], []).append(b["msg"])
        return {"offset": len(log[b["key"]]) - 1}
    if kind == "poll":
        return {"msgs": {k: list(enumerate(log.get(k, [])))[o:] for k, o in b["offsets"].items()}}
    return {"offsets": {}} if kind == "list_committed_offsets" else {}
for line in sys.stdin:
    m = json.loads(line)
    body = answer(m["body"])
    if body is None: continue
    body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"], **body}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
)py";

struct Flaw {
  std::string name;
  std::string workload;
  std::string message;
};

class FlawedProgram : public ::testing::TestWithParam<Flaw> {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  Result result_with(const std::string& flaw) {
    std::ofstream(folder_ / "program.py") << kProgram;
    std::ofstream(folder_ / "s.yaml")
        << "protocol: maelstrom\nnodes: 1\nduration: 5s\nwith: { command: python3 program.py "
        << flaw << " }\nworkload: { kind: " << GetParam().workload << ", clients: 2, rate: 20/s }";
    Simulation run(
        std::make_shared<Scenario>(read_scenario_file(folder_ / "s.yaml", {}).scenario.value()));
    run.to_end();
    return judge(run);
  }

  testing::TemporaryFolder folder_;
};

TEST_P(FlawedProgram, FailsWhereTheCorrectOnePasses) {
  EXPECT_EQ(result_with("none").verdict, Verdict::kPass);
  std::string messages;
  for (const CheckResult& check : result_with(GetParam().name).checks) {
    for (const Violation& violation : check.violations) messages += violation.message + '\n';
  }
  EXPECT_THAT(messages, ::testing::HasSubstr(GetParam().message));
}

INSTANTIATE_TEST_SUITE_P(
    Maelstrom, FlawedProgram,
    ::testing::Values(Flaw{"commit_offsets", "kafka", "no `commit_offsets` request succeeded"},
                      Flaw{"mismatch", "lin-kv", "no `cas` request succeeded"},
                      Flaw{"write", "lin-kv", "no `write` request succeeded"},
                      Flaw{"once", "echo", "did not succeed, although no fault was active"},
                      Flaw{"topology", "broadcast", "did not respond to `topology`"},
                      Flaw{"extra", "broadcast", "`broadcast_ok` must not have the field"}),
    [](const auto& tested) { return tested.param.name; });

}  // namespace
}  // namespace seedbed::never_succeeds
