import LabEngine
import Reporting
package import Screen

extension Pressure {
  /// For a box: `20/20 busy`, `4108 wait`, `12 refused`.
  package var lines: [String] {
    let load = [waiting > 0 ? "\(waiting) wait" : nil, places.map { "\(busy)/\($0) busy" }].compactMap(
      \.self)
    guard refused > 0 else { return load }
    return isRefusing ? ["\(thousands(refused)) refused"] + load : load + ["\(thousands(refused)) refused"]
  }

  /// Of the box, and of the edges that lead there. Nil while it keeps up.
  package var style: Style? { isRefusing ? Style(.bad, bold: true) : isCrowded ? Style(.warning, bold: true) : nil }

  /// Colour alone must not tell.
  package func mark(_ glyphs: GlyphSet) -> Unicode.Scalar? {
    isRefusing ? "!" : isCrowded ? (glyphs == .ascii ? "#" : "█") : nil
  }
}
