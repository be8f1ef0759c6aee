"""Tests that a file is linted again exactly if it has changed, has failed, or the settings have changed."""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ONCE = Path(__file__).resolve().parents[2] / "tools/ci/once.py"


class Once(unittest.TestCase):
    def test_only_an_accepted_version_is_skipped(self):
        with tempfile.TemporaryDirectory() as folder:
            def lint(files, **edits):
                for name, text in edits.items():
                    Path(folder, name).write_text(text)
                done = subprocess.run(
                    [sys.executable, "-B", ONCE, "sh", "-c", 'echo "$@"; ! grep -q bad "$@"', "sh"],
                    input="\n".join(files), text=True, stdout=subprocess.PIPE, cwd=folder,
                    env={**os.environ, "XDG_CACHE_HOME": folder})
                return done.returncode, done.stdout.strip()

            self.assertEqual(lint("a", a="good"), (0, "a"))
            self.assertEqual(lint("ab", b="good"), (0, "b"))
            self.assertEqual(lint("ab"), (0, ""))
            self.assertEqual(lint("ab", a="bad"), (1, "a"))
            self.assertEqual(lint("ab"), (1, "a"))
            self.assertEqual(lint("ab", a="good"), (0, ""))
            self.assertEqual(lint("ab", **{".clang-tidy": "stricter"}), (0, "a b"))


if __name__ == "__main__":
    unittest.main()
