name: sandbox
about: >
  Three empty nodes, without traffic or a cache. You send the reads and writes, and you are the
  network that delivers or drops their messages.
opens: {screen: messages, sandbox: true}
nodes: 3
# A copy to a new replica would bypass the user, who is the network.
storage: {n: 3, r: 2, w: 2, fill_new_replicas: false}
ring: {bootstrap: false}
cache: {enabled: false}
workload: {rate: 0, keys: 1}
