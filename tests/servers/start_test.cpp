// A service's shell makes way for its last command, so that the stop signal reaches the program.
#include <gtest/gtest.h>

#include "sim/scenario/keys/shell_command.h"

namespace seedbed::testing {
namespace {

TEST(FinalExec, IsAddedOnlyWhereTheShellHasNothingLeftToDo) {
  for (std::string script : {"@a",
                             "A=1 B=$(x y) @a --port $PORT >log 2>&1",
                             "a && @b",
                             "a | b; @c\n",
                             "a || @b # c",
                             "@a $(c; d)",
                             "A=$(a)b @c",
                             "`which a` b",
                             "A=${B:-x y} a",
                             "a && \\\n cd b",
                             "a | b",
                             "a & b",
                             "a; wait",
                             "trap x TERM; a",
                             ". env; a",
                             "exec a",
                             "f() { a; }; f",
                             "while a; do b; done",
                             "(a)",
                             "a; echo b",
                             "A=1",
                             "if a; then b; fi"}) {
    std::string expected = script;
    if (const std::size_t at = script.find('@'); at != script.npos) {
      script.erase(at, 1);
      expected.replace(at, 1, "exec ");
    }
    EXPECT_EQ(with_final_exec(script), expected);
  }
}

}  // namespace
}  // namespace seedbed::testing
