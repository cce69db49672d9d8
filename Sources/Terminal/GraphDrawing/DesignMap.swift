public import Primitives
public import ProgressGraph

extension Diagram {
  /// One step of a node, as its box shows it.
  public struct Step: Hashable, Sendable {
    public enum Kind: Sendable {
      case call, message, effect, block, other
      /// The name of the handler whose steps follow.
      case handler
    }
    public var kind: Kind
    public var verb: String
    public var object: String
    /// Nil for a line that stands for no single step.
    public var id: StepID?
    /// When it runs, if not always: `undo`, `either`, `or`, `else`.
    var condition = ""
    /// In how many steps it is nested.
    var depth = 0
    /// Of a call, `1s, retry 2`. Of a message, the product of its channel. Of a transaction, its `dedup`.
    public var policy = ""
    /// True if `policy` is the default.
    public var isUsual = true
    /// `retry 2`; empty for a step that is not retried.
    var retries = ""
    public var key: String?
    /// True if the effect must not happen twice, and nothing at its node prevents that.
    public var lacksKey = false
    /// True for an effect that must not happen twice.
    public var isGuarded = false
    /// True for a step of a saga that has a compensation.
    var isUndoable = false
    /// The name of a write or an effect.
    public var effect: String?
    /// True if a link starts at this step.
    var hasLink = false
    /// True for a call whose link leads to a box that is left out.
    public var callsHiddenBox = false
    /// Set if this is no step, but the place for a row that lives in the node.
    public var row: RowSlot?
    /// The lines of a story that happen at this step, from 0. Only a narrowed box has any.
    public internal(set) var storyLines: [Int] = []
  }

  /// The room in a box for the state of a row, and below it for what keeps that state.
  public struct RowSlot: Hashable, Sendable {
    /// In `Graph.rows`.
    public let position: Int
    let longestState: String
    let hasCheckpoint: Bool
  }

  /// The lab's drawing of a graph: boxes have their steps, and links start at the steps that cause them.
  ///
  /// Parking a record is no link here. The nodes that park name their dead-letter queues, which have a box only if
  /// something reads them or sends to them.
  public init(mapOf graph: Graph) {
    self.init(graph, drawsParking: false)
    let reader = StepReader(graph)
    let leaving = Dictionary(grouping: links.indices) { links[$0].from }
    for node in graph.nodeIDs {
      var steps: [Step] = []
      var omitted = 0
      for (step, edge) in reader.steps(of: node) {
        let own = leaving[node.index, default: []].filter { links[$0].step == nil && isLink(links[$0], of: edge) }
        guard steps.count < Self.mostSteps || !own.isEmpty else {
          omitted += 1
          continue
        }
        for link in own { links[link].step = steps.count }
        steps.append(step)
        steps[steps.count - 1].hasLink = !own.isEmpty
      }
      if omitted > 0 { steps.append(Step(kind: .other, verb: "", object: "+\(omitted) more")) }
      boxes[node.index].steps = steps + graph.rows(in: node).prefix(Self.mostRows).map { reader.slot(ofRow: $0) }
      boxes[node.index].instances = graph[node].instances
    }
    for box in boxes.indices {
      if case .channel(let channel) = boxes[box].id { boxes[box] = Box(channel, in: graph) }
    }
  }

  /// Beyond this, a box lists only the steps at which links start.
  private static let mostSteps = 12
  /// The legend and the inspector have the others.
  private static let mostRows = 3

  func isLink(_ link: Link, of edge: Edge?) -> Bool {
    guard let edge, edge.from == boxes[link.from].id, edge.kind == link.kind else { return false }
    return edge.isOneWay == link.isOneWay && edge.to == link.channel.map(Edge.End.channel) ?? boxes[link.to].id
  }
}

extension SimDuration {
  /// In few cells: exact in the largest unit that divides it, else rounded to about three digits.
  package var rounded: String {
    let (time, second): (Int64, Int64) = (microseconds, 1_000_000)
    guard time != 0 else { return "0s" }
    for (length, unit) in [(86_400 * second, "d"), (3_600 * second, "h"), (60 * second, "m"), (second, "s")]
    where time % length == 0 {
      return "\(time / length)\(unit)"
    }
    if time < 1_000 { return "\(time)us" }
    if time < second { return "\(time / 1_000)ms" }
    if time >= 100 * second { return SimDuration(microseconds: (time + second / 2) / second * second).rounded }
    let hundredths = (time + 5_000) / 10_000
    let (whole, tenth, last) = (hundredths / 100, hundredths / 10 % 10, hundredths % 10)
    return last != 0 ? "\(whole).\(tenth)\(last)s" : tenth != 0 ? "\(whole).\(tenth)s" : "\(whole)s"
  }
}
