package import Primitives
package import ProgressGraph

/// A key with the value that it has in a design, whether the file, a product or a default gave it.
package struct Setting: Equatable, Sendable {
  package let key: String
  package let value: String
}

/// The settings of each part of a design, for `diff` and the export. Keys that hold steps are left out.
extension Graph {
  package func settings(of node: Node) -> [Setting] {
    Tables.node.settings(of: node, in: self) + Tables.node.settings(of: node.policy, in: self)
  }

  package func settings(of channel: Channel) -> [Setting] {
    Tables.channels.table(channel.kind.rawValue)?.settings(of: channel, in: self) ?? []
  }

  package func settings(of reader: Reader) -> [Setting] { DeliveryTables.reader.settings(of: reader, in: self) }

  package func settings(of row: DeclaredRow) -> [Setting] { RowTables.declaration.settings(of: row, in: self) }

  package func settings(of step: StepID) -> [Setting] {
    guard let table = StepTables.steps.table(self[step].keyword) else {
      preconditionFailure("each verb has a table")
    }
    var written = self[step]
    if activity(around: step) != nil { written.isRecorded = written.isTask }
    let common = table.settings(of: written, in: self)
    switch self[step].verb {
    case .call(let call) where call.isLocal: return common
    case .call(let call): return table.settings(of: call, in: self) + table.settings(of: call.policy, in: self) + common
    case .block(let block):
      let retries = block.policy.map { table.settings(of: $0, in: self) } ?? []
      return table.settings(of: block, in: self) + retries + common
    case .send(let send): return table.settings(of: send, in: self) + common
    case .wait(let wait): return table.settings(of: wait, in: self) + common
    case .choose(let choose): return table.settings(of: choose, in: self) + common
    case .compute, .publish, .write, .read, .effect, .transaction, .checkpoint, .parallel, .each, .signal, .reply,
      .fail, .stop:
      return common
    }
  }
}

extension Step {
  /// The key that makes a step of this kind.
  package var keyword: String {
    switch verb {
    case .compute: "compute"
    case .call(let call): call.isLocal ? "do" : "call"
    case .send: "send"
    case .publish: "publish"
    case .write: "write"
    case .read: isScan ? "scan" : "read"
    case .effect: "effect"
    case .transaction: "tx"
    case .block: "do"
    case .checkpoint: "checkpoint"
    case .wait: "wait"
    case .choose: "choose"
    case .parallel: "parallel"
    case .each: "each"
    case .signal: "signal"
    case .reply: "reply"
    case .fail: "fail"
    case .stop: "stop"
    }
  }
}
