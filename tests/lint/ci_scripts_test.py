"""Tests how .ci/run chooses its base, the work that is due and the units to sanitize."""
import fnmatch
import os
import subprocess
import sys
import tempfile
import unittest
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/ci"))

import changes  # noqa: E402
import listed  # noqa: E402
import sanitize  # noqa: E402
import steps  # noqa: E402
import tiers  # noqa: E402
from units import Unit  # noqa: E402


class InRepository(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, ROOT)
        os.environ["XDG_CACHE_HOME"] = folder.name + "/cache"
        os.environ.pop("SEEDBED_BASE", None)
        subprocess.run(["git", "init", "-q", folder.name + "/checkout"], check=True)
        os.chdir(folder.name + "/checkout")
        Path(".ci").mkdir()
        self.first = self.commit("cmake/releases.txt", "# None yet.\n")

    def commit(self, path, text="a"):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text)
        changes.git("add", "-A")
        changes.git("-c", "user.name=a", "-c", "user.email=a", "commit", "-qm", path)
        return changes.git("rev-parse", "HEAD")[0]


class Changes(InRepository):
    def test_without_a_known_commit_everything_has_changed(self):
        self.commit("a.cpp")
        self.assertEqual(changes.changed_files(changes.base()), ["a.cpp", "cmake/releases.txt"])

    def test_the_base_is_the_newest_ancestor_that_is_a_release_or_has_passed(self):
        self.commit("cmake/releases.txt", f"0.1.0 {self.first[:8]}\n")
        passing = self.commit("a.cpp")
        self.assertEqual(changes.base(), self.first)
        self.assertTrue(changes.Checkout().advance_base())
        self.commit("a.cpp")  # This commits only the record, which does not need a record of its own.
        self.assertFalse(changes.Checkout().advance_base())
        self.commit("b.cpp")
        self.assertEqual(changes.base(), passing)

    def test_only_a_commit_that_was_tested_becomes_the_base(self):
        self.commit("a.cpp")
        os.environ["SEEDBED_BASE"] = "HEAD~"
        self.assertFalse(changes.Checkout().advance_base())
        del os.environ["SEEDBED_BASE"]
        earlier = changes.Checkout()
        Path("fix.cpp").write_text("a")
        self.assertFalse(changes.Checkout().advance_base())
        self.commit("fix.cpp")
        self.assertFalse(earlier.advance_base())

    def test_a_pass_does_not_count_if_its_files_were_edited_meanwhile(self):
        self.commit("a.cpp", "broken")
        self.commit("b.cpp")
        running = changes.Checkout()
        Path("a.cpp").write_text("fixed")
        for path in "a.cpp", "b.cpp":
            running.scope([path])[0].record("test", passed=True)
        self.assertEqual(running.revoke_results_of_edited_files(), ["a.cpp"])
        Path("a.cpp").write_text("broken")
        self.assertTrue(changes.Checkout().is_due("test", ["a.cpp"]))
        self.assertFalse(changes.Checkout().is_due("test", ["b.cpp"]))

    def test_the_latest_changes_come_first_and_a_move_counts_for_both_paths(self):
        base = self.commit("old.cpp", "text")
        self.commit("a.cpp")
        changes.git("mv", "old.cpp", "new.cpp")
        self.commit("b.cpp")
        Path("z.cpp").write_text("a")
        self.assertEqual(changes.changed_files(base), ["z.cpp", "b.cpp", "new.cpp", "a.cpp", "old.cpp"])

    def test_files_beyond_the_limit_are_named_and_a_header_takes_a_unit_that_includes_it(self):
        sources = [f"s{i}.cpp" for i in range(sanitize.MOST_UNITS + 1)]
        units = {source: Unit(source, "") for source in [*sources, "user.cpp"]}
        self.commit("outer.h", '#include "inner.h"\n')
        self.commit("user.cpp", '#include "outer.h"\n')
        chosen, omitted = sanitize.choose_units(["inner.h", *sources], units)
        self.assertEqual(list(chosen.values()), ["user.cpp", *sources[:-2]])
        self.assertEqual(omitted, sources[-2:])

    def test_a_unit_that_is_linked_without_sanitizers_is_never_chosen(self):
        units = {"client.cpp": Unit("client", "c++ -fno-sanitize=all"), "core.cpp": Unit("core", "c++")}
        self.commit("client.cpp", '#include "port.h"\n')
        self.commit("core.cpp", '#include "port.h"\n')
        chosen, _ = sanitize.choose_units(["port.h", "client.cpp"], sanitize.sanitizable(units))
        self.assertEqual(chosen, {"core": "core.cpp"})


