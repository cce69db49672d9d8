/// Designs of any size, each of which grows in another direction.
enum DesignShape: String, CaseIterable {
  /// Each service calls the next.
  case chain
  /// One service publishes, and all others read.
  case topic
  /// Trees of calls among 50 services; each team starts two more by an event.
  case teams
  /// Eight layers. Each service sends to the queues of two in the next.
  case layers

  /// A graph file with a client and so many services.
  ///
  /// - Parameter isChanged: the service in the middle calls one more, for `diff` to find.
  func text(services count: Int, isChanged: Bool = false) -> String {
    var lines = ["name: \(rawValue)", "nodes:", "  web: {kind: client, do: [{call: s0}]}"]
    for number in 0..<count {
      let (keys, links) = service(number, of: count)
      let steps = ["write: row\(number)"] + links + (isChanged && number == count / 2 ? ["call: audit"] : [])
      let body = keys + ["do: [\(steps.map { "{\($0)}" }.joined(separator: ", "))]"]
      lines.append("  s\(number): {\(body.joined(separator: ", "))}")
    }
    if isChanged { lines.append("  audit: {do: [{write: entry}]}") }
    return lines.joined(separator: "\n") + "\n"
  }

  private func service(_ number: Int, of count: Int) -> (keys: [String], links: [String]) {
    switch self {
    case .chain: return ([], number + 1 < count ? ["call: s\(number + 1)"] : [])
    case .topic: return number == 0 ? ([], ["publish: news"]) : (["trigger: news"], [])
    case .teams:
      let (team, place) = number.quotientAndRemainder(dividingBy: 50)
      let callees = [number + place + 1, number + place + 2].filter { $0 < min(count, 50 * team + 50) }
      return (
        ["team: team\(team)"] + (place == 0 && team > 0 ? ["trigger: events\((team - 1) / 2)"] : []),
        callees.map { "call: s\($0)" } + (place == 0 ? ["publish: events\(team)"] : [])
      )
    case .layers:
      let width = (count + 7) / 8
      let (layer, place) = number.quotientAndRemainder(dividingBy: width)
      let receivers = [place, (place + 1 + number % 7) % width].map { (layer + 1) * width + $0 }
      return (layer > 0 ? ["trigger: q\(number)"] : [], receivers.filter { $0 < count }.map { "send: q\($0)" })
    }
  }
}
