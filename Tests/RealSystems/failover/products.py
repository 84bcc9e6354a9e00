"""Starts each product with its default timers, with n1 as the primary.

A product has `start`, `writer` (returns a function that writes one numbered key or raises) and
`stored` (the numbers that the current primary has). Writers give up after about a second and look
for the primary again, so a pause measures the servers and not a driver's timeout.
"""
import base64
import binascii
import http.client
import itertools
import json
import os
import socket
import threading
import time

from hosts import retry


class Product:
    # Seconds to watch after the failure. Each is well over twice the product's failover time.
    watch = 30
    # The product's longest periodic timer. The trials of a row spread their failures over it.
    period = 2
    shards = 1

    def __init__(self, row, nodes, voters):
        self.row, self.nodes, self.voters = row, nodes, voters

    def is_listed(self, host, option):
        return host.name in self.row.get(option, "").split("+")

    def wait_for_tick(self):
        """Returns when that periodic timer fires, if the product shows it."""

    def writer(self, shard):
        connection = None

        def write(number):
            nonlocal connection
            try:
                connection = connection or self.connect(shard)
                self.write(connection, shard, number)
            except Exception:
                connection = None
                raise
        return write


def first(function, hosts):
    for host in hosts:
        try:
            if result := function(host):
                return result
        except Exception:
            pass
    raise OSError("no host is ready")


class RedisConnection:
    def __init__(self, address, port=6379):
        self.socket = socket.create_connection((address, port), timeout=1)
        self.file = self.socket.makefile("rb")

    def call(self, *words):
        parts = [f"*{len(words)}\r\n"] + [f"${len(str(word))}\r\n{word}\r\n" for word in words]
        self.socket.sendall("".join(parts).encode())
        return self.read()

    def read(self):
        line = self.file.readline().decode().rstrip()
        if not line or line[0] == "-":
            raise OSError(line)
        if line[0] == "*":
            return [self.read() for _ in range(int(line[1:]))]
        if line[0] == "$":
            return None if line == "$-1" else self.file.read(int(line[1:]) + 2)[:-2].decode()
        return line[1:]


def start_redis(host, row, *options):
    host.start("redis-server", "--bind", host.address, "--protected-mode", "no",
               "--appendonly", row.get("appendonly", "yes"),
               "--min-replicas-to-write", row.get("min-replicas", 0), *options)


def replicates(host):
    return "master_link_status:up" in RedisConnection(host.address).call("INFO", "replication")


class Sentinel(Product):
    watch = 80

    def start(self):
        primary = self.nodes[0]
        start_redis(primary, self.row)
        for node in self.nodes[1:]:
            start_redis(node, self.row, "--replicaof", primary.address, 6379,
                        "--replica-priority", 0 if self.is_listed(node, "never-promote") else 100)
        retry(lambda: all(map(replicates, self.nodes[1:])))
        self.sentinels = self.voters or self.nodes
        for host in self.sentinels:
            host.start("redis-sentinel", host.write(
                "sentinel.conf",
                f"bind {host.address}\nsentinel monitor m {primary.address} 6379 {len(self.sentinels) // 2 + 1}\n"))

        def sees_all(host):
            words = RedisConnection(host.address, 26379).call("SENTINEL", "master", "m")
            known = dict(zip(words[::2], words[1::2]))
            return (int(known["num-slaves"]) == len(self.nodes) - 1
                    and int(known["num-other-sentinels"]) == len(self.sentinels) - 1)
        retry(lambda: all(map(sees_all, self.sentinels)))

    def connect(self, shard):
        return RedisConnection(first(
            lambda host: RedisConnection(host.address, 26379).call("SENTINEL", "get-master-addr-by-name", "m")[0],
            reversed(self.sentinels)))

    def write(self, connection, shard, number):
        connection.call("SADD", "keys", number)

    def stored(self):
        return set(map(int, self.connect(0).call("SMEMBERS", "keys")))


