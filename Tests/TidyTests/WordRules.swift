/// Words that do not belong in the project's text.
extension TidyRule {
  /// Put together here so that the rules do not find themselves.
  private static let unfinished = ["TO" + "DO", "FIX" + "ME", "XX" + "X"]

  static let words: [TidyRule] = [
    pattern(
      "no-printer-in-the-engine", #"\bimport Reporting\b|\bTracePrinter\b|\bevent\.(sentence|text)\b"#,
      why: "the engine works on trace events; words are made where they are printed",
      applies: { $0.path.hasPrefix("Sources/Engine/") || $0.path.hasPrefix("Sources/Kernel/Primitives/") },
      bad: ["import Reporting", "let key = event.sentence"], good: ["let key = event.verb"]),
    pattern(
      "no-logic-on-printed-events",
      #"(\.sentence|\b(event|outcome|(events|trace)\[[^\]]*\])\??\.text)\b"#
        + #"( [=!]= |\.(has(Pre|Suf)fix|contains|split|replacing|prefix|drop\w*|firstIndex)\b)"#,
      why: "the words of an event may change; its verb, lane and subject say what it is",
      applies: { $0.path.hasPrefix("Sources/") },
      bad: ["if event.text == other {}", "trace[last].text.hasPrefix(word)", "$0.sentence.split(separator: slash)"],
      good: ["text.line(event.sentence)", "if event.verb == .crashed {}"]),
    TidyRule(
      name: "no-unfinished-work", why: "what is left to do is an issue with a number",
      applies: { _ in true },
      faults: { file in
        try matchingLines(of: #"\b("# + unfinished.joined(separator: "|") + #")\b(?!.*#\d)"#, in: file.lines)
      },
      bad: unfinished.map { "// \($0): later" }, good: ["// \(unfinished[0]) #12: later", "// mastodon"]),
    TidyRule(
      name: "no-paths-beside-the-project", why: "a reader of the project alone has nothing there",
      applies: { _ in true },
      faults: { file in try matchingLines(of: #"(\.\./|^|[\s"'`(]/(\w+/)*)shared/\w"#, in: file.lines) },
      bad: ["see ." + "./shared/notes.md", "`/srv/shared" + "/notes`"],
      good: ["state that is shared/unshared".replacing("/", with: " or "), "unshared/notes"]),
  ]
}
