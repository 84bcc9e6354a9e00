import CellUI
import ClusterSim
import Formatting
import ScenarioFiles

/// A page or a dialog in front of the panels: its kind, the user's filter and selection, and its
/// `PageState`.
public struct Overlay: Equatable, Sendable {
  public var kind: Kind
  /// Its part of the top row.
  public var name: String
  /// What the top row begins with, if the page is about another cluster than the open one.
  public var heading: String?
  public var filter = InputLine(limit: Overlay.filterLimit)
  /// In a list, the selected row among those that match the filter. In a text dialog, the first
  /// visible line. It is -1 while nothing is selected.
  public var row = 0
  /// The first visible line of a list; nil keeps the selected row in the middle.
  var first: Int?
  /// In the fault menu, the number of steps by which the user has adjusted the selected fault's
  /// magnitude. 0 means the default magnitude.
  public var amount = 0
  /// In a list with two panes, whether the arrows move in the left one.
  var isInLeftPane = false
  var storage = PageStorage()

  /// The filter's length is limited, because each keystroke searches all rows for all words.
  private static let filterLimit = 60

  public init(_ kind: Kind, filter: String = "", row: Int? = nil) {
    self.kind = kind
    name = String(kind.name.prefix { $0 != ":" }).capitalizedFirst
    self.filter = InputLine(filter, limit: Self.filterLimit)
    self.row = row ?? startingRow
  }

  /// The help selects nothing until the user types or moves, because its first row kills a node.
  var startingRow: Int { kind == .help && filter.text.isEmpty ? -1 : 0 }

  mutating func select(row: Int, first: Int? = nil) {
    (self.row, self.first) = (row, first)
    isInLeftPane = false
    amount = 0
  }

  public func named(_ name: String) -> Overlay {
    var overlay = self
    overlay.name = name
    return overlay
  }

  /// Identifies a dialog. `DialogCatalog.swift` lists the kinds, and most are opened by a shortcut
  /// in `Keymap`.
  public struct Kind: Hashable, Sendable {
    /// What the top row calls the dialog. A colon begins a part that it leaves out.
    public let name: String
    /// For a details dialog, the item whose details it shows.
    private(set) var detail: Detail?
    /// The index or denormalization that the user chose to try in the queries dialog.
    private(set) var additions: QueryAdditions?
    /// The claim about system design that the dialog demonstrates, if any.
    var statement: Statement?
    /// Builds the dialog with its current content. The last argument is a closure that lists the
    /// lessons. Only dialogs that need the list call that closure.
    let dialog: @Sendable (Overlay, Scene, () -> [LessonEntry]) -> any Dialog

    init(
      _ name: String, detail: Detail? = nil, additions: QueryAdditions? = nil,
      _ dialog: @escaping @Sendable (Overlay, Scene, () -> [LessonEntry]) -> any Dialog
    ) {
      (self.name, self.detail, self.additions, self.dialog) = (name, detail, additions, dialog)
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(name) }

    public static func == (one: Kind, two: Kind) -> Bool {
      one.name == two.name && one.detail == two.detail && one.additions == two.additions
        && one.statement == two.statement
    }
  }

  public static func details(_ detail: Detail) -> Overlay { Overlay(.details(detail)) }
}

/// The optimizations that the user added to the tables in the queries dialog.
public struct QueryAdditions: Equatable, Sendable {
  /// Whether posts are indexed by author.
  var index = false
  /// Whether each user's feed page is precomputed and stored.
  var materializedView = false
}

/// The subject that a details dialog shows, such as a node or a key.
public enum Detail: Equatable, Sendable {
  case node(NodeID)
  case key(String)
  case group(GroupID)
  case topology
  /// The dialog that describes the shards, including shard moves, request routing, key families
  /// (such as users or orders) and multi-key queries.
  case shards
  case faults
  case cache(Int)
  /// A server that is neither a storage node nor a cache.
  case server(NodeID)
  /// The details of one location's clients, by location index.
  case clients(Int)
  /// A linearizability violation, identified by its index in the consistency checker's list.
  case violation(Int)
  /// The details of one formula's prediction, identified by its name.
  case prediction(String)
}

/// A line being typed at the bottom of the screen.
public struct LineEntry: Equatable, Sendable {
  public enum Purpose: Equatable, Sendable {
    /// The user is typing an action, a setting change or a program command.
    case command
    /// A search for a node's name or a database key.
    case search
    /// The user is typing the name of a database key to track on the screen.
    case key
  }

  public var purpose: Purpose
  public var input: InputLine
  /// The index of the selected autocomplete suggestion, or nil if none is selected.
  public var choice: Int?
  /// The error that explains why pressing Enter had no effect.
  public var error: String?
  /// The text that tells the user what pressing Enter a second time would do.
  public var offer: String?
  /// How many entries the user has moved back in the command history. The value 0 means the line
  /// that is being typed.
  public var historyIndex = 0
  var replaced: Replaced?

  /// The value that the typed one will replace. It is shown while the line begins with `after`.
  struct Replaced: Equatable, Sendable {
    let after: String
    let value: String
  }

  public init(_ purpose: Purpose, _ text: String = "") {
    self.purpose = purpose
    input = Self.input(text)
  }

  /// The most characters that Enter accepts.
  static let limit = 400

  /// The field holds more than the limit, so that a text which it had to cut is still too long.
  static func input(_ text: String) -> InputLine { InputLine(text, limit: 2 * limit) }

  /// Why Enter refuses the text, if it does.
  var lengthError: String? {
    input.scalars.count > Self.limit
      ? "too long: the limit is \(Self.limit) characters; split it into shorter commands" : nil
  }

  /// What stands before the text, what Enter does, and what the empty line shows.
  var words: (prompt: String, enter: String, placeholder: String) {
    switch purpose {
    case .command: (":", "apply", "type a command, such as kill n3 or set storage.r 1")
    case .search: (" Find what? ", "find", "type a node's name, or a key such as user:1")
    case .key: (" Follow which key? ", "follow", "type a key, such as user:1")
    }
  }
}
