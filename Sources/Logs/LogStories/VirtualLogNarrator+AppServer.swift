import LogContract
import MachineContract
import Primitives
import VirtualLog

// What the client layer in an app server does: it replaces loglets, and settles the appends that they leave open.
extension VirtualLogNarrator {
  func appServerEvents(in step: Step) -> [LogEvent] {
    guard let before = step.before.appServer, let after = step.after.appServer else { return [] }
    let single = [staleness, suspicion, sealing, repair, ending, earlyRead, earlyMove]
    return single.compactMap { $0(step, before, after) } + settled(step, before, after) + repeated(step, before, after)
  }

  // MARK: Reconfiguration

  private func staleness(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard !before.isStale, after.isStale else { return nil }
    let loglet = words(for: after.chain.last.id)
    return step.event(.recovery, "\(name(step.id)) finds that \(loglet) refuses entries, so it asks for a newer chain.")
  }

  private func suspicion(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard before.change == nil, let change = after.change else { return nil }
    let (own, loglet, rules) = (name(step.id), words(for: after.chain.last.id), after.group.configuration)
    guard change.servers != nil else {
      let sentence = "\(own) reads sealed \(loglet) to its end, without waiting for the end in the chain."
      return step.event(.recovery, sentence, isUnsafe: true)
    }
    let isTimeout = step.input == .timer(.reconfigure)
    let reason = isTimeout ? "\(own) has waited too long for \(loglet)" : "\(own) is told to replace \(loglet)"
    let isSound = rules.sealFirst && rules.orderOfSealAndTail == .sealThenTail
    let action =
      isSound ? "starts to seal it" : "looks for its end \(rules.sealFirst ? "before" : "without") sealing it"
    return step.event(isTimeout ? .suspicion : .segment, "\(reason), so it \(action).", isUnsafe: !isSound)
  }

  private func sealing(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard before.change?.step != after.change?.step, after.change?.step == .tails(isSealed: true),
      case .tailQuery(let address, _)? = step.sent.last?.message
    else { return nil }
    let (action, rules) = ("\(name(step.id)) has sealed \(words(for: address.id))", after.group.configuration)
    guard rules.sealQuorumSize >= rules.majority else {
      let sentence = "\(action) on \(rules.sealQuorumSize) of \(rules.logServers), and goes on without a majority."
      return step.event(.fence, sentence, isUnsafe: true)
    }
    let isSound = rules.storeQuorumSize >= rules.majority && rules.sealPersisted && rules.fsync
    let consequence = isSound ? "so no append can commit, and those servers know its end" : "so it asks for the end"
    return step.event(.fence, "\(action) on a majority, \(consequence).")
  }

  private func repair(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard case .fetching? = before.change?.step, case .repairing(_, _, let entries)? = after.change?.step else {
      return nil
    }
    let sentence = "\(name(step.id)) copies \(words(for: entries)), which may be committed, to a majority."
    return step.event(.recovery, sentence)
  }

  private func ending(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard case .installing(let chain)? = after.change?.step, before.change?.step != after.change?.step else {
      return nil
    }
    let (old, rules) = (after.chain.last, after.group.configuration)
    let isEmpty = chain.last.start == old.start
    let end = isEmpty ? "as empty" : "at position \(chain.last.start)"
    let action = "\(name(step.id)) proposes to end \(words(for: old.id)) \(end)"
    func unsafe(_ omission: String) -> LogEvent { step.event(.recovery, "\(action), \(omission).", isUnsafe: true) }
    guard rules.sealFirst else { return unsafe("without sealing it") }
    switch before.change?.step {
    case .sealing(tail: _?)?, .tails(isSealed: false)?: return unsafe("without checking the tail after the seal")
    case .sealing?, .tails?, .fetching?, .repairing?, .installing?, nil: break
    }
    guard old.home != .sharedLog else {
      return step.event(.recovery, "\(action), where its seal is in the shared log.")
    }
    guard rules.tailQuorumSize >= rules.majority else { return unsafe("without the tails of a majority") }
    guard rules.repairOnSealedTail || isEmpty else { return unsafe("without making sure that a majority has it") }
    let reason =
      old.home == .striped
      ? "before the first gap in its sealed stripes"
      : isEmpty ? "because a sealed majority holds no entry" : "the last that any of a sealed majority has"
    return step.event(.recovery, "\(action), \(reason).")
  }

  private func earlyMove(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard !after.group.configuration.copyBeforeModify, before.edit != after.edit else { return nil }
    for case (.setChain(let chain, _), _) in step.sent
    where chain.segments.contains(where: { $0.loglet.home == .backupStore && !after.chain.segments.contains($0) }) {
      let sentence = "\(name(step.id)) moves a closed loglet to the backup store, without copying its entries."
      return step.event(.segment, sentence, isUnsafe: true)
    }
    return nil
  }

  // MARK: Entries

  /// Appends that succeed because the app server has read them, not because a sequencer says so.
  private func settled(_ step: Step, _ before: AppServer, _ after: AppServer) -> [LogEvent] {
    guard case .message(let message, _) = step.input else { return [] }
    if case .appended = message { return [] }
    let own = name(step.id)
    let ownCommits = step.observed.compactMap { if case .committed(let index, _, _) = $0 { index } else { nil } }
    return step.observed.compactMap { observation in
      guard case .acknowledged(let number, let index, let digest) = observation, !ownCommits.contains(index),
        let append = before.appends.first(where: {
          $0.entry.request.number == number && $0.entry.payload.fingerprint == digest
        }), let loglet = append.loglet
      else { return nil }
      let entry = words(for: [append.entry])
      if case .shared = message {
        return step.event(.commit, "\(own) finds no seal before \(entry), so it is committed at position \(index).")
      }
      return step.event(.commit, "\(own) finds \(entry) before the end of \(words(for: loglet)), so it is committed.")
    }
  }

  private func repeated(_ step: Step, _ before: AppServer, _ after: AppServer) -> [LogEvent] {
    let checks = after.group.configuration.requestIds
    return after.appends.compactMap { append in
      guard let old = before.appends.first(where: { $0.entry.request == append.entry.request })?.loglet,
        let new = append.loglet, new != old
      else { return nil }
      let action = "\(name(step.id)) retries \(words(for: [append.entry])) in \(words(for: new))"
      let reason = checks ? "because it does not find it" : "without looking for it"
      return step.event(.recovery, "\(action), \(reason) in \(words(for: old)).", isUnsafe: !checks)
    }
  }

  private func earlyRead(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    let end = after.learner.end
    guard after.group.configuration.readBound == .localTail,
      case .message(.entries(let loglet, _, _, let knownTail), _) = step.input, loglet.whole == after.chain.last.id,
      end > max(before.learner.end, before.learner.goal, after.chain.last.start + knownTail)
    else { return nil }
    let sentence = "\(name(step.id)) applies position \(end), without knowing that it is committed."
    return step.event(.commit, sentence, isUnsafe: true)
  }
}
