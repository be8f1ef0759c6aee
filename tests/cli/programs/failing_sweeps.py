"""Tests for the project of `new app`, each of which fails in a different way."""
CHEAPLY = ["--jobs", "1", "--set", "with.forks_python=true"]


def test_without_outbox(seedbed):
    seedbed.sweep("scenario.yaml", seeds="4..6", settings={"with.env.OUTBOX": "off"}, options=CHEAPLY)


def test_with_a_typo(seedbed):
    seedbed.sweep("scenario.yaml", settings={"durration": "9s"})


def test_without_evidence(seedbed):
    seedbed.sweep("scenario.yaml", seeds=1, settings={"workload.operations": 0, "chaos": []}, options=CHEAPLY)
