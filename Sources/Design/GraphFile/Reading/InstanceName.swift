import Documents
import ProgressGraph
import Text

/// A reference to one instance of a node in a fault, such as `mailer/2`.
struct InstanceName {
  let node: String
  /// The instance number; valid ones start at 1.
  let number: Int

  init?(_ text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count == 2, let number = Int(parts[1]) else { return nil }
    (node, self.number) = (String(parts[0]), number)
  }

  /// Reports an error if the node has no such instance, or the fault cannot apply to a single instance.
  ///
  /// - Parameter kind: the key and value in `fault` that name the instance, such as `crash: mailer/2`.
  func check(_ kind: Pair, of fault: Item, in node: Node, _ findings: inout Findings) {
    let name = shortened(node.name)
    let whole = "`\(kind.name): \(name)` affects all instances"
    guard number >= 1, number <= node.instances else {
      return findings.error(
        .unknownReplica, at: kind.value, "`\(name)` has \(counted(node.instances, "instance")), counted from 1",
        hint: "the node's `instances` sets how many; \(whole)")
    }
    guard node.instances > 1 else { return }
    if node.machineCount == 1, FaultKeyword(rawValue: kind.name) != .crash {
      let noun = node.kind == .client ? "client" : node.kind == .stream ? "stream job" : "durable node"
      findings.error(
        .conflictingKeys, at: kind.value, "a single instance of a \(noun) can only crash",
        hint: "write `crash: \(name)/\(number)`; \(whole)")
    } else if node.instances > Node.mostMachines, number >= Node.mostMachines {
      findings.error(
        .outOfRange, at: kind.value, "the instances of `\(name)` from \(Node.mostMachines) on share one machine",
        hint: "name one from 1 to \(Node.mostMachines - 1)")
    } else if let disk = fault["disk"], disk.word(DiskFate.self) == .wipe {
      findings.error(
        .conflictingKeys, at: disk, "the instances of `\(name)` share a database, so a single instance cannot lose it",
        hint: whole)
    }
  }
}
