"""The real programs whose costs `tools/bench --servers` and `--experiments` measure."""
import argparse
import resource
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CLUSTERS = {
    "etcd": "linearizable-reads.yaml",
    "redis": "wait-for-all.yaml",
    "postgres": "synchronous-commit.yaml",
    "zookeeper": "reads-after-writes.yaml",
}
SYSTEMS = [*CLUSTERS, "verdaccio", "shop"]


def output_of(*command: object, folder: Path | None = None) -> str:
    done = subprocess.run([str(word) for word in command], cwd=folder, capture_output=True, text=True)
    if done.returncode != 0:
        print(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}", file=sys.stderr)
        sys.exit(2)
    return done.stdout


def children_cpu() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def scenario_of(system: str, program: str) -> Path:
    """An application is set up in the build folder."""
    if system in CLUSTERS:
        return ROOT / "scenarios/servers" / system / CLUSTERS[system]
    folder = ROOT / "build/bench" / system
    if system == "shop":
        shutil.rmtree(folder, ignore_errors=True)
        folder.parent.mkdir(parents=True, exist_ok=True)
        output_of(program, "new", "app", system, folder=folder.parent)
    else:
        shutil.copytree(ROOT / "bench" / system, folder, dirs_exist_ok=True)
        if not (folder / "node_modules").exists():
            output_of("npm", "install", folder=folder)
    return folder / "scenario.yaml"


def executable(name: str) -> str:
    if (found := shutil.which(name)) is None:
        raise argparse.ArgumentTypeError(f"{name} is not an executable program")
    return str(Path(found).absolute())


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("expected at least 1")
    return int(text)


def parser_for(option: str, seeds: int) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=f"tools/bench {option}")
    parser.add_argument("program", type=executable, help=argparse.SUPPRESS)
    parser.add_argument("--only", choices=SYSTEMS, type=str.lower, action="append",
                        help="measure only this system; repeatable")
    parser.add_argument("--seeds", type=positive, default=seeds, help=f"number of seeds (default: {seeds})")
    parser.add_argument("--beside", type=executable, metavar="PROGRAM",
                        help="also measure this seedbed program")
    return parser
