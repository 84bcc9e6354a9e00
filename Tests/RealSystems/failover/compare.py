"""Prints each recorded row beside what clustertop says about the same layout and failure."""
import json
import os
import statistics
import subprocess

from record import HERE, read_lines

PROGRAM = os.environ.get("CLUSTERTOP", f"{HERE}/../../../.build/release/clustertop")
# The real servers share one machine, so they have no distance, almost no lag, and never lose power.
# Redis had appendonly, and the client gave up after 1s and looked again.
AS_MADE = "replication.ship_delay=0ms storage.fsync=true client.timeout=1s client.retries=0 client.discovery=ask client.pool=true"
LOOPBACK = ["--between", "0.1ms"], [word for change in AS_MADE.split() for word in ("--set", change)]
ACTIONS = {"partition": "partition data-center {}", "peers": "partition peers {}", "lossy": "lossy {} 100%",
           "empty": "wipe {0}, restart {0}"}
SINGLE = ["workload.rate=40", "workload.keys=100"]
SEEDS = range(1, 6)


def clustertop(*words, text=""):
    return subprocess.run([PROGRAM, *words], input=text, text=True, capture_output=True, check=True).stdout


def simulate(options, failure, observer):
    scenario = clustertop("new", *options.split(), *LOOPBACK[0])
    verb, *targets = failure.split()
    actions = ", ".join(ACTIONS.get(verb, verb + " {}").format(target) for target in targets)
    risks = [
        json.loads(clustertop(
            "risks", "-", "--fail", actions, "--seed", str(seed), "--format", "json", *LOOPBACK[1], text=scenario)
        )["risks"][0] for seed in SEEDS]
    return [risk["recovered_s_by_location"][observer] for risk in risks], [risk["lost_writes"] for risk in risks]


def summary(times, lost):
    """The median recovery time, infinite if it stays down, and whether any trial lost writes.

    The single write that is being replicated at the moment of a failure survives or not by chance.
    """
    return statistics.median(float("inf") if time is None else time for time in times), max(lost) > 1


def describe(time, loses):
    text = "stays down" if time == float("inf") else f"back after {time:.1f}s" if time else "no pause"
    return text + (", loses writes" if loses else "")


def meets(options, settings, actions, seconds, condition):
    """Whether the simulation of a single trial ends as the real one did."""
    options, _, paste = options.partition(" < ")
    with open(f"{HERE}/../../ProductsTests/Pasted/{paste}" if paste else os.devnull) as file:
        scenario = clustertop("new", *options.split(), text=file.read())
    steps = [step.split(" ", 1) for step in actions.split(", ") if step != "-"]
    plan = json.dumps([{"at": f"{second}s", "do": action} for second, action in steps])
    scenario += f"for: {seconds}s\nactions: {plan}\nobjectives: {json.dumps([condition])}\n"
    changes = [word for change in SINGLE + settings.split() if change != "-" for word in ("--set", change)]
    code = subprocess.run([PROGRAM, "run", "-", *changes], input=scenario, text=True, capture_output=True).returncode
    assert code in (0, 1), options
    return code == 0


def print_single_trials():
    print("\n| layout | actions, each after its second | real | agree |\n|---|---|---|---|")
    for row in read_lines("observed.txt"):
        options, settings, actions, seconds, real, condition, _ = row.split(" | ")
        agrees = meets(options, settings, actions, seconds, condition)
        print(f"| `{options}` | {actions} | {real} | {'yes' if agrees else 'no'} |", flush=True)


def main():
    rows, agreed = read_lines("recorded.txt"), 0
    print("| layout | failure | real | clustertop | agree |\n|---|---|---|---|---|")
    for row in rows:
        options, failure, observer, times, lost = (part.strip() for part in row.split("|"))
        real = summary([None if time == "down" else float(time) for time in times.split()], map(int, lost.split()))
        simulated = summary(*simulate(options, failure, observer))
        is_close = real[0] == simulated[0] or abs(real[0] - simulated[0]) <= max(1, 0.25 * real[0]) < float("inf")
        agrees = is_close and real[1] == simulated[1]
        agreed += agrees
        print(f"| `{options}` | {failure} | {describe(*real)} | {describe(*simulated)} | {'yes' if agrees else 'no'} |",
              flush=True)
    print(f"\n{agreed} of {len(rows)} rows agree.")
    print_single_trials()


if __name__ == "__main__":
    main()
