import Synchronization

/// The actions that all runs of this process have executed. It measures work without a clock, and decides nothing.
public enum ActionCount {
  private static let count = Atomic(0)

  public static var total: Int { count.load(ordering: .relaxed) }

  static func add(_ actions: Int) { count.add(actions, ordering: .relaxed) }
}
