name: the-right-shape
about: One query, five data models. Which is fast?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 20}
path:
  posts: {rate: 20, data_model: documents}
lesson:
  title: Documents or columns?
  topic: NoSQL
  review: [NoSQL, SQL, Databases]
  steps:
    - say: >
        A document store keeps each of 5,000 users with all their posts, so a profile page takes
        {posts.query_time}. Now run a report: the average likes over all posts.
      control: {query: path.posts.query page average}
      predict:
        ask: How long does the report take?
        choices:
          about as long: posts.query_time < 6ms
          over ten times as long: posts.query_time >= 6ms
      goal:
        the query is the average: settings.path.posts.query = average
      for: 5s
      expect: posts.query_time > 8ms
      hint: + changes the query.
      conclude: >
        It takes {posts.query_time}. The likes are spread over 5,000 documents, so the store reads
        them all, {posts.kilobytes} kB, for one number per post.
      act: [{set: path.posts.query average}]
    - say: >
        The report needs one field of every post. Find the data model that makes it fast: documents, key-value,
        tables, graph or columns.
      control: {data model: path.posts.data_model documents key_value tables graph columns}
      goal:
        the query is the average: settings.path.posts.query = average
        "under 3ms, now {posts.query_time}": posts.query_time < 3ms
      for: 3s
      hint: Which model stores all the likes side by side?
      conclude: >
        Now it takes {posts.query_time}. A column store, such as ClickHouse, keeps each field together and reads
        nothing else: {posts.kilobytes} kB. That suits analytics. Cassandra, a wide-column store, is something else:
        it keeps each row together.
      act: [{set: path.posts.data_model columns}]
    - say: >
        So columns are better? A profile needs every field of one user's posts. As one document, it took under
        1ms. This column store has no index. Load profiles again.
      control: {query: path.posts.query page average}
      predict:
        ask: How fast is a profile, compared with documents?
        choices:
          faster: posts.query_time < 0.4ms
          as fast: posts.query_time >= 0.4ms and posts.query_time <= 1ms
          slower: posts.query_time > 1ms
      goal:
        the query is a profile page: settings.path.posts.query = page
      for: 5s
      expect: posts.query_time > 2ms
      hint: "- changes the query back."
      conclude: >
        It takes {posts.query_time}, several times as long as with documents: the store scans a whole column to
        find this user's posts, {posts.kilobytes} kB in all. No model wins every query, so start from your
        access patterns.
      act: [{set: path.posts.query page}]
