import LogContract
import MachineContract
import Primitives
import Quorums

// What clients ask: §8. Reads have their own file.
extension RaftMachine {
  mutating func onClient(_ message: LogMessage<Payload>, from client: MachineID, into out: inout Outbox<Self>) {
    switch message {
    case .append(let request, let payload): onAppendRequest(request, payload, from: client, into: &out)
    case .read(let request, let position): onRead(request, from: position, by: client, into: &out)
    // Only clients are told these.
    case .appended, .entries, .redirected: break
    }
  }

  mutating func onAppendRequest(
    _ request: UInt64, _ payload: Payload, from client: MachineID?, into out: inout Outbox<Self>
  ) {
    guard role == .leader else {
      redirect(request, client: client, hint: leader, into: &out)
      return
    }
    pendingAppends.append(RaftPendingAppend(index: log.lastIndex + 1, request: request, client: client))
    appendOwn(.value(payload), into: &out)
    sendNewEntries(into: &out)
  }

  mutating func answerAppends(into out: inout Outbox<Self>) {
    var answered = 0
    for append in pendingAppends {
      guard append.index <= commitIndex else { break }
      answered += 1
      out.observe(
        detail: .acknowledged(
          request: append.request, index: append.index, entry: log[append.index].content.entryFingerprint))
      guard let client = append.client else { continue }
      let position = log.position(ofIndex: append.index)
      // Ahead of the own disk: the entry is durable on a quorum, which need not include this server.
      out.sendAhead(.client(.appended(request: append.request, index: position)), to: client)
    }
    pendingAppends.removeFirst(answered)
  }

  func redirect(_ request: UInt64, client: MachineID?, hint: MachineID?, into out: inout Outbox<Self>) {
    guard let client else { return }
    // Ahead of the disk: it tells where to ask, and promises nothing.
    out.sendAhead(.client(.redirected(request: request, hint: hint)), to: client)
  }
}
