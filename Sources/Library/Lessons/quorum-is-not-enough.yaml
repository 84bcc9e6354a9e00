# The bad order is that of DDIA's figure 9-6. Messages 1 and 2 carry the write, 3 and 4 are alice's, and 5 and 6 bob's.
name: quorum-is-not-enough
about: Reads overlap writes. Does that act like a single copy?
nodes: 3
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: Is R+W > N linearizable?
  source: ["DDIA 9: Implementing Linearizable Systems"]
  topic: CAP theorem
  review: [CAP Theorem, Consistency]
  show: messages
  steps:
    - say: >
        You are the network: messages between replicas wait until you select and deliver them. Write through n1, and leave
        it unfinished. Let one read see the new value, and a later read, without n1, miss it.
      goal:
        one read has returned: read_availability(step) > 0%
        a later one returns an older value: not linearizable
      hint: w, r, and deliver one of the read's messages. Then choose n2, r, and deliver only its message to n3.
      conclude: >
        Both reads had a quorum, and neither missed an acknowledged write. Yet the value went back, which it
        never does in a single copy. R+W > N is not linearizable.
      act:
        - {write: x as writer via n1 holding replicas}
        - {at: 1s, read: x as alice via n1 holding replicas}
        - {at: 2s, release: 3}
        - {at: 3s, read: x as bob via n2 holding replicas}
        - {at: 4s, release: 6}
      instead:
        the write arrives first:
          - {write: x as writer via n1 holding replicas}
          - {at: 1s, release: 1}
          - {at: 2s, read: x as alice via n1 holding replicas}
          - {at: 3s, release: 3}
          - {at: 4s, read: x as bob via n2 holding replicas}
          - {at: 5s, release: 6}
        the second read hears n1:
          - {write: x as writer via n1 holding replicas}
          - {at: 1s, read: x as alice via n1 holding replicas}
          - {at: 2s, release: 3}
          - {at: 3s, read: x as bob via n2 holding replicas}
          - {at: 4s, release: 5}
    - say: >
        Now try blocking read repair: a read whose replicas disagree repairs a quorum before it returns.
        Your order will be replayed with it.
      predict:
        ask: Does the value still go back?
        choices:
          "yes": not linearizable
          "no": linearizable
      replay:
        blocking read repair: {storage: {blocking_read_repair: true}}
      expect: linearizable
      orders: true
      hint: Which replicas have the new value when the first read returns?
      conclude: >
        The first read wrote the value back before it returned, so the second found it. That costs a round
        trip. Here there is one writer. With several, each must also read a quorum before it writes.
