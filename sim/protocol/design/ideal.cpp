#include "sim/protocol/design/ideal.h"

#include "sim/protocol/design/messages.h"

namespace seedbed::detail {

namespace {

struct LateCall {
  Boxed command;
};

class IdealForm final : public Process<IdealForm, LateCall>, public Replication {
 public:
  void start(Context& ctx, const Recovered& /*disk*/) { boot_ = ctx.incarnation(); }
  void on(Context& ctx, const LateCall& late) { state().apply(ctx, 0, late.command, true); }
  std::string_view role() const override { return "leader"; }
  void identify(StateHasher& /*h*/) const override {}  // The node's identity has the boot.

  std::unique_ptr<Replication> clone() const override { return std::make_unique<IdealForm>(*this); }
  ProcessBase& process() override { return *this; }
  void join(ServerSet members) override {
    SEEDBED_ASSERT(members.size() == 1, "an ideal service has {} nodes", members.size());
  }
  std::uint64_t leadership() const override { return boot_; }
  void submit(Context& ctx, const Boxed& command) override {
    const auto& [lost, late, repeated, unanswered] = kIdealFaultPoints;
    if (command.get_if<AnyCall>() == nullptr) return state().apply(ctx, 0, command, true);
    if (ctx.maybe(lost.name)) return;
    if (ctx.maybe(late.name)) return apply_later(ctx, command);
    if (ctx.maybe(repeated.name)) apply_later(ctx, command);
    state().apply(ctx, 0, command, !ctx.maybe(unanswered.name));
  }

 private:
  /// Each order of magnitude is about as likely as another.
  static void apply_later(Context& ctx, const Boxed& command) {
    const Duration most = 2_s / (std::int64_t{1} << ctx.rng().below(10));
    ctx.after(ctx.rng().between({most / 2, most}), LateCall{command});
  }

  std::uint32_t boot_ = 0;
};

}  // namespace

std::unique_ptr<Replication> make_ideal_form() { return std::make_unique<IdealForm>(); }

}  // namespace seedbed::detail
