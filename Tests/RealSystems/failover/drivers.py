"""One usual driver for each product, with its defaults. The threads of a data center's clients share it.

A driver has `write` (stores a number in a shard), `read` (the highest number of a shard, or 0), `stored`
(all numbers) and `description`. A driver without a timeout gets the `client.timeout` of products.yaml.
No pool has a limit, so that a request that waits holds back no other.
"""
import queue
import subprocess
import threading

import psycopg2
import pymongo
import redis

from products import execute

UNLIMITED = 100_000


class Psycopg:
    """libpq finds the primary only when it connects, by trying the hosts in their order."""
    servers = "patroni", "postgres", "etcd"
    timeout = 15
    max_idle = 4
    options = {"target_session_attrs": "primary", "connect_timeout": timeout}

    def __init__(self, product):
        self.hosts, self.idle = ",".join(node.address for node in product.nodes), []
        self.stored = product.stored
        self.description = (
            f"psycopg2 {psycopg2.__version__.split()[0]} with libpq {psycopg2.__libpq_version__ // 10000}; "
            f"{describe(self.options)}; the client gives up on a statement after {self.timeout}s, "
            f"and keeps up to {self.max_idle} idle connections")

    def query(self, statement):
        try:
            connection = self.idle.pop()
        except IndexError:
            connection = psycopg2.connect(host=self.hosts, user="postgres", **self.options)
            connection.autocommit = True
        # A connection whose statement raises never returns to the pool.
        value, = execute(connection, statement, self.timeout).fetchone()
        if len(self.idle) < self.max_idle:
            self.idle.append(connection)
        return value

    def write(self, shard, number):
        self.query(f"insert into keys values ({number}) returning number")

    def read(self, shard):
        return self.query("select coalesce(max(number), 0) from keys")


class RedisPy:
    servers = "redis-server",
    # The timeouts are the defaults since redis-py 8.
    options = {"socket_timeout": 5, "socket_connect_timeout": 5, "max_connections": UNLIMITED}

    def __init__(self, client, name, keys):
        self.client, self.keys = client, keys
        self.description = f"redis-py {redis.__version__}, {name}; {describe(self.options)}"

    def write(self, shard, number):
        self.client.zadd(self.keys[shard], {number: number})

    def read(self, shard):
        return max(map(int, self.client.zrange(self.keys[shard], -1, -1)), default=0)

    def stored(self):
        return {int(number) for key in self.keys for number in self.client.zrange(key, 0, -1)}


class RedisPySentinel(RedisPy):
    def __init__(self, product):
        sentinel = redis.Sentinel(
            [(host.address, 26379) for host in product.sentinels], sentinel_kwargs=self.options, **self.options)
        super().__init__(sentinel.master_for("m"), "Sentinel.master_for", ["numbers"])


class RedisPyCluster(RedisPy):
    def __init__(self, product):
        nodes = [redis.cluster.ClusterNode(node.address, 6379) for node in product.nodes]
        super().__init__(redis.RedisCluster(startup_nodes=nodes, **self.options), "RedisCluster", product.keys)


class PyMongo:
    servers = "mongod",

    def __init__(self, product):
        level = product.row["write"]
        options = {"w": int(level) if level.isdigit() else level, "socketTimeoutMS": 30_000, "maxPoolSize": None}
        client = pymongo.MongoClient([node.address for node in product.nodes], replicaSet="trial", **options)
        self.numbers = client.trial.numbers
        self.description = f"PyMongo {pymongo.version}; {describe(options)}"

    def write(self, shard, number):
        self.numbers.insert_one({"_id": number})

    def read(self, shard):
        return (self.numbers.find_one(sort=[("_id", -1)]) or {"_id": 0})["_id"]

    def stored(self):
        return {document["_id"] for document in self.numbers.find()}


class EtcdClient:
    """Talks to etcd_client.go. Keys count down, because etcd finds the lowest key without sorting."""
    servers = "etcd",
    timeout = "7s"
    first_key = 9_999_999

    def __init__(self, product):
        self.product, self.replies, self.lock = product, {}, threading.Lock()
        self.process = subprocess.Popen(
            ["etcd-client", self.timeout, *(f"{node.address}:2379" for node in product.nodes)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.description = f"{self.process.stdout.readline().strip()}; a context with a timeout of {self.timeout}"
        threading.Thread(target=self.dispatch_replies, daemon=True).start()

    def dispatch_replies(self):
        for line in self.process.stdout:
            thread, status, text = line.split(" ", 2)
            self.replies.pop(int(thread)).put((status, text.strip()))

    def call(self, verb, argument):
        reply = self.replies[threading.get_ident()] = queue.SimpleQueue()
        with self.lock:
            print(threading.get_ident(), verb, argument, file=self.process.stdin, flush=True)
        status, text = reply.get()
        if status != "ok":
            raise OSError(text)
        return text

    def write(self, shard, number):
        self.call("put", self.first_key - number)

    def read(self, shard):
        return self.first_key - int(self.call("get", self.product.row["read"]) or self.first_key)

    def stored(self):
        return {self.first_key - key for key in self.product.stored()}


def describe(options):
    return " ".join(f"{name}={value}" for name, value in options.items())


DRIVERS = {
    "postgresql": Psycopg, "redis": RedisPySentinel, "redis-cluster": RedisPyCluster, "mongodb": PyMongo,
    "etcd": EtcdClient,
}
