import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

extension Graph {
  /// What a record is, short enough for a cell: `order-1` for a trigger, `ack`, the step that a durable run has done.
  func word(for record: Record) -> String {
    let word = whole(record)
    // Characters are counted no further than needed: a file may hold names of megabytes.
    return word.dropFirst(16).isEmpty ? word : word.prefix(14) + ".."
  }

  private func whole(_ record: Record) -> String {
    switch record {
    case .message(let message), .repeated(let message):
      label(ofKey: message.key ?? message.effect?.key ?? KeyValue(field: nil, root: message.root).packed)
    case .acknowledged(_, _, let failure, _): failure == nil ? "ack" : "failed"
    case .runEnded(_, let failure): failure == nil ? "end" : "failed"
    case .delivery: "delivery"
    case .retired(_, _, let retirement): "\(retirement)"
    case .redriven: "redriven"
    case .group(let records): "\(records.first.map(whole) ?? "")+\(records.count - 1)"
    case .snapshot: "snapshot"
    case .runStarted(let start): label(ofRoot: start.unit.root)
    case .stepDone(_, _, let step, _, _): self[step].label
    case .waiting: "wait"
    case .signalled(let signal): self[signal.name]
    case .compensating: "undo"
    }
  }
}
