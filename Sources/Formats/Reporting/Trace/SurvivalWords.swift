import Explaining
import Primitives
import ProgressGraph
import Results
import Text

/// The words for the links that carry a request through its run.
struct SurvivalWords {
  let words: ChainWords

  private var trace: [TraceEvent] { words.chain.trace }

  func line(_ link: CausalChain.Link, as role: SurvivalRole) -> Story.Line {
    let event = trace[link.position]
    let node = shortName(event.node)
    let object = shortName(event.object)
    var line = Story.Line(text: "", step: event.step, place: event.place, kind: .recovery)
    switch role {
    case .kept where event.isEffect:
      line.place = words.step(of: event)?.verb.output.map { .channel($0) } ?? words.place(named: event.object)
      let channel = line.place.flatMap { words.graph?.name(of: $0) }.map(shortName) ?? object
      line.text = "\(channel) stores the message of \(node)"
    case .kept: line.text = clipped(event.sentence, to: 90)
    case .outbox(let send):
      let keeper = usesOutbox(trace[send]) ? "its outbox keeps" : "it has yet to send"
      line.text = "\(words.action(event)), and \(keeper) the message"
    case .waiting(let since, let until):
      line.text = "the message waits in \(shortName(trace[until].node)) for \(length(from: since, to: until))"
      line.place = trace[until].place
      line.kind = .timer
    case .redelivery(let last):
      let series = link.count > 1 ? ", \(times(link.count)) in \(length(from: link.position, to: last))" : ""
      line.text = "\(node) delivers to \(object) again\(series)"
    case .retry(let isInVain):
      let retries = "retries" + (link.count > 1 ? " \(times(link.count))" : "")
      line.text = isInVain ? "\(node) \(retries), without success" : "\(node) still has the work, and \(retries)"
      if isInVain { line.kind = .failure }
    case .resumption:
      line.text = resumption(at: link.position)
      line.kind = .effect
    case .plain where event.isRepeat:
      line.text = "\(words.action(event)) again"
      line.kind = .failure
    case .plain:
      line.text = event.verb == .deduplicated ? "\(node) recognizes the repeat, and skips \(object)" : event.sentence
      line.text = clipped(line.text, to: 90)
      if event.verb != .deduplicated { line.kind = event.kind == .anomaly ? .failure : event.kind }
    }
    return line
  }

  private func resumption(at position: Int) -> String {
    let event = trace[position]
    let start = trace.firstIndex { $0.root == event.root } ?? position
    guard event.detail != .compensation else { return "\(words.action(event)), as a compensation" }
    return "\(words.action(event)), \(length(from: start, to: position)) after the start"
  }

  private func usesOutbox(_ send: TraceEvent) -> Bool {
    guard let site = send.site, words.step(of: send) != nil else { return false }
    return words.graph?.isRelayed(site) == true
  }

  private func times(_ count: Int) -> String { count == 2 ? "twice" : "\(count) times" }

  private func length(from first: Int, to last: Int) -> String {
    (trace[last].time - trace[first].time).rough
  }
}
