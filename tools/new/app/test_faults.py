"""Runs the sweep as part of a pytest suite. `pytest --seedbed-seeds 1..100` tries more seeds."""
from seedbed_pytest import Seedbed


def test_the_application_survives_faults(seedbed: Seedbed) -> None:
    seedbed.sweep("scenario.yaml", seeds="1..10", swarm=True)
