// The rules by which mass moves between two nodes, checked message by message.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "protocols/push_sum/summer.h"
#include "sim/check/handled_event.h"
#include "sim/check/per_node.h"

namespace seedbed::push_sum {

/// A node sends half of its mass, retransmits each share until it is acknowledged, and adds each
/// received share once. Every change is durable before the messages about it are sent.
class SharesAreTransferred {
 public:
  static constexpr std::string_view kName = "shares_are_transferred";
  static constexpr std::string_view kVacuousIf = "no share arrived";
  static constexpr bool kSeesMessages = true;
  static std::string_view waived_by(const Parameters& p) {
    return p.reliable ? "" : "with `reliable: false` shares are neither stored nor retransmitted";
  }

  void after(const Servers<Summer>& servers, NodeId n, const Summer& s, Report& report) {
    const HandledEvent<Summer> event{servers, n, s, report};
    State& before = before_[n];
    if (const auto* share = servers.handled<Share>()) {
      report.examined();
      const bool is_new = share->number > account_in(before, servers.sender()).taken;
      if (s.state().held != (is_new ? before.held + share->mass : before.held)) {
        event.fail("a share is not taken exactly once",
                   fmt::format("{} {}", is_new ? "did not add" : "added again", to_text(*share)));
      }
    } else if (const auto* taken = servers.handled<Taken>()) {
      const Account was = account_in(before, servers.sender());
      const bool stays_open = was.open && was.given != taken->number;
      if (account_in(s.state(), servers.sender()).open != stays_open) {
        event.fail("a receipt is for another share",
                   fmt::format("mishandled {} while waiting for the acknowledgement of share {}",
                               to_text(*taken), was.given));
      }
    } else if (servers.handled<NextCycle>()) {
      check_cycle(event, before);
    }
    check_disk(event);
    before = s.state();
  }

 private:
  static Account account_in(const State& state, NodeId node) {
    const auto found = std::ranges::find(state.accounts, node, &Account::node);
    return found != state.accounts.end() ? *found : Account{};
  }

  static void check_cycle(const HandledEvent<Summer>& event, const State& before) {
    const State& state = event.process.state();
    const auto open = std::ranges::count_if(state.accounts, &Account::open);
    if (std::ssize(event.servers.exchange().sent) != open) {
      event.fail("an open share is not sent", "did not send each unacknowledged share once");
    }
    const bool gave = open > std::ranges::count_if(before.accounts, &Account::open);
    if (state.held == (gave ? before.held - before.held.half() : before.held)) return;
    event.fail("a share is not half of the mass",
               "did not retain half of its mass when it sent a share");
  }

  static void check_disk(const HandledEvent<Summer>& event) {
    if (!event.world().is_synced(event.n)) {
      if (!event.servers.overtakes_disk(event.n)) return;
      return event.fail("a message does not wait for the disk",
                        "sent a message before its state was durable");
    }
    const State& state = event.process.state();
    const State* saved = event.world().durable(event.n).saved<State>();
    const auto is_saved = [&](const Account& a) {
      const Account on_disk = saved != nullptr ? account_in(*saved, a.node) : Account{};
      return on_disk.given == a.given && on_disk.taken == a.taken && on_disk.open >= a.open;
    };
    if (std::ranges::all_of(state.accounts, is_saved) &&
        (saved == nullptr || saved->held == state.held)) {
      return;
    }
    event.fail("memory and disk differ",
               "has sent or received a share that its disk does not record");
  }

  PerNode<State> before_;  // After the node's previous event.
};

}  // namespace seedbed::push_sum
