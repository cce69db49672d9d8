import LogBench
import Reporting
import Text

/// What the words of the command line ask of the bench, and what is wrong with them: pointed at, with what is there
/// instead.
enum LogRequest {
  static func kind(named name: String) throws(CommandFailure) -> BenchKind {
    if let kind = BenchKind(rawValue: name.lowercased()) { return kind }
    let known = BenchKind.allCases.map(\.rawValue)
    throw wrong("there is no protocol `\(name)`\(instead(of: name, among: known))")
  }

  /// Of two that set the same, the later one counts.
  static func choices(_ words: [String], of option: String) throws(CommandFailure) -> [BenchOrder.Choice] {
    var choices: [BenchOrder.Choice] = []
    for word in words {
      guard let choice = BenchOrder.Choice(word) else {
        throw wrong("`\(option) \(word)`: expected a name, `=` and a value")
      }
      choices.removeAll { $0.name == choice.name }
      choices.append(choice)
    }
    return choices
  }

  static func reductions(without names: [String]) throws(CommandFailure) -> Reductions {
    var reductions = Reductions()
    for name in names where !reductions.turnOff(name.lowercased()) {
      throw wrong("`--without \(name)`: there is no such reduction\(instead(of: name, among: Reductions.effective))")
    }
    return reductions
  }

  /// What the bench refuses, as an error that points at the option.
  static func failure(_ complaint: BenchComplaint, _ order: BenchOrder) -> CommandFailure {
    switch complaint {
    case .unknownSetting(let name, let known):
      let isKnob = order.kind.knobs.contains { $0.name == name }
      let hint = isKnob ? "; use `--weaken` to disable a rule" : instead(of: name, among: known)
      return wrong("`\(option(name, order))`: \(order.kind.rawValue) has no setting `\(name)`\(hint)")
    case .unknownKnob(let name, let known):
      let isSetting = order.kind.settings.contains { $0.name == name }
      let hint = isSetting ? "; use `--set` for a setting" : instead(of: name, among: known)
      return wrong("`\(option(name, order))`: \(order.kind.rawValue) has no knob `\(name)`\(hint)")
    case .badValue(let name, let value, let takes):
      let words = takes.filter { $0.first?.isNumber != true }
      let nearest = nearestWord(to: value, among: words).map { "; did you mean `\($0)`?" } ?? ""
      return wrong("`\(option(name, order))`: `\(name)` takes \(self.words(for: takes))\(nearest)")
    case .script(let name, let line, let message): return .cannot("\(name):\(line): \(message)")
    case .foreignCheckpoint: return .cannot("`--checkpoint`: the file is from another search, or is damaged")
    case .impossible(let rule):
      let named = (order.settings + order.weakened).map(\.name).filter { names(in: rule).contains($0) }
      let place = named.map { "`\(option($0, order))`" }.joined(separator: " ")
      return .cannot("\(place.isEmpty ? order.kind.rawValue : place): \(rule) does not hold")
    }
  }

  /// Reads a schedule that somebody wrote.
  static func script(_ path: String) throws(CommandFailure) -> BenchScript {
    if let story = LogOpening.builtInStory(path) { return story }
    let bytes: [UInt8]
    do {
      bytes = try InputFile.read(path, limit: longestScript)
    } catch {
      throw .cannot("cannot read '\(path)': \(error.message)")
    }
    guard bytes.count <= longestScript else {
      throw .cannot("'\(path)' is too large for a script: it has more than \(longestScript) bytes")
    }
    return BenchScript(String(decoding: bytes, as: UTF8.self), name: GraphPaths.shown(path))
  }

  /// Bytes. A line is one step.
  private static let longestScript = 1 << 20

  /// Does a saved run again. A file that asks for what the protocol does not have is refused by its name.
  static func replay(_ run: BenchRunFile, from path: String) throws(CommandFailure) -> BenchReplay {
    do {
      return try run.order.replay(run.choices, words: run.words)
    } catch {
      let failure = failure(error.complaint, run.order)
      throw .cannot("\(GraphPaths.shown(path)): \(failure.message ?? "it cannot be replayed")")
    }
  }

  // MARK: Words

  private static func wrong(_ message: String) -> CommandFailure { CommandFailure(message: message, status: 64) }

  /// The option as it was given.
  private static func option(_ name: String, _ order: BenchOrder) -> String {
    if let choice = order.settings.first(where: { $0.name == name }) { return "--set \(name)=\(choice.value)" }
    let value = order.weakened.first { $0.name == name }?.value ?? ""
    return "--weaken \(name)=\(value)"
  }

  private static func instead(of word: String, among known: [String]) -> String {
    if let nearest = nearestWord(to: word, among: known) { return "; did you mean `\(nearest)`?" }
    return known.isEmpty ? "" : "; there are " + enumerated(known)
  }

  /// `1...9` is a range; a number beside it is only the default.
  private static func words(for values: [String]) -> String {
    let ranges = values.filter { $0.contains("...") }
    let kept = values.filter { ranges.isEmpty || $0.first?.isNumber != true || ranges.contains($0) }
    return enumerated(
      kept.map { value in
        let ends = value.split(separator: ".")
        guard value.contains("..."), ends.count == 2 else { return "`\(value)`" }
        return "a \(Int(ends[0]) == nil ? "duration" : "number") from \(ends[0]) to \(ends[1])"
      }, "or")
  }

  private static func names(in rule: String) -> [String] {
    rule.split { !($0.isLetter || $0.isNumber || $0 == "_") }.map(String.init)
  }
}