class RedisCluster(Product):
    watch = 50
    period = 8

    def __init__(self, row, nodes, voters):
        super().__init__(row, nodes, voters)
        named = {node.name: node for node in nodes}
        self.groups = [[named[name] for name in group.split("+")] for group in row["shards"].split(",")]
        self.shards = len(self.groups)
        self.slots = [range(16384 * i // self.shards, 16384 * (i + 1) // self.shards) for i in range(self.shards)]
        self.keys = [
            next(key for key in map(str, itertools.count()) if binascii.crc_hqx(key.encode(), 0) % 16384 in slots)
            for slots in self.slots]

    def start(self):
        for node in self.nodes:
            start_redis(node, self.row, "--cluster-enabled", "yes")
        links = {node: retry(lambda: RedisConnection(node.address)) for node in self.nodes}
        for epoch, (group, slots) in enumerate(zip(self.groups, self.slots), 1):
            retry(lambda: links[group[0]].call("CLUSTER", "ADDSLOTSRANGE", slots[0], slots[-1]))
            links[group[0]].call("CLUSTER", "SET-CONFIG-EPOCH", epoch)
        for a, b in itertools.combinations(self.nodes, 2):
            links[a].call("CLUSTER", "MEET", b.address, 6379)
        replicas = [(group[0], replica) for group in self.groups for replica in group[1:]]
        for master, replica in replicas:
            retry(lambda: links[replica].call("CLUSTER", "REPLICATE", links[master].call("CLUSTER", "MYID")))
        retry(lambda: all(replicates(replica) for _, replica in replicas) and all(
            "cluster_state:ok" in link.call("CLUSTER", "INFO")
            and link.call("CLUSTER", "NODES").count("slave") == len(replicas) for link in links.values()))

    def connect(self, shard):
        def master(host):
            connection = RedisConnection(host.address)
            return connection.call("ROLE")[0] == "master" and connection
        return first(master, reversed(self.groups[shard]))

    def write(self, connection, shard, number):
        connection.call("SADD", self.keys[shard], number)

    def stored(self):
        return {int(n) for shard, key in enumerate(self.keys) for n in self.connect(shard).call("SMEMBERS", key)}


def etcd_call(connection, path, **body):
    connection.request("POST", f"/v3/{path}", json.dumps(body))
    response = connection.getresponse()
    text = response.read()
    if response.status != 200:
        raise OSError(text)
    return json.loads(text)


def etcd_connection(host, timeout=1):
    return http.client.HTTPConnection(host.address, 2379, timeout=timeout)


def start_etcd(hosts):
    members = ",".join(f"{host.name}=http://{host.address}:2380" for host in hosts)
    for host in hosts:
        peer, client = f"http://{host.address}:2380", f"http://{host.address}:2379"
        host.start(
            "etcd", "--name", host.name, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
            "--listen-client-urls", client, "--advertise-client-urls", client, "--initial-cluster", members,
            # Pre-vote is the default since etcd 3.5, and conda-forge packages 3.4.
            "--pre-vote")

    def first_host_leads():
        statuses = [etcd_call(etcd_connection(host), "maintenance/status") for host in hosts]
        ids = [status["header"]["member_id"] for status in statuses]
        leader = ids.index(statuses[0]["leader"])
        if leader != 0:
            etcd_call(etcd_connection(hosts[leader]), "maintenance/transfer-leadership", targetID=ids[0])
        return leader == 0
    retry(first_host_leads)


def encoded(text):
    return base64.b64encode(str(text).encode()).decode()


class Etcd(Product):
    watch = 12

    def start(self):
        start_etcd(self.nodes)

    def connect(self, shard):
        def opened(host):
            # A follower holds a write while it has no leader, so the timeout limits the resolution.
            connection = etcd_connection(host, timeout=0.15)
            connection.connect()
            return connection
        return first(opened, reversed(self.nodes))

    def write(self, connection, shard, number):
        etcd_call(connection, "kv/put", key=encoded(number))

    def stored(self):
        found = first(
            lambda host: etcd_call(etcd_connection(host), "kv/range", key=encoded("0"), range_end=encoded(":")),
            self.nodes)
        return {int(base64.b64decode(pair["key"])) for pair in found["kvs"]}


def execute(connection, statement, timeout):
    """Returns the cursor of a PostgreSQL statement, or closes the socket after `timeout` seconds and raises."""
    # The kernel of a frozen server still acknowledges packets, so no TCP timeout would end the wait.
    with socket.socket(fileno=os.dup(connection.fileno())) as link:
        watchdog = threading.Timer(timeout, link.shutdown, [socket.SHUT_RDWR])
        watchdog.start()
        try:
            cursor = connection.cursor()
            cursor.execute(statement)
            return cursor
        finally:
            watchdog.cancel()


class Patroni(Product):
    watch = 75
    period = 10

    def start(self):
        start_etcd(self.voters)
        mode = self.row.get("write", "async")
        for count, node in enumerate(self.nodes):
            node.start("patroni", node.write("patroni.yaml", json.dumps({
                "scope": "trial", "name": node.name,
                "restapi": {"listen": f"{node.address}:8008", "connect_address": f"{node.address}:8008"},
                "etcd3": {"hosts": [f"{host.address}:2379" for host in self.voters]},
                "bootstrap": {
                    "dcs": {"synchronous_mode": mode != "async", "synchronous_mode_strict": mode == "strict",
                            "postgresql": {"parameters": {"max_connections": self.row.get("connections", 100)}}},
                    "initdb": ["no-sync"]},
                "postgresql": {
                    "listen": f"{node.address}:5432", "connect_address": f"{node.address}:5432",
                    "data_dir": f"{node.folder}/data", "basebackup": [{"checkpoint": "fast"}],
                    "parameters": {"unix_socket_directories": node.folder, "shared_buffers": "16MB"},
                    "pg_hba": ["host all all 127.0.0.0/8 trust", "host replication all 127.0.0.0/8 trust"],
                    "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}},
                }})))
            retry(lambda: len(self.query("select 1 from pg_stat_replication where state = 'streaming'")) == count)
        retry(lambda: self.query("create table if not exists keys (number bigint); select 1"))
        # Patroni publishes a standby's state once per loop, and promotes only published standbys.
        time.sleep(self.period)
        if mode != "async":
            # The rows call the synchronous standby n2, whichever one Patroni chose.
            name = retry(lambda: self.query(
                "select application_name from pg_stat_replication where sync_state = 'sync'"))[0][0]
            chosen = next(node for node in self.nodes if node.name == name)
            chosen.name, self.nodes[1].name = self.nodes[1].name, chosen.name

    def wait_for_tick(self):
        def last_loop():
            connection = http.client.HTTPConnection(self.nodes[0].address, 8008, timeout=1)
            connection.request("GET", "/patroni")
            return json.load(connection.getresponse())["dcs_last_seen"]
        before = retry(last_loop)
        retry(lambda: last_loop() != before)

    def connect(self, shard):
        import psycopg2
        connection = psycopg2.connect(
            host=",".join(node.address for node in reversed(self.nodes)), user="postgres", connect_timeout=2,
            target_session_attrs="read-write", tcp_user_timeout=1000, keepalives_idle=1, keepalives_interval=1,
            sslmode="disable", gssencmode="disable")
        connection.autocommit = True
        return connection

    def query(self, text):
        cursor = self.connect(0).cursor()
        cursor.execute(text)
        return cursor.fetchall()

    def write(self, connection, shard, number):
        execute(connection, f"insert into keys values ({number})", timeout=1)

    def stored(self):
        return {number for number, in self.query("select number from keys")}


class MongoDB(Product):
    watch = 40

    def client(self, host, **options):
        import pymongo
        return pymongo.MongoClient(host.address, directConnection=True, serverSelectionTimeoutMS=1000, **options)

    def start(self):
        members = self.nodes + self.voters
        for host in members:
            host.start("mongod", "--replSet", "trial", "--bind_ip", host.address, "--dbpath", host.folder,
                       "--nounixsocket", "--wiredTigerCacheSizeGB", 0.25, "--oplogSize", 50)
        for host in members:
            retry(lambda: self.client(host).admin.command("ping"))
        admin = self.client(self.nodes[0]).admin
        admin.command("replSetInitiate", {"_id": "trial", "members": [
            {"_id": i, "host": f"{host.address}:27017", "arbiterOnly": host in self.voters,
             **({"votes": 0, "priority": 0} if self.is_listed(host, "no-vote") else {})}
            for i, host in enumerate(members)]})

        def first_node_leads():
            states = [member["stateStr"] for member in admin.command("replSetGetStatus")["members"]]
            if states[0] == "SECONDARY" and set(states) <= {"PRIMARY", "SECONDARY", "ARBITER"}:
                admin.command("replSetStepUp")
            return states[0] == "PRIMARY" and set(states[1:]) <= {"SECONDARY", "ARBITER"}
        retry(first_node_leads)
        retry(lambda: self.client(self.nodes[0], w=len(self.nodes)).trial.keys.insert_one({"number": 0}))
        admin.client.close()

    def connect(self, shard):
        import pymongo
        level = self.row["write"]
        return pymongo.MongoClient(
            [node.address for node in self.nodes], replicaSet="trial", w=int(level) if level.isdigit() else level,
            socketTimeoutMS=1000, connectTimeoutMS=1000, serverSelectionTimeoutMS=1000, retryWrites=False)

    def writer(self, shard):
        keys = self.connect(shard).trial.keys
        return lambda number: keys.insert_one({"number": number})

    def stored(self):
        with self.connect(0) as client:
            return {document["number"] for document in client.trial.keys.find()}


class MySQL(Product):
    def open(self, host):
        import pymysql
        return pymysql.connect(host=host.address, user="root", autocommit=True, connect_timeout=1, ssl_disabled=True)

    def start(self):
        is_semisync = self.row.get("write") == "semi-sync"
        for number, node in enumerate(self.nodes, 1):
            common = ["mysqld", "--no-defaults", f"--datadir={node.folder}/data", "--innodb-use-native-aio=0"]
            node.spawn(*common, "--initialize-insecure").wait()
            side = "source" if number == 1 else "replica"
            setup = node.write("setup.sql", (
                "set sql_log_bin = 0;\ncreate user if not exists root@'%';\ngrant all on *.* to root@'%';\n"))
            node.start(
                *common, f"--bind-address={node.address}", f"--server-id={number}", "--mysqlx=0", "--skip-name-resolve",
                f"--socket={node.folder}/socket", "--performance-schema=0", f"--init-file={setup}",
                *([f"--plugin-load-add=semisync_{side}.so", f"--rpl-semi-sync-{side}-enabled=1"] if is_semisync else []))
        source = retry(lambda: self.open(self.nodes[0])).cursor()
        for node in self.nodes[1:]:
            cursor = retry(lambda: self.open(node)).cursor()
            cursor.execute(f"change replication source to source_host = '{self.nodes[0].address}', source_user = 'root'")
            cursor.execute("start replica")
        retry(lambda: source.execute("show replicas") == len(self.nodes) - 1)
        source.execute("create database trial")
        source.execute("create table trial.numbers (number bigint primary key)")

    def connect(self, shard):
        return self.open(self.nodes[0])

    def write(self, connection, shard, number):
        connection.cursor().execute(f"insert into trial.numbers values ({number})")

    def stored(self):
        cursor = self.connect(0).cursor()
        cursor.execute("select number from trial.numbers")
        return {number for number, in cursor.fetchall()}


PRODUCTS = {
    "redis": Sentinel, "redis-cluster": RedisCluster, "postgresql": Patroni, "etcd": Etcd,
    "mongodb": MongoDB, "mysql": MySQL,
}
