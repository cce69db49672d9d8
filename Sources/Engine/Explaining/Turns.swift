import Results

/// Tells a request turn by turn: each decision of a model and each answer, with what follows from it.
struct Turns {
  typealias Link = CausalChain.Link

  private let trace: [TraceEvent]
  /// The events of the request, ascending.
  private let own: [Int]
  /// Those at which a turn begins.
  private var starts: [Int] = []
  private var lateAnswers: [Int] = []

  /// Of a longer run, the middle is left out.
  private static let most = 16

  init(of root: UInt64?, in trace: [TraceEvent]) {
    self.trace = trace
    own = trace.indices.filter { root != nil && trace[$0].root == root }
    var intentions: [TraceEvent] = []
    for position in own {
      let event = trace[position]
      if event.isIntention { intentions.append(event) }
      let isUnanswered = event.isOne(of: .timedOut) && intentions.contains { $0.site == event.site }
      if event.isOne(of: .chose, .leftLoop) || event.takesAnswer || isUnanswered { starts.append(position) }
      guard event.isOne(of: .receivedSignal),
        let late = intentions.firstIndex(where: { $0.isOne(of: .willBeAnsweredLate) && $0.subject == event.subject })
      else { continue }
      lateAnswers.append(position)
      intentions.remove(at: late)
    }
  }

  /// The links with the turns among them. A turn replaces the links of the events that it tells.
  func merged(into links: [Link]) -> [Link] {
    guard !starts.isEmpty || !lateAnswers.isEmpty else { return links }
    // What follows a fault or a retry must not be told before it.
    let breaks = starts + links.map(\.position).filter { !isAction($0) }
    let shown = starts.count > Self.most ? Array(starts.prefix(Self.most / 2) + starts.suffix(Self.most / 2)) : starts
    var told = Set(shown)
    let turns = shown.map { start in
      let end = breaks.filter { $0 > start }.min() ?? trace.count
      let actions = own.filter { $0 > start && $0 < end && isAction($0) }
      told.formUnion(actions)
      return Link(position: start, role: .turn(actions: actions))
    }
    let rest = links.filter { !told.contains($0.position) || ![.event, .survival(.resumption)].contains($0.role) }
    let late = lateAnswers.prefix(2).map { Link(position: $0, role: .lateAnswer) }
    return (turns + rest + late).sorted { $0.position < $1.position }
  }

  private func isAction(_ position: Int) -> Bool {
    let event = trace[position]
    return event.changesState || event.isOne(of: .waiting) || event.isOne(of: .called) && event.count <= 1
  }
}
