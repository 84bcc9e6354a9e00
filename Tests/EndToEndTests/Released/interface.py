"""Lists the names that scripts and files rely on, by asking the program.

    interface.py PROGRAM > interface.txt    records the interface of a release
    interface.py PROGRAM interface.txt      prints the recorded names that PROGRAM has lost
"""

import json
import os
import re
import subprocess
import sys
import tempfile

PROGRAM = os.path.abspath(sys.argv[1])
STORED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "Stored", "844bc33")
HOME = tempfile.TemporaryDirectory()

# Command lines whose exit codes, JSON keys and enumerated JSON values are recorded.
SAMPLES = [
    f"run {name} --set workload.rate=40 --format json"
    for name in """partition kill-one raft-dc-outage failover-async multi-primary-conflict web-shop
    shard-move scatter-gather bounded-cache add-replica skewed-clocks""".split()
] + """
run scenarios/kafka.yaml --for 2s --set workload.rate=40 --format json
compare default --for 1s --vary storage.r=1,2 --format json
compare default --for 1s --vs storage.r=1 --format json
sweep kill-one --seeds 1-2 --for 1s
risks default --set workload.rate=10 --format json
risks scenarios/kafka.yaml --set workload.rate=10 --format json
risks default --set storage.n=3 --set workload.rate=40 --set storage.r=1 --format json
risks ../f87d2ca/scenarios/postgresql-from-paste.yaml --set workload.rate=10 --sequences --format json
risks failover-async --at 11s --for 2s --set workload.rate=10 --set replication.failover=manual --format json
risks ddia-9-6 --orders --format json
improve default --set workload.rate=100 --format json
replay --headless ~/recording.yaml --format json
check history.edn --format json
predict --trials 100 --format json
isolation --format json
database queries --format json
ring --nodes a,b,c --join d --keys trace.txt --format json
cache trace.txt --format json
lessons --format json
scenarios --format json
run no-such-scenario
run default --set storage.r=banana
""".strip().split("\n")

# The keys whose values come from a fixed set of words.
ENUMERATED = {"engine", "harm", "kind", "policy", "scheme", "state", "tier", "level", "detector", "unit", "size"}


def run(line):
    environment = {"HOME": HOME.name, "LC_ALL": "C.UTF-8"}
    return subprocess.run(
        [PROGRAM, *line.replace("~", HOME.name).split()], cwd=STORED, env=environment, input="help\n",
        capture_output=True, text=True)


def found(pattern, line):
    # A long list of choices goes on in the next line.
    return re.findall(pattern, re.sub(r"\|\n +", "|", run(line).stdout), re.MULTILINE)


def commands():
    for command in [""] + found(r"^\.SS clustertop ([a-z\\-]+)", "man"):
        command = command.replace("\\", "")
        if run(f"{command} --help").returncode == 0:
            yield "commands", command or "clustertop"
        for option, value in found(r"^  (--[a-z-]+) ?([a-z0-9|_-]*)", f"{command} --help"):
            yield f"options of {command or 'clustertop'}", option
            yield from ((f"{command} {option}", choice) for choice in value.split("|") if "|" in value)
    yield from (("options of clustertop", option) for option in found(r"--[a-z-]+", "--help"))


def names():
    for group, pattern, line in [
        ("settings", r"^  ([a-z_.0-9]+) = ", "explain settings"),
        ("metrics", r"^  ([a-z][a-z_.0-9]+)(?:[(\[]|  |$)", "explain metrics"),
        ("actions", r"^  ([a-z][a-z-]+)(?: |$)", "explain actions"),
        ("prompt words", r"(?<=\s):([a-z][a-z-]+)", "explain dashboard"),
        ("prompt words", r"`:([a-z][a-z-]+)", "explain messages"),
        ("plain words", r"^([a-z]+)(?: \[?[A-Z]+\]?| key [^:]+)?: [a-z]+ ", "--plain"),
        ("pages", r"^  ([a-z-]+)  ", "explain"),
        ("scenarios", r"^([a-z][a-z0-9-]+)$", "scenarios"),
    ]:
        yield from ((group, name) for name in found(pattern, line))
    for lesson in json.loads(run("lessons --format json").stdout)["lessons"]:
        yield "lessons", lesson["id"]
        yield from (("paths", path) for path in lesson["paths"])
    for kind in set(re.findall(r"[a-z][a-z-]+", run("new --help").stdout.split("The databases are:")[1].lower())):
        if run(f"new --kind {kind} --nodes 3").returncode == 0:
            yield "products", kind


def fields(schema, node, path, seen):
    """Yields each YAML field below `node`, and its allowed words."""
    if "$ref" in node and node["$ref"] not in seen:
        target = schema["definitions"][node["$ref"].split("/")[-1]]
        yield from fields(schema, target, path, seen | {node["$ref"]})
    yield from ((f"yaml {path} =", str(word).replace(" ", "_")) for word in node.get("enum", []))
    for name, child in node.get("properties", {}).items():
        yield f"yaml {path or '.'}", name
        # These fields repeat the settings or the actions of the top level.
        if not path or name not in ("setup", "act", "do", "load", "actions", "set"):
            yield from fields(schema, child, f"{path}.{name}", seen)
    for child in node.get("allOf", []) + node.get("anyOf", []) + node.get("oneOf", []):
        yield from fields(schema, child, path, seen)
    if isinstance(node.get("items"), dict):
        yield from fields(schema, node["items"], path + "[]", seen)


def keys(value, path):
    if isinstance(value, dict):
        for key, child in value.items():
            yield path, key.replace(" ", "_")
            if key in ENUMERATED and isinstance(child, str):
                yield f"{path}.{key} =", child
            # A sweep has the same statistics for every metric.
            yield from keys(child, f"{path}.{'*' if isinstance(child, dict) and 'mean' in child and 'sweep' in path else key}")
    elif isinstance(value, list):
        for child in value:
            yield from keys(child, path + "[]")


def outputs():
    run("--plain --record ~/recording.yaml")
    for line in SAMPLES:
        result = run(line)
        yield f"exit code of {line}", str(result.returncode)
        text, decoder = result.stdout.strip(), json.JSONDecoder()
        while text:
            value, end = decoder.raw_decode(text)
            text = text[end:].strip()
            yield from keys(value, f"json of {line.split()[0]} ")


schema = json.loads(run("schema").stdout)
interface = {}
for group, name in (*commands(), *names(), *fields(schema, schema, "", set()), *outputs()):
    interface.setdefault(group.strip(), set()).add(name)
if len(sys.argv) == 2:
    for group in sorted(interface):
        print(f"{group}:", *sorted(interface[group]))
else:
    with open(sys.argv[2], encoding="utf-8") as recorded:
        for group, released in (line.rsplit(": ", 1) for line in recorded):
            lost = [name for name in released.split() if name not in interface.get(group, ())]
            if lost:
                print(f"{group}:", *lost)
