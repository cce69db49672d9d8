import GraphDrawing
import Primitives
import ProgressGraph
package import Screen
import Stepping

/// A fault of the network, on the link that it hit.
package struct LinkFault {
  /// A position in the links shown; nil if the fault's ends have no link between them.
  package let link: Int?
  let sign: String
  /// `✗ reply lost`.
  package let words: StyledLine.Piece
  /// `pay → shop`.
  let ends: String
  /// True for a partition that still lasts.
  let isCut: Bool
}

extension GraphState {
  /// The partitions that last, then the faults that have hit links so far.
  package var linkFaults: [LinkFault] {
    var faults: [LinkFault] = []
    func add(_ mark: FaultKeyword, from: Edge.End, to: Edge.End, _ words: String, sign: String, _ style: Style) {
      let (along, against) = (scene.link(from: from, to: to), scene.link(from: to, to: from))
      var text = words
      if mark != .partition, scene.isReply(from: from, to: to) { text = "\(sign) reply" + words.dropFirst(sign.count) }
      let names = [graph.name(of: from), graph.name(of: to)]
      let ends = mark == .partition ? names.sorted().joined(separator: ", ") : names.joined(separator: " -> ")
      guard !faults.contains(where: { $0.ends == ends && $0.sign == sign }) else { return }
      faults.append(
        LinkFault(
          link: along ?? against, sign: sign, words: .init(text, style), ends: ends,
          isCut: mark == .partition && style.role == .bad))
    }
    for cut in moment.cuts where cut.from != cut.to {
      let sign: String = glyphs.pick("╳", "X")
      add(.partition, from: cut.from, to: cut.to, "\(sign) cut", sign: sign, Style(.bad, bold: true))
    }
    for mark in moment.faults {
      guard case .link(let from, let to) = mark.site else { continue }
      add(mark.kind, from: from, to: to, mark.words(glyphs), sign: mark.sign(glyphs), mark.style)
    }
    return faults
  }
}
