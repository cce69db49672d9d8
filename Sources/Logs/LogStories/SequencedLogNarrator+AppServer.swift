import LogContract
import MachineContract
import Primitives
import SequencedLog

// What an app server does: it writes, fills holes and reconfigures.
extension SequencedLogNarrator {
  func appServerEvents(in step: Step, _ before: AppServer, _ after: AppServer) -> [LogEvent] {
    guard step.input != .timer(.retry) else { return [] }
    let single = [suspicion, fetch, proposal, commit, uncheckedRead, hole]
    return single.compactMap { $0(step, before, after) } + interrupted(step, before, after) + fills(step)
  }

  // MARK: Reconfiguration

  private func suspicion(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    let own = name(step.id)
    guard requests(in: step).contains(where: { $0.request == .seal }) else {
      guard case .timer(.silence(let other)) = step.input, before.isReconfiguring else { return nil }
      return step.event(.suspicion, "\(own) stops waiting for \(name(other)), which does not answer.")
    }
    let (kind, reason): (LogEvent.Kind, String) =
      switch step.input {
      case .timer(.silence(let other)): (.suspicion, "has waited too long for \(name(other))")
      case .message(.idle, let other): (.suspicion, "hears that \(name(other)) lost its counter")
      case .message(.join, let other): (.membership, "hears that \(name(other)) wants to join")
      case .message(_, let other): (.suspicion, "hears that \(name(other)) lost its disk")
      case .invoke, .timer, .start, .persisted, .chosen: (.membership, "is told to change the layout")
      }
    return step.event(kind, "\(own) \(reason), so it seals epoch \(after.layout.epoch) against further writes.")
  }

  private func fetch(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard let source = requests(in: step).first(where: { $0.request == .fetch })?.to else { return nil }
    return step.event(.recovery, "\(name(step.id)) fetches the log of \(name(source)), to copy it to a joining server.")
  }

  private func proposal(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard case .putLayout(let layout)? = step.sent.last?.message else { return nil }
    let action = "\(name(step.id)) proposes to end epoch \(layout.epoch - 1)"
    guard layout.start == 0 else {
      return step.event(.recovery, "\(action) at position \(layout.start), the last that any sealed server has.")
    }
    guard case .message(.answer(_, .sealedAt(let tail)), let other) = step.input, tail > 0 else {
      return step.event(.recovery, "\(action) as empty, and to start the next at position 1.")
    }
    return step.event(.recovery, "\(action) as empty, although \(name(other)) has position \(tail).", isUnsafe: true)
  }

  // MARK: Writes

  private func commit(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard case .message(_, let sender) = step.input else { return nil }
    for case .committed(let index, _, let digest) in step.observed {
      let position = Int(index) - 1
      let append = before.appends.first { $0.position == position && $0.payload.fingerprint == digest }
      let what = append.map { list(entries: [$0.payload]) } ?? (digest == 0 ? "junk" : "the entry")
      let action = "\(name(step.id)) commits \(what) at position \(index)"
      guard awaited(at: position, in: step).isEmpty else {
        return step.event(.commit, "\(action), without waiting for the rest of the chain.", isUnsafe: true)
      }
      let kind: LogEvent.Kind = digest == 0 ? .holeFill : .commit
      let waitedFor = awaited(at: position, in: retry(before, step))
      guard !waitedFor.isEmpty else { return step.event(kind, "\(action), because enough members have stored it.") }
      let members = before.layout.members.count
      let copies = members - waitedFor.count { $0 != sender }
      guard 2 * copies > members else {
        return step.event(kind, "\(action), after \(copies) of \(members) copies, without a majority.", isUnsafe: true)
      }
      return step.event(kind, "\(action), because \(copies == members ? "every member" : "a majority") has stored it.")
    }
    return nil
  }

