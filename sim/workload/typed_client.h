// The client of a custom workload, and the messages that it exchanges with servers. An operation is
// a plain struct. tools/guides/workloads.md has a complete example.
//
//   struct Holder : ops::Client<Holder, Settings, Acquire, Write> {
//     void next(Context& ctx) { call(ctx, Acquire{}); }
//     void done(Context& ctx, const Acquire&, Token token) { call(ctx, Write{token}); }
//   };
//   constexpr Workload kLeases = Holder::workload("leases", "Clients take leases.", kChecks);
#pragma once

#include <fmt/format.h>

#include <array>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "sim/workload/client.h"
#include "sim/workload/typed_history.h"
#include "sim/workload/workload.h"

namespace seedbed::ops {

template <class Op>
inline constexpr NameBuffer kResponseName = [] {
  NameBuffer name;
  for (const char c : kNameOf<Op>) name.add(c);
  for (const char c : std::string_view("Response")) name.add(c);
  return name;
}();

template <class Op>
struct Response {
  static constexpr std::string_view kName = kResponseName<Op>.view();
  kv::RequestId id;
  Completion completion = Completion::kInfo;
  Output<Op> output{};
};

/// A server handles this message, and replies with `ok()`, `fail()` or `unknown()`.
template <class Op>
struct Request {
  static constexpr std::string_view kName = kNameOf<Op>;
  kv::RequestId id;
  Op input;

  /// The operation took effect.
  Response<Op> ok(Output<Op> output = {}) const { return {id, Completion::kOk, std::move(output)}; }
  /// The operation did not and will not take effect.
  Response<Op> fail() const { return {id, Completion::kFail, {}}; }
  /// The operation may or may not take effect.
  Response<Op> unknown() const { return {id, Completion::kInfo, {}}; }
};

/// The timer of `Client::call_after`.
struct DelayedCall {
  std::string function;
  std::string value;
};

/// The settings of a workload that has none.
struct NoSettings {
  constexpr void parameters(auto&) {}
};

struct Attempt {
  std::string_view function;
  std::string value;
  NodeId server;
};

/// `Derived` holds the client's state, which a crash erases, and has these members:
///
///   void next(Context&)                              starts a sequence of operations
///   void done(Context&, const Op&, Output<Op>)       optional: continues it after a success
///   void failed(Context&, const Op&, Completion)     optional: continues it after anything else
///
/// In a closed loop, the next sequence starts when the previous one has nothing left to wait for.
/// Each request is sent once.
template <class Derived, class Settings, class... Ops>
class Client : public ClientDriver<Derived, Attempt, DelayedCall, Response<Ops>...> {
  using Driver = ClientDriver<Derived, Attempt, DelayedCall, Response<Ops>...>;

 public:
  /// Hide this with `true` if any sequence of operations is legal, whatever the earlier responses.
  /// Scenarios can then script operations, and `shrink` can remove them one by one. A script
  /// replaces `next`, `done` and `failed`.
  static constexpr bool kScriptable = false;

  /// Returns the registry entry. A protocol offers the service of the same name.
  static constexpr Workload workload(std::string_view name, std::string_view about,
                                     std::span<const WorkloadCheck> checks) {
    return {.name = name,
            .about = about,
            .service = name,
            .functions = kFunctions,
            .replies = kReplies,
            .checks = checks,
            .listable = Derived::kScriptable,
            .lasting_keys = kSettingNames,
            .client = make,
            .examples = kExamples,
            .complaint = complaint,
            .asks_once = true,
            .parameters = kParametersOf<Settings>};
  }

  Client() : Driver(nullptr, 0) {}

  /// For `exhaust`. A client with fields of its own hides this, and calls it.
  void identity(auto& h) const { Driver::identity(h), h(server_, waiting_, idle_arrivals_); }

  // The driver calls the remaining public members.
  using Driver::on;
  void prepare(Context& ctx) {
    server_ = this->plan_->server_for(this->number_, {1 + this->number_ % ctx.initial_servers()});
  }
  using PreferringClass = Client;
  void prefer(NodeId server) { server_ = server; }
  void issue(Context& ctx) {
    if (const ListedOperation* const op = this->scripted()) {
      return on(ctx, DelayedCall{std::string(op->function), op->value});
    }
    const std::uint64_t before = this->next_sequence_;
    static_cast<Derived&>(*this).next(ctx);
    if (this->next_sequence_ == before) ++idle_arrivals_;
    if (waiting_ == 0) this->think(ctx);
  }
  std::uint64_t next_arrival() const { return this->next_sequence_ + idle_arrivals_; }
  void on(Context& ctx, const DelayedCall& m) {
    with_input(m.function, m.value, [&](const auto& input) { call(ctx, input); });
    if (!this->plan_->is_listed()) end_wait(ctx);
  }
  template <class Op>
  void on(Context& ctx, const Response<Op>& m) {
    if (this->open_.find(m.id.sequence) == nullptr) return;
    // Without a result, the history repeats the input in the completion.
    const bool has_result = m.completion == Completion::kOk && !std::same_as<Output<Op>, Nothing>;
    const auto open =
        this->finish(ctx, m.id.sequence, m.completion, has_result ? to_edn(m.output) : "");
    if (!this->plan_->is_listed()) notify(ctx, *from_edn<Op>(open.value), m);
    end_wait(ctx);
  }
  /// After a timeout, the client turns to the next server.
  void on(Context& ctx, const GiveUp& m) {
    const Attempt attempt = this->open_.at(m.sequence);
    while (attempt.server == server_ || !ctx.serves_clients(server_)) {
      server_ = {1 + server_.value % ctx.initial_servers()};
      if (attempt.server == server_) break;  // There is no other.
    }
    with_input(attempt.function, attempt.value, [&]<class Op>(const Op&) {
      on(ctx, Response<Op>{{ctx.self(), m.sequence}, Completion::kInfo, {}});
    });
  }

