import MachineContract
import Primitives
package import ProgressGraph
package import Properties
package import Results

extension Anomaly {
  package func account(in graph: Graph) -> AnomalyAccount {
    let node = unit?.node ?? handler.map { graph[$0].node }
    var account = AnomalyAccount(reason, worker: node.map { graph[$0].name })
    account.other = other?.name(in: graph)
    account.effects = standing.map { graph[$0] }
    account.waits = waits.links.map(graph.wait)
    account.cycleStart = waits.cycleStart
    return account
  }
}

extension Graph {
  fileprivate func wait(of link: WaitChain.Link) -> AnomalyAccount.Wait {
    func title(_ handler: HandlerID) -> String {
      self[self[handler].node].name + (self[handler].name.map { ".\($0)" } ?? "")
    }
    func wait(_ kind: AnomalyAccount.Wait.Kind, _ target: String) -> AnomalyAccount.Wait {
      AnomalyAccount.Wait(
        waiter: title(link.waiter), kind: link.isRetried ? .retry : kind, target: target, obstacle: link.obstacle)
    }
    guard let step = link.step.map({ self[$0] }) else { return wait(.start, title(link.waiter)) }
    if let callee = step.verb.callee { return wait(.reply, title(callee)) }
    if let channel = step.verb.output { return wait(.confirmation, self[channel].name) }
    if case .signal(let name, _) = step.verb { return wait(.confirmation, self[name]) }
    if case .wait(let waited) = step.verb, case .signal(let name) = waited.subject { return wait(.signal, self[name]) }
    return wait(.retry, step.label)
  }
}
