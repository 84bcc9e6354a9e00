name: networking
about: How browsers and servers talk.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  realtime: {mode: polling, clients: 100, interval: 5s, rate: 0.25}
review:
  topic: Networking, WebSockets
  keywords: [Networking HTTP Web Sockets, Networking, HTTP, Web Sockets]
  lessons:
    are-we-there-yet:
      term: Polling or WebSocket
      keywords: [long polling, server push, server-sent events, real time, chat]
      takeaway: If you poll more often than things change, most polls come back empty.
      advice: Use a WebSocket for frequent updates, and polling when they can wait.
    the-lost-letter:
      term: Head-of-line blocking
      keywords: [TCP, UDP, packet loss, retransmission, QUIC]
      takeaway: TCP keeps the order, so one lost packet holds up all later ones.
      advice: Use TCP for what must arrive, and UDP for what is worthless when late.
      try: L lose more packets. What is the latency now?
  statements:
    - con: "Polling: if updates are rare, most requests bring nothing new."
      id: polling-most-requests
      why: A hundred browsers ask every five seconds, whether there is an update or not.
      setup: {path: {realtime: {rate: 0.05}}}
      for: 30s
      measure: {messages: realtime.messages}
      compare:
        polling: {}
        WebSocket: {path.realtime.mode: websocket}
      larger: polling
    - pro: "WebSocket: updates arrive at once."
      id: websocket-updates-arrive
      why: The connection stays open, and the server can send first.
      for: 60s
      measure: {update delay: realtime.delay}
      compare:
        polling: {}
        WebSocket: {path.realtime.mode: websocket}
      larger: polling
    - pro: "Long polling: the server responds when there is an update."
      id: long-polling-server
      why: The browser asks once, and the server holds the request until it has something.
      for: 60s
      measure: {update delay: realtime.delay}
      compare:
        polling: {}
        long polling: {path.realtime.mode: long-polling}
      larger: polling
    - con: Long polling still needs a request for each update.
      id: long-polling-still
      why: After each response, or half a minute without one, the browser asks again.
      for: 60s
      measure: {messages: realtime.messages}
      compare:
        long polling: {path.realtime.mode: long-polling}
        WebSocket: {path.realtime.mode: websocket}
      larger: long polling
    - pro: "Keep-alive: one connection serves many requests."
      id: keep-alive-one
      why: A new connection starts with handshakes, which are round trips before the first request.
      setup:
        network: {local: 5ms}
        workload: {rate: 100}
        path: {realtime: {mode: none}, proxy: {servers: 1}, web: {servers: 1}}
      measure: {median latency: p50}
      compare:
        no keep-alive: {path.proxy.keep_alive: 0s}
        keep-alive: {path.proxy.keep_alive: 60s}
      larger: no keep-alive
    - con: "TCP: after a lost packet, everything behind it waits."
      id: tcp-after-lost
      why: >
        TCP delivers in order, so what follows the gap has to wait. UDP doesn't wait, and loses the
        packet.
      setup: {path: {realtime: {mode: none}}, cluster: {nodes: {shop: 3}}, storage: {n: 3, r: 2, w: 2}, workload: {rate: 300}}
      measure: {p99 latency: p99}
      compare:
        TCP: {network.loss: 2%}
        UDP: {network.loss: 2%, network.transport: udp}
      larger: TCP
      tradeoff: {availability: availability}
      assumed: Each loss costs a timeout of at least 200ms.
      not_simulated: Fast retransmit, which recovers sooner on a busy connection.
    - con: "UDP: what is lost stays lost."
      id: udp-what-lost
      why: >
        Nobody retransmits. That suits calls and video, where late data is worthless, and DNS, where
        asking again is cheap.
      setup: {path: {realtime: {mode: none}}, cluster: {nodes: {shop: 3}}, storage: {n: 3, r: 2, w: 2}, workload: {rate: 300}}
      measure: {failed requests: failed}
      compare:
        TCP: {network.loss: 1%}
        UDP: {network.loss: 1%, network.transport: udp}
      larger: UDP
    - note: A WebSocket begins as an HTTP request, and uses its ports.
      id: websocket-begins-http
      why: >
        The browser asks for an upgrade on port 80 or 443, so most firewalls let it through. After that,
        both sides can send.
    - note: HTTP, mail and file transfer use TCP. HTTP/3 uses UDP.
      id: http-mail-file
      why: Its transport, QUIC, retransmits for each stream separately, so one loss doesn't stall the others.
  terms:
    Polling:
      means: Asking the server at an interval whether there is anything new.
      see: are-we-there-yet
    Long polling:
      means: Polling in which the server holds each request until it has something new.
      see: are-we-there-yet
    WebSocket:
      means: A connection that starts as HTTP, stays open, and lets both sides send.
      see: are-we-there-yet
    TCP:
      means: A transport that delivers bytes reliably and in order, by retransmitting what is lost.
      related: [retransmission]
      see: the-lost-letter
    UDP:
      means: A transport that sends packets without any guarantee of arrival or order.
      related: [datagram]
      see: the-lost-letter
    Head-of-line blocking:
      means: One delayed item holds up everything that is queued behind it.
      see: the-lost-letter
    Keep-alive:
      means: >
        In HTTP, reusing a connection for many requests, which saves the handshakes. In TCP, a probe of an
        idle connection.
      related: [connection pool]
      see: review networking
    Retransmission:
      means: Sending a packet again because it wasn't acknowledged.
      see: the-lost-letter
    Packet loss:
      means: The share of packets that never arrive.
      see: the-lost-letter
    Datagram:
      means: A single packet that is sent without a connection, as in UDP.
      see: the-lost-letter
    QUIC:
      means: >
        An encrypted transport over UDP, used by HTTP/3, whose streams don't wait for each other's lost
        packets.
      see: review networking
    Connection pool:
      means: A set of open connections that requests borrow in turn, instead of opening their own.
      simulated: false
      see: review networking
    Server-sent events:
      means: An HTTP response that stays open, over which the server sends updates in one direction.
      synonyms: [SSE]
      simulated: false
      see: are-we-there-yet
    HTTP:
      means: The protocol of the web, in which a client sends a request and a server returns a response.
      see: review networking
    0-RTT:
      means: >
        Sending data with the first message of a resumed TLS 1.3 or QUIC connection, which saves a round
        trip, but lets an attacker replay it.
      see: review proxy
    HTTPS:
      means: HTTP over a connection that TLS encrypts.
      see: review proxy
    HTTP/3:
      means: The version of HTTP that runs over QUIC instead of TCP.
      see: review networking
    Handshake:
      means: The messages that set up a connection, before it can carry a request.
      see: review networking
    RPC:
      means: >
        Remote procedure call: a request to another machine that is written like a local function call,
        although it can be slow, time out or run twice.
      synonyms: [remote procedure call]
      simulated: false
    REST:
      means: >
        Representational state transfer: an API style in which clients read and change resources, named by
        URLs, through stateless HTTP requests.
      synonyms: [representational state transfer, RESTful, REST API]
      simulated: false
    Networking:
      means: >
        How machines exchange messages: IP routes packets, TCP or UDP carries them between programs, and
        HTTP or WebSockets give them meaning.
      see: the-lost-letter
  questions:
    - ask: How does a chat message reach a hundred open browsers?
      answer: >
        Each browser keeps a WebSocket to one of the chat servers. The sender's server publishes the
        message, and every server pushes it to its own connections. Those servers are stateful, so after
        a reconnect a client asks for what it missed, by sequence number.
      lesson: are-we-there-yet
    - ask: Why do voice calls use UDP?
      answer: >
        TCP delivers in order, so one lost packet stalls all later audio until it is retransmitted. By
        then it is too late to play. With UDP the call skips a few milliseconds and continues.
      lesson: the-lost-letter
