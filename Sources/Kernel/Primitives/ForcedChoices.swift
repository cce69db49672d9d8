/// Choices that a run makes as told instead of drawing them: how a search reaches the branches that the seed does not.
///
/// A choice is known by its ordinal among all that a run leaves open, from 1: runs that are equal up to a choice give
/// it the same one. An option that the choice does not have is no order: the draw decides.
public struct ForcedChoices: Hashable, Sendable {
  public struct Entry: Hashable, Sendable {
    public var ordinal: Int
    /// From 0.
    public var option: Int
    public init(ordinal: Int, option: Int) {
      self.ordinal = ordinal
      self.option = option
    }
  }

  /// How long the person at one wait takes to answer, in place of the design's `takes`.
  public struct ResponseTime: Hashable, Sendable {
    /// `node/step`, as a fault names it.
    public var step: String
    public var length: SimDuration

    public init(at step: String, _ length: SimDuration) {
      self.step = step
      self.length = length
    }

    /// Nil unless the text is like `flow/wait=3h`.
    public init?(_ text: String) {
      guard let sign = text.lastIndex(of: "="), sign != text.startIndex,
        let length = try? TypedDuration(text[sign...].dropFirst()).length, length > .zero
      else { return nil }
      self.init(at: String(text[..<sign]), length)
    }
  }

  /// By ordinal, each once.
  public private(set) var entries: [Entry] = []
  /// Branches and answers by name, for the choices without an entry. See `option(among:after:)`.
  public var branches: [String] = []
  /// They are no part of `text`.
  public var responseTimes: [ResponseTime] = []

  public static let none = ForcedChoices()

  public init(branches: [String] = []) { self.branches = branches }

  public var isEmpty: Bool { entries.isEmpty && branches.isEmpty && responseTimes.isEmpty }

  /// The option that `branches` give to a choice: the next of them, or else the last that it has.
  ///
  /// - Parameter earlier: how many choices they have decided so far.
  public func option(among names: [String], after earlier: Int) -> Int? {
    let preferred = branches.dropFirst(earlier).prefix(1) + branches.reversed()
    return preferred.lazy.compactMap { names.firstIndex(of: $0) }.first
  }

  public subscript(_ ordinal: Int) -> Int? {
    get { entries.first { $0.ordinal == ordinal }?.option }
    set {
      entries.removeAll { $0.ordinal == ordinal }
      guard let newValue else { return }
      let position = entries.firstIndex { $0.ordinal > ordinal } ?? entries.count
      entries.insert(Entry(ordinal: ordinal, option: newValue), at: position)
    }
  }

  // MARK: As text

  /// `1=2 4=1 refund`: the ordinal of each choice and the number of its option, both from 1, and then the `branches`.
  public var text: String { (entries.map { "\($0.ordinal)=\($0.option + 1)" } + branches).joined(separator: " ") }

  /// Nil for a text that says no such thing, or says it twice.
  public init?(_ text: String) {
    for word in text.split(whereSeparator: { $0 == " " || $0 == "," }) {
      let parts = word.split(separator: "=", omittingEmptySubsequences: false)
      if parts.count == 1 {
        branches.append(String(word))
        continue
      }
      guard parts.count == 2, let ordinal = Int(parts[0]), let option = Int(parts[1]), ordinal > 0, option > 0,
        self[ordinal] == nil
      else { return nil }
      self[ordinal] = option - 1
    }
  }
}
