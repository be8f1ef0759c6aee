// Compile-time reflection for aggregates: the name of the type, and its fields with their names.
// Structured bindings give the fields, and the compiler's signature of a template gives the names.
//
//   struct Ping { int round; };
//   kNameOf<Ping>                     // "Ping"
//   detail::kFieldNames<Ping>[0]      // "round"
#pragma once

#include <array>
#include <cstddef>
#include <string_view>
#include <utility>

namespace seedbed {
namespace detail {

/// Converts to any type. The number of these that an aggregate accepts is its number of fields.
struct AnyField {
  template <class T>
  constexpr operator T() const {  // NOLINT: only ever named, never called
    throw 0;
  }
};

template <class T, std::size_t... I>
constexpr bool takes(std::index_sequence<I...>) {
  return requires { T{(static_cast<void>(I), AnyField{})...}; };
}
template <class T, std::size_t N = 0>
constexpr std::size_t field_count() {
  // Too few initializers are rejected as well if a later field has no default constructor.
  constexpr bool kTooFew = N < 64 && !takes<T>(std::make_index_sequence<N>{});
  if constexpr (kTooFew || takes<T>(std::make_index_sequence<N + 1>{})) {
    return field_count<T, N + 1>();
  } else {
    return N;
  }
}

inline constexpr std::size_t kMaxFields = 16;
inline constexpr std::size_t kMaxBindings = 24;  // Of `Fields`. Identities need more than names do.

/// `Fields<N>::apply(value, function)` calls `function` with the N fields of `value`.
template <std::size_t N>
struct Fields {
  static constexpr auto apply(const auto&, auto function) { return function(); }
};
#define SEEDBED_FIELDS(count, ...)                                                         \
  template <>                                                                              \
  struct Fields<count> {                                                                   \
    [[gnu::always_inline]] static constexpr auto apply(const auto& value, auto function) { \
      const auto& [__VA_ARGS__] = value;                                                   \
      return function(__VA_ARGS__);                                                        \
    }                                                                                      \
  }
SEEDBED_FIELDS(1, a);
SEEDBED_FIELDS(2, a, b);
SEEDBED_FIELDS(3, a, b, c);
SEEDBED_FIELDS(4, a, b, c, d);
SEEDBED_FIELDS(5, a, b, c, d, e);
SEEDBED_FIELDS(6, a, b, c, d, e, f);
SEEDBED_FIELDS(7, a, b, c, d, e, f, g);
SEEDBED_FIELDS(8, a, b, c, d, e, f, g, h);
SEEDBED_FIELDS(9, a, b, c, d, e, f, g, h, i);
SEEDBED_FIELDS(10, a, b, c, d, e, f, g, h, i, j);
SEEDBED_FIELDS(11, a, b, c, d, e, f, g, h, i, j, k);
SEEDBED_FIELDS(12, a, b, c, d, e, f, g, h, i, j, k, l);
SEEDBED_FIELDS(13, a, b, c, d, e, f, g, h, i, j, k, l, m);
SEEDBED_FIELDS(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n);
SEEDBED_FIELDS(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o);
SEEDBED_FIELDS(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p);
SEEDBED_FIELDS(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q);
SEEDBED_FIELDS(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r);
SEEDBED_FIELDS(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s);
SEEDBED_FIELDS(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t);
SEEDBED_FIELDS(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u);
SEEDBED_FIELDS(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v);
SEEDBED_FIELDS(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w);
SEEDBED_FIELDS(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x);
#undef SEEDBED_FIELDS

/// clang++ 14 accepts the address of a field as a template argument only inside a struct.
struct FieldAddress {
  const void* address;
};
struct CollectAddresses {
  constexpr auto operator()(const auto&... fields) const {
    return std::array<FieldAddress, sizeof...(fields)>{FieldAddress{&fields}...};
  }
};

#ifdef __clang__
#pragma clang diagnostic push
#pragma clang diagnostic ignored "-Wundefined-var-template"
#pragma clang diagnostic ignored "-Wundefined-internal"
#endif
/// An object that is never defined. Only the addresses of its fields are used, which also works
/// for types that a constant expression cannot construct, such as maps.
template <class T>
struct Unmade {
  T value;
};
template <class T>
extern const Unmade<T> kUnmade;

template <class T, std::size_t N>
constexpr std::array<FieldAddress, N> field_addresses() {
  return Fields<N>::apply(kUnmade<T>.value, CollectAddresses{});
}
#ifdef __clang__
#pragma clang diagnostic pop
#endif

/// Returns the last identifier outside angle brackets: "Ping" for "f() [T = a::Ping<int>]".
constexpr std::string_view last_identifier(const char* text, std::size_t end) {
  const auto is_word = [](char c) {
    return c == '_' || (c >= '0' && c <= '9') || ((c | 32) >= 'a' && (c | 32) <= 'z') ||
           (c & 128) != 0;
  };
  for (int depth = 0; depth > 0 || !is_word(text[end - 1]); --end) {
    depth += (text[end - 1] == '>') - (text[end - 1] == '<');
  }
  std::size_t begin = end;
  while (is_word(text[begin - 1])) --begin;
  return {text + begin, end - begin};
}

// These return `auto`, because g++ appends the aliases in a signature to its text.
template <FieldAddress field>
constexpr auto field_name() {
  return last_identifier(__PRETTY_FUNCTION__, sizeof(__PRETTY_FUNCTION__) - 1);
}
template <class T>
constexpr auto struct_name() {
  if constexpr (requires { T::kName; }) {
    return std::string_view(T::kName);
  } else {
    return last_identifier(__PRETTY_FUNCTION__, sizeof(__PRETTY_FUNCTION__) - 1);
  }
}

template <class T>
constexpr std::size_t derived_count() {
  constexpr std::size_t kCount = field_count<T>();
  static_assert(kCount <= kMaxFields, "a struct with more than 16 fields needs a describe()");
  return kCount <= kMaxFields ? kCount : 0;
}
template <class T, std::size_t... I>
constexpr auto field_names(std::index_sequence<I...>) {
  return std::array<std::string_view, sizeof...(I)>{
      field_name<field_addresses<T, sizeof...(I)>()[I]>()...};
}
template <class T>
inline constexpr auto kFieldNames = field_names<T>(std::make_index_sequence<derived_count<T>()>());

}  // namespace detail

/// `T::kName` if it exists, and otherwise the type's name without scope and template arguments,
/// which compilers spell differently.
template <class T>
inline constexpr std::string_view kNameOf = detail::struct_name<T>();

}  // namespace seedbed
