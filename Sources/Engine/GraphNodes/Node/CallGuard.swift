import MachineContract
import Primitives
import ProgressGraph

/// A caller's in-memory state that protects the target of one call: retry budget, circuit breaker and cache.
struct CallGuard: Equatable, Sendable {
  enum Circuit: Equatable {
    case closed, open
    /// The circuit breaker lets one trial call through. `probe` identifies the unit of work that makes that call.
    case halfOpen(probe: UInt32?)
  }

  /// The retry budget's unit is a millionth of a retry: these are the cost of one retry and the maximum balance.
  static let (retry, mostSaved) = (1_000_000, 10_000_000)

  let step: StepID
  var saved = mostSaved
  var circuit = Circuit.closed
  /// The circuit breaker's sliding window: whether each recent attempt failed, starting at the oldest failure.
  var recent = Deque<Bool>()
  /// The keys that the call's cache holds; nil if the cache is fully warm and holds every key.
  var cached: KeySet?

  /// Adds this share of a retry to the budget.
  mutating func earn(_ share: Double) {
    saved = min(Self.mostSaved, saved + Int((share * Double(Self.retry)).rounded()))
  }

  /// Returns false if the budget is used up.
  mutating func spendRetry() -> Bool {
    guard saved >= Self.retry else { return false }
    saved -= Self.retry
    return true
  }

  /// Opens or closes the circuit after an attempt of the unit with this serial.
  mutating func update(_ breaker: Breaker, serial: UInt32, hasFailed: Bool, into out: inout LabOutbox) {
    switch circuit {
    case .closed:
      recent.append(hasFailed)
      while recent.count > breaker.window || recent.first == false { recent.remove(at: 0) }
      guard hasFailed, Double(recent.count { $0 }) / Double(breaker.window) >= breaker.failures else { return }
    case .halfOpen(probe: serial):
      guard hasFailed else {
        circuit = .closed
        return out.observe(.breakerClosed(step))
      }
    case .open, .halfOpen: return
    }
    circuit = .open
    recent = Deque()
    out.observe(.breakerOpened(step))
    out.arm(.breaker(step), after: .exactly(breaker.length), purpose: .expiry)
  }
}

extension CallGuard: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(step)
    fingerprinter.feed(saved)
    switch circuit {
    case .closed: fingerprinter.feed(0)
    case .open: fingerprinter.feed(1)
    case .halfOpen(let probe): fingerprinter.feed(probe.map { Int($0) + 3 } ?? 2)
    }
    fingerprinter.feed(recent.count)
    for hasFailed in recent { fingerprinter.feed(hasFailed) }
    fingerprinter.feed(cached)
  }
}

/// The guards of the calls that have needed one, in step order.
struct CallGuards: Equatable, Sendable, Fingerprintable {
  private var guards: [CallGuard] = []

  subscript(step: StepID) -> CallGuard {
    get { guards.first { $0.step == step } ?? CallGuard(step: step) }
    _modify {
      let position = guards.firstIndex { $0.step.index >= step.index } ?? guards.count
      if position == guards.count || guards[position].step != step {
        guards.insert(CallGuard(step: step), at: position)
      }
      yield &guards[position]
    }
  }

  func feed(into fingerprinter: inout Fingerprinter) { if !guards.isEmpty { fingerprinter.feed(guards) } }
}

extension NodeMachine {
  /// Updates a call's retry budget, breaker and cache after an attempt. A callee's `fail` step counts as no failure.
  func noteResult(
    _ failure: FailureReason?, of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    guard deployment[step].call?.isGuarded == true, case .call(let call) = graph.steps[step.index].verb else { return }
    let hasFailed = failure?.isTerminal == false
    if let share = call.policy.budget, !hasFailed { guards[step].earn(share) }
    if let breaker = call.policy.breaker {
      guards[step].update(breaker, serial: units[unit].serial, hasFailed: hasFailed, into: &out)
    }
    if let cache = call.cache, failure == nil, case let key = lookUp(in: cache, of: step, unit).key,
      guards[step].cached?.insert(key) == true
    {
      tellPeers(.cached(step, key: key), into: &out)
    }
  }

  // MARK: Retry budget

  /// Takes one retry from the call's retry budget, if it has one. Returns false if the budget is used up.
  func spendRetry(of step: StepID) -> Bool {
    !deployment[retriesOf: step].hasBudget || guards[step].spendRetry()
  }

  // MARK: Breaker

  func passesBreaker(of step: StepID, _ unit: UnitHandle) -> Bool {
    switch guards[step].circuit {
    case .closed: return true
    case .open: return false
    case .halfOpen(let probe):
      // Refuse while the breaker's trial call is in progress. If that call was killed, this call becomes the trial.
      if let probe = probe.flatMap({ units.handle(of: $0) }), units[probe].phase == .calling { return false }
      guards[step].circuit = .halfOpen(probe: units[unit].serial)
      return true
    }
  }

  // MARK: Cache

  func isCached(_ step: StepID, _ unit: UnitHandle) -> Bool {
    guard case .call(let call) = graph[step].verb, let cache = call.cache else { return false }
    return lookUp(in: cache, of: step, unit).isHit
  }

  var cachedCalls: [StepID] {
    graph.stepIDs.filter { step in
      guard graph[graph[step].handler].node == id, case .call(let call) = graph[step].verb else { return false }
      return call.cache != nil
    }
  }

  /// Empties this instance's call caches after a restart, and asks the node's other instances to refill them.
  func emptyCaches(into out: inout LabOutbox) {
    let calls = cachedCalls
    for step in calls { guards[step].cached = KeySet() }
    if !calls.isEmpty { tellPeers(.restarted, into: &out) }
  }

  /// Draws a call's cache key and whether it hits, seeded by the trigger so that retries get the same key. The first
  /// two triggers always miss, because `headway check` runs only two and must exercise the real call.
  func lookUp(in cache: Cache, of step: StepID, _ unit: UnitHandle) -> (key: UInt64, isHit: Bool) {
    let root = units[unit].work.root
    var generator = SeededGenerator(seed: root.fingerprint ^ pathBelow(step, unit))
    let key = generator.next(below: UInt64(cache.keys))
    let isFresh = generator.nextUnit() < cache.hits && RootNumber(root).ordinal > 2
    return (key, isFresh && guards[step].cached?.contains(key) != false)
  }
}
