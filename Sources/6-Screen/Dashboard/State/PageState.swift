/// What only one page needs, such as its measurements. The page's `Overlay` holds it, so it is created
/// when the page opens and dropped when the page closes, and nothing has to reset it.
public protocol PageState: Equatable, Sendable {
  /// The state of a page that has just opened.
  init()
}

/// Identifies one opening of a page. The page's job runs for as long as a page with this ID is open,
/// so a page that is closed and opened again measures afresh.
public final class PageID: Equatable, Sendable {
  /// Stands for the panels, which stay open as long as their cluster does.
  public static let dashboard = PageID()

  public static func == (one: PageID, other: PageID) -> Bool { one === other }
}

/// The identity, the state and the cached rows of a page. Two pages that show the same are equal.
struct PageStorage: Equatable, Sendable {
  let id = PageID()
  var state: (any PageState)?
  fileprivate let memo = Memo()

  static func == (one: PageStorage, other: PageStorage) -> Bool {
    guard let state = one.state, let other = other.state else {
      return one.state == nil && other.state == nil
    }
    return state.equals(other)
  }
}

extension Overlay {
  public var id: PageID { storage.id }

  /// The page's own state. A page has one type of state.
  public subscript<State: PageState>(_: State.Type) -> State {
    get { storage.state as? State ?? State() }
    set { storage.state = newValue }
  }

  /// Returns what the page has built for these inputs, such as its rows, or builds it.
  func cached<Value>(for inputs: any Equatable..., build: () -> Value) -> Value {
    storage.memo.value(for: inputs, build)
  }

  public init(_ kind: Kind, state: some PageState) {
    self.init(kind)
    storage.state = state
  }
}
