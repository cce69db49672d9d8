import CodePlaces

/// A file's text and a citation of it, written as in a design: `PATH#SYMBOL: TEXT`.
struct Sample {
  let citation: String
  let text: String

  init(_ citation: String, _ text: String) {
    self.citation = citation
    self.text = text
  }

  var lookup: CodeLookup {
    let halves = citation.split(separator: ": ", maxSplits: 1).map(String.init)
    let place = halves[0].split(separator: "#", maxSplits: 1).map(String.init)
    return CodeFile(path: place[0], bytes: Array(text.utf8))
      .locate(symbol: place.dropFirst().first, text: halves.dropFirst().first)
  }

  var place: CodePlace? {
    if case .found(let place) = lookup { place } else { nil }
  }

  /// Such as `1-3 7-7`, or `gone`.
  var lines: String { place?.lines.map { "\($0.lowerBound)-\($0.upperBound)" }.joined(separator: " ") ?? "gone" }
}
