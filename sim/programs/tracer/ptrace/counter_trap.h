// Traced programs cannot read the CPU's time stamp counter, which is a setting in a control
// register. Changing that register at every switch between a program and the tracer doubles the
// cost of a stop in a virtual machine. So the tracer adopts the setting while programs run.
//
// If the tracer's thread reads a clock meanwhile, as an allocator may, a handler of SIGSEGV lifts
// the setting and repeats the instruction. Every other fault goes to the previous handler.
#pragma once

namespace seedbed::tracer {

class CounterTrap {
 public:
  /// Installs the handler. Call it on each thread that traces, before it does so.
  static void prepare();

  CounterTrap() = default;
  CounterTrap(const CounterTrap&) = delete;
  CounterTrap& operator=(const CounterTrap&) = delete;
  ~CounterTrap();

  /// Costs nothing if it is set already. Threads and processes that begin now would inherit it.
  /// An object of this class must exist, because that lifts it again.
  static void set();
};

}  // namespace seedbed::tracer
