"""Kills the leader of three etcd servers, or cuts it off, while clients write to the two others.
Also reads from a member that is cut off."""
import asyncio
import base64
import json
import random
import time
import urllib.request

from relay import Relay
from servers import Server, free_ports, wait_until
from simulated import longest_gap

BODY = json.dumps({"key": base64.b64encode(b"k").decode(), "value": "MQ=="}).encode()
PUT = (b"POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n" % len(BODY)) + BODY


def status(port):
    request = urllib.request.Request(f"http://127.0.0.1:{port}/v3/maintenance/status", b"{}")
    with urllib.request.urlopen(request, timeout=1) as answer:
        return json.load(answer)


async def write(port, idle, answers):
    """One write. Connections that are free again are used again."""
    try:
        reader, writer = idle.pop() if idle else await asyncio.open_connection("127.0.0.1", port)
        writer.write(PUT)
        head = await reader.readuntil(b"\r\n\r\n")
        length = int(next(h for h in head.lower().split(b"\r\n") if b"content-length" in h).split()[1])
        await reader.readexactly(length)
        if b" 200 " in head.split(b"\r\n")[0]:
            answers.append(time.monotonic())
            idle.append((reader, writer))
        else:
            writer.close()
    except (OSError, asyncio.IncompleteReadError, StopIteration):
        pass


async def write_until(ports, kill, seconds):
    """Writes to the ports in turn every 4 ms, and kills the leader after a second."""
    answers, idle, tasks = [], {port: [] for port in ports}, set()
    begin = time.monotonic()
    killed = None
    turn = 0
    while time.monotonic() < begin + 1 + seconds:
        if killed is None and time.monotonic() > begin + 1:
            kill()
            killed = time.monotonic()
        if killed and len(answers) > 20 and answers[-1] > killed + 0.05 and answers[-20] > killed + 0.05:
            break
        port = ports[turn % len(ports)]
        tasks.add(asyncio.ensure_future(write(port, idle[port], answers)))
        turn += 1
        await asyncio.sleep(0.004)
    for task in tasks:
        task.cancel()
    for connections in idle.values():
        for _, writer in connections:
            writer.close()
    return longest_gap(answers, killed)


def sender(head):
    """Each connection between servers begins with a request that names who asks."""
    lines = head.decode("latin-1").lower().split("\r\n")
    return next((line.split(":")[1].strip() for line in lines if line.startswith("x-server-from")), "")


class Cluster:
    """Three servers that reach each other only through relays."""

    def __init__(self, folder, heartbeat, election, pre_vote):
        peers, self.clients = free_ports(3), free_ports(3)
        self.relays = [Relay(port, name=sender) for port in peers]
        names = [f"s{i}=http://127.0.0.1:{relay.port}" for i, relay in enumerate(self.relays)]
        self.servers = [
            Server(
                ["etcd", "--name", f"s{i}", "--data-dir", f"{folder}/s{i}",
                 "--listen-peer-urls", f"http://127.0.0.1:{peers[i]}",
                 "--initial-advertise-peer-urls", names[i].split("=")[1],
                 "--listen-client-urls", f"http://127.0.0.1:{self.clients[i]}",
                 "--advertise-client-urls", f"http://127.0.0.1:{self.clients[i]}",
                 "--initial-cluster", ",".join(names), f"--heartbeat-interval={heartbeat}",
                 f"--election-timeout={election}", f"--pre-vote={str(pre_vote).lower()}"],
                f"{folder}/s{i}.log")
            for i in range(3)
        ]

    def leader(self):
        """Its place, from 1; None while they don't agree."""
        found = [status(port) for port in self.clients]
        self.ids = [int(each["header"]["member_id"]) for each in found]
        leaders = {int(each.get("leader", 0)) for each in found}
        return 1 + self.ids.index(leaders.pop()) if len(leaders) == 1 and 0 not in leaders else None

    def isolate(self, place):
        for number, relay in enumerate(self.relays):
            if number != place:
                relay.block(f"{self.ids[place]:x}")
        for other in self.ids:
            if other != self.ids[place]:
                self.relays[place].block(f"{other:x}")

    def stop(self):
        for server in self.servers:
            server.stop()


def real(folder, runs, heartbeat, election, pre_vote, cut):
    cluster = Cluster(folder, heartbeat, election, pre_vote)
    gaps, minority = [], []
    try:
        for _ in range(runs):
            first = wait_until(cluster.leader) - 1
            time.sleep(random.random())
            others = [port for i, port in enumerate(cluster.clients) if i != first]
            harm = (lambda: cluster.isolate(first)) if cut else cluster.servers[first].kill
            gaps.append(asyncio.run(write_until(others, harm, 10 * election / 1000)))
            if cut:
                minority.append(asyncio.run(write_alone(cluster.clients[first])))
                for relay in cluster.relays:
                    relay.block(None)
            else:
                cluster.servers[first].start()
    finally:
        cluster.stop()
    return gaps, minority


async def write_alone(port):
    """How many of ten writes a server answers that is cut off."""
    answers = []
    await asyncio.wait([asyncio.ensure_future(write(port, [], answers)) for _ in range(10)], timeout=1)
    return len(answers)


