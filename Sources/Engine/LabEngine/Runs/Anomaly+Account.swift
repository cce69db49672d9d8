import MachineContract
import Primitives
package import ProgressGraph
package import Properties
package import Results

extension Anomaly {
  package func account(in graph: Graph) -> AnomalyAccount {
    let node = unit?.node ?? handler.map { graph[$0].node }
    var account = AnomalyAccount(reason, worker: node.map { graph[$0].name })
    account.members = subject.members(in: graph)
    account.terms = subject.terms(in: graph)
    if KeyValue(packed: key).item != .none, graph.itemField(KeyValue(packed: key).field) != nil {
      account.item = graph.label(ofKey: key)
    }
    account.other = other?.name(in: graph)
    account.effects = standing.map { graph[$0] }
    account.waits = waits.links.map(graph.wait)
    account.recovery = recovery
    account.expiredRow = ExpiredRow(expiredRow, in: graph)
    if isPremature { account.isPremature = true }
    account.cycleStart = waits.cycleStart
    addRow(to: &account, in: graph)
    return account
  }

  private func addRow(to account: inout AnomalyAccount, in graph: Graph) {
    account.row = forgottenRow.map { graph[graph.rows[$0].name] }
    var position: Int?
    if case .row(let row, let state) = subject {
      account.state = graph.rows[row].name(of: state)
      let ending = graph.expectations.ends.first { $0.row == row }.map { graph.rows[row].name(of: $0.states) }
      let range = graph.rows[row].range.map { "\($0.lowerBound) to \($0.upperBound)" }
      (position, account.expected) = (row, code == .stuck ? ending : range)
    } else if case .implication(let entry) = subject {
      let implication = graph.expectations.implies[entry]
      position = implication.terms.compactMap(\.row).first
      (account.other, account.expected) = (
        graph.text(of: implication.condition), graph.text(of: implication.consequence)
      )
    }
    guard let row = position.map({ graph.rows[$0] }), !history.isEmpty else { return }
    account.row = graph[row.name]
    account.history = history.map { moment in
      switch moment {
      case .state(let state): row.name(of: state)
      case .crash(let node): "(\(graph[node].name) crashes)"
      case .failure(let node): "(\(graph[node].name) fails)"
      case .expiry: "(expires)"
      case .omission: "…"
      }
    }
  }
}

extension Graph {
  fileprivate func wait(of link: WaitChain.Link) -> AnomalyAccount.Wait {
    func wait(_ kind: AnomalyAccount.Wait.Kind, _ target: String) -> AnomalyAccount.Wait {
      AnomalyAccount.Wait(
        waiter: title(of: link.waiter), kind: link.isRetried ? .retry : kind, target: target, obstacle: link.obstacle)
    }
    guard let step = link.step.map({ self[$0] }) else { return wait(.start, title(of: link.waiter)) }
    if let callee = step.verb.callee { return wait(.reply, title(of: callee)) }
    if let channel = step.verb.output { return wait(.confirmation, self[channel].name) }
    if case .signal(let name, _) = step.verb { return wait(.confirmation, self[name]) }
    let signals = step.verb.awaitedSignals.map { self[$0] }
    if !signals.isEmpty { return wait(.signal, signals.joined(separator: " or ")) }
    return wait(.retry, step.label)
  }
}

extension Anomaly {
  package func report(in graph: Graph) -> AnomalyReport {
    var report = AnomalyReport(
      code: code, subject: subject.name(in: graph), key: code == .overload ? "" : graph.label(ofKey: key), count: count,
      step: step)
    report.account = account(in: graph)
    report.origin = AnomalyOrigin(self)
    return report
  }
}

extension ViolationCause {
  package func report(in graph: Graph) -> AnomalyReport {
    if let anomaly { return anomaly.report(in: graph) }
    let id = FailureID(self, in: graph)
    var report = AnomalyReport(code: id.code, subject: id.subject, key: "", count: 1, step: step)
    report.account = failure.map { AnomalyAccount($0, in: graph) }
    report.origin = failure.map { AnomalyOrigin($0) }
    return report
  }
}
