import Documents
public import LogBench

/// What the bench has, and what can be chosen of it: the protocols, and the settings and knobs of each.
public enum BenchGuide {
  // MARK: Protocols

  public static func protocols(style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    let width = widest(BenchKind.allCases.map(\.rawValue))
    for kind in BenchKind.allCases {
      text.add(kind.rawValue, padded: width + 2, .strong)
      text.line(kind.title)
    }
    text.line()
    text.line("headway log PROTOCOL --knobs lists what can be set and weakened", .muted)
    return text.bytes
  }

  public static func protocolsJSON() -> [UInt8] {
    JSONWriter.document { writer in
      writer.field("schema", "headway.protocols/1")
      writer.list("protocols", BenchKind.allCases) { writer, kind in
        writer.field("name", kind.rawValue)
        writer.field("title", kind.title)
      }
    }
  }

  // MARK: Knobs

  public static func knobs(of kind: BenchKind, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    text.add(kind.rawValue, .strong)
    text.line("  \(kind.title)")
    let width = widest((kind.settings + kind.knobs).map(\.name))
    write("--set", kind.settings, "sizes and modes of the log; the default comes first", width, to: &text)
    write("--weaken", kind.knobs, "protocol rules; any value but the first weakens the rule", width, to: &text)
    return text.bytes
  }

  private static func write(
    _ option: String, _ knobs: [BenchKnob], _ words: String, _ width: Int, to text: inout StyledText
  ) {
    guard !knobs.isEmpty else { return }
    text.line()
    text.add(option, .accent)
    text.line("  \(words)", .muted)
    for knob in knobs {
      text.add(knob.name, indent: 2, padded: width + 2)
      text.line(knob.meaning)
      text.line(knob.values.joined(separator: " | "), indent: width + 4, .muted)
    }
  }

  public static func knobsJSON(of kind: BenchKind) -> [UInt8] {
    JSONWriter.document { writer in
      writer.field("schema", "headway.knobs/1")
      writer.field("protocol", kind.rawValue)
      writer.field("title", kind.title)
      write("settings", kind.settings, to: &writer)
      write("knobs", kind.knobs, to: &writer)
      writer.list("bounds", Budget.allCases) { writer, budget in
        writer.field("name", budget.name)
        writer.field("default", Budgets.usual[budget])
        writer.field("most", budget.most)
        writer.field("meaning", budget.meaning)
      }
      writer.words("reductions", Reductions.names)
    }
  }

  private static func write(_ key: String, _ knobs: [BenchKnob], to writer: inout JSONWriter) {
    writer.list(key, knobs) { writer, knob in
      writer.field("name", knob.name)
      writer.words("values", knob.values)
      writer.field("meaning", knob.meaning)
    }
  }
}
