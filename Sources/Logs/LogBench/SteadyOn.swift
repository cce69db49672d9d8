import Primitives

/// The executable statement of "Steady on!" (J. Vanlightly, 2025), for every log whose history is a chain of segments:
/// loglets, ledgers, leader epochs, terms.
///
/// A segment orders without tolerating a fault, until it is sealed; agreeing on what follows is left to one conditional
/// write. So:
///
/// - S-1 AckInOrderingSegment: what is acknowledged in a segment was taken in while the segment was ordering. An
///   acknowledgement may be late, because answers travel; what it acknowledges may not. Once a segment is sealed, the
///   end of what the sealing quorum holds is therefore remembered, and nothing beyond it may be acknowledged.
/// - S-2 ChangeAfterSeal: every change of configuration is one successful conditional write, and the segment that it
///   ends is sealed on a quorum.
///
/// A protocol's laws hold one of these values, show it the segments after every action, and ask it about each
/// acknowledgement by whoever orders and each change. An entry that no orderer acknowledged, and that recovery found
/// below the end, is the change's doing and no business of S-1. What a segment, a seal and a change are in a protocol
/// stands with its laws, and side by side in `Sources/Logs/README.md#shared-invariants`.
struct SteadyOn: Fingerprintable, Equatable, Sendable {
  enum Mode: UInt8, Sendable {
    case ordering
    /// A quorum has given up the right to take anything in.
    case sealing
    /// The configuration says where it ends.
    case closed
  }

  /// A segment as somebody sees it who sees every machine.
  struct Segment: Sendable {
    /// Not two segments of a log share it.
    var id: UInt64
    var mode: Mode
    /// Behind the last position of it that a sealed machine holds. Not looked at while it is ordering.
    var heldEnd: UInt64
  }

  private struct End: Fingerprintable, Equatable, Sendable {
    let segment: UInt64
    let end: UInt64

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(segment)
      fingerprinter.feed(end)
    }
  }

  /// Of segments that were sealed, in the order in which they were.
  private var ends: [End] = []

  /// Whether no segment is known to be sealed.
  var isEmpty: Bool { ends.isEmpty }

  /// Takes in what the segments do after an action.
  mutating func look(at segments: [Segment]) {
    for segment in segments where segment.mode != .ordering && !ends.contains(where: { $0.segment == segment.id }) {
      ends.append(End(segment: segment.id, end: segment.heldEnd))
    }
  }

  /// The same, and forgets all other segments, in which no writer is left to acknowledge anything.
  mutating func look(atOnly segments: [Segment]) {
    look(at: segments)
    ends.removeAll { end in !segments.contains { $0.id == end.segment } }
  }

  /// S-1. Asked before `look`, with the segments as they were before the action.
  ///
  /// - Parameter position: counted as the segments' ends are.
  func acknowledged(_ position: UInt64, in segment: UInt64, named name: String) -> LawViolation? {
    guard let end = ends.first(where: { $0.segment == segment })?.end, position >= end else { return nil }
    return LawViolation(
      "S-1", "AckInOrderingSegment",
      "\(name) acknowledged position \(position), which no replica held when it was sealed at \(end)")
  }

  /// S-2.
  ///
  /// - Parameters:
  ///   - name: of the segment that was the last.
  ///   - isConditional: the new configuration was made from the one that it took the place of.
  ///   - isSealed: a quorum can take in nothing more for that segment.
  static func changed(from name: String, isConditional: Bool, isSealed: Bool) -> LawViolation? {
    if !isConditional {
      return LawViolation("S-2", "ChangeAfterSeal", "the change after \(name) was made from another configuration")
    }
    guard !isSealed else { return nil }
    return LawViolation("S-2", "ChangeAfterSeal", "\(name) was ended while a quorum of it was not sealed")
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    // A sum: the order in which segments were sealed decides nothing.
    fingerprinter.feed(ends.reduce(0 as UInt64) { $0 &+ fingerprinter.fingerprint(ofPart: $1) })
  }
}
