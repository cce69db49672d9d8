import LabTesting
import LogContract

/// One rule of a protocol: a block of a `.rules` file, in the syntax of a transcript and the words of `LogStage`.
///
/// ```
/// # The rule, in a sentence.
/// # Broken by: check_epoch=off
/// group; the commands that lead to the situation
/// the commands that the rule is about
/// ----
/// what the last line must print
/// ```
///
/// The outcome is a requirement, so `HEADWAY_ACCEPT=1` never rewrites it. Each setting after `Broken by:` must lead to
/// the same situation and to another outcome, which proves that the test can fail.
package struct LogRule: CustomStringConvertible, Sendable {
  private static let marker = "# Broken by: "

  package let description: String
  private let block: Transcript.Block
  private let breakers: [String]

  package static func all(in folder: String) -> [LogRule] {
    TextFile.names(in: folder, ending: ".rules").flatMap { file in
      Transcript(parsing: TextFile.read(folder + file) ?? "").blocks.filter { !$0.commands.isEmpty }.map { block in
        let breakers = block.comments.filter { $0.hasPrefix(marker) }.map { String($0.dropFirst(marker.count)) }
        let sentence = block.comments.filter { !$0.hasPrefix(marker) }.map { $0.dropFirst() }.joined()
        return LogRule(description: "\(file):\(sentence)", block: block, breakers: breakers)
      }
    }
  }

  /// The knobs that break none of these rules.
  package static func knobs<Log: StagedLog>(of _: Log.Type, missingFrom rules: [LogRule]) -> [String] {
    let breakers = rules.flatMap(\.breakers)
    return Log.Configuration.knobs.map(\.name).filter { name in !breakers.contains { $0.hasPrefix("\(name)=") } }
  }

  /// Nil where the log follows the rule, and no longer does under each setting that should break it.
  package func failure<Log: StagedLog>(in _: Log.Type) -> String? {
    for overrides in [[]] + breakers.map({ [$0] }) {
      let stage = LogStage<Log>(overrides: overrides)
      let printed = block.commands.map(stage.run)
      if let place = printed.firstIndex(where: { $0.contains { $0.hasPrefix("?") } }) {
        return (overrides + [block.commands[place], "----"] + printed[place]).joined(separator: "\n")
      }
      let outcome = printed.last ?? []
      if let breaker = overrides.first {
        if outcome == block.expected { return "the outcome is the same with \(breaker)" }
      } else if outcome != block.expected {
        return (["---- required"] + block.expected + ["---- happened"] + outcome).joined(separator: "\n")
      }
    }
    return nil
  }
}
