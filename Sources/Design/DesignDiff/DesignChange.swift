public import DesignRules
import Primitives

/// One thing that differs between two versions of a design, and what it does to those who rely on it.
public struct DesignChange: Hashable, Sendable {
  /// From bad to good.
  public enum Weight: String, CaseIterable, Comparable, Sendable {
    /// Something stops working, or work that is under way is lost, when the new version is rolled out.
    case breaking
    /// It works, and a fault does more harm than before.
    case risky
    case safe

    public static func < (left: Weight, right: Weight) -> Bool { left.caseIndex < right.caseIndex }
  }

  public var weight: Weight
  /// The node, channel or effect that it is about.
  public var subject: String
  /// `is gone`, `has the key order_id instead of none`: goes on from the subject.
  public var change: String
  /// Why that is breaking, risky or safe.
  public var reason: String
  /// The rule or metric that says so: `HW201`, `M1`. Nil where the change speaks for itself.
  public var basis: String?
  /// Where it stands: in the old version for what is gone.
  public var place: Place
  public var isInOld: Bool

  /// A change that runs have shown. It has no place among the edits.
  package init(_ weight: Weight, subject: String, change: String, reason: String, basis: String) {
    self.init(subject, Remark(weight: weight, change: change, reason: reason, basis: basis), at: .path([]))
  }

  init(_ subject: String, _ remark: Remark, at place: Place, inOld: Bool = false) {
    weight = remark.weight
    self.subject = subject
    change = remark.change
    reason = remark.reason
    basis = remark.basis
    self.place = place
    isInOld = inOld
  }
}
