#!/usr/bin/env python3
"""Does the same to real servers and to clustertop, and prints both results side by side.

    python3 Tests/RealSystems/trial.py [--bin DIR] [--clustertop FILE] [--runs N] [NAME...]

Needs etcd, redis-server, postgres and nginx in PATH or in DIR, and nothing else: no root, no
network but loopback. Measure on a quiet machine. README.md has the table.
"""
import argparse
import json
import os
import shutil
import statistics
import sys
import tempfile

import balancer
import etcd
import postgres
import redis
from simulated import Simulator

EXPERIMENTS = {
    **etcd.EXPERIMENTS, **postgres.EXPERIMENTS, **redis.EXPERIMENTS, **balancer.EXPERIMENTS,
}


def quantile(values, share):
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))]


def shown(values):
    if not values:
        return "-"
    if max(values) == min(values):
        return f"{values[0]:.0f}"
    return f"{statistics.median(values):.0f}, {quantile(values, 0.8):.0f}"


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(EXPERIMENTS))
    parser.add_argument("--bin", default="", help="folder with the servers' programs")
    parser.add_argument("--clustertop", default=".build/release/clustertop")
    parser.add_argument("--runs", type=int, default=20, help="repetitions with the real servers")
    parser.add_argument("--values", metavar="FILE", help="also write each run's value, as JSON Lines")
    options = parser.parse_args()
    if options.bin:
        os.environ["PATH"] = os.path.abspath(options.bin) + os.pathsep + os.environ["PATH"]
    unknown = [name for name in options.names if name not in EXPERIMENTS]
    if unknown:
        parser.error(f"unknown: {unknown[0]}; known: {', '.join(EXPERIMENTS)}")
    load = os.getloadavg()[0]
    if load > 1:
        print(f"note: the load is {load:.1f}; a busy machine makes servers slower", file=sys.stderr)
    print(f"{'experiment':<16} {'figure':<34} {'real':>12} {'clustertop':>12}")
    for name in options.names or EXPERIMENTS:
        program, run = EXPERIMENTS[name]
        if not shutil.which(program):
            print(f"{name:<16} {program} is not installed")
            continue
        with tempfile.TemporaryDirectory(prefix="clustertop-trial-") as folder:
            for figure, real, simulated in run(folder, options.runs, Simulator(options.clustertop)):
                print(f"{name:<16} {figure:<34} {shown(real):>12} {shown(simulated):>12}", flush=True)
                if options.values:
                    with open(options.values, "a") as file:
                        json.dump({"name": name, "figure": figure, "real": real, "clustertop": simulated}, file)
                        file.write("\n")
    print("A pair of numbers is the median and the 80th percentile of the runs.")


if __name__ == "__main__":
    main()
