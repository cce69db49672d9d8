import LogContract
import MachineContract
import ObjectLog
import Primitives

// The events of a broker.
extension ObjectLogNarrator {
  func events(in step: Step, from old: Broker, to new: Broker) -> [LogEvent] {
    if case .broker(let crashed)? = step.crashed { return restart(step, of: crashed) }
    guard step.input != .timer(.retry) else { return [] }
    return [gathering, upload, earlyAcknowledgement, adoption, earlyCommit, deletion, cachedRead, missingObject]
      .compactMap { $0(step, old, new) }
  }

  private func restart(_ step: Step, of crashed: Broker) -> [LogEvent] {
    let (own, group) = (name(step.id), crashed.group)
    var events: [LogEvent] = []
    if !crashed.gathered.entries.isEmpty {
      let sentence = "\(own) has lost \(words(for: crashed.gathered)), which it had only gathered in memory."
      events.append(step.event(.truncation, sentence))
    }
    if !crashed.uploads.isEmpty {
      let objects = words(for: crashed.uploads.map(\.key), in: group)
      events.append(step.event(.truncation, "\(own) has forgotten \(objects), which may be left without a pointer."))
    }
    let reason = "\(name(group.objectStore)) has the entries and \(name(group.service)) their order"
    return events + [step.event(.recovery, "\(own) recovers nothing: \(reason).")]
  }

  // MARK: Appends

  private func gathering(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard new.gathered.entries.count > old.gathered.entries.count, let entry = new.gathered.entries.last else {
      return nil
    }
    let action = "\(name(step.id)) gathers \(list(entries: [entry.payload])) for its next object"
    return step.event(.append, "\(action): no broker leads, so any takes appends.")
  }

  private func upload(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    for case (.put(let key, let batch), let store) in step.sent {
      let (own, entries, object) = (name(step.id), words(for: batch), words(for: [key], in: new.group))
      if case .message(.condemned(let former), _) = step.input {
        let reason = "\(words(for: [former], in: new.group)) is condemned"
        return step.event(.recovery, "\(own) puts \(entries) again, as \(object), because \(reason).")
      }
      return new.uploads.contains { $0.key == key }
        ? step.event(.append, "\(own) sends \(entries) to \(name(store)) as \(object), to commit it afterwards.")
        : step.event(.segment, "\(own) compacts \(entries) into \(object), to replace older objects.")
    }
    return nil
  }

  private func earlyAcknowledgement(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    let rules = new.group.rules
    guard rules.ack == .put, case .message(.stored(let key), _) = step.input,
      old.uploads.contains(where: { $0.key == key && !$0.isStored })
    else { return nil }
    let action = "\(name(step.id)) acknowledges \(words(for: [key], in: new.group)) before its commit"
    let result = rules.collector ? "which a collector can make up for" : "without a collector to make up for it"
    return step.event(.append, "\(action), \(result).", isUnsafe: !rules.collector)
  }

  private func earlyCommit(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    for case (.commit(let key, _), _) in step.sent {
      guard let place = new.uploads.firstIndex(where: { $0.key == key }), place > 0 || !new.uploads[place].isStored
      else { continue }
      let awaited = place > 0 ? "for the object before it" : "until it is stored"
      let sentence = "\(name(step.id)) asks to commit \(words(for: [key], in: new.group)), without waiting \(awaited)."
      return step.event(.append, sentence, isUnsafe: true)
    }
    return nil
  }

  // MARK: Collection

  private func adoption(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard case .message(.object(let key, let batch?), _) = step.input, new.uploads.count > old.uploads.count else {
      return nil
    }
    let action = "\(name(step.id)) adopts \(words(for: [key], in: new.group)) to commit it"
    return step.event(.recovery, "\(action), because \(words(for: batch)) may be acknowledged.")
  }

  private func deletion(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    for case (.delete(let keys), _) in step.sent {
      let action = "\(name(step.id)) asks to delete \(words(for: keys, in: new.group))"
      if case .message(.stored, _) = step.input {
        return step.event(.truncation, "\(action), without waiting for the swap of the pointers.", isUnsafe: true)
      }
      return step.event(.truncation, "\(action), which \(name(new.group.service)) has reported as unused.")
    }
    return nil
  }

  // MARK: Reads

  private func cachedRead(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    let isRead =
      if case .invoke(.read) = step.input { true } else if case .message(.client(.read), _) = step.input {
        true
      } else { false }
    let asksService = step.sent.contains { $0.to == new.group.service }
    // A repeat of a read in progress changes nothing.
    guard isRead, !asksService, new.reads.count > old.reads.count || !step.observed.isEmpty else { return nil }
    let sentence =
      "\(name(step.id)) reads by its cached pointers, without asking \(name(new.group.service)) for the tail."
    return step.event(.recovery, sentence, isUnsafe: true)
  }

  private func missingObject(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard case .message(.object(let key, nil), _) = step.input, old.reads != new.reads else { return nil }
    let retries = ObjectConfiguration.knobs.first { $0.name == "retry_missing" }?.value(in: new.group.rules) != "false"
    let result = retries ? "so it looks the pointers up again" : "and reads on, without looking the pointers up again"
    let sentence = "\(name(step.id)) finds \(words(for: [key], in: new.group)) gone, \(result)."
    return step.event(.recovery, sentence, isUnsafe: !retries)
  }

  private func words(for keys: [ObjectKey], in group: ObjectGroup) -> String {
    keys.count == 1 ? "object \(group.number(of: keys[0]))" : "\(keys.count) objects"
  }
}
