"""Compares Seedbed's tracer with the kernel, and prints the differences and a summary.

Without --probes or --random, all probes and a few random sequences run. The exit code is 1 if anything
differs that sim/programs/tracer/differences.md does not accept, or if something that it accepts does not
differ."""
import argparse
import collections
import fnmatch
import itertools
import sys

sys.dont_write_bytecode = True

import accepted  # noqa: E402
import catalogue  # noqa: E402
import places  # noqa: E402
import sequences  # noqa: E402
from probe import PROBES  # noqa: E402

PLACES = {False: "one node", True: "two nodes"}
REPEATS = 2  # Further native runs of a job that differs, in case the load of the host disturbed it.
BATCH = 100  # Seeds in one run of Seedbed.


def is_skipped(values):
    return bool(values) and values[-1].startswith("skipped")


def is_broken(values):
    """A probe that fails natively shows nothing, even if it fails under the tracer in the same way."""
    return not values or values[-1].startswith(("raises", "hangs", "dies"))


class Comparison:
    def __init__(self, subject, explanations, verbose):
        self.subject, self.explanations, self.verbose = subject, explanations, verbose
        self.counts = collections.Counter()

    def differing(self, jobs, linux, other):
        """Returns the jobs whose other result matches none of several native runs."""
        def among(names):
            return [name for name in names if linux[name] != other.get(name) or is_broken(linux[name])]

        names = suspects = among(name for name in jobs if not is_skipped(linux[name]))
        for _ in range(REPEATS):
            linux.update(places.natively({name: jobs[name] for name in names}))
            names = among(names)
        for name in suspects:
            if name not in names:
                print(f"{name} agrees only with a repeated native run")
        return names

    def show(self, title, linux, other):
        """Replaces the values that agree by dots, unless all of them do."""
        pairs = list(itertools.zip_longest(linux, other or [], fillvalue="(nothing)"))
        if linux != other:
            pairs = [(".", ".") if theirs == ours else (theirs, ours) for theirs, ours in pairs]
        theirs, ours = ("; ".join(pair[side] for pair in pairs) for side in (0, 1))
        print(f"{title}\n  Linux:   {theirs}\n  Seedbed: {ours}", flush=True)

    def probes(self, names, placements):
        plain = dict.fromkeys(name for name in names if not PROBES[name].chaos)
        linux, different = places.natively(plain), set()
        for two in placements:
            jobs = dict.fromkeys(name for name in plain if PROBES[name].two_nodes or not two)
            other = self.subject(jobs, two)
            strict = dict.fromkeys(name for name in jobs if name not in self.explanations)
            failed = self.differing(strict, linux, other)
            different.update(name for name in jobs if linux[name] != other.get(name))
            for name in jobs:
                self.count(name, two, linux[name], other.get(name), name in failed)
        for name in plain:
            if name in self.explanations and name not in different and not is_skipped(linux[name]):
                self.report_obsolete(name)

    def report_obsolete(self, name):
        print(f"{name} no longer differs: remove it from the accepted differences")
        self.counts["obsolete"] += 1

    def probes_with_faults(self, names):
        for name in names:
            probe = PROBES[name]
            if probe.chaos:
                other = self.subject({name: None}, probe.two_nodes, probe.chaos)[name]
                linux = list(map(repr, probe.expected))
                if other == linux and name in self.explanations:
                    self.report_obsolete(name)
                self.count(name, probe.two_nodes, linux, other, other != linux)

    def count(self, name, two, linux, other, failed):
        if is_skipped(linux):
            outcome = "skipped"
            print(f"{name} ({PLACES[two]}) {linux[-1]}")
        elif name in self.explanations and linux != other:
            outcome = "accepted"
        else:
            outcome = "differ" if failed else "agree"
        self.counts[outcome] += 1
        if outcome == "differ" or self.verbose:
            self.show(f"{name} ({PLACES[two]})", linux, other)

    def random(self, seeds):
        shrunk = set()
        for start in range(0, len(seeds), BATCH):
            for kind, placements in ("sockets", (False, True)), ("files", (False,)):
                jobs = {f"{kind}:{seed}": sequences.generate(kind, seed) for seed in seeds[start:][:BATCH]}
                linux = places.natively(jobs)
                for two in placements:
                    other = self.subject(jobs, two)
                    failed = self.differing(jobs, linux, other)
                    self.counts.update(agree=len(jobs) - len(failed), differ=len(failed))
                    for name in failed:
                        steps, theirs, ours = first_difference(jobs[name], linux[name], other[name])
                        print(f"{kind} seed {name.split(':')[1]} ({PLACES[two]}), step {len(steps)}: "
                              f"{sequences.describe(steps[-1])}: Linux {theirs}, Seedbed {ours}", flush=True)
                        if (kind, two) not in shrunk:
                            shrunk.add((kind, two))
                            self.show_sequence(kind, self.shrink(kind, steps, two), two)

    def shrink(self, kind, steps, two):
        """Removes ever shorter stretches of steps. All candidates of a round share one run."""
        size = max(1, len(steps) // 4)
        while size:
            jobs = {f"{kind}:{at}": steps[:at] + steps[at + size:] for at in range(0, len(steps) - 1, size)}
            linux, other = places.natively(jobs), self.subject(jobs, two)
            removable = [name for name in jobs if linux[name] != other[name] and not is_broken(linux[name])]
            if not removable:
                size //= 2
                continue
            # Most removals are independent, so the next run tries ever more of them together.
            starts, jobs = [int(name.split(":")[1]) for name in removable], {}
            for count in range(1, len(starts) + 1):
                kept = [step for at, step in enumerate(steps) if at - at % size not in starts[:count]]
                jobs[f"{kind}:{count}"] = kept
            linux, other = places.natively(jobs), self.subject(jobs, two)
            still = [jobs[name] for name in jobs if linux[name] != other[name] and not is_broken(linux[name])]
            if not still:
                break
            steps = min(still, key=len)
        return steps

    def show_sequence(self, kind, steps, two):
        linux, other = places.natively({kind: steps})[kind], self.subject({kind: steps}, two)[kind]
        for step, theirs, ours in itertools.zip_longest(steps, linux, other):
            result = theirs if theirs == ours else f"Linux {theirs}, Seedbed {ours}"
            print(f"    {sequences.describe(step) if step else 'at the end'} -> {result}", flush=True)


def first_difference(steps, linux, other):
    """Returns the steps up to the first one that differs, and its two results."""
    for index, (theirs, ours) in enumerate(itertools.zip_longest(linux, other)):
        if theirs != ours:
            return (steps if ours and ours.startswith("ends the run") else steps[:index + 1]), theirs, ours
    return steps, linux[-1], other[-1]


def seed_range(text):
    first, _, last = text.partition("..")
    return range(int(first), int(last or first) + 1)


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seedbed", help="the program, or 'native' to compare the kernel with itself")
    parser.add_argument("--probes", nargs="*", metavar="NAME",
                        help="probes to run, such as tcp, half_close or 'invalid.read*' (default: all)")
    parser.add_argument("--random", type=seed_range, metavar="FIRST..LAST", help="seeds of random sequences")
    parser.add_argument("--verbose", action="store_true", help="also print the probes that agree")
    parser.add_argument("--patience", type=int, default=240, metavar="SECONDS",
                        help="CPU time after which a run of Seedbed is killed (default: 240)")
    parser.add_argument("--accepted", default=accepted.PAGE, metavar="PAGE", help="the accepted differences")
    parser.add_argument("--log", action="store_true",
                        help="the first argument is the output of runner.py without arguments, on a node")
    options = parser.parse_args()
    if options.probes is None and options.random is None and not options.log:
        options.probes, options.random = [], range(1, 25)
    return options


def select_probes(patterns):
    chosen = {}
    for pattern in patterns or ["*"]:
        forms = [before + pattern + after for before in ("", "*.") for after in ("", ".*")]
        names = [name for name in PROBES if any(fnmatch.fnmatchcase(name, form) for form in forms)]
        if not names:
            sys.exit(f"There is no probe named {pattern}.")
        chosen.update(dict.fromkeys(names))
    return list(chosen)


def main():
    options = parse_arguments()
    try:
        explanations = accepted.read(options.accepted)
    except ValueError as error:
        sys.exit(str(error))
    if unknown := [name for name in explanations if name not in PROBES]:
        sys.exit(f"The accepted differences name probes that do not exist: {' '.join(unknown)}")
    if options.log:
        with open(options.seedbed) as log:
            recorded = places.parse_log(log.read())[0]
        comparison = Comparison(lambda *_: recorded, {}, options.verbose)
        expected = catalogue.for_a_bare_node(explanations)
        comparison.probes([name for name in select_probes(options.probes) if name in expected], [False])
    else:
        native = options.seedbed == "native"
        subject = places.natively if native else places.Seedbed(options.seedbed, options.patience)
        comparison = Comparison(subject, {} if native else explanations, options.verbose)
        if options.probes is not None:
            comparison.probes(select_probes(options.probes), [False, True])
            comparison.probes_with_faults([] if native else select_probes(options.probes))
        comparison.random(options.random or [])
    counts = comparison.counts
    print(", ".join(f"{counts[word]} {word}" for word in "agree differ accepted obsolete skipped".split()))
    return 1 if counts["differ"] or counts["obsolete"] else 0


if __name__ == "__main__":
    sys.exit(main())
