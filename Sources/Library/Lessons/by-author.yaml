name: by-author
about: Someone drops an index that looks unused. Who notices?
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 130}
path:
  feed: {rate: 130, index: true}
lesson:
  title: What is an index worth?
  topic: SQL tuning
  review: [SQL Tuning]
  steps:
    - say: >
        1,000 authors wrote 10,000 posts. A reader follows 10 authors, and a page shows their 20 newest posts.
        Without an index on the author, the database reads posts, newest first, until the page is full. Drop the index.
      control: {index on author: path.feed.index true false}
      predict:
        ask: How many rows does it scan for a page?
        choices:
          about 20: feed.rows_scanned < 60
          about 200: feed.rows_scanned >= 60 and feed.rows_scanned < 600
          about 2,000: feed.rows_scanned >= 600 and feed.rows_scanned < 6000
          all 10,000: feed.rows_scanned >= 6000
      goal:
        the index is gone: settings.path.feed.index = false
      for: 6s
      expect: feed.rows_scanned > 1000 and feed.page_time > 200ms
      hint: + turns the index off.
      conclude: >
        One post in 100 is by an author whom the reader follows, so finding 20 takes about 2,000 rows: here
        {feed.rows_scanned}. The database can't keep up, so requests queue.
        The command :queries shows the plan, as EXPLAIN would.
      act: [{set: path.feed.index false}]
    - say: >
        The same readers keep coming, and {feed.waiting} requests are queued. With the index, the database was
        keeping up, with time to spare. Create the index again.
      control: {index on author: path.feed.index true false}
      predict:
        ask: When are pages fast again?
        choices:
          with the next request: time(step) < 1s
          once the queue has drained: time(step) >= 1s and time(step) < 60s
          only if traffic falls: time(step) >= 60s
      goal:
        the index is back: settings.path.feed.index = true
        "a page takes under 50ms, now {feed.page_time}": feed.page_time < 50ms
      expect: feed.rows_scanned < 100
      hint: "- turns the index on."
      conclude: >
        The index leads straight to each author's posts, so the scans stopped at once. But only the spare time works
        off a queue. Check the plans of your queries before you drop an index.
      act: [{set: path.feed.index true}]
