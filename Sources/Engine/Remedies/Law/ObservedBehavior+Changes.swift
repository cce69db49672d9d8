import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// Compares a run of the original design with the same run of an edited one.
///
/// A design can go wrong without any fault, and its remedy then has to change that run. It may remove a repeat, or an
/// effect of a request that fails. It must still not do for one request what it skips for the next.
extension ObservedBehavior {
  var isSound: Bool { !isDisturbed && !redeliversRefusal && anomalies.isEmpty }

  /// - Parameter mayBeSkipped: whether the file lets the second request go without this work.
  func changedWork(in edited: Self, shared: [String], mayBeSkipped: (Work) -> Bool) -> [BehaviorChange] {
    let refused = oversoldRequests(in: edited)
    let editedWork = (edited.work + edited.transitions).compactMap { $0.excluding(requests: refused) }
    return work.compactMap { $0.excluding(requests: refused) }.compactMap { before in
      let dropped = BehaviorChange.dropsWork(effect: before.name, shared: shared)
      guard let after = editedWork.first(where: { $0.name == before.name }) else {
        return refused.isEmpty && mayHaveUnwantedWork ? nil : dropped
      }
      if after.shares.count < before.shares.count { return mayBeSkipped(before) ? nil : dropped }
      let isDuplicate = anomalies.contains { [.dup, .stale].contains($0.code) && $0.subject == before.name }
      let isRepeated = redeliversRefusal || isDuplicate && !before.isCalledTwice
      if after.count < before.count { return isDisturbed || isRepeated ? nil : dropped }
      let isStillWork = edited.work.contains { $0.name == before.name }
      let repeatsMore = redeliversRefusal && isComplete && after.shares.count == before.shares.count
      return after.count > before.count && (isSound || repeatsMore) && isStillWork
        ? .addsWork(effect: before.name) : nil
    }
  }

  /// Work that is only missing, late or repeated is no reason for an effect to vanish.
  private var mayHaveUnwantedWork: Bool {
    isDisturbed
      || anomalies.contains { anomaly in
        switch anomaly.code {
        case .diverge, .orphan, .partial, .saga, .stale, .state: true
        case .lost, .ooo, .overload, .parked, .stuck: hasFailedRequest
        case .dup: false
        }
      }
  }

  /// The requests that a guard now refuses where the original sold more than it had. Their work was never owed.
  private func oversoldRequests(in edited: Self) -> [Int] {
    edited.refusals.filter { refusal in
      anomalies.contains { $0.code == .state && $0.subject.hasPrefix(refusal.counter + "=") }
    }.map(\.request)
  }

  /// Dead letters are the place for a record that the design itself refuses with `fail`, so that one may be parked.
  func haltedWork(in edited: Self) -> [BehaviorChange] {
    func adds(_ result: RequestResult) -> Bool { edited.results.contains(result) && !results.contains(result) }
    return adds(.parked) && !hasFailedRequest || adds(.waiting) ? [.parksWork] : []
  }

  func failedWork(in edited: Self) -> [BehaviorChange] {
    guard isSound else { return [] }
    return exchanges.filter { before in
      let after = edited.exchange(with: before.callee, for: before.root).flatMap { edited.exchanges[$0].answers.last }
      return after?.isError == true && !before.answers.contains(where: \.isError)
    }.map { .failsWork(caller: $0.caller) }
  }

  func changedAnswers(in edited: Self) -> [BehaviorChange] {
    exchanges.compactMap { before in
      guard let position = edited.exchange(with: before.callee, for: before.root) else {
        let answer = "the answer of `\(clipped(before.callee))`"
        return .changesAnswer(caller: before.caller, before: answer, after: "at most a receipt")
      }
      let after = edited.exchanges[position].answers
      let turnsIntoError = !before.answers.contains(where: \.isError) && after.last?.isError == true
      guard !isDisturbed || turnsIntoError else { return nil }
      if after.isEmpty, let old = before.answers.first {
        return .changesAnswer(caller: before.caller, before: old.words, after: "no answer")
      }
      if before.answers.isEmpty, let new = after.first {
        return .changesAnswer(caller: before.caller, before: "no answer", after: new.words)
      }
      let changed = zip(before.answers, after).first { !$0.isKept(by: $1) }
      return changed.map { .changesAnswer(caller: before.caller, before: $0.words, after: $1.words) }
    }
  }
}

extension ObservedBehavior.Work {
  /// Nil if no other request did this work.
  fileprivate func excluding(requests: [Int]) -> Self? {
    var rest = self
    rest.shares.removeAll { RootNumber($0.root).request.map(requests.contains) == true }
    return rest.shares.isEmpty ? nil : rest
  }
}

extension ObservedBehavior.Answer {
  /// A `stop` replies `ok`, so a new one tells the caller nothing less.
  fileprivate func isKept(by new: Self) -> Bool {
    self == new || self == new.status
  }

  fileprivate var isError: Bool { if case .error = self { true } else { false } }

  private var status: Self { if case .stop = self { .reply(NamedAnswer.implicitReply) } else { self } }

  fileprivate var words: String {
    switch self {
    case .reply(let name), .stop(let name): "`\(clipped(name))`"
    case .error(let name): name.map { "the error `\(clipped($0))`" } ?? "an error"
    }
  }
}
