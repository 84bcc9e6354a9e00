extension Style {
  /// The color of one node, in the family of its location's color. The first location also gets the
  /// families that no location uses, so with two locations, it has the blues and the cyans.
  ///
  /// - Parameter rank: The node's position among the nodes of its location, counted from 0.
  public init(node rank: Int, inLocation location: Int, of locations: Int) {
    let spare = location == 0 ? Array(min(3, locations)..<3) : []
    let (member, family) = rank.quotientAndRemainder(dividingBy: 1 + spare.count)
    self.init(
      .location(([location] + spare)[family]), .nodeColor,
      shade: UInt8(member % Theme.families[.location1]!.count))
  }
}

extension Theme {
  /// How the colors of a location's nodes differ from its own. `contrast` runs from the faintest
  /// color that can be read on the page to the strongest, `turn` is the sine of the change of hue,
  /// and `chroma` is in OKLab. They are chosen so that the first members lie far apart.
  fileprivate static let families: [Role: [(contrast: Double, turn: Double, chroma: Double)]] = [
    .location1: [
      (0.5, 0, 0.16), (0, 0, 0.16), (1, 0.15, 0.13), (0.25, 0, 0.19), (0.25, 0.15, 0.1),
    ],
    .location2: [
      (0.75, 0, 0.13), (0, 0.3, 0.19), (0.2, 0.15, 0.1), (0.5, -0.15, 0.19), (0.5, -0.15, 0.07),
    ],
    .location3: [
      (0.75, 0.15, 0.13), (0, 0.15, 0.1), (1, 0, 0.1), (0.25, 0.3, 0.13), (0.5, 0.15, 0.07),
    ],
  ]

  /// The color with this number in the family of a location's color. Whatever the theme, its hue is
  /// turned until it can't be taken for the red of a dead node.
  func nodeColor(_ role: Role, _ number: Int) -> RGB {
    guard let member = Self.families[role]?.dropFirst(number).first else { return self[role] }
    let (own, red) = (self[role].lab, self[.failed].lab)
    // A muted theme stays muted, and a gray one gray.
    let scale = member.chroma / max(own.chroma, member.chroma / 2)
    let lightness = variant == .dark ? 0.6 + 0.27 * member.contrast : 0.57 - 0.21 * member.contrast
    var color = RGB.Lab(l: lightness, a: own.a * scale, b: own.b * scale).turned(by: member.turn)
    for _ in 0..<12 where color.resembles(red) {
      color = color.turned(by: red.a * color.b > red.b * color.a ? 0.15 : -0.15)
    }
    return RGB(color).readable(on: [self[.page]], toward: self[.strong])
  }
}

extension RGB.Lab {
  var chroma: Double { (a * a + b * b).squareRoot() }

  /// Whether the hues are less than about 60° apart, or the colors are near each other.
  fileprivate func resembles(_ other: RGB.Lab) -> Bool {
    a * other.a + b * other.b > 0.45 * chroma * other.chroma || distance(to: other) < 0.13 * 0.13
  }

  fileprivate func turned(by sine: Double) -> RGB.Lab {
    let cosine = (1 - sine * sine).squareRoot()
    return RGB.Lab(l: l, a: a * cosine - b * sine, b: a * sine + b * cosine)
  }
}
