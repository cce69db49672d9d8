import LabGraph
import Results
import Screen

extension AppState {
  /// The marks of the map and of the lists. Each view explains its own in its last row.
  var markLegend: [Menu.Item] {
    let meanings: [StepMark: String] = [.saved: "stored", .failed: "failed or lost"]
    let steps = StepMark.allCases.map { ($0.glyph(glyphs), meanings[$0] ?? $0.rawValue, $0.style) }
    let messages = [GraphTokens.Kind.request, .reply, .duplicate].map {
      (String($0.glyph(glyphs)), $0.rawValue, $0.style)
    }
    let others: [(String, String, Style)] = [
      (glyphs.pick("p0 ■", "p0 #"), "in partition 0", Style(.accent)),
      (glyphs.pick("×2", "x2"), "done twice", Style(.bad)), ("!", "warning", Style(.warning)),
      ("?", "open question", Style(.warning)), ("1,3", "story lines", Style(.accent)), ("f", "fault", Style(.bad)),
      ("h", "fault healed", Style(.good)), (glyphs.pick("▲", "^"), "now", Style(.accent)),
      (glyphs.pick("→ ─", "> -"), "call", Style(.rpc)), (glyphs.pick("» ═", ">> ="), "queue", Style(.queue)),
      (glyphs.pick("» ┄", ">> ~"), "topic", Style(.topic)),
    ]
    return (steps + messages + others).map { mark, meaning, style in
      .heading(TextWidth.padded(mark, to: 5, glyphs: glyphs) + meaning, style)
    }
  }
}
