import MachineContract
public import Primitives

/// A change of the chain that needs no seal, because it is about closed segments only: a move to the backup store
/// (reconfigModify), or what was trimmed goes (reconfigTruncate).
public struct ChainEdit: Equatable, Sendable, Fingerprintable {
  /// The version of the chain that is to be replaced.
  let expected: UInt64
  let next: VirtualLogChain
  /// What the backup store has to hold before the chain may say so; nil where it does, or where nothing is moved.
  var copy: Copy?

  struct Copy: Equatable, Sendable, Fingerprintable {
    let address: LogletAddress
    let from: UInt64
    let entries: [VirtualLogEntry]

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(expected)
    fingerprinter.feed(next)
    fingerprinter.feed(copy)
  }
}

// Trimming, and what follows from it for the chain; moving closed segments.
extension AppServer {
  /// Nobody but this app server is asked whether it still needs what it has applied: in Delos the database above
  /// decides, which has a checkpoint of it.
  mutating func trim(before index: UInt64, into out: inout Out) {
    let position = min(max(index, 1) - 1, learner.end)
    guard position > trimGoal else { return }
    trimGoal = position
    for segment in chain.segments where segment.start < position {
      let before = min(position, segment.stop ?? position) - segment.start
      switch segment.loglet.home {
      // Whoever runs that log trims it, with whatever else is in it.
      case .sharedLog: break
      case .logServers, .striped:
        toServers(of: segment.loglet, into: &out) { .trim($0, before: $0.id.positions(below: before)) }
      // Ahead of the disk: a command.
      case .backupStore: out.sendAhead(.trim(segment.loglet.backupAddress, before: before), to: group.backupStore)
      }
    }
    editChain(into: &out)
  }

  /// Begins whatever change of closed segments is due.
  mutating func editChain(into out: inout Out) {
    guard edit == nil else { return }
    let shorter = chain.truncated(before: trimGoal)
    if trimGoal > chain.start, shorter != chain {
      edit = ChainEdit(expected: chain.version, next: shorter, copy: nil)
      return repeatEdit(into: &out)
    }
    guard archives else { return }
    let native = chain.segments.first { segment in
      segment.loglet.isOnLogServers && segment.stop.map { $0 > segment.start } ?? false
    }
    guard let segment = native, let stop = segment.stop else {
      archives = false
      return
    }
    archive(segment, upTo: stop, into: &out)
  }

  /// The learner reads the segment first, whichever LogServers still answer.
  private mutating func archive(_ segment: VirtualLogSegment, upTo stop: UInt64, into out: inout Out) {
    guard learner.end >= stop || !group.configuration.copyBeforeModify else {
      guard learner.goal < stop else { return }
      learner.goal = stop
      return askForEntries(ofAll: false, into: &out)
    }
    let backup = segment.loglet.backup(LogletID(version: chain.version + 1, creator: id))
    let first = max(segment.start, learner.start, min(trimGoal, stop))
    let copy = ChainEdit.Copy(
      address: backup.backupAddress, from: first - segment.start,
      entries: learner.end >= stop ? learner.entries(from: first, to: stop) : [])
    edit = ChainEdit(
      expected: chain.version, next: chain.moving(segment.loglet.id, to: backup),
      // The rule left out: the chain says where the entries are, and they are not.
      copy: group.configuration.copyBeforeModify ? copy : nil)
    repeatEdit(into: &out)
  }

  func repeatEdit(into out: inout Out) {
    guard let edit else { return }
    if let copy = edit.copy {
      // Ahead of the disk: the entries are committed.
      out.sendAhead(.backUp(copy.address, from: copy.from, copy.entries), to: group.backupStore)
    } else {
      // Ahead of the disk: what the chain says rests on others' disks.
      out.sendAhead(.setChain(edit.next, expected: edit.expected), to: group.metaStore)
    }
  }

  mutating func onBackedUp(_ loglet: LogletID, into out: inout Out) {
    guard edit?.copy?.address.id == loglet else { return }
    edit?.copy = nil
    repeatEdit(into: &out)
  }
}
