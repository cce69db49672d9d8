import Synchronization

/// The actions that all runs of this process have executed, once `start` was called.
///
/// It measures work without a clock, and decides nothing. It is global, since a run can begin in any layer above.
public enum ActionCount {
  private static let isCounting = Atomic(false)
  private static let count = Atomic(0)

  public static var total: Int { count.load(ordering: .relaxed) }

  /// Until then, threads do not contend for the counter.
  public static func start() { isCounting.store(true, ordering: .relaxed) }

  static func add(_ actions: Int) {
    if isCounting.load(ordering: .relaxed) { count.add(actions, ordering: .relaxed) }
  }
}
