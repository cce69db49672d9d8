import Documents
import Primitives

/// The settings of a channel, consumer, node or call: the file's values, then the broker's or engine's defaults.
struct Settings {
  /// The settings that the graph file states explicitly. Only these have a source location for a diagnostic.
  var written = Item.noKeys
  @Boxed var system: RealSystem? = nil
  var defaults = Item.noKeys

  subscript(key: String) -> Item? { written[key] ?? defaults[key] }

  var traits: RealSystem.Traits { system?.traits ?? RealSystem.Traits() }

  /// These settings with `item` overriding them, as a consumer overrides its channel, or a call its node.
  func overridden(by item: Item) -> Settings {
    Settings(written: item.over(written), system: system, defaults: defaults)
  }

  func without(_ keys: [String]) -> Settings {
    func rest(of item: Item) -> Item {
      Item(content: .map((item.pairs ?? []).filter { !keys.contains($0.name) }), place: item.place)
    }
    return Settings(written: rest(of: written), system: system, defaults: rest(of: defaults))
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
