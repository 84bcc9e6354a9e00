"""Runs the trials of strips/cases.txt that are not yet stored, with real drivers on real servers."""
import argparse
import concurrent.futures
import json
import re
import signal
import subprocess
import sys
import time

import strips
from cluster import inject, parse, repair, start_cluster
from drivers import DRIVERS
from hosts import Network, retry
from isolation import run_inside, run_isolated
from record import read_lines
from schedule import RATE, collect, plan, sleep_until, start_client

# The longest periodic timer, in seconds: Patroni's loop, Sentinel's INFO and PyMongo's heartbeat.
PERIOD = 10
PHASES = 0.17, 0.5, 0.83
# The first second of a strip. The clients start earlier, and have connected by then.
START = -5
# A trial ends after this many calm seconds, and fails if that takes longer than MAX_RECOVERY after the repair.
CALM, MAX_RECOVERY = 15, 150
MAX_LATENESS_MS, ATTEMPTS = 100, 3
# Redis has its default here. PostgreSQL's default of 100 connections would make a strip depend on the rate.
SERVER_OPTIONS = {"appendonly": "no", "connections": 500}


def version(program):
    text = subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout
    return f"{program} {re.search(r'[0-9]+([.][0-9]+)+', text)[0]}"


def run_trial(line, phase, folder):
    case, duration = line.rsplit(" | ", 1)
    row, network, duration = parse(case) | SERVER_OPTIONS, Network(folder), int(duration.removesuffix("s"))
    product, driver_class = start_cluster(row, network), DRIVERS[row["kind"]]
    locations = list(dict.fromkeys(node.location for node in product.nodes))
    clients = [network.add(f"client-{location}", location) for location in locations]
    requests = plan(locations, product.shards, START - 3, duration + MAX_RECOVERY, seed=phase)
    product.wait_for_tick()
    fault_at = time.monotonic() + PERIOD * (1 + phase)
    for client in clients:
        start_client(client, lambda: driver_class(product), requests, fault_at)

    sleep_until(fault_at)
    failed = inject(row["failure"], network, clients)
    lateness = [time.monotonic() - fault_at]
    sleep_until(fault_at + duration)
    for host in failed:
        host.signal(signal.SIGCONT)
    repair(network)
    lateness.append(time.monotonic() - fault_at - duration)

    logs = [open(f"{client.folder}/requests") for client in clients]
    for end in range(duration + CALM, duration + MAX_RECOVERY):
        sleep_until(fault_at + end + 0.5)
        collect(logs, requests)
        outcomes = strips.make_strips(requests, START, end)
        if strips.is_calm(outcomes, CALM):
            break
    else:
        raise TimeoutError(f"not calm: {({name: strips.compress(strip) for name, strip in outcomes.items()})}")
    for client in clients:
        client.kill()

    driver = driver_class(product)
    stored = retry(driver.stored)
    recorded = [request for request in requests if START <= request.due < end]
    lost = [request.location for request in recorded if request.is_acknowledged_write and request.number not in stored]
    lateness += [request.sent - request.due for request in recorded]
    trial = {
        "case": case, "phase": phase, "servers": ", ".join(map(version, driver.servers)),
        "driver": driver.description, "rate": RATE, "fault_s": -START, "repair_s": duration - START,
        "lateness_ms": round(1000 * max(lateness)),
        **{f"{location} lost": lost.count(location) for location in locations},
        **{name: strips.compress(strip) for name, strip in outcomes.items()}}
    return {"trial": trial, "requests": [vars(request) for request in recorded]}


def run_punctual(line, phase):
    """Returns the first attempt that kept to its schedule, or None."""
    for _ in range(ATTEMPTS):
        if not (output := run_isolated(line, phase)):
            return None
        result = json.loads(output)
        if result["trial"]["lateness_ms"] <= MAX_LATENESS_MS:
            return result
        print(f"discarded, {result['trial']['lateness_ms']}ms late: {line}", file=sys.stderr, flush=True)


def is_stored(line, phase):
    return any(line.startswith(f"{trial['case']} |") and float(trial["phase"]) == phase
               for trial in strips.load(parse(line)["kind"]))


def store(trial, lines):
    """Keeps a product's trials in the order of cases.txt."""
    kind, cases = parse(trial["case"])["kind"], [line.rsplit(" | ", 1)[0] for line in lines]
    trials = strips.load(kind) + [trial]
    strips.save(kind, sorted(trials, key=lambda each: (cases.index(each["case"]), float(each["phase"]))))


def main():
    if sys.argv[1:2] == ["--trial"]:
        run_inside(run_trial)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("match", nargs="*", help="run only the cases that contain one of these texts")
    parser.add_argument("--jobs", type=int, default=4, help="trials at a time")
    parser.add_argument("--log", help="JSON Lines file to append each trial to, with every request and error")
    options = parser.parse_args()
    lines = read_lines("strips/cases.txt")
    missing = [
        (line, phase) for line in lines for phase in PHASES
        if (not options.match or any(text in line for text in options.match)) and not is_stored(line, phase)]
    failures = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for future in concurrent.futures.as_completed([pool.submit(run_punctual, *trial) for trial in missing]):
            if not (result := future.result()):
                failures += 1
                continue
            store(result["trial"], lines)
            print(f"stored: {result['trial']['case']} | phase {result['trial']['phase']}", flush=True)
            if options.log:
                with open(options.log, "a") as log:
                    print(json.dumps(result), file=log)
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
