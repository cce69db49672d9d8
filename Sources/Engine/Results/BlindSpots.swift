/// A blind spot is a difference between the design that was checked and the system that is deployed: a part that was
/// not read, or a value that only the overlay has. It rules out a plain PASS, and fails a strict check.
extension Diagnostic.Topic {
  public var isBlindSpot: Bool {
    switch self {
    case .unread, .undeployed: true
    case .caution, .guess, .unmodeled: false
    }
  }
}

extension Diagnostic {
  /// The note on infrastructure files to which no rule and no fault applies.
  public static var nothingToCheck: Diagnostic {
    var note = Diagnostic(
      code: "HW907", severity: .note, message: "nothing to check: no function, queue or state machine was found")
    note.topic = .unmodeled
    return note
  }
}

extension GraphReport {
  public var blindSpots: [Diagnostic] { diagnostics.filter { $0.topic?.isBlindSpot == true } }

  public var hasNothingToCheck: Bool { diagnostics.contains(.nothingToCheck) }

  public func notes(on topic: Diagnostic.Topic) -> [Diagnostic] { diagnostics.filter { $0.topic == topic } }

  /// False if a part of the system was left out, or an error kept the files from being read.
  public var isAllRead: Bool { !diagnostics.contains { $0.topic == .unread || $0.severity == .error } }
}

extension Report {
  /// True if infrastructure files were read or skipped; false for a report on graph files alone.
  public var hasInfrastructure: Bool { !skipped.isEmpty || graphs.contains { $0.imported != nil } }

  public var isAllRead: Bool { isComplete && skipped.isEmpty && graphs.allSatisfy(\.isAllRead) }

  /// Lets blind spots and skipped inputs fail the command, unless the baseline lists them.
  public mutating func makeStrict() {
    isStrict = true
    for index in graphs.indices where !graphs[index].blindSpots.isEmpty {
      // No edit of the design would make it pass.
      (graphs[index].isStrict, graphs[index].fix) = (true, nil)
    }
  }
}
