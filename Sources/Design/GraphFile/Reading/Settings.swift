import Documents
import Primitives

/// The keys of a channel, a reader, a node or a call: those in the file, over the defaults of a product or engine.
struct Settings {
  /// The keys that the file sets. Only these have a source location for a diagnostic.
  var written = Item.noKeys
  var system: RealSystem?
  var defaults = Item.noKeys

  subscript(key: String) -> Item? { written[key] ?? defaults[key] }

  var traits: RealSystem.Traits { system?.traits ?? RealSystem.Traits() }

  /// The settings of a part that inherits from this one: a reader from its channel, a call from its node.
  func overridden(by item: Item) -> Settings {
    Settings(written: item.over(written), system: system, defaults: defaults)
  }

  /// The cap on a backoff. A product's default cap is raised so that it never shortens a wait set in the file.
  func maxBackoff(allowing wait: SimDuration) -> SimDuration? {
    written["max_backoff"]?.limit ?? defaults["max_backoff"]?.limit.map { max($0, wait) }
  }
}

extension Settings {
  init(_ written: Item, of system: RealSystem?) {
    self.init(written: written, system: system, defaults: system?.defaults.item ?? .noKeys)
  }
}
