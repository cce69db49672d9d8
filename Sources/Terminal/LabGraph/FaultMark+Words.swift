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
    case .crash: length == nil ? "\(sign(glyphs)) \(who)crashed at \((time - .start).rounded)" : "\(who)restarted"
    case .pause: lasting("paused")
    case .down: lasting("down")
    case .slow: lasting("slow")
    case .partition: lasting("cut")
    case .skew: lasting("skewed")
    case .poison: "\(sign(glyphs)) poisoned"
    case .deploy: "\(sign(glyphs)) new code"
    case .drop: "\(sign(glyphs)) lost"
    case .duplicate: "\(sign(glyphs)) duplicated"
    case .delay, .reorder, .hold: "\(sign(glyphs)) delayed"
    case .redrive: "\(sign(glyphs)) redriven"
    }
  }

  /// One cell, for a line or a dot.
  func sign(_ glyphs: GlyphSet) -> String {
    switch kind {
    case .crash where length != nil: "!"
    case .crash, .drop: glyphs.pick("✗", "x")
    case .pause: PlaceStatus.Health.paused.glyph(glyphs)
    case .down: PlaceStatus.Health.down.glyph(glyphs)
    case .slow, .delay, .reorder, .hold: glyphs.pick("≈", "%")
    case .partition: glyphs.pick("╳", "X")
    case .duplicate: glyphs.pick("◆", "&")
    case .skew, .poison, .deploy, .redrive: "!"
    }
  }

  /// The health of a place while the fault lasts; nil for a fault that leaves it up.
  var health: PlaceStatus.Health? {
    switch kind {
    case .crash: .crashed
    case .pause: .paused
    case .down: .down
    case .slow: .slow
    case .skew, .poison, .deploy, .partition, .drop, .duplicate, .delay, .reorder, .hold, .redrive: nil
    }
  }

  var style: Style { Style(length == nil ? .bad : .warning, bold: true) }
}
