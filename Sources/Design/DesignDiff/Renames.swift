import Primitives

/// The parts that have another name in a later version of a design (docs/commands.md#renames).
///
/// Reports and baselines refer to parts by names inside texts, such as `order=paid`, `shop.place` or `jobs.dlq`. So
/// all that is compared goes through `oldSpelling`, and handlers and steps follow the parts that they are named after.
public struct Renames: Equatable, Sendable {
  public struct Pair: Equatable, Sendable {
    public let kind: DesignParts.Kind
    public let old: String
    public let new: String
  }

  public static let none = Renames()

  /// Pairing takes cubic time. With more unknown names than this, the design is another one anyway.
  private static let mostCandidates = 200

  /// In the order of the new version.
  public private(set) var pairs: [Pair] = []
  private var backward = Glossary()
  private var forward = Glossary()

  private init() {}

  /// Finds no rename where a text would be ambiguous: a new name must be new, and stand for one old name.
  ///
  /// A renamed part inherits the known failures of the old one. So there is no rename either if more is expected of
  /// it, or if the old name has gone to another part.
  public init(from old: DesignParts, to new: DesignParts) {
    let partners = Self.partners(from: old, to: new)
    guard !partners.isEmpty else { return }
    let name = DesignParts.name(of:)
    let used = Set(old.all.map(name))
    let namesakes = Dictionary(grouping: new.all, by: name)
    let taken = Set(Set(new.all).subtracting(old.all).filter { DesignParts.kind(of: $0) != .word }.map(name))
    pairs = new.all.compactMap { part in
      guard let before = partners[part], !used.contains(name(part)), !taken.contains(name(before)),
        new.demands(on: part).isSubset(of: old.demands(on: before)),
        namesakes[name(part), default: []].allSatisfy({ partners[$0].map(name) == name(before) })
      else { return nil }
      return Pair(kind: DesignParts.kind(of: part), old: name(before), new: name(part))
    }
    let renamed = Set(pairs.map(\.new))
    // Other new words may be made of new names, as the handler `scan order` is.
    let fixed = new.all.filter { used.contains(name($0)) || DesignParts.kind(of: $0) != .word }.map(name)
      .filter { !renamed.contains($0) }
    backward = Glossary(pairs.map { .init(name: $0.new, replacement: $0.old) }, keeping: fixed)
    forward = Glossary(pairs.map { .init(name: $0.old, replacement: $0.new) }, keeping: fixed)
  }

  /// A text about the new version, as it would be about the old one.
  public func oldSpelling(_ text: String) -> String { backward.translate(text) }

  /// The reverse, for people. It leaves a name that is still in use, or that has become two.
  public func newSpelling(_ text: String) -> String { forward.translate(text) }

  /// The old part of each new one that has another name. For lookup only.
  ///
  /// A name in both versions is itself. Two others are paired if they share over half of their facts, and each is the
  /// other's only best fit. Each pair makes the facts of its neighbours more exact, so this is repeated.
  /// In the end a pair is dropped if a removed part could have become the new one too, and could be no other.
  private static func partners(from old: DesignParts, to new: DesignParts) -> [String: String] {
    let shared = Set(old.all).intersection(new.all)
    func isCandidate(_ part: String) -> Bool { !shared.contains(part) && DesignParts.kind(of: part) != .word }
    var (gone, added) = (old.all.filter(isCandidate), new.all.filter(isCandidate))
    guard !gone.isEmpty, !added.isEmpty, max(gone.count, added.count) <= mostCandidates else { return [:] }
    let (oldFacts, newFacts) = (old.factsByPart, new.factsByPart)
    var partners: [String: String] = [:]
    while true {
      let open = Set(gone + added)
      func shape(of part: String, _ facts: [[String]]?) -> Set<[String]> {
        func role(_ other: String) -> String {
          other == part ? "" : open.contains(other) ? DesignParts.kind(of: other).rawValue : partners[other] ?? other
        }
        let kind = DesignParts.kind(of: part).rawValue
        return Set((facts ?? []).map { [kind, $0[0]] + $0.dropFirst().map(role) })
      }
      let found = onlyBestFits(gone.map { shape(of: $0, oldFacts[$0]) }, added.map { shape(of: $0, newFacts[$0]) })
      guard !found.isEmpty else {
        let unpaired = added.map { shape(of: $0, newFacts[$0]) }
        let removed = gone.map { shape(of: $0, oldFacts[$0]) }.filter { unpaired.allSatisfy($0.isDisjoint) }
        return partners.filter { part, _ in removed.allSatisfy(shape(of: part, newFacts[part]).isDisjoint) }
      }
      for (before, after) in found { partners[added[after]] = gone[before] }
      gone = gone.indices.filter { index in !found.contains { $0.old == index } }.map { gone[$0] }
      added.removeAll { partners[$0] != nil }
    }
  }

  private static func onlyBestFits(_ old: [Set<[String]>], _ new: [Set<[String]>]) -> [(old: Int, new: Int)] {
    let fits = old.map { before in
      new.map { after in
        let common = before.intersection(after).count
        return common == 0 ? 0 : Double(common) / Double(before.count + after.count - common)
      }
    }
    return fits.indices.compactMap { row in
      guard let best = fits[row].max(), best > 0.5, let column = fits[row].firstIndex(of: best),
        fits[row].count(where: { $0 >= best }) == 1, fits.count(where: { $0[column] >= best }) == 1
      else { return nil }
      return (row, column)
    }
  }
}

/// Replaces whole names in a text.
private struct Glossary: Equatable, Sendable {
  struct Entry: Equatable, Sendable {
    let name: String
    let replacement: String
  }

  /// Longest first, so that `order` is not found in the name `order-service`.
  private var entries: [Entry] = []

  init() {}

  /// A name with two replacements stays as it is.
  init(_ changes: [Entry], keeping fixed: [String]) {
    let kept = fixed.filter { name in changes.contains { name.contains($0.name) } }
    entries = (changes + kept.map { Entry(name: $0, replacement: $0) }).filter { !$0.name.isEmpty }
      .grouped(by: \.name).map { all in
        all.allSatisfy { $0 == all[0] } ? all[0] : Entry(name: all[0].name, replacement: all[0].name)
      }.sorted { $0.name.count > $1.name.count }
  }

  func translate(_ text: String) -> String {
    guard !entries.isEmpty else { return text }
    func isInWord(_ character: Character?) -> Bool {
      character.map { $0.isLetter || $0.isNumber || $0 == "_" } == true
    }
    var (result, rest) = ("", text[...])
    while !rest.isEmpty {
      let entry = entries.first { rest.starts(with: $0.name) && !isInWord(rest.dropFirst($0.name.count).first) }
      let length = entry?.name.count ?? max(1, rest.prefix(while: isInWord).count)
      result += entry?.replacement ?? String(rest.prefix(length))
      rest = rest.dropFirst(length)
    }
    return result
  }
}
