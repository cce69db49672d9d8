import LabEngine
import Tracing

/// Something a person did that can be taken back: where it was done, and what it replaced.
///
/// A branch that a deed made is not part of it: branches stay, whatever is taken back.
struct LabDeed: Equatable, Sendable {
  enum Replaced: Equatable, Sendable {
    case nothing
    case name(String, branch: Int)
    case isDeleted(Bool, branch: Int)
    case bookmarks([LabPoint])
  }
  var point: LabPoint
  var replaced = Replaced.nothing
}

/// Deeds as saved sessions hold them: `0:12`, `0:12 name 1 first try`, `0:12 deleted 1 no`, `0:12 bookmarks 0:3 1:5`.
extension LabDeed {
  var code: String {
    switch replaced {
    case .nothing: point.code
    case .name(let name, let branch): "\(point.code) name \(branch) \(name)"
    case .isDeleted(let isDeleted, let branch): "\(point.code) deleted \(branch) \(isDeleted ? "yes" : "no")"
    case .bookmarks(let points): ([point.code, "bookmarks"] + points.map(\.code)).joined(separator: " ")
    }
  }

  init?(code: String) {
    let words = code.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
    guard let point = words.first.flatMap({ LabPoint(code: $0) }) else { return nil }
    self.point = point
    guard words.count > 1 else { return }
    if words[1] == "bookmarks" {
      let marks = code.split(separator: " ").dropFirst(2).map { LabPoint(code: $0) }
      guard !marks.contains(nil) else { return nil }
      replaced = .bookmarks(marks.compactMap { $0 })
      return
    }
    guard words.count == 4, let branch = Int(words[2]), branch >= 0 else { return nil }
    switch (words[1], words[3]) {
    case ("name", let name): replaced = .name(String(name), branch: branch)
    case ("deleted", "yes"): replaced = .isDeleted(true, branch: branch)
    case ("deleted", "no"): replaced = .isDeleted(false, branch: branch)
    default: return nil
    }
  }

  var points: [LabPoint] { if case .bookmarks(let marks) = replaced { [point] + marks } else { [point] } }

  func moved(_ move: (LabPoint) -> LabPoint) -> LabDeed {
    guard case .bookmarks(let marks) = replaced else { return LabDeed(point: move(point), replaced: replaced) }
    return LabDeed(point: move(point), replaced: .bookmarks(Set(marks.map(move)).sorted()))
  }

  /// Every branch that it speaks of.
  var branches: [Int] {
    switch replaced {
    case .nothing: [point.branch]
    case .name(_, let branch), .isDeleted(_, let branch): [point.branch, branch]
    case .bookmarks(let points): [point.branch] + points.map(\.branch)
    }
  }
}
