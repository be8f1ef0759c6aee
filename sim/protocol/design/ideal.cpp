#include "sim/protocol/design/ideal.h"

#include "sim/world/process.h"

namespace seedbed::detail {

namespace {

class IdealForm final : public Process<IdealForm>, public Replication {
 public:
  void start(Context& ctx, const Recovered& /*disk*/) { boot_ = ctx.incarnation(); }
  std::string_view role() const override { return "leader"; }
  void identify(StateHasher& /*h*/) const override {}  // The node's identity has the boot.

  std::unique_ptr<Replication> clone() const override { return std::make_unique<IdealForm>(*this); }
  ProcessBase& process() override { return *this; }
  void join(ServerSet members) override {
    self_ = *members.begin();
    SEEDBED_ASSERT(members.size() == 1, "an ideal service has {} nodes", members.size());
  }
  std::uint64_t leadership() const override { return boot_; }
  NodeId known_leader() const override { return self_; }
  void submit(Context& ctx, const Boxed& command) override {
    state().apply(ctx, 0, command, /*responds=*/true);
  }

 private:
  NodeId self_;
  std::uint32_t boot_ = 0;
};

}  // namespace

std::unique_ptr<Replication> make_ideal_form() { return std::make_unique<IdealForm>(); }

}  // namespace seedbed::detail
