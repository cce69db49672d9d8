import Documents
package import Results
import Text

extension StyledText {
  /// One line, where anything is weakened: what follows is not what the protocol does.
  package mutating func warn(ofWeakened logs: [WeakenedLog]) {
    guard !logs.isEmpty else { return }
    line("WEAKENED: " + logs.map(\.clippedWords).joined(separator: ", "), .bad)
  }
}

extension WeakenedLog {
  /// The same words where the file's name for the log is too long for a line. Knobs are always told whole.
  var clippedWords: String { WeakenedLog(log: clipped(log), runs: runs, knobs: knobs).words }
}

extension JSONWriter {
  /// Always there, so that an empty list says that nothing is weakened.
  mutating func weakened(_ logs: [WeakenedLog]) {
    list("weakened", logs) { writer, weakened in
      writer.field("log", weakened.log)
      writer.field("protocol", weakened.runs)
      writer.words("knobs", weakened.knobs)
    }
  }
}
