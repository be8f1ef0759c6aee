// Described values and times as text for people: traces, violations, timelines.
//
//   to_text(RequestVote{3, NodeId{2}})     // "RequestVote term=3 candidate=n2"
//   to_text(150_ms)                        // "150ms"
//   fmt::format("{}", NodeId{2})           // "n2"
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

#include "sim/base/describe.h"
#include "sim/base/text_outline.h"

namespace seedbed {

/// The shortest exact form: "150ms", "1.5s", "-20us", "0s".
std::string to_text(Duration d);
/// Seconds with six decimals, as timelines print them: "12.000350s".
std::string to_text(Time t);
/// "0.5%", exact.
std::string to_text(Probability p);
/// The id, such as "n4". NodeNames (node_names.h) turns ids into names.
inline std::string to_text(NodeId n) { return n ? 'n' + std::to_string(n.value) : "nobody"; }

namespace detail {
namespace own_text {

/// Ties with the general `to_text` below, so that a call finds only a type's own overload.
template <Describable T>
void to_text(const T&);
template <class T>
concept Exists = requires(const T& value) {
  to_text(value).size();
};

}  // namespace own_text

/// A plain struct with its own `to_text` or `brief_text`, which is shown as one value.
template <class T>
concept PrintsItself = PlainStruct<T> &&
    (own_text::Exists<T> || requires(const T& value) { brief_text(value); });

/// Ranges, tuples and types with `format_as` are excluded, because fmt already formats them.
template <class T>
concept Formattable = std::same_as<T, NodeId> || std::same_as<T, Time> ||
    std::same_as<T, Duration> || std::same_as<T, Probability> ||
    (Describable<T> && !requires(T& t) { t.begin(); } && !requires(T& t) { format_as(t); } &&
     !requires { std::tuple_size<T>::value; });

}  // namespace detail

/// Writes `name=value` pairs; nested values in braces, sequences in brackets. An enum prints by the
/// `name_of(E)` beside it, else by its number; a struct by the `brief_text(T)` beside it, if it has
/// a shorter way to say the same.
class TextWriter {
 public:
  explicit TextWriter(std::string& out, TextOutline* outline = nullptr)
      : out_(out), outline_(outline) {}

  template <class T>
  TextWriter& operator()(std::string_view name, const T& value) {
    if (!first_) out_ += ' ';
    first_ = false;
    out_ += name;
    out_ += '=';
    return write_part(TextPart::Kind::kField, name, value), *this;
  }

  template <class T>
  void write(const T& value) {
    if constexpr (std::is_enum_v<T>) {
      if constexpr (requires { name_of(value); }) {
        out_ += name_of(value);
      } else {
        out_ += std::to_string(static_cast<long long>(value));
      }
    } else if constexpr (std::same_as<T, bool>) {
      out_ += value ? "true" : "false";
    } else if constexpr (std::same_as<T, std::int64_t>) {
      // The lowest value is kv::kNil.
      out_ += value == std::numeric_limits<T>::min() ? "nil" : std::to_string(value);
    } else if constexpr (std::integral<T>) {
      out_ += std::to_string(value);
    } else if constexpr (std::same_as<T, ServiceId>) {
      out_ += std::to_string(value.value);
    } else if constexpr (std::same_as<T, Address>) {
      out_ += fmt::format("{}/{}", to_text(value.node), value.service.value);
    } else if constexpr (requires { brief_text(value); }) {
      out_ += brief_text(value);
    } else if constexpr (detail::PrintsItself<T> ||
                         (!Describable<T> && requires { to_text(value); })) {
      out_ += to_text(value);
    } else if constexpr (std::convertible_to<const T&, std::string_view>) {
      out_ += fmt::format("\"{}\"", std::string_view(value));
    } else if constexpr (Describable<T>) {
      out_ += '{';
      TextWriter inner(out_, outline_);
      visit_fields(value, inner);
      out_ += '}';
    } else if constexpr (Sequence<T>) {
      write_sequence(value);
    } else if constexpr (requires {
                           value.first;
                           value.second;
                         }) {
      write_part(TextPart::Kind::kKey, "", value.first);
      out_ += ':';
      write_part(TextPart::Kind::kValue, "", value.second);
    } else if constexpr (requires { *value; }) {
      if (value) {
        write(*value);
      } else {
        out_ += "none";
      }
    } else if constexpr (detail::Variant<T>) {
      std::visit([this](const auto& held) { this->write_alternative(held); }, value);
    } else {
      detail::UnsupportedField<T>{};
    }
  }

 private:
  /// Two alternatives of a variant may have the same fields, so a struct is preceded by its name.
  template <class T>
  void write_alternative(const T& value) {
    if constexpr (PlainStruct<T> || requires { T::kName; }) out_ += kNameOf<T>;
    write(value);
  }
  template <class T>
  void write_part(TextPart::Kind kind, std::string_view name, const T& value) {
    if (outline_ != nullptr) outline_->open(kind, name, out_.size());
    write(value);
    if (outline_ != nullptr) outline_->close(out_.size());
  }
  template <class T>
  void write_sequence(const T& items) {
    out_ += '[';
    bool first = true;
    for (const auto& item : items) {
      if (!first) out_ += ' ';
      first = false;
      write_part(TextPart::Kind::kItem, "", item);
    }
    out_ += ']';
  }

  std::string& out_;
  TextOutline* outline_;
  bool first_ = true;
};

/// "Name field=value ..."; without the name if the type has `describe` but no `kName`.
template <Describable T>
std::string to_text(const T& value) {
  std::string out;
  if constexpr (PlainStruct<T> || requires { T::kName; }) {
    out += kNameOf<T>;
    out += ' ';
  }
  TextWriter writer(out);
  if constexpr (requires { brief_text(value); }) {
    out += brief_text(value);
  } else {
    visit_fields(value, writer);
  }
  while (!out.empty() && out.back() == ' ') out.pop_back();
  return out;
}

/// The candidate nearest to `name` by edit distance, or "" where none is near enough to be meant.
std::string_view nearest(std::string_view name, const std::vector<std::string_view>& candidates);

}  // namespace seedbed

template <seedbed::detail::Formattable T, class Char>
struct fmt::formatter<T, Char> : fmt::formatter<fmt::string_view, Char> {
  auto format(const T& value, auto& context) const {
    using seedbed::to_text;
    return fmt::formatter<fmt::string_view, Char>::format(to_text(value), context);
  }
};
