import ClusterModel
import MachineContract
import Primitives

/// Whether a checkpoint that other rules may have made is true of the present ones.
///
/// A checkpoint claims that its states are reachable, and that nothing follows from those it has expanded but states it
/// has. Both claims are checked for every state: a sample would miss the one transition that a new version corrects.
extension Explorer {
  /// Checks what `resume` took over. Cost: that of the exploration so far, on one thread.
  ///
  /// - Parameter accepts: asked at the end of every path; false ends the audit as failed.
  public func audit(accepts: (StateNumber, Rules.Memory) -> Bool) -> Bool {
    let tree = PathTree(parents)
    let frontier = Set((layer + next).map(\.number))
    var reached = FingerprintTable(capacity: visited.count)
    let origin = Self.fingerprint(start.cluster, start.memory, rules.renamings)
    // Depth first, so that only the states beside one path are held.
    var pending = [(0, Arrival(cluster: start.cluster, memory: start.memory, fingerprint: origin))]
    while let (number, state) = pending.popLast() {
      guard visited.contains(state.fingerprint), accepts(number, state.memory) else { return false }
      _ = reached.insert(state.fingerprint)
      let (children, isExpanded) = (tree.children(of: number), !frontier.contains(number))
      guard isExpanded || !children.isEmpty else { continue }
      let successors = successors(of: state)
      for case let successor? in successors where isExpanded && !successor.mayBeSkipped {
        guard visited.contains(successor.fingerprint) else { return false }
      }
      for child in children {
        let choice = Int(choiceNumbers[child])
        guard choice < successors.count, let successor = successors[choice] else { return false }
        pending.append((child, successor))
      }
    }
    return reached.count == visited.count
  }

  /// A state as one path reaches it.
  private struct Arrival {
    var cluster: Cluster<M>
    var memory: Rules.Memory
    var fingerprint: UInt64
    var depth = 0
    /// The largest sleep set that an exploration can have here: that of one which never woke a step.
    var asleep: [LocalStep] = []
    /// True where the last step of the path was in that set.
    var mayBeSkipped = false
  }

  /// Indexed by choice; nil for one that leads nowhere.
  private func successors(of state: Arrival) -> [Arrival?] {
    var taken = state.asleep
    var scratch = Cluster<M>.Scratch()
    return rules.choices(state.cluster, state.memory).map { action in
      var next = state
      next.depth += 1
      guard next.cluster.apply(action, into: &scratch) else { return nil }
      next.cluster.mark(rules.renamings)
      let isNews = rules.follow(
        action, scratch.events, before: state.cluster, after: next.cluster, depth: next.depth, memory: &next.memory)
      guard isNews else { return nil }
      next.fingerprint = Self.fingerprint(next.cluster, next.memory, rules.renamings)
      next.mayBeSkipped = rules.localStep(action, in: state.cluster).map(state.asleep.contains) ?? false
      next.asleep = []
      if let step = rules.localStep(action, scratch.events, before: state.cluster) {
        next.asleep = taken.filter { $0.machine != step.machine }
        taken.append(step)
      }
      return next
    }
  }
}

/// Which paths continue a path. The root is nobody's child, so that 0 ends a list.
private struct PathTree {
  private var firstChild: [UInt32]
  private var nextSibling: [UInt32]

  init(_ parents: [UInt32]) {
    firstChild = Array(repeating: 0, count: parents.count)
    nextSibling = firstChild
    for (path, parent) in parents.enumerated().dropFirst() {
      nextSibling[path] = firstChild[Int(parent)]
      firstChild[Int(parent)] = UInt32(path)
    }
  }

  func children(of path: Int) -> [Int] {
    sequence(first: Int(firstChild[path])) { Int(nextSibling[$0]) }.prefix { $0 != 0 }
  }
}
