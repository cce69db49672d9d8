import LabEngine
import Reporting
package import Screen

extension Pressure {
  /// The load figures shown in a box: `20/20 busy`, `4108 queued`, `12 refused`.
  package var lines: [String] {
    let load = [waiting > 0 ? "\(waiting) queued" : nil, places.map { "\(busy)/\($0) busy" }].compactMap(
      \.self)
    guard refused > 0 else { return load }
    return isRefusing ? ["\(thousands(refused)) refused"] + load : load + ["\(thousands(refused)) refused"]
  }

  /// The highlight for an overloaded node's box and incoming edges; nil while the node keeps up with its load.
  package var style: Style? { isRefusing ? Style(.bad, bold: true) : isCrowded ? Style(.warning, bold: true) : nil }

  /// A symbol for the overload, so that colour is not the only signal.
  package func mark(_ glyphs: GlyphSet) -> Unicode.Scalar? {
    isRefusing ? "!" : isCrowded ? (glyphs == .ascii ? "#" : "█") : nil
  }
}
