public import Primitives

/// A type-erased timer, stored inline in `Storage`. It compares and fingerprints like the timer.
///
/// Timers are not boxed in `Erased`: one reference among a cluster's timers would make all of them slow to copy.
public struct ErasedTimer<Storage: TimerStorage>: Erasable {
  private let type: AnyTimerType.Type
  private var storage = Storage()

  /// Erases a timer's type. Precondition: the timer holds no reference, and fits in `Storage`.
  public init<Timer: Erasable>(_ timer: Timer) {
    precondition(_isPOD(Timer.self), "the timer of a replica is plain data")
    let layout = (MemoryLayout<Timer>.size, MemoryLayout<Timer>.alignment)
    self = withUnsafePointer(to: timer) { Self(TimerType<Timer>.self, layout, at: $0) }
  }

  /// Copies a type-erased timer into larger or smaller storage. Precondition: the timer fits in `Storage`.
  public init(resizing other: ErasedTimer<some TimerStorage>) {
    self = withUnsafePointer(to: other.storage) { Self(other.type, other.type.layout, at: $0) }
  }

  @inline(__always)
  private init(_ type: AnyTimerType.Type, _ layout: (Int, Int), at timer: UnsafeRawPointer) {
    let (size, alignment) = layout
    precondition(
      size <= MemoryLayout<Storage>.size && alignment <= MemoryLayout<Storage>.alignment, "a timer fits its storage")
    self.type = type
    withUnsafeMutablePointer(to: &storage) { UnsafeMutableRawPointer($0).copyMemory(from: timer, byteCount: size) }
  }

  /// The original, typed timer. Precondition: its type is `Timer`.
  public subscript<Timer: Erasable>(as _: Timer.Type) -> Timer {
    precondition(type == TimerType<Timer>.self, "a timer is read as the type that was erased")
    return withUnsafeBytes(of: storage) { $0.load(as: Timer.self) }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    withUnsafePointer(to: storage) { type.feed($0, into: &fingerprinter) }
  }

  /// Compares values, not bytes, because padding bytes can differ.
  public static func == (left: Self, right: Self) -> Bool {
    guard left.type == right.type else { return false }
    return withUnsafePointer(to: left.storage) { first in
      withUnsafePointer(to: right.storage) { left.type.isEqual(first, $0) }
    }
  }
}

public protocol TimerStorage: BitwiseCopyable, Sendable { init() }

extension UInt32: TimerStorage {}

public struct SixteenBytes: TimerStorage {
  private var words: (UInt64, UInt64) = (0, 0)
  public init() {}
}

/// The operations on one erased timer type. A class, because its metatype is one word and needs no reference counting.
private class AnyTimerType {
  class var layout: (size: Int, alignment: Int) { preconditionFailure("overridden") }
  class func feed(_ timer: UnsafeRawPointer, into fingerprinter: inout Fingerprinter) {
    preconditionFailure("overridden")
  }
  class func isEqual(_ left: UnsafeRawPointer, _ right: UnsafeRawPointer) -> Bool { preconditionFailure("overridden") }
}

private final class TimerType<Timer: Erasable>: AnyTimerType {
  override class var layout: (size: Int, alignment: Int) { (MemoryLayout<Timer>.size, MemoryLayout<Timer>.alignment) }
  override class func feed(_ timer: UnsafeRawPointer, into fingerprinter: inout Fingerprinter) {
    timer.load(as: Timer.self).feed(into: &fingerprinter)
  }
  override class func isEqual(_ left: UnsafeRawPointer, _ right: UnsafeRawPointer) -> Bool {
    left.load(as: Timer.self) == right.load(as: Timer.self)
  }
}
