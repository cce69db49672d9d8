import Glibc
import Observing
import Results
import Spans
import SystemPackage

/// The files of spans that some arguments stand for: files, pipes, folders, and `-`.
struct SpanFiles {
  /// What a folder may hold beside spans. Any other file is read, since exporters name and rotate theirs freely.
  private static let otherEndings = [".yaml", ".yml", ".md", ".txt", ".toml", ".tsv", ".csv", ".svg", ".py", ".sh"]

  /// Sorted, so that the order of the arguments changes nothing.
  private(set) var paths: [String] = []

  init(_ arguments: [String]) throws(CommandFailure) {
    var (waiting, visited): ([String], Set<String>) = (arguments, [])
    while let path = waiting.popLast() {
      guard visited.insert(GraphPaths.real(path) ?? path).inserted else { continue }
      guard path != "-", GraphPaths.isFolder(path) else {
        paths.append(path)
        continue
      }
      do {
        let names = try GraphPaths.entries(of: path).filter { name in
          !name.hasPrefix(".") && name != Regressions.folder && !Self.otherEndings.contains(where: name.hasSuffix)
        }
        waiting += names.map { path + (path.hasSuffix("/") ? "" : "/") + $0 }
      } catch {
        throw .cannot("cannot read the folder '\(path)': \(error.message)")
      }
    }
    guard !paths.isEmpty else { throw .cannot("there is no file of spans in '\(arguments.joined(separator: "', '"))'") }
    paths.sort(by: GraphPaths.precedes)
  }

  var names: [String] {
    let names = FileNames(paths.map { .file(path: $0) })
    return paths.map { $0 == "-" ? "stdin" : names[$0] }
  }

  /// Reads up to the first error, and returns the problems of the files.
  ///
  /// - Parameter goesOn: asked before each block, with the number of spans so far.
  func read(into analysis: SpanAnalysis, while goesOn: @escaping (Int) -> Bool) -> [Diagnostic] {
    var (problems, count, isStopped): ([Diagnostic], Int, Bool) = ([], 0, false)
    // A file that was just rotated may be cut in its first record. That is an error only if no file has a whole one.
    var firstCut: Diagnostic?
    var hasWholeRecord = false
    for (position, name) in names.enumerated() {
      var failure: (any Error)?
      var lineWithoutID: Int?
      var found: [Diagnostic] = []
      let countBefore = count
      do {
        let path = paths[position]
        let file = path == "-" ? .standardInput : try FileDescriptor.open(path, .readOnly, options: .closeOnExec)
        defer { if path != "-" { try? file.close() } }
        let warnings = try SpanReader.read(
          from: { block in
            // A pipe may stay silent beyond the budget, or a signal.
            var input = pollfd(fd: file.rawValue, events: Int16(POLLIN), revents: 0)
            repeat { isStopped = isStopped || !goesOn(count) } while !isStopped && poll(&input, 1, 100) <= 0
            do { return isStopped ? 0 : try file.read(into: block) } catch { failure = error }
            return 0
          },
          each: { span in
            count += 1
            if span.id == 0 || span.trace == TraceID(high: 0, low: 0) { lineWithoutID = lineWithoutID ?? span.line }
            analysis.add(span, file: position)
          })
        // Such spans would count as copies of each other.
        if let lineWithoutID {
          throw SpanProblem(line: lineWithoutID, column: 1, message: "this span lacks its span id or trace id")
        }
        found = warnings.map { Self.diagnostic(.warning, $0, name) }
        if count > countBefore { hasWholeRecord = true }
      } catch let problem as SpanProblem {
        let error = Self.diagnostic(.error, problem, name)
        found = [problem.asWarning.map { Self.diagnostic(.warning, $0, name) } ?? error]
        firstCut = firstCut ?? error
      } catch {
        failure = error
      }
      if let failure {
        let problem = SpanProblem(line: 1, column: 1, message: "cannot read this file: \(InputFile.reason(failure))")
        found = [Self.diagnostic(.error, problem, name)]
      }
      // A file that was left in the middle only seems to be cut.
      if isStopped { return problems }
      problems += found
      if found.last?.severity == .error { return problems }
    }
    if let firstCut, !hasWholeRecord { return [firstCut] }
    return problems
  }

  /// Without the text of the line, which may hold payloads.
  private static func diagnostic(_ severity: Severity, _ problem: SpanProblem, _ file: String) -> Diagnostic {
    var span = SourceSpan(line: problem.line, column: problem.column, endLine: problem.line, endColumn: problem.column)
    span.file = file
    return Diagnostic(code: "HW001", severity: severity, message: problem.message, span: span)
  }
}
