"""Tests that the soak and the list of skipped tests report what did not pass."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def script(self, name, *arguments):
        return subprocess.run([sys.executable, "-B", ROOT / "tools/ci" / name, *arguments],
                              cwd=self.folder, capture_output=True, text=True)


class Soak(InFolder):
    def soak(self, sweep_code=0, runs=5, check_code=0, duration="0.01s"):
        result = {"runs": runs,
                  "failures": [{"check": "safety", "command": "replay it"}] * (sweep_code == 1)}
        self.write("scenarios/toy/swarm.yaml", "")
        self.write("b/tools/seedbed", f"#!/bin/sh\necho '{json.dumps(result)}'; exit {sweep_code}")
        self.write("b/tests/check_test",
                   "#!/bin/sh\nprintf 'Running main()\\nSuite/0.  # Type\\n  Random\\n'\n"
                   f'[ "$SEEDBED_SOAK_SEED" != 7 ] || exit {check_code}')
        return self.script("soak.py", "--build", "b", "--seed", "7", duration)

    def test_it_prints_its_seed_and_counts_its_jobs(self):
        done = self.soak()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, r"(?s)^The first seed is 7.*\n2 passed, 0 failed\n$")

    def test_nothing_but_a_pass_passes(self):
        for fault, text in [({"sweep_code": 1}, "safety: replay it"), ({"sweep_code": 3}, "--seeds 7..12"),
                            ({"sweep_code": 4}, "code 4"), ({"runs": 0}, "UNKNOWN"),
                            ({"check_code": 1}, "SEED=7 b/tests/check_test --gtest_filter=Suite/0.Random")]:
            done = self.soak(**fault)
            self.assertEqual(done.returncode, 1, fault)
            self.assertIn(text, done.stdout)

    def test_a_seed_that_the_budget_cuts_off_gets_its_own_verdict(self):
        for code in (0, 1):
            done = self.soak(sweep_code=f'$(case "$*" in (*--budget*) echo 3 ;; (*) echo {code} ;; esac)')
            self.assertEqual(done.returncode, code, done.stdout)

    def test_the_options_of_tools_test_count_after_those_of_ctest(self):
        done = subprocess.run([ROOT / "tools/test", "-R", "a", "--only", "x"], capture_output=True, text=True)
        self.assertIn("'x' has no tests", done.stderr)

    def test_tools_test_refuses_what_ctest_would_ignore(self):
        for words in (["--lnog"], ["--only", "base", "--seed", "3"], ["--preset", "nosuch"]):
            done = subprocess.run([ROOT / "tools/test", "-N", *words], capture_output=True, text=True)
            self.assertEqual(done.returncode, 2, words)

    def test_a_duration_needs_a_unit(self):
        self.assertEqual(self.soak(duration="20").returncode, 2)


class Skips(InFolder):
    def test_a_skip_is_expected_only_with_its_name_and_its_reason(self):
        absent = "the histories are not there: a"
        for name, status, reason, unexpected in [("check.Verdicts.A", "notrun", absent, "0"),
                                                 ("check.Verdicts.A", "notrun", "no gdb", "1"),
                                                 ("run.Golden.A", "notrun", absent, "1"),
                                                 ("run.Golden.A", "disabled", "", "1")]:
            self.write("results.xml", f'''<testsuite><testcase name="passes" status="run"/>
                <testcase name="{name}" status="{status}"><system-out>a.cpp:1: Skipped
                {reason}\n[  SKIPPED ] A</system-out></testcase></testsuite>''')
            done = self.script("skipped.py", "--strict", "results.xml")
            self.assertEqual(done.stdout.strip(), unexpected, done.stderr)
            self.assertIn(f"{name}\n  {reason}", done.stderr)
            done = self.script("skipped.py", "--outside-data", "results.xml")
            self.assertEqual(int(done.stdout), (name, reason) == ("check.Verdicts.A", absent))


if __name__ == "__main__":
    unittest.main()
