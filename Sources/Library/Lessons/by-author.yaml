name: by-author
about: Someone drops an index that looks unused. Who notices?
cluster:
  nodes: {dc1: 3}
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
        Each page of a feed picks twenty posts out of thousands, by author. The database is about 70% busy.
        During a cleanup, someone drops the index on the author column. Do it.
      control: {index on author: path.feed.index true false}
      predict:
        ask: What happens to the page latency?
        choices:
          it hardly changes: feed.page_time < 30ms
          it triples, and stays there: feed.page_time >= 30ms and feed.page_time < 200ms
          it keeps rising: feed.page_time >= 200ms
      goal:
        the index is gone: settings.path.feed.index = false
      for: 8s
      expect: feed.page_time > 500ms
      hint: + turns the index off.
      conclude: >
        Without the index, a request scans the table until it has twenty posts: {feed.rows_scanned} rows on
        average. The database can't keep up, so requests queue, and even posting slows down. EXPLAIN shows such
        plans before they hurt.
      act: [{set: path.feed.index false}]
