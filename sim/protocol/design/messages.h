// The messages of a call. A request has the name of its operation, so that faults, triggers and
// traces can tell the operations apart.
#pragma once

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "sim/kernel/boxed.h"
#include "sim/world/context.h"

namespace seedbed {

using detail::Boxed;

/// Matches a response to its call. It does not depend on how the caller's tasks interleave.
struct CallNumber {
  std::uint32_t boot = 0;  // It is 0 if the caller wants no response.
  std::uint32_t task = 0;
  std::uint32_t call = 0;
  constexpr auto operator<=>(const CallNumber&) const = default;
};
inline std::string brief_text(const CallNumber& n) {
  return fmt::format("{}.{}.{}", n.boot, n.task, n.call);
}

template <class Op>
struct CallRequest {
  static constexpr auto kName = kNameOf<Op>;
  CallNumber call;
  Op input;
};

/// Wraps a result, which need not be a struct, and prints as that result.
template <class R>
struct CallResult {
  R value;
  constexpr void describe(auto& d) const { d("value", value); }
  friend std::string brief_text(const CallResult& result) {
    std::string text;
    TextWriter(text).write(result.value);
    return text;
  }
};

struct CallResponse {
  static constexpr auto kName = "Response";
  CallNumber call;
  Boxed result;

  /// Requires a result of this type.
  template <class R>
  const R& get() const {
    return result.get<CallResult<R>>().value;
  }
};

/// Asks a replica on the sender's own server for a LeaderChange now, and after each change.
struct WatchLeader {};
/// What a replica knows of its group. It leads in `term` if it is the `leader` itself.
struct LeaderChange {
  NodeId leader;
  std::uint64_t term = 0;
  constexpr bool operator==(const LeaderChange&) const = default;
};

/// Returns the first instance of this kind that runs on a server, which must have one.
const detail::PlacedComponent& instance_on(const detail::Placement& placement,
                                           std::string_view kind, NodeId server);

/// The result of an operation that returns nothing.
struct Done {};
inline std::string brief_text(Done /*done*/) { return "done"; }

namespace detail {

/// A call whose type is known only at run time.
struct AnyCall {
  Address caller;
  CallNumber call;
  Boxed operation;

  TaskId task() const { return {caller, call.boot, call.task}; }
};

/// Sends the response if the caller wants one, and tells observers. A response that reports a
/// committed result need not wait for the sender's disk.
void respond(Context& ctx, const AnyCall& call, const Boxed& result, bool waits_for_disk);

/// How a component receives one type of operation.
struct OperationType {
  const PayloadType* request = nullptr;
  AnyCall (*open)(Address caller, const void* request) = nullptr;
};

template <class Variant>
struct OperationTypes;
template <class... Ops>
struct OperationTypes<std::variant<Ops...>> {
  static constexpr std::array<OperationType, sizeof...(Ops)> kAll = {
      OperationType{&kPayloadType<CallRequest<Ops>>, [](Address caller, const void* object) {
                      const auto& request = *static_cast<const CallRequest<Ops>*>(object);
                      return AnyCall{caller, request.call, Boxed::of(request.input)};
                    }}...};

  template <class Op>
  static constexpr bool kContains = (std::same_as<Op, Ops> || ...);
  /// Calls `use` with the operation as its own type.
  static void visit(const Boxed& operation, auto use) {
    const auto use_if = [&](const auto* op) { return op != nullptr && (use(*op), true); };
    const bool is_listed = (use_if(operation.get_if<Ops>()) || ...);
    SEEDBED_ASSERT(is_listed, "{} is not listed in `Operation`", operation.name());
  }
};

}  // namespace detail
}  // namespace seedbed
