#include "sim/programs/tracer/stacks/instruction_length.h"

#include <gtest/gtest.h>

namespace seedbed::tracer {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view kWholeInstructions[] = {
    "\xc3"sv,                                      // ret
    "\xf0\x0f\xb1\x31"sv,                          // lock cmpxchg %esi,(%rcx)
    "\xf0\x44\x0f\xc1\x4c\x24\x08"sv,              // lock xadd %r9d,8(%rsp)
    "\xe8\xf0\x0f\xb1\x00"sv,                      // call, with the bytes of a lock in its distance
    "\x48\x8d\x05\x01\x02\x03\x04"sv,              // lea 0x4030201(%rip),%rax
    "\x64\x4c\x8b\x34\x25\xf8\xff\xff\xff"sv,      // mov %fs:-8,%r14
    "\x48\xb8\x01\x02\x03\x04\x05\x06\x07\x08"sv,  // movabs
    "\x66\xc7\x00\x01\x02"sv,                      // movw $0x201,(%rax)
    "\xf6\x40\x08\x01"sv,                          // testb $1,8(%rax)
    "\x48\xf7\xd8"sv,                              // neg %rax
    "\x0f\x86\x01\x02\x03\x04"sv,                  // jbe
    "\x66\x0f\x3a\x0f\xc1\x08"sv,                  // palignr $8,%xmm1,%xmm0
    "\x66\x0f\x1f\x84\x00\x00\x00\x00\x00"sv};     // nopw

TEST(InstructionLength, EndsWhereTheInstructionEnds) {
  for (const std::string_view code : kWholeInstructions) {
    EXPECT_EQ(instruction_length(std::string(code) + "\x90\x90\x90\x90"), code.size());
    EXPECT_EQ(instruction_length(code.substr(0, code.size() - 1)), 0U);
  }
}

TEST(InstructionLength, DoesNotGuess) { EXPECT_EQ(instruction_length("\xc5\xf8\x77"), 0U); }

}  // namespace
}  // namespace seedbed::tracer
