extension DiagnosticCode {
  /// A file with this mistake, if an article cannot hold one because it is too large or not printable.
  package var generatedExample: String? { Self.generators[self]?() }

  private static let generators: [DiagnosticCode: @Sendable () -> String] = [
    .controlCharacter: { "name: shop\u{7}\nnodes: {web: {kind: client, do: []}}" },
    // In blocks, because every `explain` builds this, and appending each byte takes most of its time.
    .tooLarge: { String(repeating: String(repeating: "#", count: 1_024), count: TextGuard.maximumBytes / 1_024) + "#" },
    .tooMany: { "nodes:\n" + (0...GraphAssembly.most).map { "  n\($0): {do: []}\n" }.joined() },
    .furtherMistakes: { "nodes: {shop: {do: [" + String(repeating: "{}, ", count: Findings.most + 1) + "]}}" },
  ]
}
