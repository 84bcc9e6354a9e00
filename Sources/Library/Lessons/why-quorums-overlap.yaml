# Without repairs, the replica that the write missed stays behind.
name: why-quorums-overlap
about: Make a read miss an acknowledged write. Then try again.
nodes: 3
storage: {n: 3, r: 1, w: 2, read_repair: false, hints: false}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: Why R+W > N?
  source: ["DDIA 5: Quorums for Reading and Writing"]
  topic: Quorums
  review: [Consistency, Replication]
  show: messages
  steps:
    - say: >
        Of three replicas (N=3), a write waits for two (W=2), and a read for one (R=1). You are the network.
        Write, and deliver just one message. Then read through the replica that was left out.
      goal:
        the write is acknowledged: writes.p50(step) > 0ms
        a later read misses it: stale_reads(step) > 0
      hint: w, then Enter delivers the write to n3. → chooses n2, and r reads there. If all three have it, write again.
      conclude: >
        Two replicas acknowledged the write, and the third answered the read. Nothing failed: with
        R+W = N, the two need not share a replica.
      act:
        - {write: x as writer via n1 holding replicas}
        - {at: 1s, release: 2}
        - {at: 2s, read: x as alice via n2 holding replicas}
      instead:
        a replica that has it:
          - {write: x as writer via n1 holding replicas}
          - {at: 1s, release: 2}
          - {at: 2s, read: x as alice via n3 holding replicas}
        a read before the acknowledgment:
          - {write: x as writer via n1 holding replicas}
          - {at: 1s, read: x as alice via n2 holding replicas}
          - {at: 2s, release: 2}
    - say: >
        Now R=2. First n1 and n3 will acknowledge a write that n2 misses. A read needs a second reply, so read
        through n2, and deliver one of its two messages.
      setup: {storage: {r: 2}}
      # The step begins at 6s, so these are drawn right after the prediction.
      actions:
        - {at: 6010ms, write: x as writer via n1 holding replicas}
        - {at: 6020ms, drop: 1}
        - {at: 6030ms, release: 2}
      predict:
        ask: Can you still make the read miss the write?
        choices:
          yes, by choosing the message: stale_reads(step) > 0
          no, whichever you choose: stale_reads(step) = 0
      goal:
        the read has two replies: read_availability(step) > 0%
      expect: stale_reads(step) = 0
      hint: ← and → choose n2, and r reads there. Enter delivers the selected message.
      conclude: >
        That is R+W > N: an acknowledged write left out only one replica, so any two include one that has it. It
        is not linearizability: while a write is unfinished, reads can still go back in time.
      act:
        - {at: 1s, read: x as alice via n2 holding replicas}
        - {at: 2s, release: 4}