class DueTests(InRepository):
    """Runs ctest on tests that log their names. Each fails while there is a file with its name."""

    def setUp(self):
        super().setUp()
        self.commit(".gitignore", "build\n")
        self.commit("tests/a/cases/one/cases.txt", '[Case]\n$ cat "${CHECKOUT}/guide.md"\n')
        Path("tests/a/cases/one/api.py").symlink_to("../../api.py")
        self.commit("tools/test", '#!/bin/sh\nshift\nexec ctest --test-dir build/release -LE long "$@"')
        Path("tools/test").chmod(0o755)
        self.commit("tests/a/api.py")
        changes.Checkout().advance_base()
        changes.paths_of_cases.cache_clear()
        steps.BUILD.mkdir(parents=True)
        (steps.BUILD / "CTestTestfile.cmake").write_text("""
            add_test("a.First<with (a space)>" true)
            foreach(name Long Quick Slow Case)
              add_test(a.${name} sh -c "echo ${name} >>ran && test ! -e ${name}")
            endforeach()
            set_tests_properties(a.Long PROPERTIES LABELS long)""")

    def expect(self, tests, code=0, is_full=False):
        (steps.BUILD / "ran").write_text("")
        run = steps.Steps(is_full)
        run.groups = [tiers.Group("slow", ["a.*", "!a.First*", "!a.Quick"], ["sim/a/*", "!*.md"])]
        with redirect_stdout(StringIO()):
            run.run_tests()
            self.assertEqual(run.report(), code)
        self.assertEqual(sorted((steps.BUILD / "ran").read_text().split()), sorted(tests.split()))

    def test_a_change_adds_the_slow_tests_that_depend_on_it(self):
        self.expect("Quick")
        for path, tests in [("sim/b/x.h", ""), ("sim/a/README.md", ""), ("sim/a/x.h", "Slow Case"),
                            ("tests/a/x_test.cpp", "Slow"), ("guide.md", "Case"),
                            ("tests/a/api.py", "Slow Case"), ("tests/support/x.h", "Slow Case")]:
            self.commit(path, "changed")
            self.expect("Quick " + tests)
        self.expect("")
        Path("sim/a/x.h").unlink()
        self.expect("Quick Slow Case")

    def test_a_second_run_repeats_only_what_failed_or_changed(self):
        self.commit("sim/a/x.h")
        (steps.BUILD / "Slow").touch()
        self.expect("Quick Slow Case", code=1)
        self.expect("Slow", code=1)
        (steps.BUILD / "Slow").unlink()
        self.commit("sim/b/fix.h")
        self.expect("Quick Slow")
        self.expect("")

    def test_a_full_run_repeats_everything_and_its_failures_stay_due(self):
        self.expect("Quick")
        (steps.BUILD / "Slow").touch()
        self.expect("Quick Slow Case", code=1, is_full=True)
        self.commit("sim/b/x.h")
        self.expect("Quick Slow", code=1)

    def test_a_step_that_covers_the_changes_is_due_again_with_another_base(self):
        self.commit("sim/a/x.h")
        run = steps.Steps(is_full=False)
        run.groups = [tiers.Group("step", [], ["sim/*"])]
        with redirect_stdout(StringIO()):
            for base in "new", "old", "new":
                run.run_if_due("step", ["true"], since=base)
        self.assertEqual((run.counts["passed"], run.omitted), (2, ["step"]))

    def test_a_test_that_does_not_report_has_not_passed(self):
        self.commit("tools/test", "#!/bin/sh\necho 2 passed, 0 failed")
        self.expect("", code=1)


class Listed(InRepository):
    def test_each_case_needs_a_test_of_its_own(self):
        self.commit("tests/a/cases/one/cases.txt", "\ufeff[Case]\n")
        self.assertEqual(listed.mistakes(["a.Case", "b.Case"], Path("tests")), [])
        self.assertEqual(listed.mistakes(["a.Case"] * 2, Path("tests")), ["2 tests are named a.Case"])
        self.assertIn("does not find", listed.mistakes(["b.Case"], Path("tests"))[0])
        self.commit("tests/a/cases/one/inner/cases.txt", "[Case]\n")
        self.assertIn("inner", listed.mistakes(["a.Case"], Path("tests"))[0])


class Groups(unittest.TestCase):
    def test_every_path_of_a_group_exists(self):
        files = [str(path.relative_to(ROOT)) for top in ROOT.iterdir() if top.name not in ("build", ".git")
                 for path in [top, *top.rglob("*")]]
        for group in tiers.read_groups():
            for pattern in group.paths:
                self.assertTrue(fnmatch.filter(files, pattern.lstrip("!")), f"{group.name}: {pattern}")


if __name__ == "__main__":
    unittest.main()
