name: the-finished-page
about: Build each feed on demand, or keep it ready?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 50}
path:
  feed: {rate: 90}
lesson:
  title: Fan-out on write or on read?
  topic: Denormalizing
  review: [Denormalizing]
  steps:
    - say: >
        To show a feed, the database joins the posts of the ten people you follow, in {feed.page_time}. Precompute each user's
        feed instead, and update it with every post. The first build stalls the database.
      control: {precomputed feeds: path.feed.copy none with_post later}
      predict:
        ask: Afterward, what happens to the page latency?
        choices:
          it falls a lot: feed.page_time < 3ms
          it hardly changes: feed.page_time >= 3ms and feed.page_time < 20ms
          it rises: feed.page_time >= 20ms
      goal:
        feeds are updated with each post: settings.path.feed.copy = with_post
      for: 32s
      expect: feed.page_time < 3ms and feed.post_time < 20ms
      hint: + selects "with post".
      conclude: >
        The spike was that first build. Now a page is one lookup instead of a join. But each post is written
        to every follower's feed, fan-out on write, and takes {feed.post_time}. Denormalization moves the
        work from reads to writes.
      act: [{set: path.feed.copy with_post}]
    - say: >
        An author waits for that fan-out, the longer the more followers she has. Do it in the background,
        once a second. A feed gets a new post about every 20 seconds.
      control: {precomputed feeds: path.feed.copy with_post later}
      predict:
        ask: How many pages will miss a post?
        choices:
          none: feed.old_pages(step) < 1
          a few percent: feed.old_pages(step) >= 1 and feed.old_pages(step) < 300
          most: feed.old_pages(step) >= 300
      goal:
        feeds are updated later: settings.path.feed.copy = later
      for: 20s
      expect: feed.old_pages(step) > 0 and feed.page_time < 3ms and feed.post_time < 3ms
      hint: + selects "later".
      conclude: >
        Reads and writes are both fast now, but {feed.old_pages(step)} pages were stale. For celebrities
        with millions of followers, sites skip the fan-out and merge their posts at read time.
      act: [{set: path.feed.copy later}]
