import Results
import Synchronization

/// The time that the lab gives to a search for edits. It also shows the search's progress.
final class SearchTimer: Sendable {
  /// As long as `headway fix` searches by default.
  static let seconds = 60

  private let words: String
  private let work: LabJob
  /// In milliseconds of `ProgressLine`, like `end`.
  private let start = ProgressLine.milliseconds()
  private let end: Mutex<Int64>

  init(_ words: String, _ work: LabJob) {
    (self.words, self.work) = (words, work)
    end = Mutex(start + Int64(Self.seconds) * 1_000)
  }

  var secondsGiven: Int { Int((end.withLock { $0 } - start) / 1_000) }
  var hasRunOut: Bool { millisecondsLeft <= 0 }

  /// Ends the search in so many seconds, unless it ends earlier anyway.
  func shorten(toSeconds seconds: Int) {
    end.withLock { $0 = min($0, ProgressLine.milliseconds() + Int64(seconds) * 1_000) }
  }

  /// It shows no count of runs, since that starts anew with each check of an edit.
  @Sendable func pace(runs: Int) -> Pace {
    let left = millisecondsLeft
    return left > 0 ? work.pace("\(words): at most \((left + 999) / 1_000)s more") : .stop
  }

  private var millisecondsLeft: Int64 { end.withLock { $0 } - ProgressLine.milliseconds() }
}
