// Values that are secret because of where they come from, whatever their name or their form is.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace seedbed::detail {

class Secrets {
 public:
  /// A shorter value would occur everywhere by chance, so `add` ignores it.
  static constexpr std::size_t kShortest = 4;

  /// Adds the value, and its spellings in URLs, forms, JSON, HTML, Hurl and YAML.
  void add(std::string_view value);
  void add(const Secrets& other) {
    spellings_.insert(other.spellings_.begin(), other.spellings_.end());
  }

  /// A value of less than eight bytes is masked only as a whole word. A longer one is also masked
  /// within a word, and where a message has cut off its end.
  std::string masked(std::string_view text) const;

 private:
  std::size_t secret_bytes_at(std::string_view text, bool begins_word) const;

  std::set<std::string, std::less<>> spellings_;
};

}  // namespace seedbed::detail
