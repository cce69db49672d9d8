import LabEngine

/// A step of a branch of a session: where a person looks, left a mark, or did something.
public struct LabPoint: Hashable, Comparable, Sendable {
  /// The position among the branches.
  public var branch: Int
  public var step: Int

  public init(branch: Int, step: Int) {
    self.branch = branch
    self.step = step
  }

  public static func < (left: LabPoint, right: LabPoint) -> Bool {
    (left.branch, left.step) < (right.branch, right.step)
  }

  /// `1:12`, as saved sessions write it.
  package var code: String { "\(branch):\(step)" }

  package init?(code: Substring) {
    let parts = code.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, let branch = Int(parts[0]), let step = Int(parts[1]), branch >= 0, step >= 0 else {
      return nil
    }
    self.init(branch: branch, step: step)
  }
}
