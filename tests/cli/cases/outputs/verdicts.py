#!/usr/bin/env python3
"""Checks that no set of outputs changes a verdict, and that no order of merging does."""
import itertools
import json
import random
import subprocess
import sys

OUTPUTS = [["--trace", "trace.txt"], ["--history", "history.edn"], ["--report", "report.html"]]
SETTINGS = [
    [],
    ["--mutant", "reads-locally", "--swarm"],
    ["--set", "slo={p99: 1ms}"],
    ["--set", "duration=60s", "--memory", "128MiB"],
    ["--set", "chaos=[{at: 1s, kill: n1}, {at: 1s, kill: n2}]"],
]


def result_of(*words):
    done = subprocess.run(["seedbed", *words, "--json"], capture_output=True, text=True)
    assert done.stdout, (words, done.stderr)
    return json.loads(done.stdout), done


def check_outputs(rng):
    verdicts = set()
    for settings in SETTINGS * 2:
        run = ["run", "cluster.yaml", "--seed", str(rng.randrange(10**6)), *settings]
        outputs = sum(rng.sample(OUTPUTS, rng.randint(1, len(OUTPUTS))), [])
        if rng.random() < 0.5:
            outputs = [word.replace("--trace", "--spans") for word in outputs]
        (plain, first), (other, second) = result_of(*run), result_of(*run, *outputs)
        for key in ("verdict", "digest", "checks"):
            assert plain[key] == other[key], (run, outputs, key)
        is_lost = second.returncode == 4 and "not written" in second.stderr
        assert first.returncode == second.returncode or is_lost, (run, outputs, second.stderr)
        verdicts.add(plain["verdict"])
    assert {"pass", "fail"} <= verdicts


def check_merges():
    sweep = ["sweep", "cluster.yaml", "--set", "duration=400s"]
    parts = {"a.db": ["--seeds", "1..2", "--timeout", "5ms"], "b.db": ["--seeds", "2..3", "--timeout", "6ms"],
             "c.db": ["--seeds", "1..2"], "d.db": ["--seeds", "3"]}
    verdicts = [result_of(*sweep, *words, "--out", name)[0]["verdict"] for name, words in parts.items()]
    assert verdicts == ["fail", "fail", "pass", "pass"], verdicts
    for i, order in enumerate(itertools.permutations(parts)):
        assert result_of("merge", f"all-{i}.db", *order)[0]["verdict"] == "pass", order
    for i, order in enumerate(itertools.permutations(["a.db", "b.db", "c.db"])):
        merged = result_of("merge", f"some-{i}.db", *order)[0]
        assert (merged["verdict"], len(merged["failures"])) == ("fail", 1), order


check_merges() if sys.argv[1] == "merges" else check_outputs(random.Random(int(sys.argv[1])))
