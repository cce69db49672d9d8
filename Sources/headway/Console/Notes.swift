import LabEngine
import Results

/// What a person should know beside the result, one line each on stderr.
struct Notes {
  let isSilent: Bool

  /// Finds the designs that a command is about, and tells of what looks like one in a folder and is not taken.
  func designs(_ arguments: [String]) -> [GraphPaths.Resolved] {
    var leftOut: [String] = []
    let designs = GraphPaths.resolve(arguments, leftOut: { leftOut.append($0) })
    guard !isSilent, !leftOut.isEmpty else { return designs }
    let names = leftOut.sorted().prefix(3).map { "'\(Self.oneLine(GraphPaths.shown($0)))'" }.joined(separator: ", ")
    let more = leftOut.count > 3 ? " and \(leftOut.count - 3) more" : ""
    Console.message(
      "note: skipped \(names)\(more); a folder scan reads *.yaml files and follows no links to folders")
    return designs
  }

  func tell(_ graph: GraphReport) {
    guard !isSilent else { return }
    let file = Self.oneLine(graph.file)
    if let engine = graph.replay?.engine {
      Console.message("note: \(file): saved by version \(Self.oneLine(engine)); this is \(RunFile.engineVersion)")
    }
  }

  /// A note is one line, and a name within it may hold anything: what would move the cursor or turn the text round is
  /// spelled out.
  static func oneLine(_ text: String) -> String {
    text.unicodeScalars.prefix(2_000).map { scalar in
      unseen.contains(scalar.properties.generalCategory) ? scalar.escaped(asASCII: true) : String(Character(scalar))
    }.joined()
  }

  private static let unseen: [Unicode.GeneralCategory] = [.control, .format, .lineSeparator, .paragraphSeparator]
}
