// Says what a word in a log looks like.
extension UInt8 {
  var isDigit: Bool { (0x30...0x39).contains(self) }
  var isLetter: Bool { (0x61...0x7a).contains(self | 0x20) }
}

extension ArraySlice<UInt8> {
  /// The statuses of HTTP, and those that nginx, AWS and Cloudflare have added.
  private static let statuses = [
    100...103, 200...208, 226...226, 300...308, 400...431, 444...444, 451...451, 460...464,
    494...511, 520...530, 561...561, 598...599,
  ]

  var isStatus: Bool {
    guard count == 3, let code = Int(String(decoding: self, as: UTF8.self)) else { return false }
    return Self.statuses.contains { $0.contains(code) }
  }

  var withoutPort: Self {
    guard let colon = lastIndex(of: UInt8(ascii: ":")) else { return self }
    return self[(colon + 1)...].allSatisfy(\.isDigit) ? self[..<colon] : self
  }

  /// Whether this is a host's name, perhaps with a port, such as `localhost:80`.
  var isName: Bool {
    first?.isLetter == true
      && withoutPort.allSatisfy { $0.isLetter || $0.isDigit || "-_".utf8.contains($0) }
  }

  /// Whether this is a word such as `REST.GET.OBJECT`.
  var isS3Operation: Bool {
    ["REST.", "SOAP.", "WEBSITE.", "BATCH.", "S3."].contains { starts(with: $0.utf8) }
  }

  /// Whether this is a name with dots, perhaps with a port, such as `a.example:80`.
  var isDomain: Bool {
    let name = withoutPort
    guard let dot = name.lastIndex(of: UInt8(ascii: ".")), name.endIndex - dot > 2 else {
      return false
    }
    return name[(dot + 1)...].allSatisfy(\.isLetter) && !isS3Operation
      && name.allSatisfy { $0.isLetter || $0.isDigit || "-_.".utf8.contains($0) }
  }

  /// Whether this is an IP address, or a list of them.
  var isAddress: Bool {
    count { $0 == UInt8(ascii: ":") } > 1 && !contains { "-/".utf8.contains($0) }
      || count > 6 && allSatisfy { $0.isDigit || ".,: ".utf8.contains($0) }
  }

  func isOne(of words: String...) -> Bool { words.contains { elementsEqual($0.utf8) } }

  /// Whether this is a time such as `2026-02-06T10:00:00.5Z`.
  var isTimestamp: Bool {
    dropFirst(10).first == UInt8(ascii: "T")
      && allSatisfy { $0.isDigit || "-:.+TZ".utf8.contains($0) }
  }

  /// Whether this names the program that wrote a line, as `nginx:` or a container's ID in
  /// `3f4e5d6c7b8a[812]:` does. An address such as `2001:db8::` doesn't.
  var isSyslogTag: Bool {
    last == UInt8(ascii: ":") && (first!.isLetter || !dropLast().isAddress && count > 6)
  }

  /// The method and the target of a request line, such as `GET /a?b=1 HTTP/1.1`. The target has an
  /// authority if it is a whole URL, as proxies log it. Credentials are no part of that.
  var request: (method: Self, authority: Self, path: Self)? {
    let words = split(separator: 0x20)
    guard words.count == 3, words[2].starts(with: "HTTP/".utf8) else { return nil }
    let rest = words[1].drop(while: \.isLetter)
    guard rest.starts(with: "://".utf8) else { return (words[0], [], words[1]) }
    let authority = rest.dropFirst(3).prefix { $0 != UInt8(ascii: "/") }
    let host = authority.split(separator: UInt8(ascii: "@")).last ?? []
    return (words[0], host, rest[authority.endIndex...])
  }

  /// The text for a report, in at most `limit` bytes and an ellipsis.
  func shown(limit: Int) -> String {
    Sanitized.line(String(decoding: prefix(limit), as: UTF8.self)) + (count > limit ? "…" : "")
  }

  /// A key for a report. If it is a URL, it loses the parts that can hold a secret.
  var shownAsKey: String { Array(Sanitized.url(shown(limit: count)).utf8)[...].shown(limit: 200) }

  /// Whether this names the service behind a proxy, as ingress-nginx does in `[shop-web-80]`, and
  /// Traefik in `web@docker`.
  var isService: Bool {
    guard first == UInt8(ascii: "[") else {
      let parts = split(separator: UInt8(ascii: "@"))
      return parts.count == 2 && parts.allSatisfy(\.isKubernetesName)
    }
    return dropFirst().dropLast().isKubernetesName && count { $0 == UInt8(ascii: "-") } > 1
  }

  /// Whether a namespace, a pod or a container can have this name.
  var isKubernetesName: Bool {
    first?.isLetter == true && count < 64
      && allSatisfy { $0.isLetter && $0 > 0x60 || $0.isDigit || $0 == UInt8(ascii: "-") }
  }

  /// Whether this is a name such as `web-0` or `web-6d4b75cb6d-xkwzp`. The random end of a pod's
  /// name has five characters and no vowel.
  var isPod: Bool {
    guard isKubernetesName else { return false }
    return split(separator: UInt8(ascii: "-")).dropFirst().contains { part in
      part.contains(where: \.isDigit)
        || part.count == 5 && !part.contains(where: "aeiou".utf8.contains)
    }
  }

  /// Whether this is more likely a client or a pod than a site. A client is an address without the
  /// short port of a server, or a name that spells one, such as `c-192-0-2-7.isp.example`.
  var isClientOrPod: Bool {
    let hasServerPort = (2...5).contains(count - withoutPort.count)
    let parts = split(whereSeparator: "-.".utf8.contains)
    let isNumeric = isAddress || parts.count { $0.allSatisfy(\.isDigit) } >= 4
    return isPod || isNumeric && (!hasServerPort || isBareIPv6)
  }

  private var isBareIPv6: Bool {
    first != UInt8(ascii: "[") && count { $0 == UInt8(ascii: ":") } > 1
  }
}
