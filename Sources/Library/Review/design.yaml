name: design
about: From a vague question to a design with numbers.
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 2, queue: 100, read_service: exponential 4ms, write_service: exponential 4ms}
workload: {rate: 120}
review:
  topic: Design framework
  keywords: [System Design Framework, requirements]
  lessons:
    a-million-people:
      term: Estimate
      keywords: [capacity planning, DAU, back of the envelope]
      takeaway: One minute of arithmetic tells you whether you need 4 servers or 400.
      advice: Divide the daily requests by 86,400, and plan for several times that.
      try: B send a burst. How much can your design take?
    grow:
      term: Scalability
      keywords: [zero to millions, grow, architecture, budget]
      takeaway: Only a change to the bottleneck adds capacity. Then the next one appears.
      advice: Measure which tier is busiest before you buy anything.
      try: x see what every other failure would cost your system.
    ticket-sale:
      term: Peak load
      keywords: [load test, traffic spike, flash sale, Black Friday]
      takeaway: A cache takes most reads, but the nodes that survive a crash must serve the rest.
      advice: Load test beyond the peak that you expect.
      try: B send even more. Where does it break?
    three-cities:
      term: Multi-region
      keywords: [disaster recovery, geo-replication]
      takeaway: A write survives its region only if it waits for another.
      advice: Take a region down on purpose, at least once a year.
      try: U bring Oslo back. Who has the order now?
    village-bank:
      term: Fault tolerance
      keywords: [2f + 1, payments]
      takeaway: With Raft, five nodes survive two failures.
      advice: To survive f failures with a majority, run 2f + 1 nodes.
      try: K restart a dead node. Does it catch up?
    url-shortener:
      term: Design interview
      keywords: [URL shortener, TinyURL, mock interview, requirements]
      takeaway: Cache the popular links, keep three replicas, and make keys that scatter over the shards.
      advice: Scope and estimate, sketch a design, break it, and say what you would do next.
  statements:
    - note: "Step 1: find out what to build, and what not to."
      id: step-1-find
      why: Ask about features, users, growth, and what already exists. Write the answers down.
    - note: "Step 2: draw the boxes, and ask for feedback."
      id: step-2-draw
      why: >
        Clients, web servers, cache, database, CDN, queue. Follow one request from the click to the
        disk. Treat the interviewer as a colleague.
    - note: "Step 3: go deep on one or two parts."
      id: step-3-go
      why: Agree on which ones. A good choice is the part that breaks first with ten times the users.
    - note: "Step 4: sum up, and say what you would improve next."
      id: step-4-sum
      why: >
        No design is perfect. Say what happens when a part fails, and what you would change for ten
        times the users.
    - note: Think aloud, and ask for hints.
      id: think-aloud-ask
      why: Offer more than one way, and say what each costs. An interviewer can't follow your silence.
    - note: "Estimate first: a million requests a day is about 12 a second."
      id: estimate-first-million
      why: >
        A day has 86,400 seconds, but users don't come evenly. State your assumption, and ask whether it
        is fair.
    - note: Plan for the peak, not for the average.
      id: plan-peak-not
      why: The same nodes get three times the load, and must be large enough for that.
      measure: {p99 latency: p99}
      compare:
        average: {}
        peak: {workload.rate: 400}
      larger: peak
  terms:
    DAU:
      means: "Daily active users: how many distinct people use a product in a day."
      synonyms: [daily active users]
      see: a-million-people
    Back of the envelope:
      means: An estimate made in a minute, good to a factor of two or three.
      related: [estimate, capacity planning]
      see: a-million-people
    Capacity planning:
      means: Working out how many machines the expected peak load needs, with room for failures.
      see: a-million-people
    Load test:
      means: Sending a system artificial traffic to find out how much it can serve.
      see: ticket-sale
    Scalability:
      means: How well a system can serve more load when it gets more machines.
      see: grow
    Peak load:
      means: The highest load that a system gets, which it has to be sized for.
      see: ticket-sale
    System design framework:
      means: >
        The steps of a design interview: settle the requirements and the scale, sketch a design, go deep
        into its hardest parts, and sum up.
      synonyms: [design framework, system design]
      see: grow
  questions:
    - ask: Design a feed for ten million users a day. What do you ask first?
      answer: >
        What users do, how often, and how many reads there are per write. Then the peak load, the
        latency target, and how stale a feed may be. Those numbers decide between fan-out on write and
        on read, and whether one database is enough.
      lesson: a-million-people
    - ask: How many servers is that?
      answer: >
        Ten million users with 20 requests each make about 2,300 req/s on average, and perhaps 10,000 at
        peak. If a server handles 400 req/s and runs at 70%, that is 36 servers. I add enough to lose
        one zone, and check the per-server number with a load test.
      lesson: a-million-people
