"""Changes to a scenario that neither cure a bug nor cause one. Each takes the scenario and a generator."""
import json
import re


def is_application(scenario):
    return "groups" in scenario


def server_in(scenario, rng):
    return "api" if is_application(scenario) else f"n{rng.randint(1, scenario['nodes'])}"


def milliseconds_in(text):
    return int(text[:-2]) if text.endswith("ms") else 1000 * int(text[:-1])


def add_fault(scenario, rng, fault):
    """It is optional, because a written fault without an effect would by itself prevent a pass."""
    at = rng.randint(350, milliseconds_in(scenario["duration"]) - 100)
    scenario.setdefault("chaos", []).append({"at": f"{at}ms", **fault, "optional": True})


def give_a_link_a_latency(scenario, rng):
    link = {"from": "c1", "to": server_in(scenario, rng), "latency": f"{rng.randint(1, 5)}ms"}
    scenario.setdefault("network", {}).setdefault("links", []).append(link)


def allow_a_loss_that_never_happens(scenario, rng):
    scenario.setdefault("network", {}).setdefault("loss", "0.0000001%")


def add_an_idle_service(scenario, rng):
    if not is_application(scenario):
        scenario["spares"] = 1
        return
    scenario["groups"].append({"name": "idle", "command": "sleep infinity"})
    if "client" in scenario["with"]:
        scenario["workload"]["servers"] = "api"  # Adapters otherwise call every server.
    if rng.random() < 0.5:
        add_fault(scenario, rng, {rng.choice(["pause", "isolate", "sigkill"]): "idle", "for": "50ms"})
    else:
        add_fault(scenario, rng, {"cut": ["idle", "api-1"]})


def add_a_fault_that_affects_nothing(scenario, rng):
    server = "api-1" if is_application(scenario) else server_in(scenario, rng)
    faults = [{"loss": "100%", "on": {"from": server, "to": server}, "for": rng.choice(["50ms", "60s"])},
              {rng.choice(["loss", "corrupt"]): "0.0000001%", "for": "60s"},
              {"loss": "0.0000001%", "persists": True},
              {"disk_error": server, "chance": "0.0000001%", "for": "60s"}]
    if is_application(scenario):
        faults.append({rng.choice(["lose_reply", "fail_request", "hang_request"]): "PATCH /nothing"})
    add_fault(scenario, rng, rng.choice(faults))


def lengthen_settle(scenario, rng):
    scenario["settle"] = f"{rng.randint(6, 60)}s"


def reorder_keys(node, rng):
    if isinstance(node, dict):
        for key in rng.sample(list(node), len(node)):
            node[key] = node.pop(key)
    if isinstance(node, (dict, list)):
        for child in node.values() if isinstance(node, dict) else node:
            reorder_keys(child, rng)


def rename(scenario, rng):
    name = rng.choice(["alpha", "standby", "db", "zeta"])
    if is_application(scenario):
        scenario.update(json.loads(re.sub(r"\bapi\b", name, json.dumps(scenario))))
        scenario["groups"][0]["aliases"] = ["api"]  # The test commands use this one.
    scenario["name"] = name


#: They are applied in this order, because the last one changes the names that the others use.
CHANGES = [give_a_link_a_latency, allow_a_loss_that_never_happens, add_an_idle_service,
           add_a_fault_that_affects_nothing, lengthen_settle, reorder_keys, rename]


def apply_some(scenario, rng, trial):
    """One change follows from the number of the trial, so that even a few trials have each."""
    chosen = {CHANGES[trial % len(CHANGES)], *rng.sample(CHANGES, rng.randint(0, 3))}
    for change in sorted(chosen, key=CHANGES.index):
        change(scenario, rng)
