# Isolation levels and anomalies in PostgreSQL and MySQL: https://github.com/ept/hermitage (README.md)
name: sql
about: Tables, and changes that happen completely or not at all.
cluster:
  nodes: {here: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  bank: {rate: 100}
review:
  topic: SQL, ACID
  keywords: [SQL, ACID, Databases, RDBMS, relational database, MySQL, PostgreSQL, Oracle]
  lessons:
    pull-the-plug:
      term: Atomicity, durability
      keywords: [fsync, transaction, crash recovery, write-ahead log, WAL]
      takeaway: What was acknowledged has to be on the disk.
      advice: Find out whether your database acknowledges before or after fsync.
      try: K cut the power again. What do the accounts hold?
      select: bank
    last-ticket:
      term: Lost update
      keywords: [isolation level, race condition, serializable, repeatable read, concurrency]
      takeaway: If two transactions read the same number, one increment can be lost.
      advice: Increment atomically, lock the row, or use serializable isolation and retry.
  statements:
    - pro: "Atomic: a transfer happens completely or not at all."
      id: atomic-transfer-happens
      why: >
        A transfer is two writes. If the power fails between them, recovery discards the first, so the
        total stays the same.
    - pro: "Consistent: a write that breaks a constraint is rejected."
      id: consistent-write-breaks
      why: >
        For example, no balance may fall below zero. This is about one database, and has nothing to do
        with the C in CAP.
    - pro: "Isolated: PostgreSQL's repeatable read prevents lost updates."
      id: isolated-postgresqls
      why: >
        Two buyers read the same number, and both write the next. PostgreSQL aborts one of them. MySQL's
        repeatable read does not, as clustertop isolation shows.
      setup:
        path: {bank: {rate: 0}, tickets: {rate: 20, think: 20ms}}
      measure: {lost updates: tickets.sold_twice}
      compare:
        read committed: {path.tickets.isolation: read_committed}
        repeatable read: {path.tickets.isolation: repeatable_read}
      larger: read committed
      tradeoff: {retries: tickets.retries}
    - con: Strict isolation means more retries.
      id: strict-isolation-means
      why: >
        A purchase that conflicts with another is aborted and retried. Most databases aren't that strict
        unless you ask.
      setup:
        path: {bank: {rate: 0}, tickets: {rate: 20, think: 20ms}}
      measure: {retries: tickets.retries}
      compare:
        read committed: {path.tickets.isolation: read_committed}
        serializable: {path.tickets.isolation: serializable}
      larger: serializable
    - pro: "Durable: an acknowledged write survives a power failure."
      id: durable-acknowledged
      why: Only what is on the disk survives. A durable database waits for fsync before it acknowledges.
      measure: {acknowledged transfers lost: bank.vanished}
      compare:
        fsync now and then: {path.bank.synchronous: normal, do: [{at: 5s, kill: bank}, {at: 6s, restart: bank}]}
        fsync on commit: {do: [{at: 5s, kill: bank}, {at: 6s, restart: bank}]}
      larger: fsync now and then
    - con: Waiting for the disk makes each write slower.
      id: waiting-disk-makes
      why: >
        An fsync takes up to several milliseconds. Databases commit many transactions at once to share
        that time.
    - pro: Tables can answer queries that nobody planned for.
      id: tables-answer-queries
      why: >
        You can join tables, and search by any column. A key-value store finds values only by key,
        so here it reads everything.
      setup:
        path: {bank: {rate: 0}, posts: {rate: 20, query: tag}}
      measure: {query by tag: posts.query_time}
      compare:
        key-value: {path.posts.data_model: key_value}
        tables: {path.posts.data_model: tables}
      larger: key-value
    - note: "To scale: tuning, replicas, federation, denormalizing, shards."
      id: scale-tuning-replicas
      why: Each of these is a topic here. Start with tuning, because it needs no new server.
  terms:
    Transaction:
      means: A group of reads and writes that takes effect completely or not at all.
      related: [atomicity]
      see: pull-the-plug
    ACID:
      means: >
        What a transaction promises: atomicity, consistency (constraints hold), isolation and
        durability.
      see: pull-the-plug
    Durability:
      means: An acknowledged write survives a crash, because fsync has forced it to the disk.
      related: [fsync]
      see: pull-the-plug
    Write-ahead log:
      means: >
        A file to which changes are appended and synced before the tables are updated, so that a crash
        can be recovered from.
      synonyms: [WAL]
      see: pull-the-plug
    Isolation level:
      means: How much concurrent transactions may see of each other, and so which anomalies can occur.
      related: [isolation, read committed, repeatable read]
      see: last-ticket
    Serializable:
      means: >
        The isolation level at which transactions have the same effect as if they had run one at a time,
        in some order.
      synonyms: [serializability]
      see: isolation
    Snapshot isolation:
      means: >
        Each transaction reads from a consistent snapshot, and of two that write the same row, only one
        commits.
      see: isolation
    MVCC:
      means: >
        Multi-version concurrency control: keeping several versions of each row, so that readers see a
        snapshot and don't block writers.
      synonyms: [multi-version concurrency control]
      see: isolation
    Lost update:
      means: Two transactions read a value and both write it back changed, so one change disappears.
      see: last-ticket
    Write skew:
      means: >
        Two transactions read the same data and write different rows, and together break a rule that
        each of them checked.
      synonyms: [G2-item]
      see: isolation
    Dirty read:
      means: Reading a write of a transaction that has not committed.
      see: isolation
    Phantom read:
      means: >
        A repeated query returns different rows, because another transaction inserted or deleted some
        that match.
      synonyms: [phantom]
      see: isolation
    Deadlock:
      means: Transactions wait in a cycle for each other's locks, until the database aborts one.
      related: [two-phase locking, 2PL]
      see: isolation
    Optimistic locking:
      means: Writing only if the value hasn't changed since it was read, and retrying otherwise.
      synonyms: [optimistic concurrency control, OCC]
      related: [compare-and-set, CAS]
      see: last-ticket
    Two-phase commit:
      means: >
        An atomic commit across nodes: all vote in a prepare phase, then a coordinator decides, and they
        block if it dies in between.
      synonyms: [2PC]
      related: [distributed transaction]
      simulated: false
    Atomicity:
      means: A transaction takes effect completely or not at all.
      see: pull-the-plug
    Isolation:
      means: "How far concurrent transactions are kept from affecting each other: the I of ACID."
      synonyms: [transaction isolation]
      see: last-ticket
    fsync:
      means: The system call that waits until a file's changes are on the disk.
      see: pull-the-plug
    Page cache:
      means: >
        The operating system's memory for file data. Writes in it survive the crash of a process, but not
        a power failure.
      see: power-failure
    Read uncommitted:
      means: The isolation level at which a transaction may read what others have not yet committed.
      see: isolation
    Read committed:
      means: >
        The isolation level at which each statement sees only committed data, but two statements may see
        different data.
      see: last-ticket
    Repeatable read:
      means: >
        The isolation level at which reading a row again gives the same value. What else it prevents
        differs between databases.
      see: last-ticket
    Read skew:
      means: A transaction sees some data from before another one's commit, and some from after it.
      synonyms: [G-single]
      see: isolation
    Dirty write:
      means: Overwriting a write of a transaction that has not committed.
      synonyms: [G0]
      see: isolation
    Two-phase locking:
      means: >
        Serializability by locks: a transaction locks what it reads and writes, and takes no lock after it
        has released one.
      synonyms: [2PL]
      see: isolation
    Compare-and-set:
      means: An atomic operation that writes a new value only if the current one is as expected.
      synonyms: [CAS, compare-and-swap]
      see: check --help
    Distributed transaction:
      means: A transaction that changes data on several nodes, which must all commit or all abort.
      simulated: false
    PostgreSQL:
      means: An open-source relational database, whose primary streams its write-ahead log to standbys.
      synonyms: [Postgres]
      see: postgresql
    MySQL:
      means: >
        An open-source relational database, whose replicas replay the primary's binary log, by default
        asynchronously.
      see: mysql
    MariaDB:
      means: A fork of MySQL.
      see: mariadb
    SQLite:
      means: >
        A relational database that runs inside the application and keeps its data in one file. The SQL
        lessons run the real one.
      see: pull-the-plug
    Primary key:
      means: The column or columns whose value identifies a row.
      see: by-author
    Serializable snapshot isolation:
      means: >
        Snapshot isolation that also tracks what transactions read, and aborts one if the result might not
        be serializable; PostgreSQL's serializable level.
      synonyms: [SSI]
      see: isolation
    Non-repeatable read:
      means: A transaction reads the same row twice and gets different values, because another one changed it.
      see: isolation
    Strict serializability:
      means: >
        Serializability in which a transaction that committed before another began also comes first in the
        order.
      synonyms: [strict serializable]
      see: check --help
    Anomaly:
      means: A result of concurrent transactions that no serial order of them could give.
      synonyms: [anomalies]
      see: isolation
    SELECT FOR UPDATE:
      means: A read that locks its rows until the transaction ends, so that no other can change them.
      see: isolation
    SQL:
      means: The language in which relational databases are queried and changed.
      see: pull-the-plug
    Relational database:
      means: A database of tables, whose rows can be joined and queried by any column.
      synonyms: [RDBMS]
      see: last-ticket
    Power failure:
      means: A fault that stops a whole machine, so that it loses every write that wasn't synced to the disk.
      see: pull-the-plug
    Journal:
      means: A file from which a database can finish or undo a transaction after a crash.
      see: pull-the-plug
    Read-modify-write:
      means: >
        Reading a value, changing it in the client and writing it back, which loses an update if two clients
        do it at once.
      see: nothing-failed
    Pessimistic locking:
      means: Locking a row before working on it, so that others wait instead of conflicting.
      synonyms: [pessimistic concurrency control, pessimistic lock]
      see: last-ticket
    Three-phase commit:
      means: >
        Two-phase commit with one more round, which lets participants finish without the coordinator, but is
        safe only if message delays are bounded.
      synonyms: [3PC]
      simulated: false
    Database:
      means: >
        A system that stores data durably and answers queries about it, either relational (SQL) or not
        (NoSQL).
      synonyms: [DBMS]
      see: pull-the-plug
  questions:
    - ask: Two people buy the last seat in the same second. Who gets it?
      answer: >
        At read committed, both may read "one left" and both succeed. I make it one conditional update,
        which sells the seat only while it is still free, and check the row count. Locking the row
        first, or serializable isolation with a retry, works as well.
      lesson: last-ticket
    - ask: A transfer is acknowledged, and the power fails. What must be on disk?
      answer: >
        Its commit record in the write-ahead log, forced there with fsync before the acknowledgment. The
        table pages may follow later. Recovery replays committed transactions from the log and discards
        the rest, so no transfer is lost or half done.
      lesson: pull-the-plug