  /// Appends whose position is in doubt: in a new epoch, or because another writer got there first.
  private func interrupted(_ step: Step, _ before: AppServer, _ after: AppServer) -> [LogEvent] {
    let (own, old, new) = (name(step.id), before.layout.epoch, after.layout)
    guard before.appends.count == after.appends.count else { return [] }
    return zip(before.appends, after.appends).compactMap { was, now in
      guard let position = was.position else { return nil }
      let (entry, place) = (list(entries: [was.payload]), "position \(position + 1)")
      let retries = "\(own) needs a new position for \(entry)"
      guard now.position == nil else {
        guard new.epoch > old else { return nil }
        return step.event(.recovery, "\(own) completes \(place) in epoch \(new.epoch), as \(entry) may be there.")
      }
      guard new.epoch > old else { return step.event(.recovery, "\(retries), because \(place) is taken.") }
      return new.voids(position, of: old)
        ? step.event(.recovery, "\(retries), because epoch \(old) ended before \(place).")
        : step.event(.recovery, "\(own) retries \(entry), without checking whether \(place) has it.", isUnsafe: true)
    }
  }

  // MARK: Reads and holes

  private func uncheckedRead(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard after.reads.count > before.reads.count, let last = step.sent.last, case .askTail = last.message else {
      return nil
    }
    let sentence = "\(name(step.id)) asks \(name(last.to)) for the tail, without checking that it is still in charge."
    return step.event(.leadership, sentence, isUnsafe: true)
  }

  private func hole(_ step: Step, _ before: AppServer, _ after: AppServer) -> LogEvent? {
    guard case .message(.answer(_, .cells(_, let cells)), let server) = step.input, before.reads != after.reads,
      let position = after.reads.first(where: { $0.next < $0.tail ?? 0 })?.next, position >= cells.first,
      cells[position].content == nil
    else { return nil }
    let finding = "\(name(step.id)) finds a hole at position \(position + 1) on \(name(server))"
    let (again, timeout) = (retry(after, step), Step(.timer(.hole), to: step.after, at: step.id, crashed: nil))
    let sources = Set(requests(in: again).compactMap { if case .read = $0.request { $0.to } else { nil } })
    // With several sources, another may yet have the entry.
    let isStuck = sources == [server] && [again, timeout].allSatisfy { awaited(at: position, in: $0).isEmpty }
    let sentence = isStuck ? "\(finding), and waits without ever filling it." : "\(finding), so its read waits."
    return step.event(.holeFill, sentence, isUnsafe: isStuck)
  }

  private func fills(_ step: Step) -> [LogEvent] {
    let own = name(step.id)
    var filled: Set<Int> = []
    return requests(in: step).compactMap { request, _ in
      guard let position = position(of: request), filled.insert(position).inserted else { return nil }
      let place = "position \(position + 1)"
      guard step.input == .timer(.hole) else {
        guard case .promise = request, case .message(.answer, _) = step.input else { return nil }
        return step.event(.vote, "\(own) is outbid at \(place), so it asks for promises in a higher round.")
      }
      let action = "\(own) stops waiting for \(place), and"
      guard case .write(_, let rank, _) = request else {
        return step.event(.holeFill, "\(action) asks the members what they hold, to fill it.")
      }
      guard rank.round == 0 else {
        return step.event(.holeFill, "\(action) writes junk, without asking for promises.", isUnsafe: true)
      }
      return step.event(.holeFill, "\(action) fills it with junk unless it is written.")
    }
  }

  // MARK: Requests

  /// An app server keeps private whom it waits for, but a retry repeats exactly the unanswered requests.
  private func retry(_ server: AppServer, _ step: Step) -> Step {
    Step(.timer(.retry), to: .appServer(server), at: step.id, crashed: nil)
  }

  private func requests(in step: Step) -> [(request: StorageRequest, to: MachineID)] {
    step.sent.compactMap { if case .request(_, _, let request) = $0.message { (request, $0.to) } else { nil } }
  }

  /// The storage servers that a step asks to write or promise a position.
  private func awaited(at wanted: Int, in step: Step) -> [MachineID] {
    requests(in: step).filter { position(of: $0.request) == wanted }.map(\.to)
  }

  private func position(of request: StorageRequest) -> Int? {
    switch request {
    case .write(let position, _, _), .promise(let position, _): position
    case .read, .seal, .fetch, .trim: nil
    }
  }
}
