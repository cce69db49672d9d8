import Synchronization

/// Results that several threads may ask for. Each is computed once, while the others that need it wait.
///
/// A result must depend on its key alone, or it would matter which thread came first.
public final class SharedCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  private final class Entry: Sendable {
    let value = Mutex<Value?>(nil)
  }

  /// For lookup only.
  private let entries = Mutex<[Key: Entry]>([:])
  private let capacity: Int

  /// - Parameter capacity: with more results than this, all are forgotten.
  public init(capacity: Int = .max) { self.capacity = capacity }

  /// - Parameter compute: must not ask for the same key, or wait for a `Crew`, whose threads may be waiting for it.
  public func value(for key: Key, compute: () -> Value) -> Value {
    let entry = entries.withLock { entries in
      if let known = entries[key] { return known }
      if entries.count >= capacity { entries = [:] }
      let entry = Entry()
      entries[key] = entry
      return entry
    }
    return entry.value.withLock { value in
      if let value { return value }
      let computed = compute()
      value = computed
      return computed
    }
  }
}
