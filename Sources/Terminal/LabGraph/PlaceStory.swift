import GraphDrawing
import LabEngine
package import Primitives
package import ProgressGraph
import Reporting
import Results
package import Screen
import SessionText
import Stepping
import Tracing

/// The status that the graph shows for a node or channel, or for several that are collapsed into one box.
package struct PlaceStory {
  /// The warning labels of the box, such as for faults and anomalies, most severe first. They show at every zoom level.
  package private(set) var alarms: [StyledLine.Piece] = []
  /// By alarm: the effect that it is about, if any.
  private(set) var effects: [String?] = []
  /// The most severe warning in one cell.
  package private(set) var sign: StyledLine.Piece?
  /// The work that runs, in two cells.
  let count: StyledLine.Piece?
  let isWorking: Bool
  private let logs: [LogStatus]

  /// A label for how many replicas hold a log's last record, while the log replicates. Costs a snapshot of the log.
  var replication: String? { logs.first(where: \.isReplicating)?.replication }

  /// - Parameter deadLetters: the queues that are a badge on the box.
  package init(of places: [Edge.End], parkingIn deadLetters: [ChannelID] = [], in state: GraphState) {
    let (moment, glyphs) = (state.moment, state.glyphs)
    let logs = moment.logs.filter { $0.place.map(places.contains) ?? false }
    self.logs = state.showsLogs ? logs : []
    let anomalies = moment.anomalies.filter { places.contains($0.place) }
    let inHand = places.reduce(0) { $0 + moment[$1].inHand }
    isWorking = inHand > 0 || logs.contains(where: \.isReplicating)
    count = Self.count(inHand: inHand, in: state)
    for anomaly in anomalies where anomaly.isViolation { add(anomaly, glyphs) }
    for place in places { addOutages(of: place, isAlone: places.count == 1, in: state) }
    for log in logs where !moment.activeFaults.isEmpty {
      for machine in log.machines where machine.health != .up {
        let glyph = machine.health.glyph(glyphs)
        add("\(glyph) \(machine.name) \(machine.health.word)", glyph, Style(.warning, bold: true))
      }
    }
    for place in places { addFaults(at: place, isAlone: places.count == 1, in: state) }
    for queue in deadLetters {
      let parked = moment[.channel(queue)].inHand
      if parked > 0 { add("\(parked) in dlq", "!", Style(.warning, bold: true)) }
      guard state.scene.position(of: .channel(queue)) == nil else { continue }
      addOutages(of: .channel(queue), isAlone: false, in: state)
      addFaults(at: .channel(queue), isAlone: false, in: state)
    }
    for anomaly in anomalies where !anomaly.isViolation { add(anomaly, glyphs) }
  }

  private mutating func add(_ words: String, _ short: String, _ style: Style, effect: String? = nil) {
    alarms.append(StyledLine.Piece(words, style))
    effects.append(effect)
    if sign == nil { sign = StyledLine.Piece(short, style) }
  }

  private mutating func add(_ anomaly: PlacedAnomaly, _ glyphs: GlyphSet) {
    let times = glyphs.pick("×", "x") as String
    let style = Style(anomaly.isViolation ? .bad : .warning, bold: true)
    add(anomaly.sentence(times: times), anomaly.code == .dup ? times : "!", style, effect: anomaly.effect)
  }

  /// The faults that the present health of the place and of its log does not show.
  private mutating func addFaults(at place: Edge.End, isAlone: Bool, in state: GraphState) {
    for mark in state.moment.faults where mark.site == .place(place) {
      let isReplica = mark.part.map { Int($0) == nil } ?? false
      if mark.health == state.moment[place].health || isReplica && mark.health != nil && mark.length == nil { continue }
      let who = isAlone ? "" : state.graph.name(of: place) + ": "
      add(who + mark.words(state.glyphs), mark.sign(state.glyphs), mark.style)
    }
  }

  private mutating func addOutages(of place: Edge.End, isAlone: Bool, in state: GraphState) {
    let status = state.moment[place]
    let glyph = status.health.glyph(state.glyphs)
    let who = isAlone ? "" : state.graph.name(of: place) + " "
    guard status.health == .up else {
      let crash = state.moment.faults.first { $0.site == .place(place) && $0.kind == .crash }
      let time = status.health == .crashed ? crash.map { " at \(($0.time - .start).rounded)" } : nil
      return add("\(glyph) \(who)\(status.health.word)\(time ?? "")", glyph, status.health.style)
    }
    let well = status.instances.count { $0 == .up }
    if well < status.instances.count {
      add("\(who)\(well)/\(status.instances.count) up", "!", Style(.warning, bold: true))
    }
  }

  private static func count(inHand: Int, in state: GraphState) -> StyledLine.Piece? {
    guard inHand > 0 else { return nil }
    let number = inHand > 9 ? "9+" : String(inHand)
    return StyledLine.Piece(String(state.spinner ?? state.glyphs.pick("▸", "@")) + number, Style(.accent))
  }
}

extension LabMoment {
  /// The nodes and channels that have an anomaly or have had a fault, and so may need a warning. For lookup only.
  package var troubledPlaces: Set<Edge.End> {
    let marked = faults.compactMap { if case .place(let place) = $0.site { place } else { nil } }
    return Set(anomalies.map(\.place) + activeFaults.compactMap(\.machine.place) + marked)
  }
}
