import LabEngine
package import ProgressGraph
import Reporting
import Results
package import Screen
import Stepping

/// The status that the graph shows for a node or channel, or for several that are collapsed into one box.
package struct PlaceStory {
  /// The warning labels of the box, such as for faults and anomalies, most severe first. They show at every zoom level.
  package private(set) var alarms: [StyledLine.Piece] = []
  /// A two-character status for small boxes: the most severe warning, or else a count of work items.
  private(set) var badge: StyledLine.Piece?
  let isWorking: Bool
  private let logs: [LogStatus]

  /// A label for how many replicas hold a log's last record, while the log replicates. Costs a snapshot of the log.
  var replication: String? { logs.first(where: \.isReplicating)?.replication }

  package init(of places: [Edge.End], in state: GraphState) {
    let (moment, glyphs) = (state.moment, state.glyphs)
    let logs = moment.logs.filter { $0.place.map(places.contains) ?? false }
    self.logs = logs
    let anomalies = moment.anomalies.filter { places.contains($0.place) }
    let inHand = places.reduce(0) { $0 + moment[$1].inHand }
    isWorking = inHand > 0 || logs.contains(where: \.isReplicating)
    for anomaly in anomalies where anomaly.isViolation { add(anomaly, glyphs) }
    for place in places { addOutages(of: place, isAlone: places.count == 1, in: state) }
    for log in logs where !moment.activeFaults.isEmpty {
      for machine in log.machines where machine.health != .up {
        let glyph = machine.health.glyph(glyphs)
        add("\(glyph) \(machine.name) \(machine.health.word)", glyph, Style(.warning, bold: true))
      }
    }
    for anomaly in anomalies where !anomaly.isViolation { add(anomaly, glyphs) }
    if badge == nil { badge = Self.count(of: places, inHand: inHand, in: state) }
  }

  private mutating func add(_ words: String, _ short: String, _ style: Style) {
    alarms.append(StyledLine.Piece(words, style))
    if badge == nil { badge = StyledLine.Piece(short, style) }
  }

  private mutating func add(_ anomaly: PlacedAnomaly, _ glyphs: GlyphSet) {
    let times = glyphs.pick("×", "x") as String
    let short = anomaly.code == .dup && anomaly.applications < 10 ? anomaly.words(times: times) : "!"
    add(anomaly.sentence(times: times), short, Style(anomaly.isViolation ? .bad : .warning, bold: true))
  }

  private mutating func addOutages(of place: Edge.End, isAlone: Bool, in state: GraphState) {
    let status = state.moment[place]
    let glyph = status.health.glyph(state.glyphs)
    let who = isAlone ? "" : state.graph.name(of: place) + " "
    guard status.health == .up else { return add("\(glyph) \(who)\(status.health.word)", glyph, status.health.style) }
    let well = status.instances.count { $0 == .up }
    if well < status.instances.count {
      add("\(who)\(well)/\(status.instances.count) up", "!", Style(.warning, bold: true))
    }
  }

  private static func count(of places: [Edge.End], inHand: Int, in state: GraphState) -> StyledLine.Piece? {
    let number = { (count: Int) in count > 9 ? "+" : String(count) }
    if inHand > 0 {
      return StyledLine.Piece(String(state.spinner ?? state.glyphs.pick("▸", ">")) + number(inHand), Style(.accent))
    }
    let done = places.reduce(0) { $0 + state.moment[$1].finished }
    return done == 0 ? nil : StyledLine.Piece(state.glyphs.pick("✓", "=") + number(done), Style(.good))
  }
}

extension LabMoment {
  /// The nodes and channels that have an anomaly or an active fault, and so may need a warning label. For lookup only.
  package var troubledPlaces: Set<Edge.End> { Set(anomalies.map(\.place) + activeFaults.compactMap(\.machine.place)) }
}
