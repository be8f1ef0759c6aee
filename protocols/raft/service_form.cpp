#include "protocols/raft/service_form.h"

#include "protocols/raft/server.h"

namespace seedbed::raft {

using seedbed::detail::Replication;

namespace {

class ServiceForm final : public Server, public Replication {
 public:
  std::unique_ptr<Replication> clone() const override {
    return std::make_unique<ServiceForm>(*this);
  }
  ProcessBase& process() override { return *this; }
  void join(ServerSet members) override { founded_by(members); }
  std::uint64_t leadership() const override { return accepts_proposals() ? current_term() : 0; }
  NodeId known_leader() const override { return leader(); }
  void submit(Context& ctx, const AppData& command) override { propose(ctx, command); }
  void identify(StateHasher& h) const override { Server::identity(h); }

 private:
  void apply_payload(Context& ctx, const AppData& command) override {
    const Index index = last_applied();
    state().apply(ctx, index, command, log().term_at(index) == leadership());
  }
  AppData save_state() const override { return state().snapshot(); }
  void restore_state(const AppData& snapshot) override { state().restore(snapshot); }
};

}  // namespace

std::unique_ptr<Replication> make_service_form(std::span<const Value> parameters) {
  auto form = std::make_unique<ServiceForm>();
  form->configure(bind_parameters<Parameters>(parameters));
  return form;
}

}  // namespace seedbed::raft
