name: wars
about: >
  A formula predicts how many reads are stale. Type :predictions to compare it with what really happens.
  The delays are those that LinkedIn measured on its disks, and the formula is WARS (Bailis et
  al., VLDB 2012). Set storage.r to 2, or network.replica_delays to ymmr, and compare again.
seed: 1
for: 120s
cluster:
  nodes: {here: 5}
storage: {n: 3, r: 1, w: 1, read_repair: false, hints: false, timeout: 10s}
cache: {enabled: false}
client: {timeout: 10s}
network: {replica_delays: lnkd-disk, local: 0ms, local_jitter: constant 0ms}
host: {read_service: constant 0ms, write_service: constant 0ms}
workload: {rate: 1000, read_share: 50%, keys: 50, distribution: uniform}
