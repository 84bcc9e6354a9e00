name: the-finished-page
about: Build each feed on demand, or keep it ready?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 90}
path:
  feed: {rate: 90}
lesson:
  title: Fan-out on write or on read?
  topic: Denormalizing
  review: [Denormalizing]
  steps:
    - say: >
        To show a feed, the database joins the posts of the ten people you follow, in {feed.page_time}. Precompute
        each feed instead, and add new posts later, once a second. The first build stalls the database.
      control: {precomputed feeds: path.feed.denormalize none later}
      predict:
        ask: Afterward, what happens to the page latency?
        choices:
          it falls a lot: feed.page_time < 3ms
          it hardly changes: feed.page_time >= 3ms and feed.page_time < 20ms
          it rises: feed.page_time >= 20ms
      goal:
        feeds are precomputed: settings.path.feed.denormalize = later
      for: 32s
      expect: feed.page_time < 3ms and feed.post_time < 3ms and feed.stale_pages(step) > 0
      hint: + selects "later".
      conclude: >
        The spike was that first build. Now a page is one lookup, in {feed.page_time}: denormalization. Posts are
        faster only because they no longer queue behind joins; their fan-out runs later. The price so far:
        {feed.stale_pages(step)} pages were stale.
      act: [{set: path.feed.denormalize later}]
    - say: >
        A post takes {feed.post_time}. To end the stale pages, write it to each follower's feed before you
        acknowledge it. An author has about ten followers.
      control: {precomputed feeds: path.feed.denormalize later with_post}
      predict:
        ask: What happens to the post latency?
        choices:
          it falls: feed.post_time < 1ms
          it hardly changes: feed.post_time >= 1ms and feed.post_time < 2ms
          it rises several times over: feed.post_time >= 2ms
      goal:
        feeds are updated with each post: settings.path.feed.denormalize = with_post
      for: 24s
      expect: feed.page_time < 3ms and feed.post_time > 3ms and feed.post_time < 20ms
      hint: + selects "with post".
      conclude: >
        Pages no longer go stale, or wait behind the batch that ran each second. But a post takes {feed.post_time}:
        fan-out on write. More followers cost more, so real sites fan out later, and merge celebrities' posts
        on reading.
      act: [{set: path.feed.denormalize with_post}]
