import GraphDrawing
import Primitives
import ProgressGraph
import Screen
import Stepping

/// How the map words a fault, also after it has ended.
extension FaultMark {
  /// `✗ crashed at 412ms`, `was down 10m`.
  func words(_ glyphs: GlyphSet) -> String {
    let who = part.map { (Int($0) == nil ? "" : "#") + $0 + " " } ?? ""
    func lasting(_ state: String) -> String {
      length.map { "\(who)was \(state) \($0.rounded)" } ?? "\(sign(glyphs)) \(who)\(state)"
    }
    return switch kind {
    case .crashed: length == nil ? "\(sign(glyphs)) \(who)crashed at \((time - .start).rounded)" : "\(who)restarted"
    case .paused: lasting("paused")
    case .down: lasting("down")
    case .slow: lasting("slow")
    case .cut: lasting("cut")
    case .skewed: lasting("skewed")
    case .poisoned: "\(sign(glyphs)) poisoned"
    case .changed: "\(sign(glyphs)) new code"
    case .lost: "\(sign(glyphs)) lost"
    case .duplicated: "\(sign(glyphs)) duplicated"
    case .delayed: "\(sign(glyphs)) delayed"
    }
  }

  /// One cell, for a line or a dot.
  func sign(_ glyphs: GlyphSet) -> String {
    switch kind {
    case .crashed where length != nil: "!"
    case .crashed, .lost: glyphs.pick("✗", "x")
    case .paused: PlaceStatus.Health.paused.glyph(glyphs)
    case .down: PlaceStatus.Health.down.glyph(glyphs)
    case .slow, .delayed: glyphs.pick("≈", "%")
    case .cut: glyphs.pick("╳", "X")
    case .duplicated: glyphs.pick("◆", "&")
    case .skewed, .poisoned, .changed: "!"
    }
  }

  /// The health of a place while the fault lasts; nil for a fault that leaves it up.
  var health: PlaceStatus.Health? {
    switch kind {
    case .crashed: .crashed
    case .paused: .paused
    case .down: .down
    case .slow: .slow
    case .skewed, .poisoned, .changed, .cut, .lost, .duplicated, .delayed: nil
    }
  }

  var style: Style { Style(length == nil ? .bad : .warning, bold: true) }
}
