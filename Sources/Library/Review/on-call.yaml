name: on-call
about: Real outages, incidents, and a night on call.
review:
  topic: On call
  keywords: [incident, outage, postmortem, A night on call]
  path: on-call
  tour:
    [all-lights-green, reload, empty-shelf, yesterdays-price, the-full-drawer, the-slow-captain,
     sold-paid-gone, same-price, github-2018, cloudflare-2020, night]
  summary:
    - >
      Start from what clients see, not from what servers report. Slow and half-working parts can do more
      harm than dead ones, because health checks often miss them.
    - >
      An outage can outlive its cause. Retries, cold caches and failovers keep it going, so shed load
      first, and let the traffic back in gradually.
