"""Tests that tests/run-cases passes a case only if all of its expectations hold."""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RUNNER = Path(__file__).resolve().parents[1] / "run-cases"


class Runner(unittest.TestCase):
    def expect(self, code, text, prints=""):
        with self.subTest(text), tempfile.TemporaryDirectory() as scratch:
            folder = Path(scratch, "folder")
            folder.mkdir()
            (folder / "cases.txt").write_text(text)
            (folder / "log").write_text(" 1.5s up\n 4s up\n")
            done = subprocess.run([sys.executable, RUNNER, "--program", "/bin/echo", folder], text=True,
                                  capture_output=True, env={**os.environ, "TMPDIR": scratch})
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
            self.assertIn(prints, done.stdout + done.stderr)
            self.assertEqual(sorted(os.listdir(folder)), ["cases.txt", "log"])

    def test_each_expectation_can_pass_and_fail(self):
        case = "[A.B]\n$ seedbed a\n> echo '  b c' >&2\n"
        for right, wrong in [("exit: 3 0", "exit: 1"), ("has: a b", "has: a c"), ("lacks: a c", "lacks: a b"),
                             ("is: a b c", "is:"), ("matches: ^a.*c$", "matches: ^b")]:
            self.expect(0, case + right)
            self.expect(1, case + wrong, "cases.txt:2: expected " + wrong)

    def test_no_failure_is_hidden(self):
        for steps in ["false\n$ true", "false | cat", "exit 0", "false\n$ needs no-program",
                      "false\n> true", "for x in 1 2; do test $x = 2; done", "f() { false; true; }; f"]:
            self.expect(1, f"[A.B]\n$ {steps}\n[A.C]\n$ true")

    def test_the_steps_of_a_case_share_a_shell_and_cases_share_nothing(self):
        self.expect(0, "$ x=1\n[A.B]\n$ x=2; rm log\n$ echo $x\nis: 2\n[A.C]\n$ echo $x *\nis: 1 log")

    def test_a_skip_has_a_reason(self):
        self.expect(77, "$ needs sh no-program\n[A.B]\n$ false", "Skipped: no-program is not installed")

    def test_a_mistake_in_the_file_is_refused(self):
        for text in ["", "[A.B]", "[A.B]\nhas: a", *(f"[A.B]\n$ true\n{line}" for line in
                     ["hass: a", "has:", "exit: one", "matches: (", "[A.B]\n$ true", "[A C]", "$ if",
                      "exit: 1\nexit: 0", "is:\n> true", "$ ! no-program", "$ cat <<END\n> false"])]:
            self.expect(2, text)

    def test_a_missing_line_of_a_log_satisfies_no_condition(self):
        case = '[A.B]\n$ holds "{}" "$(time-of log {})" "$(time-of log up last)"'
        self.expect(0, case.format("near(b - a, 2.5, 0.01)", "up"))
        self.expect(1, case.format("a > b", "up"))
        self.expect(1, case.format("a < b", "down"))


if __name__ == "__main__":
    unittest.main()
