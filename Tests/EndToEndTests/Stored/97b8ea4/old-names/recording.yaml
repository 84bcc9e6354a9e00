# A recorded session; `clustertop replay FILE` plays it again.
name: bigger-server
seed: 1
cluster:
  locations:
    - {name: here, weight: 1.0}
  nodes: {here: 3}
path: {web.servers: 1, web.workers: 64, web.queue: 0, services.count: 1, services.pods: 1, services.service: constant 10ms, services.processors: 64, services.serial: 0.05, services.timeout: 2s}
workload: {rate: 3000.0}
objectives:
  - "services.passed > 30500"
  - "services.passed < 31200"
actions:
  - {at: 1s, after: 34845, set: path.services.processors 4}
  - {at: 1s, after: 34845, set: replication.canvass 1s}
for: 2s
events: 54639
state_hash: "33f6570d99d0f35e"
build: 0.10.0+12c093bcb0f2
