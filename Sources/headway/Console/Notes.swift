import LabEngine
import Primitives
import Results
import Tracing

/// What a person should know beside the result, one line each on stderr.
struct Notes {
  let isSilent: Bool

  /// Finds the designs that a command is about, and tells of what looks like one in a folder and is not taken.
  func search(_ arguments: [String], jobs: Int? = nil) -> DesignSearch {
    let search = DesignSearch(arguments, jobs: jobs)
    let named = Set(arguments.map(GraphPaths.place))
    func tell(of all: [String], _ reason: String) {
      let paths = all.filter { !named.contains(GraphPaths.place(of: $0)) }.withoutRepeats.sorted()
      guard !isSilent, !paths.isEmpty else { return }
      let names = paths.prefix(3).map { "'\(Self.oneLine(GraphPaths.shown($0)))'" }.joined(separator: ", ")
      Console.message("note: skipped \(names)\(paths.count > 3 ? " and \(paths.count - 3) more" : ""); \(reason)")
    }
    tell(of: search.scan.leftOut, "a folder scan reads no plans, no links to folders, and designs only from *.yaml")
    tell(of: search.scan.ignored, "a design that git ignores, or in `vendor`, is read only if you name it")
    for (path, template) in isSilent ? [] : search.overlaysWithoutFrom {
      let name = GraphPaths.name(of: template)
      let problem = "'\(GraphPaths.shown(path))' has no `from`, so it is a design of its own and not an overlay"
      Console.message(Self.oneLine("warning: \(problem); to apply it to \(name), add `from: \(name)`"))
    }
    return search
  }

  /// As `search`, for a command whose report has no place for the infrastructure that cannot be read.
  func designs(_ arguments: [String]) -> [GraphPaths.Resolved] {
    let search = search(arguments)
    for input in search.skipped where !isSilent {
      Console.message(Self.oneLine("note: skipped '\(input.path)': \(input.reason)"))
    }
    guard search.designs.isEmpty else { return search.designs }
    return arguments.map { .failure(path: $0, message: "none of the infrastructure below it can be read") }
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
