import LogPictures
import Primitives
public import ProgressGraph
import Reporting
public import Stepping

/// Everything that is known at two moments and not the same: of nodes and channels, then of logs, then of properties.
///
/// The moments may belong to one branch or to two; their order is that of the telling, old → new.
public struct MomentDifference: Equatable, Sendable {
  /// What a change belongs to, and where to look for it.
  public enum Subject: Hashable, Sendable {
    case place(Edge.End)
    /// A log, by its position in `LabMoment.logs`.
    case log(Int)
    case property
  }
  public struct Change: Equatable, Sendable {
    public var subject: Subject
    /// `pay`, `orders/log`; empty for a property, whose label says it.
    public var name: String
    public var label: String
    /// Empty where there was nothing.
    public var before: String
    public var after: String
  }
  public private(set) var changes: [Change] = []

  /// - Parameter graph: that of both moments.
  public init(from old: LabMoment, to new: LabMoment, in graph: Graph) {
    for node in graph.nodeIDs {
      add(.place(.node(node)), graph[node].name, Self.facts(old.nodes[node.index]), Self.facts(new.nodes[node.index]))
    }
    for channel in graph.channelIDs {
      let (before, after) = (old.channels[channel.index], new.channels[channel.index])
      add(.place(.channel(channel)), graph[channel].name, Self.facts(before), Self.facts(after))
    }
    for (position, (before, after)) in zip(old.logs, new.logs).enumerated() {
      // As faults name it, and not as the channel itself.
      let name = after.name.contains("/") ? after.name : "\(after.name)/log"
      add(.log(position), name, Self.facts(before.picture), Self.facts(after.picture))
    }
    add(.property, "", Self.facts(old.properties), Self.facts(new.properties))
  }

  // MARK: Facts

  private typealias Labelled = (label: String, value: String)

  /// An event goes by what happened: in another branch the same one has another step.
  private static func facts(_ status: PlaceStatus) -> [Labelled] {
    status.facts.map { $0.event == nil ? ($0.label, $0.value) : ($0.value, "happened") }
  }

  /// Every machine with its role and what it says, and every position that it holds something at.
  private static func facts(_ picture: LogPicture) -> [Labelled] {
    var facts: [Labelled] = picture.facts.isEmpty ? [] : [("log", picture.facts.joined(separator: ", "))]
    for row in picture.rows {
      let state = row.isUp ? row.isPaused ? ["paused"] : [] : ["down"]
      facts.append((row.name, ([row.role] + state + row.facts).joined(separator: ", ")))
      for (place, cell) in zip(row.places, row.cells) {
        // In a segmented log people count from 0, as its pictures do.
        let number = picture.isSegmented ? place - 1 : place
        facts.append(("\(row.name) at \(number)", String(cell.notation.drop { $0 == " " })))
      }
    }
    return facts
  }

  private static func facts(_ properties: [PropertyStatus]) -> [Labelled] {
    properties.map { property in
      let verdict =
        switch property.verdict {
        case .holds: "holds"
        case .violated: "broken"
        case .open: "not yet decided"
        case .notJudged: "not tested"
        case .observed: "seen"
        }
      return (property.name, property.detail.isEmpty ? verdict : "\(verdict): \(property.detail)")
    }
  }

  /// Tells what differs in the order of the new facts; what is gone comes last. Of facts with one label the first ones
  /// belong together, then the second ones.
  private mutating func add(_ subject: Subject, _ name: String, _ old: [Labelled], _ new: [Labelled]) {
    var rest: [String: [String]] = [:]
    for fact in old.reversed() { rest[fact.label, default: []].append(fact.value) }
    for fact in new {
      let before = rest[fact.label]?.popLast() ?? ""
      if before != fact.value {
        changes.append(Change(subject: subject, name: name, label: fact.label, before: before, after: fact.value))
      }
    }
    for label in old.map(\.label).withoutRepeats {
      for value in (rest[label] ?? []).reversed() where !value.isEmpty {
        changes.append(Change(subject: subject, name: name, label: label, before: value, after: ""))
      }
    }
  }
}
