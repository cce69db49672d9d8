import Glibc
import Synchronization

/// Progress of long work on stderr: a line redrawn at most ten times a second on a terminal, one line every ten seconds
/// elsewhere, and a last line always. Silent when asked to be.
///
/// Owner: the command that does the work; its threads share it. Beside the lab's frames this is the only place of the
/// program that reads a clock.
final class ProgressLine: Sendable {
  private struct Line {
    var shown: Int64
    /// Columns that the line on the terminal covers now.
    var drawn = 0
    /// Announcements that wait for the next update.
    var pending: [String] = []
    var announced: Set<String> = []
  }
  /// Work that ends within this many milliseconds announces nothing, because its report follows at once.
  private static let longWork: Int64 = 1_000

  private let isSilent: Bool
  private let isRedrawn: Bool
  private let started: Int64
  private let line: Mutex<Line>

  init(isSilent: Bool) {
    self.isSilent = isSilent
    isRedrawn = Console.isTerminal(STDERR_FILENO)
    started = Self.milliseconds()
    line = Mutex(Line(shown: started))
  }

  /// Shows it if the last one is old enough.
  func update(_ text: @autoclosure () -> String) {
    guard !isSilent else { return }
    let now = Self.milliseconds()
    line.withLock { line in
      if !line.pending.isEmpty, now - started >= Self.longWork {
        for text in exchange(&line.pending, with: []) {
          Console.write(Array("\(isRedrawn ? "\r\u{1B}[K" : "")\(text)\n".utf8), to: STDERR_FILENO)
        }
      }
      guard now - line.shown >= (isRedrawn ? 100 : 10_000) else { return }
      line.shown = now
      if isRedrawn {
        // One column stays free: a line that fills the last one scrolls.
        let shown = text().prefix(Console.columns(of: STDERR_FILENO) - 1)
        Console.write(Array("\r\u{1B}[K\(shown)".utf8), to: STDERR_FILENO)
        line.drawn = shown.count
      } else {
        Console.message(text())
      }
    }
  }

  /// The same after the name of what is worked on, unless that would push the text out of a terminal's line.
  func update(_ text: @autoclosure () -> String, about subject: @autoclosure () -> String) {
    func fitting() -> String {
      let whole = "\(subject()): \(text())"
      return isRedrawn && whole.count >= Console.columns(of: STDERR_FILENO) ? "\(text()), in \(subject())" : whole
    }
    update(fitting())
  }

  /// Prints each text that is new above the line, where it stays.
  func announce(_ texts: [String]) {
    line.withLock { line in
      for text in texts where line.announced.insert(text).inserted { line.pending.append(Notes.oneLine(text)) }
    }
  }

  /// The same for lines that a report has laid out.
  func announce(page: [UInt8]) { line.withLock { $0.pending.append(String(decoding: page.dropLast(), as: UTF8.self)) } }

  /// Takes the line away before something else is written to the terminal.
  func erase() {
    line.withLock { line in
      guard line.drawn > 0 else { return }
      Console.write(Array("\r\u{1B}[K".utf8), to: STDERR_FILENO)
      line.drawn = 0
    }
  }

  /// Replaces whatever is on the line by the last word.
  func finish(_ text: String) {
    guard !isSilent else { return }
    erase()
    Console.message("\(text), \(elapsed)")
  }

  /// Monotonic, in milliseconds.
  static func milliseconds() -> Int64 {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
  }

  var elapsed: String {
    let tenths = (Self.milliseconds() - started + 50) / 100
    return "\(tenths / 10).\(tenths % 10) s"
  }
}