 protected:
  /// Invokes an operation, by default on the client's current server. It does nothing once the
  /// workload has ended.
  template <class Op>
  void call(Context& ctx, Op input, NodeId server = kNobody) {
    static_assert((std::same_as<Op, Ops> || ...), "list the operation in ops::Client<...>");
    if (!this->may_start(ctx)) return;
    std::string value = to_edn(input);
    auto& open = this->begin(ctx, kFunctionOf<Op>, value, this->plan_->config.timeout);
    static_cast<Attempt&>(open) = {kFunctionOf<Op>, std::move(value), server ? server : server_};
    ++waiting_;
    ctx.history().note_request(open.operation, open.server);
    ctx.send(open.server, Request<Op>{{ctx.self(), open.sequence}, std::move(input)});
  }
  /// Sleeps, and then invokes an operation on the client's current server.
  template <class Op>
  void call_after(Context& ctx, Duration delay, const Op& input) {
    static_assert((std::same_as<Op, Ops> || ...), "list the operation in ops::Client<...>");
    ++waiting_;
    ctx.after(delay, DelayedCall{std::string(kFunctionOf<Op>), to_edn(input)});
  }
  const Settings& settings() const { return settings_; }
  /// Returns random numbers that depend only on the seed, the client and its next operation.
  Rng random() const { return this->plan_->draws(this->number_, next_arrival()); }
  /// Whether an operation is in flight or delayed. In an open loop, `next` is called regardless.
  bool busy() const { return waiting_ > 0; }

 private:
  static constexpr std::array<std::string_view, sizeof...(Ops)> kFunctions = {kFunctionOf<Ops>...};
  static constexpr std::array<std::string_view, sizeof...(Ops)> kReplies = {
      Response<Ops>::kName...};
  static constexpr std::array<std::string_view, sizeof...(Ops)> kExamples = {
      (std::is_empty_v<Ops> ? "nil" : "\"{:field 1}\"")...};
  static constexpr auto kSettingNames = [] {
    std::array<std::string_view, kParametersOf<Settings>.size()> names{};
    std::size_t i = 0;
    for (const Parameter& parameter : kParametersOf<Settings>) names[i++] = parameter.name;
    return names;
  }();

  // NOLINTNEXTLINE(performance-unnecessary-value-param): it is moved.
  static std::shared_ptr<const ProcessBase> make(std::shared_ptr<const ClientPlan> plan,
                                                 std::uint32_t number) {
    auto made = std::make_shared<Derived>();
    Client& client = *made;
    client.settings_ = bind_parameters<Settings>(settings_of(plan->config));
    client.plan_ = std::move(plan);
    client.number_ = number;
    return made;
  }
  static std::string complaint(const WorkloadConfig&, std::string_view function,
                               std::string_view value) {
    std::string expected;
    ((function == kFunctionOf<Ops> && !from_edn<Ops>(value) ? void(expected = to_edn(Ops{}))
                                                            : void()),
     ...);
    return expected.empty() ? "" : fmt::format("expected a value such as {}", expected);
  }
  /// Calls `use` with the typed form of a valid operation.
  static void with_input(std::string_view function, std::string_view value, auto use) {
    ((function == kFunctionOf<Ops> ? use(*from_edn<Ops>(value)) : void()), ...);
  }

  template <class Op>
  void notify(Context& ctx, const Op& input, const Response<Op>& m) {
    auto& self = static_cast<Derived&>(*this);
    if (m.completion != Completion::kOk) {
      if constexpr (requires { self.failed(ctx, input, m.completion); }) {
        self.failed(ctx, input, m.completion);
      }
    } else if constexpr (requires { self.done(ctx, input, m.output); }) {
      self.done(ctx, input, m.output);
    } else if constexpr (requires { self.done(ctx, input); }) {
      self.done(ctx, input);
    }
  }
  void end_wait(Context& ctx) {
    if (--waiting_ == 0) this->think(ctx);
  }

  Settings settings_;
  NodeId server_;
  std::uint64_t waiting_ = 0;        // The number of operations that are in flight or delayed.
  std::uint64_t idle_arrivals_ = 0;  // The number of calls of `next` that invoked nothing.
};

}  // namespace seedbed::ops
