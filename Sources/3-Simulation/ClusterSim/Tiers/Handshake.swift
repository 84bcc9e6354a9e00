/// How a connection is opened, and what that costs before the first request can be sent.
enum Handshake: String, CaseIterable, Sendable {
  case none
  case tls12 = "1.2"
  case tls13 = "1.3"
  case tls13Early = "1.3-0rtt"
  case quic
  case quicEarly = "quic-0rtt"

  /// The number of round trips before the client can send its first request (RFC 5246, 8446, 9001).
  /// The TCP handshake accounts for one of them. With 0-RTT, a returning client sends its request
  /// in its first TLS or QUIC message.
  var roundTrips: Int {
    switch self {
    case .quicEarly: 0
    case .none, .tls13Early, .quic: 1
    case .tls13: 2
    case .tls12: 3
    }
  }
}
