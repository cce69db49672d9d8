import Glibc
import Interchange
import LabEngine
import LabUI
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import SystemPackage
import Tracing

/// Writes what a person takes out of the lab to files of the current folder. No file that is there is touched.
struct LabExports {
  let loaded: LoadedGraph
  let seed: UInt64

  /// - Returns: what to say about it: the name of the file, or why there is none.
  func write(_ export: Export, _ session: LabSession, _ state: AppState, pace: () -> Pace = { .goOn }) -> String {
    let record = RunRecord(session, seed: seed)
    if let traced = session.history.tracedSteps, [.runMermaid, .runPicture, .runTrace, .runStates].contains(export) {
      return "no events are kept after step \(traced); `headway export` writes more"
    }
    switch export {
    case .designMermaid: return write(ExportFormat.mermaid.bytes(of: session.graph), "", "mmd", session)
    case .designPicture: return write(ExportFormat.svg.bytes(of: session.graph), "", "svg", session)
    case .designDot: return write(ExportFormat.dot.bytes(of: session.graph), "", "dot", session)
    case .runMermaid: return write(ExportFormat.mermaid.bytes(of: record), branch(session), "mmd", session)
    case .runPicture: return write(ExportFormat.svg.bytes(of: record), branch(session), "svg", session)
    case .runTrace: return write(ExportFormat.trace.bytes(of: record), branch(session), "trace.json", session)
    case .runStates: return write(ExportFormat.itf.bytes(of: record), branch(session), "itf.json", session)
    case .runFile: return write(run(of: session, state), branch(session), "json", session)
    case .recording, .page:
      var start = session
      start.go(to: 0)
      do {
        let bytes =
          export == .page
          ? try RunPage(of: session, on: state, pace: pace).bytes
          : try Recording(start, on: state).asciicast(of: state, state.settings.theme, pace: pace)
        return write(pace() == .goOn ? bytes : nil, branch(session), export == .page ? "html" : "cast", session)
      } catch {
        return error.message ?? "this run cannot be recorded"
      }
    case .token: return token(of: session, state)
    case .paneText:
      let lines = state.focusedPane().lines().joined(separator: "\n") + "\n"
      return write(Array(lines.utf8), "\(state.focus)", "txt", session)
    case .panePicture:
      let title = "\(session.graph.name), \(state.focus), step \(state.moment.step)"
      let grid = state.focusedPane()
      let picture = GridSVG(grid, title: title, description: grid.lines().joined(separator: "\n"))
      return write(picture.bytes, "\(state.focus)", "svg", session)
    }
  }

  private func run(of session: LabSession, _ state: AppState?) -> [UInt8]? {
    var run = session.recorded(of: loaded)
    run?.view = state.map { state in
      RunFile.View(
        step: session.point.step, anchor: session.anchor,
        branches: session.lineage.map { state.history.branches[$0].name }, screen: state.memory)
    }
    return run.map { RunFileJSON.bytes(of: $0) }
  }

  private func branch(_ session: LabSession) -> String {
    let history = session.history
    return history.branches[history.current].name
  }

  private func token(of session: LabSession, _ state: AppState) -> String {
    // Rather without the view than not at all.
    guard let token = [state, nil].compactMap({ run(of: session, $0).flatMap { RunToken.text(of: $0) } }).first else {
      return "this run is too long for a token of \(RunToken.limit) characters; r saves it as a file"
    }
    return write(Array((token + "\n").utf8), branch(session), "token.txt", session)
  }

  /// `checkout-crash-pay.svg`, or `checkout-crash-pay-2.svg` where that is taken.
  private func write(_ bytes: [UInt8]?, _ part: String, _ ending: String, _ session: LabSession) -> String {
    guard let bytes else { return "this run cannot be saved" }
    let stem = ([session.graph.name] + (part.isEmpty ? [] : [part])).map(Self.safe).joined(separator: "-")
    for number in 1...999 {
      let name = number == 1 ? "\(stem).\(ending)" : "\(stem)-\(number).\(ending)"
      // Made in the same call that looks: nobody else's file of this name can come between.
      let descriptor = open(name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
      if descriptor < 0, errno == EEXIST { continue }
      guard descriptor >= 0 else { return "cannot write \(name): \(InputFile.reason(errno))" }
      defer { close(descriptor) }
      do { try FileDescriptor(rawValue: descriptor).writeFully(bytes) } catch {
        unlink(name)
        return "cannot write \(name): \(InputFile.reason(error))"
      }
      return "wrote \(name)"
    }
    return "there are 999 files of this name already"
  }

  /// Only what every file system and shell takes as it is.
  private static func safe(_ word: String) -> String {
    let letters = word.unicodeScalars.prefix(60).map { scalar -> Character in
      switch scalar {
      case "a"..."z", "A"..."Z", "0"..."9", "_": Character(scalar)
      default: "-"
      }
    }
    let name = String(letters).split(separator: "-").joined(separator: "-")
    return name.isEmpty ? "x" : name
  }
}
