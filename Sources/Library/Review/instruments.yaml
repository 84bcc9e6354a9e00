name: instruments
about: The four instruments, first by hand and then under load.
review:
  topic: The four instruments
  keywords: [instruments]
  path: instruments
  tour:
    who-has-the-key: That join moved one range. How many keys would move without a ring?
    one-server-more: A ring moves few keys. Does it also spread them evenly?
    the-wrong-neighbour: A node has died. How do the others find out?
    pass-it-on: A shorter timeout would find a crash sooner. What does that cost?
    rumours: Any replica may be silent. How many should a request wait for?
    why-quorums-overlap: Two of three are enough. How many nodes may die, then?
    nobody-noticed: Hints brought those nodes up to date. What if there are none?
    what-nobody-reads: A cache spares the quorum most reads. Which keys does it keep?
    three-slots: That was three keys. How large must a real cache be?
    a-tenth-of-the-goods: Those keys never changed. How long may a cache keep one that does?
    old-prices: A warm cache spares the database. What if it is suddenly cold?
    empty-shelf: That was the last of the four instruments.
  added: [old-prices, empty-shelf]
  summary:
    - >
      The ring says where a key lives, gossip says which of those nodes seem alive, and the quorum says how
      many of them must answer.
    - >
      A cache answers without asking any of them. Its hit ratio says how often, but not whether the answer
      was fresh, or whether the database could do without it.
