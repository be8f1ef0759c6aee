// The keys of a fault other than its targets and its length. Each kind declares a struct for them,
// so that a new key does not change `Fault`.
//
//   struct SkipOptions { std::string date; };
//   {"skip_to", kOwnOption<&SkipOptions::date>, true, "date and time"}   // in its FaultField
//   fault.own.get<SkipOptions>().date
#pragma once

#include <any>

#include "sim/base/assert.h"

namespace seedbed::detail {

class OwnOptions {
 public:
  /// Returns the defaults if the fault has no options of this type.
  template <class Options>
  const Options& get() const {
    static const Options kDefaults{};
    const Options* const options = std::any_cast<Options>(&value_);
    return options != nullptr ? *options : kDefaults;
  }

  template <class Options, class Value>
  Value& edit(Value Options::* member) {
    if (!value_.has_value()) value_ = Options{};
    Options* const options = std::any_cast<Options>(&value_);
    SEEDBED_ASSERT(options != nullptr, "all options of a fault belong to one type");
    return options->*member;
  }

 private:
  std::any value_;
};

}  // namespace seedbed::detail
