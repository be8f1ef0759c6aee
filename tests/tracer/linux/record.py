"""Prints the states in which Linux leaves a disk if the power fails during short sequences of calls.

The sequences are those of sequences.txt, and generated ones. The guest kernel has no network, and sees
the host's files read-only.
"""

import argparse
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
FORMATS = {
    "ext4": (32, "-b 4096 -T default -E lazy_itable_init=0,lazy_journal_init=0"),
    "xfs": (300, ""),
    "btrfs": (120, ""),
}
SETUP = "mkdir p;append f a 9000;append g b 100;append p/h c 4096"
FILES = ["f", "g", "n", "p/h", "p/n", "q/h"]
CHANGES = [
    "append {file} {letter} {size}",
    "append {file} {letter} {size}",
    "append-dsync {file} {letter} {size}",
    "rewrite {file} {letter} {size}",
    "write {file} {letter} {size} {offset}",
    "write-direct {file} {letter} 4096 4096",
    "store {file} {letter} 100 {offset}",
    "store-msync {file} {letter} 100 {offset}",
    "reserve {file} 12288",
    "allocate {file} 12288",
    "punch {file} {offset} {size}",
    "resize {file} {offset}",
    "writeback {file} 4096 4096",
    "rename {file} {other}",
    "rename {file} {other}",
    "exchange {file} {other}",
    "link {file} {other}",
    "remove {file}",
    "chmod {file} 600",
    "utime {file} 7",
    "mkdir q",
    "rename p q",
]
SYNCS = 2 * ["fsync {file}", "fsync {folder}"] + ["fdatasync {file}", "syncfs .", "commit ."]


def succeeds(calls: list[str], work: Path) -> bool:
    words = [call.replace("-direct", "") for call in SETUP.split(";") + calls if call not in SYNCS[-2:]]
    with tempfile.TemporaryDirectory(dir=work) as folder:
        return subprocess.call([work / "file_calls", *words], cwd=folder, stderr=subprocess.DEVNULL) == 0


def generate(rng: random.Random, work: Path) -> str:
    """As in CrashMonkey, up to three changes concern a few files. A sync may follow each, and ends them."""
    files = rng.sample(FILES, 2)
    calls: list[str] = []

    def add(templates: list[str], letter: str) -> None:
        for _ in range(100):  # After the rename of their folder, no call may reach the files.
            file, other = rng.sample(files, 2)
            call = rng.choice(templates).format(
                file=file,
                other=other,
                folder=rng.choice(".pq"),
                letter=letter,
                size=rng.choice([100, 4096, 5000]),
                offset=rng.choice([0, 50, 4096, 6000]),
            )
            if succeeds([*calls, call], work):
                return calls.append(call)

    for letter in rng.choice(["yz", "xyz", "xyz"]):
        add(CHANGES, letter)
        if letter == "z" or rng.random() < 0.3:
            add(SYNCS, letter)
    return SETUP + "|" + ";".join(calls)


def record(file_system: str, sequences: list[str], work: Path) -> list[str]:
    mebibytes, options = FORMATS[file_system]
    (work / "sequences").write_text("\n".join(sequences) + "\n")
    for command in (
        f"truncate -s {mebibytes}m full",
        f"mkfs.{file_system} -q {options} full",
        "cp --sparse=always full blank",
        "tar -Scf blank.tar blank",
    ):
        subprocess.run(command.split(), cwd=work, check=True, stdout=subprocess.DEVNULL)
    kernel = "timeout 3600 linux.uml mem=256M rootfstype=hostfs ro con=null con0=null,fd:1 quiet".split()
    settings = [f"init={HERE}/guest.sh", f"FS={file_system}", f"WORK={work}", f"uml_dir={work}"]
    guest = subprocess.run(
        kernel + settings, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    lines = [line for line in guest.stdout.splitlines() if line.startswith(("#", "calls", "during", "after"))]
    if sum(line.startswith("after") for line in lines) != len(sequences):
        sys.exit(f"the guest has not completed all sequences:\n{guest.stdout[-2000:]}{guest.stderr}")
    return lines


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file_system", choices=FORMATS)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=200, help="number of generated sequences")
    arguments = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin"
    rng = random.Random(arguments.seed)
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        for program in "file_calls", "replay_log":
            subprocess.run(["cc", "-O1", "-w", "-o", work / program, HERE / f"{program}.c"], check=True)
        sequences = (HERE / "sequences.txt").read_text().splitlines()
        sequences += [generate(rng, work) for _ in range(arguments.count)]
        print("\n".join(record(arguments.file_system, sequences, work)))


if __name__ == "__main__":
    main()
