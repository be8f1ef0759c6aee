"""Compares the CPU time of one crash state among 10 files and among 1,000, of which the run changes one."""

import argparse
import json
import os
import statistics
import subprocess
import tempfile


def search(program: str, files: int, commits: int) -> tuple[float, int]:
    """Returns the CPU seconds and the number of states."""
    command = [program, "crashes", "--json", "-j1", "--skip=failed-sync,full-disk,recovery,rerun,restart"]
    command += ["--setup", f"for i in $(seq {files}); do printf '%4000s\\n' $i >f$i; done"]
    command += ["--run", f"for i in $(seq {commits}); do echo x >>f1; sync f1; echo $i; done"]
    command += ["--check", "test -s f1"]  # The cheapest check shows the other costs most.
    before = sum(os.times()[2:4])
    with tempfile.TemporaryDirectory() as folder:
        result = json.loads(subprocess.check_output(command, cwd=folder))
    return sum(os.times()[2:4]) - before, result["states"]


def cost_of_state(program: str, files: int) -> float:
    """The difference between two searches excludes the setup."""
    (short, few), (long, many) = search(program, files, 1), search(program, files, 50)
    return (long - short) / (many - few)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="path of seedbed")
    program = os.path.abspath(parser.parse_args().program)
    pairs = [(cost_of_state(program, 10), cost_of_state(program, 1000)) for _ in range(3)]
    for small, large in pairs:
        print(f"{small * 1000:.1f} ms with 10 files, {large * 1000:.1f} ms with 1,000")
    print(f"median ratio: {statistics.median(large / small for small, large in pairs):.2f}")


if __name__ == "__main__":
    main()
