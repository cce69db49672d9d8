import Documents
import Primitives
import Results

/// What problems are recognised by from one report to the next: `0123456789abcdef:0`. The same in every format, and
/// when lines move or other problems come and go.
///
/// Owner: whoever goes through the problems of one report, in their order. Problems that nothing tells apart are
/// numbered: of three that were two, the third is the new one.
struct ProblemFingerprints {
  private var seen: [UInt64: Int] = [:]

  /// - Parameter spell: gives the names that the problem had in an earlier version of its design.
  mutating func next(of problem: Problem, spell: (String) -> String = { $0 }) -> String {
    var fingerprinter = Fingerprinter()
    for part in [problem.identifyingCode, problem.identifyingFile, spell(problem.subject)] + problem.marks.map(spell) {
      fingerprinter.feed(name: part)
    }
    let value = fingerprinter.value
    let number = seen[value, default: 0]
    seen[value] = number + 1
    return "\(hexadecimal(value)):\(number)"
  }
}
