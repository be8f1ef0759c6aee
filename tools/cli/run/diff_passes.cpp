#include "tools/cli/run/diff_passes.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/base/hash.h"
#include "sim/host/diff/run_trace.h"
#include "sim/run/plugin.h"
#include "sim/trace/text_trace.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// Hashes all that a line of TextTrace shows. The lowest bit marks the line of an event.
class LineHashes : public Observer {
 public:
  explicit LineHashes(const World& world) {
    for (NodeId n{1}; n.value <= world.nodes(); ++n.value)
      names_ = hash_of(names_, hash_text(world.names()(n)));
  }
  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override {
    const std::uint64_t flags = (cut ? 1U : 0U) | (fate.lost ? 2U : 0U) | (fate.held ? 4U : 0U) |
                                (fate.replayed ? 8U : 0U) | (fate.duplicated ? 16U : 0U);
    const auto bits = [](auto time) { return static_cast<std::uint64_t>(time.count()); };
    add(hash_of(message.digest, bits(key.sent), key.from.value, key.to.value, flags,
                bits(fate.delay), bits(fate.duplicate_delay))
        << 1);
  }
  void on_event(std::uint64_t, Time, const Event&, const PayloadHeader*,
                std::uint64_t digest) override {
    add((digest ^ names_) | 1);
  }
  void flush() {
    std::fwrite(words_.data(), sizeof(std::uint64_t), words_.size(), result_stream());
    words_.clear();
  }

 private:
  void add(std::uint64_t word) {
    words_.push_back(word);
    if (words_.size() == 4096) flush();
  }

  std::uint64_t names_ = 0;
  std::vector<std::uint64_t> words_;
};

struct LineCount : Observer {
  void on_send(const MessageKey&, const PayloadHeader&, const Fate&, bool) override { ++lines; }
  void on_event(std::uint64_t, Time, const Event&, const PayloadHeader*, std::uint64_t) override {
    ++lines;
  }
  std::uint64_t lines = 0;
};

void run_until_event(Run& run, std::uint64_t event) {
  while (run.world().events() < event && run.step()) continue;
}

}  // namespace

void print_states_after(Run& run, std::uint64_t events, std::string_view mark) {
  run_until_event(run, events);
  const World& world = run.world();
  fmt::print(result_stream(), "{}{:016x}\n", mark, world.digest());
  for (NodeId n{1}; n.value <= world.nodes(); ++n.value) {
    const ProcessBase* process = world.process(n, {});
    std::string text;
    if (process != nullptr) process->text(text);
    text = world.names().rewritten_content(std::move(text));
    std::ranges::replace(text, '\n', ' ');
    fmt::print(result_stream(), "{}{}  {}  {}\n", mark, world.names()(n),
               process == nullptr ? "down" : process->role(), text);
  }
}

void print_line_hashes(Run& run) {
  LineHashes hashes(run.world());
  run.observe(&hashes);
  run.to_end();
  run.observe(nullptr);
  hashes.flush();
}

void print_trace_around(Run& run, std::uint64_t event) {
  constexpr std::uint64_t kEventsForCauses = 10'000;
  LineCount skipped;
  run.observe(&skipped);
  run_until_event(run, event - std::min(event, kEventsForCauses));
  fmt::print(result_stream(), "{}\n", skipped.lines);
  // A process that dies must leave only whole lines.
  const std::size_t most_held = loaded_plugins().empty() ? 1 << 14 : 0;
  std::string held;
  const auto flush = [&] {
    std::fwrite(held.data(), 1, held.size(), result_stream());
    std::fflush(result_stream());
    held.clear();
  };
  flush();
  TextTrace trace(run.world().names(), [&](std::string_view line) {
    if (held.append(line).size() > most_held) flush();
  });
  run.observe(&trace);
  run_until_event(run, event);
  flush();
  if (event > 0) print_states_after(run, event, host::kStateMark);
  run.to_end();
  flush();
  run.observe(nullptr);
}

}  // namespace seedbed::cli
