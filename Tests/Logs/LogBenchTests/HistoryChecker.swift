import LogBench

/// Whether a log without any protocol could have answered as a history says: an atomic log whose only failures are that
/// it may not answer, and that what it did not answer may have happened. Knows no protocol and none of its laws.
///
/// An append takes effect at one instant between its question and its answer, or at any instant after its question, or
/// never, where it has no answer. A read sees a tail at one instant between its question and its answer. Positions that
/// no client appended at may lie in between: protocols have entries of their own.
struct HistoryChecker {
  private enum Deed: Equatable {
    case append(index: UInt64)
    case read(tail: UInt64)
  }

  private struct Operation {
    var deed: Deed
    var asked: Int
    var answered: Int
  }

  let history: BenchHistory

  /// Nil where the history is allowed.
  func complaint() -> String? {
    contentsComplaint() ?? (isLinearizable() ? nil : "no order of the answers is that of an atomic log")
  }

  // MARK: What the log holds

  private func contentsComplaint() -> String? {
    var places: [UInt64: UInt64] = [:]
    for entry in history.entries {
      if let other = places[entry.index], other != entry.entry { return "two entries at \(entry.index)" }
      places[entry.index] = entry.entry
    }
    for case .appendAsked(let request, let entry) in history.events {
      let copies = history.entries.filter { $0.entry == entry }.map(\.index)
      if copies.count > 1 { return "request \(request) is in the log \(copies.count) times" }
      if history.events.contains(.rejected(request: request)), !copies.isEmpty {
        return "request \(request) was turned away and is in the log"
      }
      for case .acknowledged(request, let index) in history.events where copies != [index] {
        return "request \(request) was acknowledged at \(index) and stands at \(copies)"
      }
    }
    return nil
  }

  // MARK: When things happened

  private func isLinearizable() -> Bool {
    var operations: [Operation] = []
    for (asked, event) in history.events.enumerated() {
      switch event {
      case .appendAsked(let request, _):
        for (answered, event) in history.events.enumerated() {
          if case .acknowledged(request, let index) = event {
            operations.append(Operation(deed: .append(index: index), asked: asked, answered: answered))
            // A client that repeats an append may be answered twice. It took effect before the first answer.
            break
          }
        }
      case .readAsked(let request):
        for (answered, event) in history.events.enumerated() {
          if case .readAnswered(request, let tail) = event {
            operations.append(Operation(deed: .read(tail: tail), asked: asked, answered: answered))
          }
        }
      case .acknowledged, .rejected, .readAnswered: break
      }
    }
    return canOrder(operations, tail: 0)
  }

  /// Tries every operation that nothing else has to come before, as the next one (Wing and Gong, 1993).
  private func canOrder(_ rest: [Operation], tail: UInt64) -> Bool {
    guard let firstAnswer = rest.map(\.answered).min() else { return true }
    return rest.indices.contains { next in
      guard rest[next].asked < firstAnswer else { return false }
      var others = rest
      switch others.remove(at: next).deed {
      case .append(let index): return index > tail && canOrder(others, tail: index)
      case .read(let seen): return seen >= tail && canOrder(others, tail: seen)
      }
    }
  }
}
