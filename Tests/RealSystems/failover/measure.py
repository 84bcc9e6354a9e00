"""Runs the rows of rows.txt on real servers and records what the clients saw."""
import argparse
import concurrent.futures
import itertools
import os
import random
import signal
import sys
import threading
import time

from cluster import inject, parse, repair, start_cluster
from hosts import Network, retry
from isolation import run_inside, run_isolated
from record import read_lines

WRITE_INTERVAL = 0.05
# A shorter gap between two acknowledged writes is scheduling noise, not a pause.
MIN_PAUSE = 0.7


def start_client(host, product, index):
    """Forks a client that writes to every shard and logs each acknowledgment as `shard number time`."""
    log = os.open(f"{host.folder}/acks", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    if os.fork():
        return
    os.setuid(host.uid)

    def run(shard):
        write = product.writer(shard)
        for number in itertools.count((100 * index + shard + 1) * 1_000_000):
            try:
                write(number)
                os.write(log, f"{shard} {number} {time.monotonic()}\n".encode())
            except Exception:
                pass
            time.sleep(WRITE_INTERVAL)
    for shard in range(product.shards):
        threading.Thread(target=run, args=(shard,)).start()
    threading.Event().wait()


def acknowledgments(host):
    with open(f"{host.folder}/acks") as file:
        return [(int(shard), int(number), float(at)) for shard, number, at in map(str.split, file)]


def recovery(times, failed_at):
    """Seconds from the failure to the end of the longest pause, or 0 without one."""
    pause, resumed = max((b - a, b) for a, b in zip(times, times[1:]) if b > failed_at)
    return round(resumed - failed_at, 2) if pause > MIN_PAUSE else 0


def run_trial(line, phase, folder):
    """`phase`, from 0 to 1, is the point of the product's longest periodic timer at which it fails."""
    row, network = parse(line), Network(folder)
    product = start_cluster(row, network)
    verb, *targets = row["failure"]
    # A partitioned primary can only lose writes if a client on its side keeps writing.
    locations = [row["observer"]] + (targets if verb == "partition" else [])
    clients = [network.add(f"client-{location}", location) for location in locations]
    for index, client in enumerate(clients):
        start_client(client, product, index)
    retry(lambda: all(len({ack[0] for ack in acknowledgments(c)}) == product.shards for c in clients))
    time.sleep(3)
    product.wait_for_tick()
    time.sleep(product.period * phase)

    failed_at = time.monotonic()
    failed = inject(row["failure"], network, clients)
    time.sleep(product.watch)
    end = time.monotonic()
    for client in clients:
        client.kill()

    observed = acknowledgments(clients[0])
    stays_down = any(end - max(at for s, _, at in observed if s == shard) > 5 for shard in range(product.shards))
    for host in failed:
        host.signal(signal.SIGCONT)
    if stays_down:
        # Writes that are only unreachable are not lost, so they are counted after a repair.
        repair(network)
    elif verb not in ("kill", "outage", "empty"):
        network.heal()
        time.sleep(15)
    acknowledged = {number for client in clients for _, number, _ in acknowledgments(client)}
    lost = acknowledged - retry(product.stored)
    # A deposed primary may acknowledge writes until its successor is ready. That is no service.
    recovered = None if stays_down else max(
        recovery([at for s, number, at in observed if s == shard and number not in lost], failed_at)
        for shard in range(product.shards))
    return {"row": line, "recovered_s": recovered, "lost_writes": len(lost)}


def main():
    if sys.argv[1:2] == ["--trial"]:
        run_inside(run_trial)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("match", nargs="*", help="run only the rows that contain one of these texts")
    parser.add_argument("--runs", type=int, default=5, help="trials per row")
    parser.add_argument("--jobs", type=int, default=3, help="trials at a time; a busy machine distorts the times")
    parser.add_argument("--output", required=True, help="JSON Lines file to append the trials to")
    options = parser.parse_args()
    rows = [row for row in read_lines("rows.txt") if not options.match or any(text in row for text in options.match)]
    # Evenly spaced phases give a median that few random ones would miss by seconds.
    trials = [(row, (run + 0.5) / options.runs) for row in rows for run in range(options.runs)]
    # Mixing the products spreads out the expensive starts of MongoDB, MySQL and PostgreSQL.
    random.shuffle(trials)
    failures = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool, open(options.output, "a") as output:
        for future in concurrent.futures.as_completed([pool.submit(run_isolated, *trial) for trial in trials]):
            failures += future.result() is None
            output.write(future.result() or "")
            output.flush()
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
