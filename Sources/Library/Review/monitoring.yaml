# Elle and Knossos: https://github.com/jepsen-io/elle (README.markdown)
name: monitoring
about: Tells you that something is wrong before your users do.
cluster:
  nodes: {shop: 6}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 90%}
review:
  topic: Logging, metrics
  keywords:
    [Logging Metrics and Automation, Logging / Metrics / Automation, Logging, Metrics, Automation,
     monitoring, alert]
  lessons:
    all-lights-green:
      term: Gray failure
      keywords: [grey failure, black-box monitoring]
      takeaway: A node can report healthy and serve nothing.
      advice: Alert on what clients get, not on what servers say.
      try: K restart the node. Does it serve requests now?
      select: killed
  statements:
    - note: The median hides the slow requests.
      id: median-hides-slow
      why: The median barely moves, while the p99 explodes. Watch both.
      setup: {storage: {r: 1, w: 1, read_targets: quorum}}
      measure: {p99 latency: p99}
      compare:
        all are fast: {}
        one node is slow: {do: [{slow: n2 x50}]}
      larger: one node is slow
      tradeoff: {median latency: p50}
    - con: A node can report healthy and serve nothing.
      id: node-report-healthy
      why: Both nodes still send heartbeats. So measure what clients get, too.
      measure: {availability: availability}
      compare:
        all healthy: {}
        two gray failures: {do: [{gray: n2}, {gray: n3}]}
      larger: all healthy
      tradeoff: {nodes up: nodes.up}
    - note: Watch each server's CPU, memory and disk.
      id: watch-servers-cpu
      why: Utilization shows how much headroom is left, before anybody has to wait.
    - note: Watch each tier as a whole, such as all caches together.
      id: watch-tier-whole
      why: No single server is broken, so none of them shows it. The tier's hit ratio does.
      setup: {cache: {enabled: true, ttl: 60s}, workload: {keys: 200, read_share: 99%}}
      warm_up: 8s
      measure: {hit ratio: hit_ratio}
      compare:
        warm cache: {}
        flushed cache: {do: [{cold-cache: }]}
      larger: warm cache
      for: 2s
    - pro: A rolling restart hurts less than restarting all at once.
      id: rolling-restart-hurts
      why: The same three nodes are down for two seconds each. One at a time, every key keeps its quorum.
      setup: {cluster: {nodes: {shop: 3}}}
      measure: {failed requests: failed}
      compare:
        all at once:
          do: [{kill: n1}, {kill: n2}, {kill: n3}, {at: 2s, restart: n1}, {at: 2s, restart: n2}, {at: 2s, restart: n3}]
        one at a time:
          do:
            [{kill: n1}, {at: 2s, restart: n1}, {at: 7s, kill: n2}, {at: 9s, restart: n2}, {at: 14s, kill: n3},
             {at: 16s, restart: n3}]
      larger: all at once
      for: 20s
    - note: Logs say what went wrong, and for whom.
      id: logs-say-what
      why: >
        Collect them in one place, or you will search a hundred servers. Here, w shows what happened to
        each failed request.
    - note: "Watch the business, too: active users, orders, revenue."
      id: watch-business-too
      why: If orders stop while all servers look healthy, something is broken that nobody measures.
    - pro: "CI/CD: test and deploy every change automatically."
      id: ci-cd-test
      why: Problems show early, and small changes are easy to roll back.
  terms:
    Gray failure:
      means: >
        A fault that clients feel but health checks miss, such as a node that sends heartbeats and
        serves nothing.
      synonyms: [grey failure]
      see: all-lights-green
    SLO:
      means: "A service level objective: a target for a measured indicator, such as 99.9% availability."
      synonyms: [service level objective, objective]
      related: [objective, SLI, SLA]
      see: risks
    Error budget:
      means: The share of requests that an SLO allows to fail, which a team may spend on releases and risks.
      simulated: false
    Observability:
      means: >
        Being able to tell what a system is doing from its metrics (numbers over time), logs (events)
        and traces (single requests).
      related: [metric, log, tracing]
      see: all-lights-green
    CI/CD:
      means: Testing and deploying every change automatically.
      related: [continuous integration]
      simulated: false
    Chaos engineering:
      means: Injecting faults on purpose, to check that a system keeps its promises.
      related: [fault injection, Jepsen]
      see: risks
    What-if run:
      means: >
        Here, a copy of the simulation that runs with one change, and leaves the original run as it is.
      synonyms: [what-if]
      see: compare --help
    Fork:
      means: Here, another name for a what-if run, or for the baseline with which it is compared.
      related: [baseline]
      see: compare --help
    Instrument:
      means: >
        Here, one of the dashboard's panels 2 to 5, each of which shows one mechanism at work: the hash ring,
        gossip, the quorum or the cache.
      see: who-has-the-key
    Dial:
      means: >
        Here, a table that compares a few values of one setting, with what each would gain and cost. On the
        dashboard, the keys 2 to 5 open one.
      see: default
    SLI:
      means: >
        A service level indicator: a measure of what users get, such as the share of requests that
        succeed.
      synonyms: [service level indicator]
      see: risks
    SLA:
      means: >
        A service level agreement: a contract that promises a level of service, with a penalty for missing
        it.
      synonyms: [service level agreement]
      simulated: false
    Metric:
      means: A number that is measured over time, such as a request rate or a latency percentile.
      see: all-lights-green
    Distributed tracing:
      means: Recording the path and timing of single requests through all the services that they touch.
      synonyms: [tracing]
      see: all-lights-green
    Fault injection:
      means: Causing a failure on purpose, to see how a system responds.
      see: risks
    Jepsen:
      means: >
        A tool that tests databases by injecting faults, recording what clients see, and checking that
        history for anomalies.
      see: check --help
    History:
      means: >
        A record of when each client operation began and ended, and of its result, which a checker tests
        for consistency.
      see: check --help
    Baseline:
      means: The same run without a change, against which the change is measured.
      see: compare --help
    Postmortem:
      means: "A written account of an incident: what happened, why, and what will change."
      see: github-2018
    Seed:
      means: >
        The number from which a simulation draws its random choices, so that the same seed gives the same
        run. In gossip, a seed is a node that newcomers contact first.
      see: compare --help
    Nemesis:
      means: The part of a Jepsen test that injects faults.
      see: check --help
    Elle:
      means: >
        Jepsen's checker for transactions, which finds anomalies as cycles of dependencies between them.
      see: check --help
    Knossos:
      means: Jepsen's checker for linearizability.
      see: check --help
    Porcupine:
      means: A linearizability checker written in Go.
      see: check --help
    Log:
      means: >
        An append-only sequence of records: a program's messages, or the writes that a database stores and
        replicates.
      see: sold-paid-gone
    Error rate:
      means: The share of requests that fail.
      see: all-lights-green
    State hash:
      means: Here, a hash of every event of a run, which shows whether two runs were the same.
      see: compare --help
    Maelstrom:
      means: A tool built on Jepsen that tests your own small implementations of distributed systems.
      see: check --help
    Logging:
      means: >
        Recording events and errors as they happen, and collecting them from all servers in one searchable
        place.
      simulated: false
    Automation:
      means: >
        Letting tools build, test, deploy and repair a system, so that the work is the same every time.
      simulated: false
    Monitoring:
      means: Collecting a system's metrics, and alerting someone when they show that users suffer.
      see: all-lights-green
  questions:
    - ask: Which three metrics would you put on the wall?
      answer: >
        The error rate and the p99 latency as clients see them, and the request rate. The first two say
        whether users are hurt, and the third explains most changes in them. Saturation of the
        bottleneck comes next, because it warns before they move.
      lesson: all-lights-green
    - ask: All dashboards are green, and users complain. What now?
      answer: >
        I believe the users, and reproduce their request from outside. Then I split errors and latency
        by node, region and version, because averages hide one bad server. It is often a gray failure: a
        node that passes its health check and does no work. I take it out first, and fix the check
        afterward.
      lesson: all-lights-green
