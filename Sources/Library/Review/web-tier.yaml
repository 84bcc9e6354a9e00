name: web-tier
about: Web servers, with or without state.
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300}
path:
  web: {servers: 4, workers: 16, queue: 64, service: exponential 2ms, sessions: sticky}
review:
  topic: Web tier
  keywords: [Web Tier, Web Tier stateless vs stateful, stateless vs stateful, cookie, login]
  lessons:
    who-are-you:
      term: Stateless
      keywords: [sticky session, session store, stateful]
      takeaway: A server that stores no sessions can be replaced by any other.
      advice: Keep sessions in a store that all web servers share.
      try: K restart it. Does anybody have to log in again?
      select: killed
    restart-at-noon:
      term: Rolling restart
      keywords: [rolling update, deployment, zero downtime, canary, graceful shutdown]
      takeaway: Restart one node at a time, and drain it first, so that nobody notices.
      advice: A crash can't be drained. Retries turn its errors into slower writes.
      try: K kill n2 without draining it. How many writes time out?
      select: n2
  statements:
    - pro: "Stateless: a web server dies, and nobody has to log in again."
      id: stateless-web-server
      why: >
        Sessions are in a shared store, so any other server can continue. That also makes autoscaling
        safe.
      measure: {users logged out: sessions.logged_out}
      compare:
        sticky sessions: {do: [{kill: web2}]}
        shared store: {path.web.sessions: shared, do: [{kill: web2}]}
      larger: sticky sessions
    - con: A shared session store adds a round trip to each request.
      id: shared-session-store
      why: The web server has to look up the session. That is why it is usually a fast key-value store.
      setup: {network: {local: 2ms}}
      measure: {median latency: p50}
      compare:
        sticky sessions: {}
        shared store: {path.web.sessions: shared}
      larger: shared store
    - con: Sticky sessions keep users on a slow server.
      id: sticky-sessions-keep
      why: One server is slow, but the load balancer can't send its users elsewhere.
      measure: {requests at the slow server: web.requests(web2)}
      compare:
        sticky sessions: {path.balancer.policy: least-connections, do: [{slow: web2 x30}]}
        shared store: {path.balancer.policy: least-connections, path.web.sessions: shared, do: [{slow: web2 x30}]}
      larger: sticky sessions
    - note: Chats over WebSockets are stateful.
      id: chats-over-websockets
      why: >
        A connection belongs to one server. When that dies, browsers reconnect, and need the messages
        that they missed.
  terms:
    Session:
      means: What a site remembers about a user between requests.
      related: [session store]
      see: who-are-you
    Stateless:
      means: >
        A server is stateless if it keeps nothing between requests, so that any other can take its
        place.
      related: [stateful, web server]
      see: who-are-you
    Sticky session:
      means: The load balancer always sends a user to the same server.
      synonyms: [session affinity]
      see: who-are-you
    Rolling restart:
      means: Restarting one node at a time, ideally after draining it, so that the service stays up.
      related: [drain, decommission]
      see: restart-at-noon
    Canary release:
      means: Giving a new version a small share of the traffic first.
      synonyms: [canary]
      related: [blue-green deployment]
      simulated: false
      see: restart-at-noon
    Web server:
      means: A server that handles HTTP requests, usually by calling caches and databases.
      see: who-are-you
    Stateful:
      means: A server is stateful if it keeps something between requests that another server wouldn't have.
      see: who-are-you
    Session store:
      means: A store that all web servers share, so that any of them can continue a user's session.
      see: who-are-you
    Draining:
      means: Sending a server no new requests, and letting it finish those that it has.
      synonyms: [drain, connection draining]
      see: restart-at-noon
    Decommission:
      means: Removing a node for good, after it has handed over its data.
      see: one-server-more
    Blue-green deployment:
      means: Running the new version in a second full environment, and then switching all traffic to it.
      synonyms: [blue-green]
      simulated: false
      see: restart-at-noon
    Rolling update:
      means: Replacing servers with a new version a few at a time, so that the service stays up.
      synonyms: [rolling deployment]
      see: restart-at-noon
    Graceful shutdown:
      means: Stopping a server only after it has finished the requests that it has.
      see: restart-at-noon
    Web tier:
      means: >
        The web servers behind the load balancer, which scale out easily if they keep no user's state.
      synonyms: [web layer]
      see: who-are-you
  questions:
    - ask: Where do you keep sessions, and why not in the web server?
      answer: >
        In a replicated key-value store, or in a signed cookie. Then any server can handle any request,
        so I can deploy, autoscale and lose servers without logging anybody out. The store costs a round
        trip per request, and the cookie is hard to revoke.
      lesson: who-are-you
