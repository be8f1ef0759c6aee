// An immutable value of any type that can be sent or saved: an application's command in a log
// entry, or its state in a snapshot. Copies share the value. Digests, wire sizes and traces treat
// it like the value itself.
//
//   const Boxed data = Boxed::of(Add{.amount = 2});
//   if (const Add* add = data.get_if<Add>()) sum += add->amount;
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/shared.h"
#include "sim/kernel/payload.h"

namespace seedbed::detail {

class Boxed {
 public:
  template <Described T>
  static Boxed of(T value) {
    Digester digester(kPayloadType<T>.id);
    visit_fields(value, digester);
    Boxed data;
    data.box_ = Shared<Box>::make(Box{&kPayloadType<T>, digester.hash(), digester.bytes(),
                                      std::make_shared<const T>(std::move(value))});
    return data;
  }

  bool empty() const { return !box_; }
  /// Requires a value.
  std::string_view name() const { return box_->type->name; }
  /// Returns null unless the value is a T.
  template <Described T>
  const T* get_if() const {
    if (empty() || box_->type != &kPayloadType<T>) return nullptr;
    return static_cast<const T*>(box_->value.get());
  }
  template <Described T>
  const T& get() const {
    const T* value = get_if<T>();
    SEEDBED_ASSERT(value != nullptr, "expected {}, got {}", kNameOf<T>, brief_text(*this));
    return *value;
  }

  /// Values are compared by their digests.
  bool operator==(const Boxed& other) const { return digest() == other.digest(); }
  void identity(auto& h) const { h(digest()); }
  /// Only digests see the value. Faults cannot corrupt it, because it is shared.
  void describe(auto& d) const {
    if constexpr (requires { d.word(0, 0); }) d.word(digest(), empty() ? 0 : box_->bytes);
  }
  friend std::string brief_text(const Boxed& data) {
    if (data.empty()) return "none";
    std::string text;
    data.box_->type->text(data.box_->value.get(), text);
    return text;
  }

 private:
  struct Box {
    const PayloadType* type = nullptr;
    std::uint64_t digest = 0;
    std::uint32_t bytes = 0;
    std::shared_ptr<const void> value;
  };
  std::uint64_t digest() const { return empty() ? 0 : box_->digest; }

  Shared<Box> box_;
};

}  // namespace seedbed::detail
