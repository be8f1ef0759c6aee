"""Loads all probes."""
import importlib

from probe import PROBES

MODULES = ("tcp options udp ipv6 readiness local signals clocks files aio ipc pipes invalid supervision "
           "job_control faults")

for module in MODULES.split():
    importlib.import_module(module)


def for_a_bare_node(accepted):
    """Returns the probes that must agree with Linux on a single node without a scenario."""
    return [name for name, probe in PROBES.items() if not probe.chaos and name not in accepted]
