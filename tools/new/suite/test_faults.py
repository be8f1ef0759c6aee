"""Runs the sweep as part of a pytest suite. `pytest --seedbed-seeds 1..100 THIS_FOLDER` tries more seeds."""
from typing import Any


def test_the_application_survives_faults(seedbed: Any) -> None:
    seedbed.sweep("scenario.yaml", seeds="1..10", swarm=True)
