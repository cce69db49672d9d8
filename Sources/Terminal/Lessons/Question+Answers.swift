import Reporting
import SessionText
import Stepping

/// Matches what a learner types with the answers of a question.
extension LessonStep.Question {
  func accepts(_ text: String, in practice: Practice) -> Bool {
    switch answer {
    case .words(let right):
      let given = Self.plain(text)
      // People answer in phrases: `it is the dotted one.`
      let gist = Self.plain(text.replacing(/\.+(\s|$)/, with: " ")).filter { !["it", "is", "s", "that"].contains($0) }
      let bare = gist.filter { $0 != "one" || gist.contains("no") || gist.contains("not") }
      // The line of a topic is one or the other, depending on the font.
      let readings = [given, gist, bare, bare.map { $0 == "dotted" ? "dashed" : $0 }.sorted()]
      return right.contains { readings.contains(Self.plain($0)) }
    case .value(let expression, let tolerance):
      let value = practice.value(of: expression)
      let typed = text.filter { !$0.isWhitespace }
      // `1,250` has two readings, and the learner meant the right one.
      let readings = [typed.replacing(",", with: "."), typed.replacing(/,(?=[0-9]{3})/, with: "")]
        .filter { !$0.contains(",") }.compactMap { Value.text($0).number }
      guard let wanted = value.number, !readings.isEmpty else { return value.reads(text, by: Self.plain) }
      // A hair wider: neither side is written with all of its digits.
      return readings.contains { abs(wanted - $0) <= tolerance + 1e-9 }
    }
  }

  /// The position in `choices` of the answer that a text means: by its words, or by its number where that is not
  /// ambiguous.
  func choice(meantBy text: String) -> Int? {
    if let position = choices.firstIndex(where: { Self.plain($0.text) == Self.plain(text) }) { return position }
    guard let number = Int(text), number > 0, number <= choices.count else { return nil }
    return choices.contains { $0.text.contains(where: \.isNumber) } ? nil : number - 1
  }

  /// The answer that the solution shows.
  public func told(in practice: Practice) -> String {
    switch answer {
    case .words(let right): right.first ?? ""
    case .value(let expression, _):
      switch practice.value(of: expression) {
      case .number(let number): number == number.rounded() && abs(number) < 1e9 ? String(Int(number)) : String(number)
      case .text(let text): text
      case .fact(let fact): fact.value
      case .nothing: "nothing"
      }
    }
  }

  /// Without capitals, articles, quotation marks, and the order of words: `web and rpc` is `rpc, web`.
  private static func plain(_ text: String) -> [String] {
    text.lowercased().split { !($0.isLetter || $0.isNumber || "-_./%".contains($0)) }.map(String.init)
      .filter { !["a", "an", "the", "and", "by", "from"].contains($0) }.sorted()
  }
}
