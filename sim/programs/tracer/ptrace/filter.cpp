#include "sim/programs/tracer/ptrace/filter.h"

#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>

#include "sim/programs/tracer/ptrace/shortcut_page.h"

namespace seedbed::tracer {

namespace {

constexpr sock_filter load_field(std::size_t offset) {
  return BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<unsigned>(offset));
}

void add_rule(std::vector<sock_filter>& code, const FilterRule& rule) {
  constexpr std::size_t kTestSize = 4;
  const auto to_next_rule = [&](std::size_t tests_done) {
    return static_cast<unsigned char>((rule.tests.size() - tests_done) * kTestSize + 1);
  };
  code.push_back(load_field(offsetof(seccomp_data, nr)));
  code.push_back(
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<unsigned>(rule.call), 0, to_next_rule(0)));
  std::size_t done = 0;
  for (const ArgumentTest& test : rule.tests) {
    code.insert(code.end(), {load_field(offsetof(seccomp_data, args) + std::size_t{8} * test.index),
                             BPF_STMT(BPF_ALU | BPF_AND | BPF_K, test.mask),
                             BPF_STMT(BPF_ALU | BPF_SUB | BPF_K, test.low),
                             BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, test.high - test.low,
                                      to_next_rule(++done), 0)});
  }
  const unsigned action = rule.is_reported ? SECCOMP_RET_TRACE | 1 : SECCOMP_RET_ALLOW;
  code.push_back(BPF_STMT(BPF_RET | BPF_K, action));
}

void allow_calls_of_shortcuts(std::vector<sock_filter>& code) {
  using shortcuts::kCodeAddress;
  constexpr std::size_t kCaller = offsetof(seccomp_data, instruction_pointer);
  code.insert(
      code.end(),
      {load_field(kCaller + 4), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kCodeAddress >> 32, 0, 4),
       load_field(kCaller), BPF_STMT(BPF_ALU | BPF_SUB | BPF_K, kCodeAddress & ~0U),
       BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, shortcuts::kCodeSize, 1, 0),
       BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)});
}

}  // namespace

std::vector<sock_filter> make_filter(std::span<const FilterRule> rules) {
  std::vector<sock_filter> code = {load_field(offsetof(seccomp_data, arch)),
                                   BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
                                   BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS)};
  for (const FilterRule& rule : rules) add_rule(code, rule);
  allow_calls_of_shortcuts(code);
  code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE));
  return code;
}

bool install_filter(std::vector<sock_filter>& filter) {
  const sock_fprog program = {static_cast<unsigned short>(filter.size()), filter.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return false;
  // Older kernels otherwise enable costly speculation mitigations for any process with a filter.
  const auto install = [&](unsigned long flags) {
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program) == 0;
  };
  return install(SECCOMP_FILTER_FLAG_SPEC_ALLOW) || install(0);
}

}  // namespace seedbed::tracer
