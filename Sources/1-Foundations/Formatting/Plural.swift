/// A count with its noun, such as `1 node` or `1,200 nodes`. Pass `pluralForm` if the plural is
/// irregular.
public func counted(_ count: Int, _ singular: String, _ pluralForm: String? = nil) -> String {
  "\(NumberFormat.count(count)) \(plural(count, singular, pluralForm))"
}

/// The form of a noun or verb that agrees with `count`: `plural(2, "is", "are")` is `are`.
public func plural(_ count: Int, _ singular: String, _ pluralForm: String? = nil) -> String {
  count == 1 ? singular : pluralForm ?? singular + "s"
}
