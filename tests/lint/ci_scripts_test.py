"""Tests how .ci/run chooses its base, its groups of tests and the units to sanitize."""
import fnmatch
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/ci"))

import changes  # noqa: E402
import sanitize  # noqa: E402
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
        self.first = self.commit("cmake/releases.txt", "# None yet.\n")

    def commit(self, path, text="a"):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text)
        changes.git("add", "-A")
        changes.git("-c", "user.name=a", "-c", "user.email=a", "commit", "-qm", path)
        return changes.git("rev-parse", "HEAD")[0]

    def test_without_a_known_commit_everything_has_changed(self):
        self.commit("a.cpp")
        self.assertEqual(changes.changed_files(changes.base()), ["a.cpp", "cmake/releases.txt"])

    def test_the_base_is_the_newest_ancestor_that_is_a_release_or_has_passed(self):
        self.commit("cmake/releases.txt", f"0.1.0 {self.first[:8]}\n")
        passing = self.commit("a.cpp")
        self.assertEqual(changes.base(), self.first)
        changes.record()
        self.commit("b.cpp")
        self.commit("c.cpp")
        self.assertEqual(changes.base(), passing)
        changes.record()
        changes.git("reset", "-q", "--hard", "HEAD~")
        self.assertEqual(changes.base(), passing)

    def test_a_pass_with_uncommitted_changes_or_a_given_base_is_not_recorded(self):
        os.environ["SEEDBED_BASE"] = "HEAD"
        changes.record()
        del os.environ["SEEDBED_BASE"]
        Path("fix.cpp").write_text("a")
        changes.record()
        self.assertNotEqual(changes.base(), self.first)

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


class Groups(unittest.TestCase):
    def setUp(self):
        os.chdir(ROOT)

    def selected(self, *paths):
        omitted = changes.omitted_groups(list(paths))
        return [group.name for group in changes.read_groups()[1:] if group not in omitted]

    def test_a_path_selects_only_its_groups(self):
        self.assertEqual(self.selected("protocols/raft/server.cpp"), [])
        self.assertEqual(self.selected("tools/report/run.js"), ["browser"])
        self.assertIn("browser", self.selected("tests/support/paths.cpp"))
        self.assertNotIn("lint-of-all-files", self.selected("tests/support/paths.cpp"))

    def test_every_path_of_a_group_exists(self):
        files = [str(path) for top in Path().iterdir() if top.name not in ("build", ".git")
                 for path in [top, *top.rglob("*")]]
        for group in changes.read_groups():
            for pattern in group.paths:
                self.assertTrue(fnmatch.filter(files, pattern), f"{group.name}: {pattern}")

    def test_a_changed_test_is_never_omitted(self):
        for file in Path("tests").rglob("*_test.cpp"):
            omitted = [tests for group in changes.omitted_groups([str(file)]) for tests in group.tests]
            for suite, case in re.findall(r"(?m)^TEST\w*\((\w+),\s+(\w+)", file.read_text()):
                for tests in omitted:
                    # An instantiation's prefix is not known here, so any prefix counts.
                    name = f"{file.parts[1]}.{suite}.{case}"
                    self.assertNotRegex(name, "^" + re.sub(r"\w+/", "", tests), str(file))


if __name__ == "__main__":
    unittest.main()
