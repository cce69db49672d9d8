import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums
import Text

extension MultiPaxosNarrator {
  /// One step of a safekeeper.
  struct Safekeeper {
    let narrator: MultiPaxosNarrator
    let step: ReplicaStep<M>
    let before: MultiPaxosSafekeeper
    let after: MultiPaxosSafekeeper

    var events: [LogEvent] {
      if case .safekeeper(let old)? = step.crashed { return restart(of: old) }
      return [configuration, promise, raise, refusal, truncation, acceptance, earlyConfirmation, copy, leak, trimming]
        .compactMap { $0 }
    }
  }
}

extension MultiPaxosNarrator.Safekeeper {
  private var own: String { narrator.name(step.id) }
  private var ballot: UInt64 { after.control.term }

  // MARK: Ballots

  private var promise: LogEvent? {
    guard case .message(.voteRequest(_, _, let asked), let sender) = step.input,
      case .voteResponse(let vote)? = step.sent.last?.message
    else { return nil }
    let compute = narrator.name(sender)
    guard vote.isGiven else {
      // A winner asks again in its own ballot, to find out where this log ends.
      guard asked < ballot else { return nil }
      return step.event(.vote, "\(own) denies \(compute) ballot \(asked), because it has seen ballot \(ballot).")
    }
    let action = "\(own) promises \(compute) to refuse ballots below \(ballot)"
    // Otherwise the vote is observed when its write completes.
    for case .voted in step.observed {
      return step.event(.vote, "\(action), without writing it to disk.", isUnsafe: true)
    }
    let log = "a log of ballot \(vote.history.last.term)"
    let length = counted(Int(narrator.last(vote.flushLsn)), "entry", "entries")
    return step.event(.vote, "\(action), and reports \(log) with \(length).")
  }

  private var raise: LogEvent? {
    guard case .message(.bumpTerm, _) = step.input, ballot > before.control.term else { return nil }
    return step.event(.fence, "\(own) takes over ballot \(ballot) from the old members, so it cannot promise it again.")
  }

  private var refusal: LogEvent? {
    guard case .message(let message, let sender) = step.input, let answer = step.sent.last?.message else { return nil }
    let action = "\(own) refuses \(narrator.name(sender))"
    if case .appendResponse(let response) = answer, response.flushLsn == 0 {
      return step.event(.fence, "\(action), because it has seen the higher ballot \(ballot).")
    }
    guard case .append(let append) = message, case .acceptorGreeting = answer else { return nil }
    return step.event(.fence, "\(action), because configuration \(append.generation) is over.")
  }

  private var configuration: LogEvent? {
    let generation = after.control.membership.generation
    guard generation > before.control.membership.generation else { return nil }
    return step.event(.fence, "\(own) moves to configuration \(generation), so it refuses computes in older ones.")
  }

  // MARK: Entries

  private var truncation: LogEvent? {
    guard case .message(let message, let sender) = step.input else { return nil }
    if case .timeline = message { return nil }
    let log = "the log of \(narrator.name(sender))"
    for case .truncated(let lsn) in step.observed {
      if case .append = message {
        let lost = entries(of: before, from: lsn, to: after.wal.end < before.wal.end ? .max : lsn + 1)
        return step.event(.truncation, "\(own) overwrites \(lost), without having truncated its log.", isUnsafe: true)
      }
      return step.event(.truncation, "\(own) deletes \(entries(of: before, from: lsn)), because \(log) differs.")
    }
    guard case .elected(let elected) = message, elected.startStreamingAt < after.wal.end,
      case .appendResponse(let response)? = step.sent.last?.message, response.flushLsn > 0
    else { return nil }
    let kept = entries(of: after, from: elected.startStreamingAt)
    return step.event(.truncation, "\(own) keeps \(kept), although \(log) differs.", isUnsafe: true)
  }

  /// The append that this step stores.
  private var stored: (append: MultiPaxosAppend, sender: MachineID)? {
    guard case .message(.append(let append), let sender) = step.input, !append.records.isEmpty,
      case .appendResponse(let response)? = step.sent.last?.message, response.flushLsn > 0
    else { return nil }
    return (append, sender)
  }

  private var acceptance: LogEvent? {
    guard let (append, sender) = stored else { return nil }
    let entries = narrator.list(records: append.records)
    if append.term < ballot {
      let sentence = "\(own) accepts \(entries) in ballot \(append.term), although it has promised ballot \(ballot)."
      return step.event(.fence, sentence, isUnsafe: true)
    }
    guard append.records.contains(where: { $0.term < append.term }) else { return nil }
    return step.event(
      .recovery, "\(own) lacks \(entries) of an earlier ballot, so it takes a copy from \(narrator.name(sender)).")
  }

  private var earlyConfirmation: LogEvent? {
    guard let (append, _) = stored else { return nil }
    for case .appendResponse in narrator.sentAheadOfDisk(in: step) {
      let entries = narrator.list(records: append.records)
      return step.event(.append, "\(own) confirms \(entries), without waiting for its disk.", isUnsafe: true)
    }
    return nil
  }

  private var copy: LogEvent? {
    guard case .message(.timeline, let source) = step.input, !step.sent.isEmpty else { return nil }
    return step.event(.recovery, "\(own) replaces its log with that of \(narrator.name(source)), which is newer.")
  }

  private var leak: LogEvent? {
    for case (.walChunk(let lsn, let records), let learner) in step.sent {
      let open = records.dropFirst(Int(max(after.commitLsn, lsn) - lsn))
      guard !open.isEmpty else { continue }
      let entries = narrator.list(records: Array(open))
      return step.event(
        .append, "\(own) gives \(entries) to \(narrator.name(learner)), without waiting for the commit.", isUnsafe: true
      )
    }
    return nil
  }

  private var trimming: LogEvent? {
    if case .message(.timeline, _) = step.input { return nil }
    guard after.wal.start > before.wal.start else { return nil }
    let trimmed = entries(of: before, from: 1, to: after.wal.start)
    return step.event(.truncation, "\(own) trims \(trimmed), which all members and pageservers have confirmed.")
  }

  private func restart(of old: MultiPaxosSafekeeper) -> [LogEvent] {
    var events: [LogEvent] = []
    let wal = before.wal
    if let lsn = (old.wal.start..<old.wal.end).first(where: {
      $0 >= wal.end || $0 >= wal.start && wal[$0] != old.wal[$0]
    }) {
      events.append(
        step.event(.truncation, "\(own) has lost \(entries(of: old, from: lsn)), which its disk does not have."))
    }
    if ballot < old.control.term {
      events.append(step.event(.vote, "\(own) has forgotten ballot \(old.control.term), which its disk does not have."))
    }
    return events
  }

  private func entries(of safekeeper: MultiPaxosSafekeeper, from lsn: UInt64, to end: UInt64 = .max) -> String {
    narrator.list(records: safekeeper.wal.records(from: lsn, to: end))
  }
}
