// Real programs as nodes: what the tracer costs, beside the same program on bare pipes.
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/figures.h"
#include "bench/statistics.h"
#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/running_program.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"

namespace seedbed::bench {

namespace {

constexpr int kEchoes = 20'000;
constexpr auto kEcho = SEEDBED_SOURCE_DIR "/scenarios/maelstrom/nodes/echo.py";

/// The programs' time counts, too, and they are other processes.
template <class Body>
double wall_seconds(Body body) {
  const auto start = std::chrono::steady_clock::now();
  body();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

/// The program of scenarios/maelstrom/echo.yaml, and nothing between it and us.
class BareEcho {
 public:
  BareEcho() {
    int in[2];
    int out[2];
    if (pipe(in) != 0 || pipe(out) != 0) throw std::runtime_error("no pipes");
    std::vector<const char*> variables;  // a node's: some of ours would slow Python down
    for (const std::string& v : tracer::environment()) variables.push_back(v.c_str());
    variables.push_back(nullptr);
    process_ = fork();
    if (process_ == 0) {
      dup2(in[0], 0);
      dup2(out[1], 1);
      for (const int file : {in[0], in[1], out[0], out[1]}) close(file);
      execle(kEcho, kEcho, nullptr, variables.data());
      _exit(127);
    }
    close(in[0]);
    close(out[1]);
    input_ = in[1], output_ = out[0];
    ask(R"({"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]})");
  }
  BareEcho(const BareEcho&) = delete;
  BareEcho& operator=(const BareEcho&) = delete;
  ~BareEcho() {
    kill(process_, SIGKILL);
    waitpid(process_, nullptr, 0);
    close(input_);
    close(output_);
  }

  void ask(const std::string& body) {
    const std::string line = R"({"id":7,"src":"c1","dest":"n1","body":)" + body + "}\n";
    if (write(input_, line.data(), line.size()) < 0) throw std::runtime_error("it has ended");
    char answer[4096];
    for (ssize_t n = 0; n == 0 || answer[n - 1] != '\n';) {
      n = read(output_, answer, sizeof answer);
      if (n <= 0) throw std::runtime_error("it has ended");
    }
  }

 private:
  pid_t process_ = -1;
  int input_ = -1;
  int output_ = -1;
};

/// Five nodes, so many requests and as many answers; without their starts.
double traced_seconds() {
  const std::string text =
      "name: echoes\nprotocol: maelstrom\nwith: { command: nodes/echo.py }\nnodes: 5\n"
      "duration: 11s\nsettle: 1s\nnetwork: { latency: 1ms }\n"
      "workload: { kind: echo, clients: 5, rate: 2000/s, arrivals: even }\n";
  const ReadResult read =
      read_scenario(SEEDBED_SOURCE_DIR "/scenarios/maelstrom/echoes.yaml", text, {});
  if (!read.scenario) throw std::runtime_error(read.errors.front().text());
  Run run(std::make_shared<Scenario>(*read.scenario));
  while (run.world().now() < Time{} + 1_s) run.step();
  return wall_seconds([&] { run.to_end(); });
}

}  // namespace

/// Nothing where there is no Python, or no leave to trace.
void add_programs(Suite& suite) {
  if (std::system("command -v python3 >/dev/null") != 0) return;
  suite.add("python echo, a message", [] {
    Figure figure{.unit = "us", .wanted = {}};
    figure.add(Side::kEngine, "traced, 5 nodes",
               value([] { return 1e6 * traced_seconds() / (2 * kEchoes); }));
    figure.add(Side::kBare, "pipes", value([] {
                 BareEcho echo;
                 return 1e6 * wall_seconds([&] {
                          for (int i = 0; i < kEchoes; ++i) {
                            echo.ask(R"({"type":"echo","msg_id":9,"echo":"Please echo 7"})");
                          }
                        }) /
                        (2 * kEchoes);
               }));
    return figure;
  });
}

}  // namespace seedbed::bench