def simulated(simulator, runs, heartbeat, election, pre_vote, cut):
    gaps, minority = [], []
    for seed in simulator.seeds(runs):
        # By then there is a leader, even if the first election failed.
        at = 5 + random.Random(seed).random()
        scenario = f"""
for: {at + 5 * election / 1000:.3f}s
cluster: {{nodes: {{a: 1, b: 1, c: 1}}}}
storage: {{engine: raft, n: 3, shards: 1}}
raft:
  heartbeat: {heartbeat}ms
  election_min: {election}ms
  election_max: {2 * election - heartbeat}ms
  pre_vote: {str(pre_vote).lower()}
  ticks: true
network: {{local: 50us, between: 50us, between_jitter: exponential 10us}}
workload: {{rate: 250, read_share: 0%, keys: 10}}
cache: {{enabled: false}}
actions:
  - {{at: 4s, transfer: n1}}
  - {{at: {at:.3f}s, {"partition: data-centre a" if cut else "kill: n1"}}}
"""
        report, answers = simulator.writes(scenario, seed)
        gaps.append(longest_gap(answers, at))
        if cut:
            minority.append(report["locations"][0]["phases"][-1]["ok"])
    return gaps, minority


def share(gaps, election):
    """A server waits up to twice the election timeout. Whoever took longer had to begin again."""
    return 100 * sum(gap > 1.98 * election for gap in gaps) / len(gaps)


def lost(heartbeat, election, pre_vote, cut=False):
    def run(folder, runs, simulator):
        here, there = (
            real(folder, runs, heartbeat, election, pre_vote, cut),
            simulated(simulator, runs, heartbeat, election, pre_vote, cut))
        yield "ms without a successful write", here[0], there[0]
        if not cut:
            yield "% that took a second election", *([share(gaps, election)] for gaps in (here[0], there[0]))
        if cut:
            yield "writes accepted on the other side", here[1], there[1]
    return "etcd", run


def request(port, path, **fields):
    """The answer about the key, or None if none comes within a second."""
    body = json.dumps({"key": base64.b64encode(b"k").decode(), **fields}).encode()
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/v3/kv/{path}", body, timeout=1) as answer:
            return json.load(answer)
    except OSError:
        return None


def real_reads(folder, runs):
    """Cuts off a follower, overwrites the key through the leader, and asks the follower."""
    cluster = Cluster(folder, 100, 1000, True)
    results = []
    try:
        for run in range(runs):
            leader = wait_until(cluster.leader) - 1
            follower = (leader + 1) % 3
            old, new = (base64.b64encode(f"{run} {age}".encode()).decode() for age in ("old", "new"))
            wait_until(lambda: request(cluster.clients[leader], "put", value=old))
            wait_until(lambda: request(cluster.clients[follower], "range"))
            cluster.isolate(follower)
            # By then the follower has given up on its leader.
            time.sleep(3)
            wait_until(lambda: request(cluster.clients[leader], "put", value=new))
            serializable = request(cluster.clients[follower], "range", serializable=True)
            results.append([100 * is_so for is_so in (
                request(cluster.clients[follower], "range") is not None,
                serializable is not None,
                serializable is not None and serializable["kvs"][0]["value"] == old,
                request(cluster.clients[follower], "put", value=new) is not None)])
            for relay in cluster.relays:
                relay.block(None)
    finally:
        cluster.stop()
    return results


def simulated_reads(simulator, runs):
    def minority(reads, read_share, seed):
        report = simulator.report(f"""
for: 12s
cluster: {{nodes: {{a: 2, b: 1}}}}
storage: {{engine: raft, n: 3, shards: 1}}
raft: {{heartbeat: 100ms, election_min: 1s, election_max: 1900ms, pre_vote: true, ticks: true,
  start_with_leader: true, reads: {reads}}}
client: {{routing: direct}}
workload: {{rate: 100, read_share: 50%, keys: 1}}
cache: {{enabled: false}}
actions:
  - {{at: 2s, partition: data-center b}}
  - {{at: 5s, set: {{workload.read_share: {read_share}}}}}
""", seed)
        return report["locations"][1]["phases"][-1]

    def answered(phase):
        return 100 * phase["ok"] / phase["operations"]

    results = []
    for seed in simulator.seeds(runs):
        serializable = minority("any", "100%", seed)
        results.append([
            answered(minority("index", "100%", seed)), answered(serializable),
            100 * serializable["stale_reads"] / serializable["ok"], answered(minority("any", "0%", seed))])
    return results


def reads(folder, runs, simulator):
    figures = ["linearizable reads answered, %", "serializable reads answered, %", "of those stale, %",
               "writes accepted, %"]
    yield from zip(figures, zip(*real_reads(folder, runs)), zip(*simulated_reads(simulator, runs)))


EXPERIMENTS = {
    "etcd-1000": lost(100, 1000, False),
    "etcd-500": lost(50, 500, False),
    "etcd-500-pre": lost(50, 500, True),
    "etcd-cut": lost(100, 1000, False, cut=True),
    "etcd-reads": ("etcd", reads),
}
