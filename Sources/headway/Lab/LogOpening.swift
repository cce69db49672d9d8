import ArgumentParser
import CTexts
import LabEngine
import LogBench
import Results
import Stepping
import Text

/// What opens a log alone in the lab: `--protocol`, a run that `headway log` saved, or a story.
struct LogOpening {
  let loaded: LoadedGraph
  /// Where a saved run stops matching this version.
  private(set) var notice: String?

  static let stories = (0..<story_file_count()).map(story_file_at).map {
    BenchScript(String(cString: $0.text), name: String(cString: $0.name))
  }

  /// The story in this file, or the built-in one of this name; nil for any other path.
  static func story(at path: String) throws(CommandFailure) -> BenchScript? {
    path.hasSuffix(".steps") ? try LogRequest.script(path) : builtInStory(path)
  }

  /// A file of that name comes first.
  static func builtInStory(_ name: String) -> BenchScript? {
    stories.first { $0.name == name && !GraphPaths.exists(name) }
  }
  /// Stands for a path, so that the gallery and `--protocol` open a protocol as they open a file.
  static func path(of kind: BenchKind) -> String { "log:\(kind.rawValue)" }

  /// Nil for anything but a log.
  init?(_ path: String, _ options: LogOptions?) throws(CommandFailure) {
    if let kind = BenchKind.allCases.first(where: { Self.path(of: $0) == path }) {
      let recipe = BenchRecipe(
        timed: kind, settings: try LogRequest.choices(options?.set ?? [], of: "--set"),
        weakened: try LogRequest.choices(options?.weaken ?? [], of: "--weaken"))
      loaded = try Self.load(recipe, file: kind.rawValue)
    } else if let story = try Self.story(at: path) {
      loaded = try Self.load(try Self.recipe(of: story, options), file: story.name)
    } else if SavedRuns.isSaved(path), case .log(let run)? = try? SavedRuns.content(path) {
      let replay = try LogRequest.replay(run, from: path)
      loaded = try Self.load(BenchRecipe(replaying: replay.report), file: GraphPaths.shown(path))
      notice = run.difference(from: replay).map { "the saved run no longer matches at step \($0.step): \($0.what)" }
    } else {
      return nil
    }
  }

  private static func load(_ recipe: BenchRecipe, file: String) throws(CommandFailure) -> LoadedGraph {
    do { return try Lab.load(recipe, file: file) } catch { throw LogRequest.failure(error.complaint, recipe.order) }
  }

  /// The first line of a story is the command that plays it. Options on the command line replace its settings.
  private static func recipe(of script: BenchScript, _ options: LogOptions?) throws(CommandFailure) -> BenchRecipe {
    guard script.heading.starts(with: ["#", "headway", "log"]) else {
      throw .cannot("\(script.name):1: expected the command that plays it, such as `# headway log raft --elections 2`")
    }
    let overrides =
      (options?.set ?? []).flatMap { ["--set", $0] } + (options?.weaken ?? []).flatMap { ["--weaken", $0] }
    let command: LogCommand
    do { command = try LogCommand.parse(script.heading.dropFirst(3) + overrides) } catch {
      throw .cannot("\(script.name):1: \(LogCommand.message(for: error))")
    }
    let order = try command.order(LogRequest.kind(named: command.kind ?? ""))
    do { return try BenchRecipe(playing: script, order) } catch {
      throw LogRequest.failure(error.complaint, order)
    }
  }
}
