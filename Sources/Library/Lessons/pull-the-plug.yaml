# synchronous_commit: https://github.com/postgres/postgres (doc/src/sgml/wal.sgml)
name: pull-the-plug
about: The power fails during a transfer. Is the money there?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100}
path:
  bank: {rate: 100}
lesson:
  title: "ACID: what if the power fails?"
  source: ["DDIA 7: The Meaning of ACID"]
  topic: "SQL, ACID"
  review: [Databases, ACID]
  steps:
    - say: >
        Fifty accounts hold 5,000 in total. A database makes 100 transfers a second between them, each a
        debit and a credit in one transaction. Cut the database's power, then restart it.
      predict:
        ask: What is the total afterward?
        choices:
          less than 5,000: bank.money < 5000
          more than 5,000: bank.money > 5000
          still 5,000: bank.money = 5000
      goal:
        the database crashed, and runs again: bank.unsent(step) > 0 and faults.active = 0
      for: 3s
      expect: bank.money = 5000 and bank.vanished(step) = 0
      hint: K cuts the power, and K restarts the database.
      conclude: >
        The total is still {bank.money}: no debit survived without its credit. A transaction happens completely
        or not at all, whenever the power fails. That is atomicity, the A of ACID.
      act: [{at: 1s, kill: bank}, {at: 3s, restart: bank}]
    - say: >
        So far, every commit waits a millisecond for the fsync of its log. In SQLite's mode "normal", it
        doesn't, and the log is synced now and then. Switch, wait five seconds, cut the power, and restart.
      control: {sync mode: path.bank.synchronous full normal}
      predict:
        ask: What is lost this time?
        choices:
          nothing: bank.vanished(step) = 0 and bank.money = 5000
          whole transfers: bank.vanished(step) > 0 and bank.money = 5000
          halves of transfers: bank.money != 5000
      goal:
        commits don't wait for fsync: settings.path.bank.synchronous != full
        the power failed before the next sync, and is back: bank.vanished(step) > 0 and faults.active = 0
      for: 2s
      expect: bank.money = 5000
      hint: Press +, and wait. K cuts the power, and K restarts. If it had just synced, do it again.
      conclude: >
        Commits no longer waited, but {bank.vanished(step)} acknowledged transfers are lost, although none is
        half done. Keeping what you acknowledged is durability, the D of ACID. In PostgreSQL, synchronous_commit
        controls it.
      act: [{set: path.bank.synchronous normal}, {at: 8s, kill: bank}, {at: 10s, restart: bank}]
