import Checking
import DesignDiff
import DesignRules
import Primitives
import ProgressGraph

extension DiffReport {
  /// One entry for each edit, worst first. Of the consequences, only those stay that can fail the command.
  func edits(from old: Graph, to new: Graph) -> [Change] {
    var rest = changes.filter { !$0.change.isShownByRun }.filter {
      $0.change.weight != .safe || !$0.change.isConsequence || $0.change.isNewViolation
    }
    var merged: [Change] = []
    for removal in changes where removal.change.isInOld {
      guard case .step(let step, nil) = removal.change.place, case .call(let call) = old[step].verb,
        !removal.change.isConsequence, let target = new.node(named: renames.newSpelling(old[call.target].name))
      else { continue }
      let inputs = new[target].handlers.flatMap { new[$0].channels }
      let sends = rest.lazy.compactMap { entry in entry.change.addedMessage(in: new).map { (entry, $0) } }
      guard
        let (send, channel) = sends.first(where: { $0.change.subject == removal.change.subject && inputs.contains($1) })
      else { continue }
      let isPart = { (entry: Change) in
        entry == removal || entry == send || entry.change.connects(channel, to: new[target].name)
      }
      // The worst part gives the entry its rating and its reason.
      var entry = rest.filter(isPart).min { $0.change.weight < $1.change.weight } ?? send
      (entry.file, entry.span, entry.change.subject) = (send.file, send.span, send.change.subject)
      entry.change.change = "sends to `\(new[channel].name)` instead of calling `\(new[target].name)`"
      rest.removeAll(where: isPart)
      merged.append(entry)
    }
    return DesignChange.Weight.allCases.flatMap { weight in (merged + rest).filter { $0.change.weight == weight } }
  }
}

extension DesignChange {
  var isAboutRule: Bool { basis.map { change.contains("violates \($0)") } ?? false }

  /// Also one that is rated safe, because stricter expectations have only revealed it.
  fileprivate var isNewViolation: Bool { isAboutRule && !isInOld }

  /// True for a result of edits: a rule's finding comes or goes, or a node depends on other nodes.
  fileprivate var isConsequence: Bool {
    if case .node(_, nil) = place, basis == "M1" { return true }
    return isAboutRule
  }

  /// The channel of a new `send` or `publish` step.
  fileprivate func addedMessage(in new: Graph) -> ChannelID? {
    guard !isInOld, change.hasPrefix("has the new step"), case .step(let step, nil) = place else { return nil }
    if case .send(let send) = new[step].verb { return send.channel }
    if case .publish(let publish) = new[step].verb { return publish.channel }
    return nil
  }

  /// True if this change adds the channel, or moves the consumer from calls to messages.
  fileprivate func connects(_ channel: ChannelID, to consumer: String) -> Bool {
    guard !isConsequence else { return false }
    switch place {
    case .channel(let id, let key): return !isInOld && id == channel && key == nil
    case .node(_, let key): return subject == consumer && key == "trigger"
    case .handler: return subject == consumer
    case .step, .path, .text: return false
    }
  }
}
