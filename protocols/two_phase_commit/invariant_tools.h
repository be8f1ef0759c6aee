// What the rule invariants of the commit protocols share.
//
//   const Rules rules(report, n, txn);
//   rules.require(has_voted, "did not vote");       // "n2 did not vote (transaction n1@1.2s)"
#pragma once

#include <fmt/format.h>

#include <map>
#include <string>
#include <string_view>

#include "protocols/two_phase_commit/participant.h"
#include "sim/base/text.h"
#include "sim/check/invariant.h"

namespace seedbed::two_phase_commit {

/// Reports the rules that one node breaks for one transaction.
class Rules {
 public:
  Rules(Report& report, NodeId n, const TxnId& txn) : report_(report), n_(n), txn_(txn) {
    report.examined();
  }
  /// `otherwise` is a sentence without its subject, which is the node.
  void require(bool holds, std::string_view otherwise) const {
    if (!holds) fail(otherwise);
  }

 private:
  [[gnu::cold, gnu::noinline]] void fail(std::string_view what) const {
    report_.fail(fmt::format("a node {}", what), {n_},
                 fmt::format("{} {} (transaction {})", to_text(n_), what, brief_text(txn_)));
  }
  Report& report_;
  NodeId n_;
  TxnId txn_;
};

/// Whether participants must acknowledge this decision, because it is not the presumed one.
constexpr bool needs_acks(const Parameters& parameters, bool commit) {
  return !(commit ? parameters.presumed_commit : parameters.presumed_abort);
}

/// Null if the map has no such transaction.
template <class T>
const T* entry_of(const std::map<TxnId, T>& map, const TxnId& txn) {
  const auto found = map.find(txn);
  return found == map.end() ? nullptr : &found->second;
}

/// The transaction of the message or timer that was handled; null if it is none of these types.
template <class Message, class... Others>
const TxnId* handled_txn(const auto& servers) {
  if (const Message* message = servers.template handled<Message>()) return &message->txn;
  if constexpr (sizeof...(Others) > 0) return handled_txn<Others...>(servers);
  return nullptr;
}

}  // namespace seedbed::two_phase_commit
