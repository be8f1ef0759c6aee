#include <gtest/gtest.h>

#include <functional>

#include "sim/chaos/fault.h"

namespace seedbed {
namespace {

TEST(OwnOptions, AllKeysOfAFaultBelongToOneType) {
  for (const FaultInfo* info : all_faults()) {
    Fault fault;
    for (const FaultField& field : info->fields) {
      EXPECT_NO_THROW(std::visit([&](auto m) { (void)std::invoke(m, fault); }, field.member))
          << info->name << ": " << field.name;
    }
  }
}

TEST(OwnOptions, ACopyOfAFaultHasItsOwn) {
  struct Options {
    int times = 1;
  };
  Fault fault;
  EXPECT_EQ(fault.own.get<Options>().times, 1);
  fault.own.edit(&Options::times) = 2;
  Fault copy = fault;
  ++detail::kOwnOption<&Options::times>(copy);
  EXPECT_EQ(fault.own.get<Options>().times, 2);
  EXPECT_EQ(copy.own.get<Options>().times, 3);
}

}  // namespace
}  // namespace seedbed
