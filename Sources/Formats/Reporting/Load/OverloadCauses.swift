import Primitives
package import Results
import Text

/// The measurements that say why an overload lasts, or when it ends.
extension LoadReport {
  /// Each is a clause, with the node or channel that it is about.
  package func causes(ofOverloadAt subject: String) -> [(name: String, words: String)] {
    guard let channel = channels.first(where: { $0.name == subject }) else {
      return [amplification, bottleneck ?? longestQueue].compactMap(\.self)
    }
    let words =
      "on average, \(shortName(subject)) gets \(rate(channel.stored, in: span)) and is worked off at "
      + "\(rate(channel.ended, in: length)); up to \(thousands(channel.mostWaiting)) messages wait"
    return [(subject, words)]
  }

  /// When the requests are served in time again after the faults; nil if they always were, or never are.
  package var recoveryWords: String? {
    guard let afterwards, afterwards > .start, let answers = mainAnswers.first, answers.overload == nil,
      answers.whole.outcomes.inTime < answers.whole.outcomes.started, let back = answers.servedFrom
    else { return nil }
    return "requests are \(answers.served) again from \(back.rough) on"
  }

  /// Of the last period, in which every fault is over.
  private var amplification: (name: String, words: String)? {
    func factor(_ call: Call) -> Double { Double(call.sent.last ?? 0) / Double(max(1, call.meant.last ?? 0)) }
    guard let call = calls.filter({ $0.meant.last ?? 0 > 0 }).max(by: { factor($0) < factor($1) }), factor(call) >= 1.2
    else { return nil }
    return (
      call.from,
      "\(shortName(call.from)) sends each call to \(shortName(call.to)) \(tenths(factor(call)).replacing(".0", with: "")) times"
    )
  }

  private var longestQueue: (name: String, words: String)? {
    let busy = nodes.filter { $0.mostWaiting > 0 || $0.refused > 0 }
    guard let node = busy.max(by: { ($0.lineTime, $0.refused) < ($1.lineTime, $1.refused) }) else { return nil }
    let refusals = node.refused > 0 ? ", and it refuses \(thousands(node.refused))" : ""
    return (node.name, "the backlog of \(shortName(node.name)) reaches \(thousands(node.mostWaiting))\(refusals)")
  }
}
