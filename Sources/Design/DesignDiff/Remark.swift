import DesignRules
import GraphFile
import Primitives

/// What there is to say about something that differs, before it is told where: how bad it is, what, and why.
struct Remark {
  var weight: DesignChange.Weight
  var change: String
  var reason: String
  var basis: String?

  static func breaking(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .breaking, change: change, reason: reason, basis: basis)
  }
  static func risky(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .risky, change: change, reason: reason, basis: basis)
  }
  static func safe(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .safe, change: change, reason: reason, basis: basis)
  }
  /// A remark on something new, which cannot break anything.
  static func unused(_ change: String) -> Remark { .safe(change, because: "nothing depends on it yet") }

  /// Of a value that can be compared; nil where it is what it was.
  static func shift<Value: Comparable>(from old: Value, to new: Value, up: Remark, down: Remark) -> Remark? {
    old == new ? nil : old < new ? up : down
  }
  /// Of something that is there or not.
  static func flip(from old: Bool, to new: Bool, on: Remark, off: Remark) -> Remark? {
    old == new ? nil : new ? on : off
  }
  /// Of a product or an engine. To name one, or to stop naming it, moves nothing.
  static func system(from old: String?, to new: String?, moving state: String) -> Remark? {
    guard old != new else { return nil }
    if let old, let new { return .breaking("runs on \(new) instead of \(old)", because: "\(state) have to be moved") }
    return .safe("has the defaults of \(new ?? "no real system") now", because: "each setting that differs is listed")
  }
}

/// The remarks on the settings of one part, in order, each under its key in the file. A key may occur several times.
///
/// A nil key stands for the part itself, and a nil remark for a setting that has not changed, or whose change another
/// remark reports.
struct Settings: ExpressibleByDictionaryLiteral {
  private var entries: [(key: String?, remark: Remark?)]

  init(dictionaryLiteral entries: (String?, Remark?)...) { self.entries = entries }
  init(_ remarks: [Remark], at key: String) { entries = remarks.map { (key, $0) } }

  static func + (left: Settings, right: Settings) -> Settings {
    var sum = left
    sum.entries += right.entries
    return sum
  }

  /// Adds a remark for each changed key that has no entry, so that a new key is reported before anybody rates it.
  ///
  /// - Parameter place: where in the node the settings are, such as " at `pay`".
  func completed(from old: [Setting], to new: [Setting], at place: String = "") -> Settings {
    guard old != new else { return self }
    var all = self
    for key in (new + old).map(\.key).withoutRepeats where !entries.contains(where: { $0.key == key }) {
      let (was, now) = (old.first { $0.key == key }?.value, new.first { $0.key == key }?.value)
      guard was != now else { continue }
      let change =
        now.map { "has `\(key): \($0)`\(place) " + (was.map { "instead of `\($0)`" } ?? "now") }
        ?? "no longer has `\(key)`\(place)"
      all.entries.append((key, .risky(change, because: "it may behave differently; check both versions")))
    }
    return all
  }

  func changes(of subject: String, at place: (_ key: String?) -> Place) -> [DesignChange] {
    entries.compactMap { key, remark in remark.map { DesignChange(subject, $0, at: place(key)) } }
  }
}
