name: power-failure
about: >
  A bank doesn't wait for fsync, and the power fails. It moves money between 50 accounts. At 10s
  somebody pulls the plug: acknowledged transfers are lost, but no transfer is half done.
for: 20s
cluster:
  nodes: {here: 3}
workload: {rate: 50}
cache: {enabled: false}
path:
  bank: {rate: 100, synchronous: normal}
actions:
  - {at: 10s, kill: bank}
  - {at: 12s, restart: bank}
objectives:
  - bank.money = 5000
  - bank.vanished > 0
