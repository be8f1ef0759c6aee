// A sequential component is a plain struct. All of these members are optional:
//
//   using Message = std::variant<kv::Request>;       what it receives, such as clients' requests
//   Task<> on(Async&, const Envelope&, const kv::Request&)
//   using Operation = std::variant<GetStamp>;        what other components may call
//   Task<std::optional<Stamp>> serve(Async&, const GetStamp&)     it does not respond to nullopt
//   void recover(const Recovered&)                   reads the disk at each boot
//   Task<> start(Async&)                             runs after that
//   std::string_view role() const
//
// A handler that never waits can return its result without `Task`. The references that a handler
// gets stay valid while it waits.
#pragma once

#include <array>
#include <memory>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "sim/protocol/design/async.h"

namespace seedbed::detail {

/// A component whose type is known only at run time.
class AnyComponent {
 public:
  struct MessageType {
    const PayloadType* type = nullptr;
    Boxed (*box)(const void* message) = nullptr;
  };

  virtual ~AnyComponent() = default;
  virtual std::unique_ptr<AnyComponent> clone() const = 0;
  virtual std::span<const MessageType> messages() const = 0;
  virtual std::span<const OperationType> operations() const = 0;
  virtual void recover(const Recovered& disk) = 0;
  /// These three spawn the handler's task, if it has one.
  virtual void start(Async& ctx) = 0;
  virtual void receive(Async& ctx, const Envelope& from, const Boxed& message) = 0;
  virtual void serve(Async& ctx, const AnyCall& call) = 0;
  virtual std::string_view role() const = 0;
  virtual void describe(TextWriter& writer) const = 0;
  virtual void describe(FieldWriter& writer) const = 0;
  virtual void identify(StateHasher& h) const = 0;
};

template <class Variant>
struct MessageTypes;
template <class... Messages>
struct MessageTypes<std::variant<Messages...>> {
  static constexpr std::array<AnyComponent::MessageType, sizeof...(Messages)> kAll = {
      AnyComponent::MessageType{&kPayloadType<Messages>, [](const void* message) {
                                  return Boxed::of(*static_cast<const Messages*>(message));
                                }}...};
};

template <class C>
class ComponentOf final : public AnyComponent {
  static_assert(std::is_copy_constructible_v<C>, "a component must be copyable");
  static_assert(Describable<C>, "a component must be a plain struct, or have a describe()");
  static constexpr bool kHasMessages = requires { typename C::Message; };
  static constexpr bool kHasOperations = requires { typename C::Operation; };

 public:
  const C& state() const { return state_; }

  std::unique_ptr<AnyComponent> clone() const override {
    return std::make_unique<ComponentOf>(*this);
  }
  std::span<const MessageType> messages() const override {
    if constexpr (kHasMessages) return MessageTypes<typename C::Message>::kAll;
    else return {};
  }
  std::span<const OperationType> operations() const override {
    if constexpr (kHasOperations) return OperationTypes<typename C::Operation>::kAll;
    else return {};
  }
  // Both test only for the name, so that a wrong signature does not compile.
  void recover([[maybe_unused]] const Recovered& disk) override {
    if constexpr (requires { &C::recover; }) state_.recover(disk);
  }
  void start([[maybe_unused]] Async& ctx) override {
    if constexpr (requires { &C::start; }) run(ctx, [&] { return state_.start(ctx); });
  }
  void receive([[maybe_unused]] Async& ctx, [[maybe_unused]] const Envelope& from,
               [[maybe_unused]] const Boxed& message) override {
    if constexpr (kHasMessages) {
      OperationTypes<typename C::Message>::visit(
          message, [&](const auto& m) { run(ctx, [&] { return state_.on(ctx, from, m); }); });
    }
  }
  void serve([[maybe_unused]] Async& ctx, [[maybe_unused]] const AnyCall& call) override {
    if constexpr (kHasOperations) {
      OperationTypes<typename C::Operation>::visit(
          call.operation, [&](const auto& op) { ctx.spawn(serve_and_respond(ctx, call, op)); });
    }
  }
  std::string_view role() const override {
    if constexpr (requires { &C::role; }) return state_.role();
    else return {};
  }
  void describe(TextWriter& writer) const override { visit_fields(state_, writer); }
  void describe(FieldWriter& writer) const override { visit_fields(state_, writer); }
  void identify(StateHasher& h) const override { h(state_); }

 private:
  static void run(Async& ctx, auto handler) {
    if constexpr (std::is_void_v<decltype(handler())>) handler();
    else ctx.spawn(handler());
  }
  template <class Op>
  Task<> serve_and_respond(Async& ctx, const AnyCall& call, const Op& op) {
    using Served = decltype(state_.serve(ctx, op));
    std::optional<ResultOf<C, Op>> result;
    if constexpr (std::is_void_v<Served>) {
      state_.serve(ctx, op);
      result.emplace();
    } else if constexpr (std::same_as<Served, Task<>>) {
      co_await state_.serve(ctx, op);
      result.emplace();
    } else if constexpr (kIsInstance<Served, Task>) {
      result = co_await state_.serve(ctx, op);
    } else {
      result = state_.serve(ctx, op);
    }
    if (result) ctx.respond(call, Boxed::of(CallResult<ResultOf<C, Op>>{std::move(*result)}));
    co_return;
  }

  C state_{};
};

}  // namespace seedbed::detail
