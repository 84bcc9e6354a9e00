"""Clients that send on a schedule fixed in advance, each request in a thread of its own.

All times are seconds after the fault.
"""
import dataclasses
import gc
import json
import os
import random
import threading
import time

# Reads per second from each data center, and as many writes.
RATE = 10
KINDS = "reads", "writes"


@dataclasses.dataclass
class Request:
    due: float
    location: str
    kind: str
    shard: int
    # The position in the schedule, from 1. A write stores it.
    number: int
    sent: float = None
    ended: float = None
    # What a read returned.
    value: int = None
    error: str = None

    @property
    def is_acknowledged_write(self):
        return self.kind == "writes" and self.ended is not None and not self.error


def plan(locations, shards, start, end, seed):
    """Puts each request at a random point of its slot, so that no data center always has the last write."""
    generator = random.Random(seed)
    slots = sorted(
        ((slot + generator.random()) / RATE, location, kind, slot % shards)
        for slot in range(start * RATE, end * RATE) for location in locations for kind in KINDS)
    return [Request(*slot, number) for number, slot in enumerate(slots, 1)]


def sleep_until(moment):
    time.sleep(max(0, moment - time.monotonic()))


def start_client(host, make_driver, requests, fault_at):
    """Forks a client that sends the requests of the host's location, and logs each when it ends."""
    log = os.open(f"{host.folder}/requests", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    if os.fork():
        return
    os.setuid(host.uid)
    driver = make_driver()
    # Otherwise, each full garbage collection pauses all threads to scan the modules and the schedule.
    gc.freeze()

    def send(request):
        sleep_until(fault_at + request.due)
        sent, value, error = time.monotonic() - fault_at, None, None
        try:
            if request.kind == "reads":
                value = driver.read(request.shard)
            else:
                driver.write(request.shard, request.number)
        except Exception as raised:
            error = f"{type(raised).__name__}: {raised}"[:400]
        os.write(log, f"{json.dumps([request.number, sent, time.monotonic() - fault_at, value, error])}\n".encode())
    for request in requests:
        if request.location == host.location:
            # A thread starts early, because that takes long while hundreds of others wake up.
            sleep_until(fault_at + request.due - 0.5)
            threading.Thread(target=send, args=(request,)).start()
    threading.Event().wait()


def collect(logs, requests):
    """Fills in the requests that have ended since the last call."""
    for log in logs:
        for line in log:
            number, *result = json.loads(line)
            request = requests[number - 1]
            request.sent, request.ended, request.value, request.error = result
