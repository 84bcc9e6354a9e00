"""Starts the cluster of a row, injects its failure, and repairs it."""
import signal

from products import PRODUCTS


def parse(line):
    """Returns a row's options by name, with its `failure` and, if it has one, its `observer`."""
    options, failure, *observer = (part.strip() for part in line.split("|"))
    words = options.split()
    return {**{name[2:]: value for name, value in zip(words[::2], words[1::2])},
            "failure": failure.split(), "observer": "".join(observer)}


def add_hosts(network, prefix, counts):
    pairs = [pair.split("=") for pair in counts.split(",") if pair]
    locations = [location for location, count in pairs for _ in range(int(count))]
    return [network.add(f"{prefix}{number}", location) for number, location in enumerate(locations, 1)]


def start_cluster(row, network):
    nodes = add_hosts(network, "n", row["nodes"])
    product = PRODUCTS[row["kind"]](row, nodes, add_hosts(network, "v", row.get("voters", "")))
    product.start()
    return product


def inject(failure, network, clients):
    """Returns the hosts that the failure names."""
    verb, *targets = failure
    failed = [host for host in network.hosts if host.name in targets or host.location in targets]
    if verb in ("partition", "lossy", "peers"):
        network.partition(failed, spared=clients if verb == "peers" else ())
    for host in failed:
        if verb in ("kill", "outage"):
            host.kill()
        elif verb == "empty":
            host.kill()
            for _, process in host.services:
                process.wait()
            host.wipe()
            host.restart()
        elif verb == "freeze":
            host.signal(signal.SIGSTOP)
    return failed


def repair(network):
    """Heals the partition and restarts the killed hosts."""
    network.heal()
    for host in network.hosts:
        if not host.is_up:
            host.restart()
