import GraphNodes
import LabEngine
import MachineContract
import Primitives
import Results

/// Selects the injected faults that hit one request. A trace does not link them: most faults only cause silence.
struct StoryFaults {
  private let request: RequestTrace
  /// The positions of the faults to choose from, ascending.
  private let candidates: [Int]
  private let isDecided: Bool
  private let end: Int

  /// - Parameter decisive: the faults that are known to be needed for the damage; empty if that is not known.
  init(in request: RequestTrace, before end: Int?, decisive: [TraceEvent] = []) {
    let end = end ?? request.all.count
    let faults = (0..<end).filter { request[$0].kind == .fault }
    // A fault can have several events in a row, such as the two directions of a partition.
    let needed = faults.filter { position in
      decisive.contains { $0.verb == request[position].verb && $0.time == request[position].time }
    }
    (self.request, self.end) = (request, end)
    (candidates, isDecided) = (needed.isEmpty ? faults : needed, !needed.isEmpty)
  }

  /// At most two faults, the one closest to the trouble first.
  ///
  /// - Parameters:
  ///   - noticedAt: the positions of the failures and retries that the faults have to explain.
  ///   - mustExist: false if the design can do the damage by itself, so that only a direct hit counts.
  func beats(noticedAt trouble: [Int], mustExist: Bool) -> [StoryBeat] {
    let suspects = trouble.filter(request.all.indices.contains).flatMap {
      [request[$0].node, request.target(of: request[$0])]
    }
    let scored = candidates.map { (position: $0, score: score(of: $0, suspects: suspects)) }
    let best = scored.map(\.score).max() ?? 0
    guard isDecided || mustExist || best == Self.direct else { return [] }
    let chosen = scored.filter { isDecided || $0.score == best }.sorted { $0.score > $1.score }
    let beats = chosen.prefix(16).map { beat(of: $0.position) }
    return beats.grouped(by: \.line.text).prefix(2).map { $0[0] }
  }

  private static let direct = 2

  /// 2 for a fault that hit the request's message or failing node, 1 for one on its path, else 0.
  private func score(of position: Int, suspects: [String]) -> Int {
    let fault = request[position]
    if fault.place == nil {
      return request.all.request(at: position) == request.root || loss(by: position) != nil ? Self.direct : 0
    }
    if fault.verb == .poisoned { return failure(by: position) == nil ? 0 : Self.direct }
    let recovery = request.all[position...].firstIndex { $0.lane == fault.lane && $0.kind == .recovery }
    guard let first = request.own.first, first < recovery ?? .max else { return 0 }
    if suspects.contains(fault.node) { return Self.direct }
    let isOnPath = request.own.contains {
      $0 < end && (request[$0].place == fault.place || request.target(of: request[$0]) == fault.node)
    }
    return isOnPath ? 1 : 0
  }

  /// The request's first message that a partition loses, in either direction.
  private func loss(by partition: Int) -> Int? {
    guard case .link(let from, let to) = request[partition].subject else { return nil }
    let ends = Set([from.withoutInstance, to.withoutInstance])
    return request.positions(of: .lost).first { position in
      position > partition && position < end
        && request[position].message.map { Set([$0.from.withoutInstance, $0.to.withoutInstance]) } == ends
    }
  }

  private func failure(by poison: Int) -> Int? {
    request.positions(of: .failed, .branchFailed) { $0.detail == .failure(.poisoned) && $0.isAbout(request[poison]) }
      .first
  }

  private func beat(of position: Int) -> StoryBeat {
    let fault = request[position]
    let shown = fault.verb == .poisoned ? failure(by: position) : loss(by: position)
    var beat = request.beat(shown ?? position, text(of: request[shown ?? position], at: position))
    beat.line.kind = .fault
    if let message = request[shown ?? position].message {
      beat.line.place = request.place(named: message.to)
    } else if case .link(_, let to) = fault.subject {
      beat.line.place = request.place(named: to)
    } else if fault.verb == .duplicated, let cause = fault.cause {
      beat.line.place = request[cause].place
    }
    return beat
  }

  private func text(of event: TraceEvent, at position: Int) -> String {
    let (actor, object) = (shortName(event.actor), shortName(event.object))
    if case .link(let from, let to) = event.subject {
      let ends = [from, to].map { shortName($0.withoutInstance) }.sorted()
      return "a partition separates \(ends[0]) and \(ends[1])"
    }
    let amount = TracePrinter.Parts(event, .current).detail
    if let message = event.message {
      let noun = message.kind == .ack ? "the ack" : TracePrinter.current.noun(for: message)
      let route = "\(noun) from \(shortName(message.from.withoutInstance)) to \(shortName(message.to.withoutInstance))"
      let fates: [TraceEvent.Verb: String] = [
        .dropped: "is lost", .lost: "is lost (partition)", .delayed: "is \(amount) late", .heldBack: "is overtaken",
      ]
      return "\(route) \(fates[event.verb] ?? "is lost")"
    }
    if event.verb == .duplicated { return "the network duplicates \(duplicate(at: position))" }
    let recovery = request.all[position...].first { $0.lane == event.lane && $0.kind == .recovery }
    let length = recovery.map { " for \(($0.time - event.time).rounded)" } ?? ""
    let isLong = recovery.map { $0.time - event.time > .seconds(1) } ?? false
    let poison = "\(shortName(event.node)) always fails at \(object) (poison)"
    let phrases: [TraceEvent.Verb: String] = [
      .crashed: "\(actor) crashes" + (isLong ? " and is down\(length)" : ""),
      .paused: "\(actor) pauses\(length)", .refusing: "\(actor) is down\(length)",
      .slowed: "\(actor) is slow by \(amount)", .clockAhead: "the clock of \(actor) jumps by \(amount)",
      .poisoned: poison, .failed: poison, .branchFailed: poison, .storingTwice: "\(actor) stores a record twice",
      .codeChanged: "a deploy changes \(object) in \(actor)",
    ]
    return phrases[event.verb] ?? "\(actor) \(event.text)"
  }

  private func duplicate(at position: Int) -> String {
    guard let sent = request[position].cause.map({ request[$0] }) else { return "a message" }
    if sent.verb == .called { return "the call to \(shortName(request.target(of: sent)))" }
    return sent.verb == .delivered
      ? "the delivery to \(shortName(sent.object))" : "a message of \(shortName(sent.node))"
  }
}
