package import GraphDrawing
import LabEngine
package import Primitives
package import ProgressGraph
import Results
package import Screen
import Stepping
import Tracing

/// Texts that the drawing and the tree share.
extension GraphState {
  /// The unfinished records of a channel in one line, `■■■`; nil while it has none.
  package func gauge(of channel: ChannelID) -> String? {
    guard let contents = moment.contents(of: channel), contents.count > 0 else { return nil }
    return ChannelText(contents: contents, width: 12, glyphs: glyphs).rows(atMost: 1).first
  }

  /// The rows that live in a node, for its line of the tree.
  package func rowStates(at place: Edge.End, withCheckpoints: Bool = true) -> [StyledLine.Piece] {
    rows.filter { $0.owner.map(Edge.End.node) == place }.map { row in
      let mark = RowWords(row: row, glyphs: glyphs).mark
      let remark = withCheckpoints || row.checkpoint == nil ? row.remark : ""
      return .init("\(mark.glyph(glyphs)) \(row.name): \(row.current)\(remark)", mark.style)
    }
  }

  /// What the checkpoint of a job has of each of its rows.
  package func checkpoints(at place: Edge.End) -> [String] {
    let own = rows.filter { $0.owner.map(Edge.End.node) == place }
    return own.compactMap { row in
      row.checkpoint.map { (own.count > 1 ? "\(row.name): \(row.current), " : "") + "checkpoint: \($0)" }
    }
  }

  /// What sets a box apart from a plain service, the most important first.
  package func traits(of box: Diagram.Box) -> [String] {
    let isSelected = box.id == selection
    let guessed = moment[box.id].isGuessed ? "guessed" : nil
    switch box.id {
    case .channel(let channel):
      let kind = graph[channel].product ?? (isSelected ? graph[channel].kind.rawValue : nil)
      return [path.isEmpty ? kind : nil, guessed].compactMap { $0 }
    case .node(let id):
      let node = graph[id]
      return [
        guessed, node.work == .none ? nil : node.work.rawValue, node.acknowledgement == .before ? "acks first" : nil,
        node.engine ?? (node.kind == .service ? nil : node.kind.rawValue),
        isSelected && !box.deadLetters.isEmpty ? "has dlq" : nil,
        node.acceptsKeys ? "takes keys" : nil,
      ].compactMap { $0 }
    }
  }
}
