import Documents
import GraphFile

/// Tells the user which deployment was read, and how to name another.
extension Deployment {
  /// The overlay line that sets these values.
  static func line(for values: [Change]) -> String {
    "`parameters: {\(values.map { "\(FlowText.scalar($0)): \(FlowText.scalar($1))" }.joined(separator: ", "))}`"
  }

  /// Adds one note for each parameter that switches off a part of the design.
  func noteLeftOut(in files: TemplateFiles) {
    for input in leftOut.keys.sorted().compactMap({ self[$0] }) {
      let parts = leftOut[input.name] ?? []
      let names = parts.prefix(6).map(\.part).joined(separator: ", ")
      let wanted = parts.first { $0.changes.contains { Self.isProduction($0.value) } } ?? parts.first
      let own = Self.line(for: [(input.name, isSecret(input) ? Self.other : value(of: input.name))])
      files.openParameters.insert(input.name)
      files.unread(
        "\(words(for: input)), which leaves out \(names)" + (parts.count > 6 ? " and \(parts.count - 6) more" : ""),
        at: input.key,
        hint: "add the deployed value to headway.yaml: \(own) confirms this one, and "
          + "\(Self.line(for: wanted?.changes ?? [])) reads \(parts.count == 1 ? "what is left out" : "more")")
    }
  }

  /// What a resource rests on if it reads this input: an assumed value, or a default stage that is not production.
  func premise(_ name: String) -> Resource.Premise? {
    guard let input = self[name] else { return nil }
    guard let usual = input.usual else {
      return Resource.Premise(input: input, words: words(for: input), line: Self.line(for: [(name, value(of: name))]))
    }
    guard !Self.isProduction(usual), leftOut[name] == nil, let stage = input.candidates.first(where: Self.isProduction)
    else { return nil }
    return Resource.Premise(
      input: input, words: "\(words(for: input)), so the settings for `\(shortened(stage))` are not checked",
      line: Self.line(for: [(name, stage)]))
  }

  private func isSecret(_ input: Input) -> Bool { noEcho.contains(input.name) && input.usual?.isEmpty == false }

  private func words(for input: Input) -> String {
    let (name, value) = (shortened(input.name), value(of: input.name))
    if isSecret(input) { return "`\(name)` has its default value" }
    let text = value.isEmpty ? "empty" : "`\(shortened(value))`"
    if input.usual != nil { return "`\(name)` is \(text) by default" }
    return "`\(name)` has no value and is assumed to be "
      + (value == Self.other ? "none of those that the template names" : text)
  }
}
