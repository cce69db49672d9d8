import ArgumentParser

/// `--watch`: the same command again whenever a design changes.
struct WatchOption: ParsableArguments {
  @Flag(help: "Check again whenever a file changes, until Ctrl-C. Each result is printed below the last one.")
  var watch = false

  /// Does the work once, or again and again.
  ///
  /// - Parameter work: gets the designs with a file that changed since the last time.
  func repeating(
    _ paths: [String], _ baseline: BaselineArguments, isSilent: Bool, _ work: ([String]) throws -> Void
  ) throws {
    guard watch else { return try work([]) }
    guard baseline.writeBaseline == nil else {
      throw CommandFailure(message: "`--watch` would add every new problem to the new baseline", status: 64)
    }
    // Before the work: what changes while it is done counts.
    var files = FileWatch(paths, and: baseline.inputs)
    var isFirst = true
    while true {
      var status: Int32 = 0
      do {
        try work(files.takeOutdated())
      } catch let failure as CommandFailure {
        // What is wrong from the start does not mend itself; later it may be a file that is being written.
        if isFirst, failure.message != nil || failure.status > 3 { throw failure }
        if let message = failure.message { Console.message("error: \(message)") }
        status = failure.status
      }
      isFirst = false
      if !isSilent { Console.message("watching; press Ctrl-C to stop") }
      guard let changed = files.next() else {
        throw CommandFailure.verdict(Interruption.signal.map { 128 + $0 } ?? status)
      }
      if !isSilent { Console.message("\nchanged: \(changed.map(GraphPaths.shown).joined(separator: ", "))") }
    }
  }
}
