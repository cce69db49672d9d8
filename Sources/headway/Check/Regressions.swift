import Checking
import Documents
import LabEngine
import Reporting
import Tracing

/// The saved runs beside a graph: `headway-regressions/*.json` in its folder, as far as they were made of a file of its
/// name. They are read and never touched.
enum Regressions {
  static let folder = "headway-regressions"

  /// What cannot be read may be anybody's: each graph beside it tells of it. Only a folder that does not exist has
  /// nothing to say.
  static func runs(beside graph: GraphPaths.Resolved, listing: GraphPaths.Listing = GraphPaths.entries) -> [SavedRun] {
    if case .failure = graph { return [] }
    let (path, name) = (graph.path, GraphPaths.name(of: graph.path))
    let saved: [String]
    do throws(InputFile.Failure) {
      saved = try files(beside: path, listing: listing)
    } catch {
      let folder = GraphPaths.folder(of: path) + folder
      return [SavedRun(path: GraphPaths.shown(folder), content: .unreadable(error.message))]
    }
    return saved.compactMap { path in
      let content = read(path)
      if case .run(let run) = content, GraphPaths.name(of: run.file) != name { return nil }
      return SavedRun(path: GraphPaths.shown(path), content: content)
    }
  }

  /// The paths of all saved runs beside a graph file, whatever they hold.
  static func files(
    beside path: String, listing: GraphPaths.Listing = GraphPaths.entries
  ) throws(InputFile.Failure) -> [String] {
    let folder = GraphPaths.folder(of: path) + folder
    if GraphPaths.isMissing(folder) { return [] }
    return try listing(folder).filter { !$0.hasPrefix(".") && $0.hasSuffix(".json") }.map { "\(folder)/\($0)" }
  }

  /// Saves a run where the next check finds it; never over another one.
  ///
  /// - Returns: its path as it is to be printed.
  static func save(_ run: RunFile, beside graph: String, as name: String) throws(OutputFile.Failure) -> String {
    let folder = GraphPaths.folder(of: graph) + folder
    try OutputFile.makeFolder(folder)
    let path = SavedRuns.firstPath(for: name, in: folder) { !GraphPaths.exists($0) }
    try OutputFile(path).write(RunFileJSON.bytes(of: run))
    return GraphPaths.shown(path)
  }

  private static func read(_ path: String) -> SavedRun.Content {
    do {
      return .run(try RunFileJSON.read(try InputFile.read(path, limit: RunFileJSON.sizeLimit)))
    } catch let failure as InputFile.Failure {
      return .unreadable(failure.message)
    } catch let malformed as JSONError {
      return .unreadable(malformed.message, line: malformed.line, column: malformed.column)
    } catch {
      return .unreadable("\(error)")
    }
  }
}
