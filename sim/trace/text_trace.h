// A run as lines of text, one an event and one a message sent, for people and for `diff`. Two runs
// are the same exactly where their lines are.
//
//   TextTrace trace(scenario->node_names(), [&](std::string_view line) { out << line; });
//   run.observe(&trace);
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world/world.h"

namespace seedbed {

class TextTrace : public Observer {
 public:
  using Sink = std::function<void(std::string_view line)>;  // with its newline

  TextTrace(const NodeNames& names, Sink sink) : names_(names), sink_(std::move(sink)) {}

  /// "  12.000350s  n1 -> n3  AppendEntries term=2 ...  3.2ms" or "... lost" or "... cut"
  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override;
  /// "#4711  12.003550s  n3  message  AppendEntries term=2 ...  from n1  digest=..."
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;
  /// "  gateway waits at design.cpp:88 for Get" or "  shard2 serves Get key=7 -> [1 2]"
  void on_note(const detail::CallNote& note) override;

 private:
  /// A message is shown for each receiver, and again when it arrives, so its text is kept.
  struct Shown {
    const PayloadHeader* payload = nullptr;
    std::uint64_t digest = 0, event = 0;
    std::string text;
  };
  /// It may return a text that was made in the event `since` or later.
  const std::string& content(const PayloadHeader& payload, std::uint64_t since);
  const std::string& name(NodeId n);

  NodeNames names_;
  Sink sink_;
  std::string line_;
  std::uint64_t event_ = 0;
  std::vector<Shown> shown_ = std::vector<Shown>(256);
  std::deque<std::string> known_names_ = {"-"};
};

}  // namespace seedbed
