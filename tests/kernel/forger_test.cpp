// A forger can change anything in a message except what others have signed.
#include <gtest/gtest.h>

#include <set>

#include "sim/kernel/falsify.h"

namespace seedbed {
namespace {

/// It has the interface of `Signed`, which needs a world.
class SignedNumber {
 public:
  SignedNumber(NodeId by, int number) : by_(by), number_(number) {}
  NodeId by() const { return by_; }
  const int& operator*() const { return number_; }

 private:
  NodeId by_;
  int number_;
};

struct Proof {
  int view = 7;
  std::vector<SignedNumber> votes = {{{1}, 7}, {{2}, 7}, {{3}, 7}};
  void describe(auto& d) const { d("view", view)("votes", votes); }
};

TEST(Forger, ChangesClaimsAndThinsProofsButNoForeignSignature) {
  std::set<std::string> forgeries;
  for (std::uint64_t bits = 0; bits < 200; ++bits) {
    Proof proof;
    Falsifier forger(NodeId{1}, bits);
    proof.describe(forger);
    std::set<NodeId> voters;
    for (const SignedNumber& vote : proof.votes) {
      voters.insert(vote.by());
      EXPECT_TRUE(*vote == 7 || vote.by() == NodeId{1});
      if (*vote != 7) forgeries.insert("its own vote");
    }
    if (proof.view != 7) forgeries.insert("the claim");
    if (proof.votes.size() < 3) forgeries.insert("fewer votes");
    if (voters.size() < proof.votes.size()) forgeries.insert("repeated votes");
  }
  EXPECT_EQ(forgeries.size(), 4U);
}

TEST(Forger, ALiarLeavesSignaturesAlone) {
  Proof proof;
  Falsifier liar("votes", 1);
  proof.describe(liar);
  EXPECT_FALSE(liar.found());
}

}  // namespace
}  // namespace seedbed
