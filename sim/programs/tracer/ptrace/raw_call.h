// A system call for code that runs in a traced process without its C library.
#pragma once

namespace seedbed::tracer {

__attribute__((always_inline)) inline long raw_call(long number, auto first, auto second,
                                                    long third = 0) {
  asm volatile("syscall"
               : "+a"(number)
               : "D"(first), "S"(second), "d"(third)
               : "rcx", "r11", "memory");
  return number;
}

}  // namespace seedbed::tracer
