name: who-are-you
about: A web server dies. Who has to log in again?
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
# At this rate, nearly all users have logged in before the lesson begins.
workload: {rate: 3000}
path:
  web: {servers: 4, workers: 16, queue: 64, service: exponential 2ms, sessions: sticky}
lesson:
  title: "Sticky sessions: what is lost?"
  topic: Web tier
  review: [Web Tier, Load Balancer]
  steps:
    - say: >
        About 1,000 users are logged in. Each has a session on one of four web servers, and is always routed
        there: sticky sessions. Kill one web server.
      predict:
        ask: How many users must log in again?
        choices:
          nobody: sessions.logged_out(step) = 0
          about a quarter: sessions.logged_out(step) > 0 and sessions.logged_out(step) < 500
          all of them: sessions.logged_out(step) >= 500
      goal:
        the dead server is ejected: web.used = 3
      for: 8s
      expect: sessions.logged_out(step) > 0
      hint: K kills web2.
      conclude: >
        The crash logged out {sessions.logged_out(step)} users, about a quarter. The site is up, and they can
        log in again. But the dead server's state is gone: who they were, and what was in their carts.
      act: [{kill: web2}]
    - say: >
        Now sessions live in a shared store, and the web servers keep nothing. Kill one again.
      setup: {path: {web: {sessions: shared}}}
      predict:
        ask: How many must log in again this time?
        number: {metric: sessions.logged_out(step), tolerance: 10, max: 1000}
      goal:
        the dead server is ejected: web.used = 3
      for: 8s
      expect: sessions.logged_out(step) = 0
      hint: K kills web2.
      conclude: >
        The crash logged out {sessions.logged_out(step)} users. The web servers are stateless, so any
        of them can serve any user. Now the session store must not die, so replicate it.
      act: [{kill: web2}]
