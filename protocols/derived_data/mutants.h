// Derived data with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/derived_data/node.h"

namespace seedbed::derived_data {

/// Publishes what it has not saved yet.
struct PublishesThenSaves : Mutant<PublishesThenSaves, Node> {
  bool saves_first() const override { return false; }
};

/// The relay asks for numbers above the last, though a transaction may commit after later ones.
struct PollsByNumber : Mutant<PollsByNumber, Node> {
  bool relays(const Change& change, std::uint64_t highest_published) const override {
    return change.number > highest_published;
  }
};

/// The relay marks what it is about to publish.
struct MarksBeforePublishing : Mutant<MarksBeforePublishing, Node> {
  bool marks_after_publishing() const override { return false; }
};

/// The relay begins at the end of the journal after a crash.
struct ForgetsItsSlot : Mutant<ForgetsItsSlot, Node> {
  std::uint64_t resume_after(std::uint64_t) const override { return changes().last_index(); }
};

/// The relay waits for ever for an answer that was lost.
struct StopsAtAnError : Mutant<StopsAtAnError, Node> {
  bool tries_again() const override { return false; }
};

/// The log takes an event, whatever its writer has seen.
struct AppendsAnyway : Mutant<AppendsAnyway, Node> {
  bool may_append(std::uint64_t, std::uint64_t) const override { return true; }
};

/// A view applies a change as often as it comes.
struct AppliesAgain : Mutant<AppliesAgain, Node> {
  bool is_news(const Change&) override { return true; }
};

/// A view takes a change that comes late for the last one.
struct TakesLateRows : Mutant<TakesLateRows, Node> {
  bool is_newer(const Row&, const Change&) const override { return true; }
};

/// A view saves its position, and its rows later.
struct SavesPositionApart : Mutant<SavesPositionApart, Node> {
  void save_view(Context& ctx) override {
    constexpr int kRarely = 10;
    ViewState position_only = saved_;
    position_only.position = view_.position;
    if (++times_ % kRarely == 0) saved_ = position_only = view_;
    ctx.save(position_only);
  }

 private:
  ViewState saved_;
  int times_ = 0;
};

/// A view answers from the few rows that it has while it is rebuilt.
struct AnswersWhileRebuilt : Mutant<AnswersWhileRebuilt, Node> {
  bool may_answer() const override { return true; }
};

/// A subscriber takes what comes, whatever it has missed.
struct TakesNewsWithGaps : Mutant<TakesNewsWithGaps, Node> {
  bool follows_on(const News&) const override { return true; }
};

}  // namespace seedbed::derived_data
