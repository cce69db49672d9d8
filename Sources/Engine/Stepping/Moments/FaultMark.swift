import LabEngine
public import Primitives
public import ProgressGraph
import Results
import Tracing

/// A fault that has happened by some step of a run, whether or not it still lasts.
public struct FaultMark: Equatable, Sendable {
  public enum Site: Equatable, Sendable {
    case place(Edge.End)
    /// For a message, from its sender to its receiver.
    case link(from: Edge.End, to: Edge.End)
  }

  public var site: Site
  public var kind: FaultKeyword
  public var time: SimInstant
  /// The one instance or log replica that was hit, such as `2` or `log/1`; nil for the whole place.
  public var part: String?
  /// Nil while it lasts, and for a fault without an end.
  public var length: SimDuration?
}

/// Collects the faults of a branch up to a step: the latest of each kind at each site.
struct FaultHistory {
  private(set) var marks: [FaultMark] = []
  private let branch: LabBranch
  private let graph: Graph
  @Boxed private var directory: PlaceDirectory

  /// Reads only the steps that the timeline marks, because a trace can have a million events.
  init(of branch: LabBranch, through step: Int, in graph: Graph, _ directory: PlaceDirectory) {
    (self.branch, self.graph) = (branch, graph)
    self.directory = directory
    var last = -1
    for mark in branch.listed.marks where mark.kind == .fault || mark.kind == .recovery {
      guard mark.step <= step else { break }
      guard mark.step != last else { continue }
      last = mark.step
      for event in Self.run(in: branch.trace, at: mark.step, \.step) { record(event) }
    }
  }

  private mutating func record(_ event: TraceEvent) {
    guard let kind = event.verb.begunFault ?? event.verb.endedFault, let site = site(of: event) else { return }
    let known = marks.firstIndex { $0.kind == kind && $0.site == site }
    guard event.kind == .fault else {
      if let known { marks[known].length = event.time - marks[known].time }
      return
    }
    var mark = FaultMark(site: site, kind: kind, time: event.time, part: part(of: event))
    guard let known else { return marks.append(mark) }
    // Several instances at once are the node.
    if marks[known].time == mark.time, marks[known].part != mark.part { mark.part = nil }
    marks[known] = mark
  }

  private func site(of event: TraceEvent) -> FaultMark.Site? {
    if let place = event.place { return .place(place) }
    switch event.subject {
    case .link(let from, let to): return link(from, to)
    case .message(let message): return link(message.from, message.to)
    case .name, nil:
      let copy = Self.run(in: branch.traffic.passages, at: event.step, \.sent.number).first(where: \.isDuplicate)
      return copy.map { .link(from: $0.from, to: $0.to) }
    }
  }

  /// A link within one place, as between the replicas of a log, counts as that place.
  private func link(_ from: String, _ to: String) -> FaultMark.Site? {
    guard let from = directory.placeOfMachine[from], let to = directory.placeOfMachine[to] else { return nil }
    return from == to ? .place(from) : .link(from: from, to: to)
  }

  private func part(of event: TraceEvent) -> String? {
    guard let name = event.place.map({ graph.name(of: $0) + "/" }), event.actor.hasPrefix(name) else { return nil }
    let part = String(event.actor.dropFirst(name.count))
    return part == "broker" ? nil : part
  }

  /// The elements of one step, in an array that is sorted by step.
  private static func run<Element>(in all: [Element], at step: Int, _ number: (Element) -> Int) -> ArraySlice<Element> {
    var (low, high) = (0, all.count)
    while low < high {
      let middle = (low + high) / 2
      if number(all[middle]) < step { low = middle + 1 } else { high = middle }
    }
    return all[low...].prefix { number($0) == step }
  }
}
