import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Screen

/// What the graph says of a place, or of the places that are folded into one box.
struct PlaceStory {
  /// What must be seen at any zoom, the gravest first.
  private(set) var alarms: [StyledLine.Piece] = []
  /// The same in two cells, or else a count of its work.
  private(set) var badge: StyledLine.Piece?
  /// How far its log has copied the last record, while it is at that.
  private(set) var replication: String?
  let isWorking: Bool

  init(of places: [Edge.End], in state: AppState) {
    let (moment, glyphs) = (state.moment, state.glyphs)
    let logs = moment.logs.filter { $0.place.map(places.contains) ?? false }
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
    replication = logs.first(where: \.isReplicating).map { Self.copies(in: $0.picture) }
    if badge == nil { badge = Self.count(of: places, inHand: inHand, in: state) }
  }

  private mutating func add(_ words: String, _ short: String, _ style: Style) {
    alarms.append(StyledLine.Piece(words, style))
    if badge == nil { badge = StyledLine.Piece(short, style) }
  }

  private mutating func add(_ anomaly: PlacedAnomaly, _ glyphs: GlyphSet) {
    let what = anomaly.words(glyphs)
    let short = anomaly.code == .dup && anomaly.applications < 10 ? what : "!"
    add(anomaly.effect.map { "\($0) \(what)" } ?? what, short, Style(anomaly.isViolation ? .bad : .warning, bold: true))
  }

  private mutating func addOutages(of place: Edge.End, isAlone: Bool, in state: AppState) {
    let status = state.moment[place]
    let glyph = status.health.glyph(state.glyphs)
    let who = isAlone ? "" : state.name(of: place) + " "
    guard status.health == .up else { return add("\(glyph) \(who)\(status.health.word)", glyph, status.health.style) }
    let well = status.instances.count { $0 == .up }
    if well < status.instances.count {
      add("\(who)\(well)/\(status.instances.count) up", "!", Style(.warning, bold: true))
    }
  }

  private static func count(of places: [Edge.End], inHand: Int, in state: AppState) -> StyledLine.Piece? {
    let number = { (count: Int) in count > 9 ? "+" : String(count) }
    if inHand > 0 {
      return StyledLine.Piece(String(state.spinner ?? state.glyphs.pick("▸", ">")) + number(inHand), Style(.accent))
    }
    let done = places.reduce(0) { $0 + state.moment[$1].finished }
    return done == 0 ? nil : StyledLine.Piece(state.glyphs.pick("✓", "=") + number(done), Style(.good))
  }

  private static func copies(in picture: LogPicture) -> String {
    let ends = picture.rows.filter { !$0.cells.isEmpty }.map { $0.firstPosition + UInt64($0.cells.count) }
    let copies = ends.count { $0 == ends.max() }
    return copies == 0 ? "appends" : copies == 1 ? "1 copy" : "\(copies) copies"
  }
}

extension LabMoment {
  /// Those whose story may have an alarm. For look-up.
  var troubledPlaces: Set<Edge.End> { Set(anomalies.map(\.place) + activeFaults.compactMap(\.machine.place)) }
}

extension PlacedAnomaly {
  fileprivate func words(_ glyphs: GlyphSet) -> String {
    switch code {
    case .dup: glyphs.pick("×", "x") + String(applications)
    case .lost: effect == nil ? "work lost" : "lost"
    case .stuck: "stuck"
    case .partial: "half done"
    case .saga: "not undone"
    case .orphan: "orphaned"
    case .parked: "parked"
    case .ooo: "reordered"
    case .stale: "stale"
    case .diverge: "diverged"
    case .overload: "overload"
    }
  }
}
