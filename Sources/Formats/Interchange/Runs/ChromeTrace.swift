import Documents
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Tracing

/// A run as Chrome's trace events, which Perfetto shows on a timeline that can be zoomed and searched.
///
/// A step of the run is a millisecond there, because many steps share an instant of virtual time: that is among the
/// arguments of each slice. Teams are processes, places are threads. Perfetto draws an arrow only between slices, and
/// only by numeric ids, so that every step in which a place sends or takes something is a slice of its own.
public struct ChromeTrace {
  private static let microsecondsPerStep = 1_000
  /// Of a step's slice; what is left keeps neighbours apart.
  private static let sliceLength = 900

  private let record: RunRecord
  private let places: [Edge.End]
  private let teams: [String]

  public init(_ record: RunRecord) {
    self.record = record
    places = record.places
    var teams: [String] = []
    for node in record.graph.nodes where !teams.contains(node.team) { teams.append(node.team) }
    self.teams = teams
  }

  public var bytes: [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("displayTimeUnit", "ns")
      writer.object("otherData") { writer in
        writer.field("graph", record.graph.name)
        writer.field("scenario", record.name)
        writer.field("seed", String(record.seed))
        writer.field("time", "1 ms is one step of the run")
      }
      writer.list("traceEvents", names() + slices() + arrows() + marks() + counts()) { $1.write(to: &$0) }
    }
    return writer.finish()
  }

  /// One object of the list.
  private struct Entry {
    var name: String
    var category: String
    var phase: String
    var time = 0
    var track: (process: Int, thread: Int)
    var length: Int?
    var id: Int?
    var arguments: [(String, String)] = []
    var count: Int?

    func write(to writer: inout JSONWriter) {
      writer.field("name", name)
      writer.field("cat", category)
      writer.field("ph", phase)
      writer.field("ts", time)
      if let length { writer.field("dur", length) }
      writer.field("pid", track.process)
      writer.field("tid", track.thread)
      if let id { writer.field("id", id) }
      // The arrow ends in the slice around it, not in the next one.
      if phase == "f" { writer.field("bp", "e") }
      if phase == "i" { writer.field("s", "t") }
      guard !arguments.isEmpty || count != nil else { return }
      writer.object("args") { writer in
        for (key, value) in arguments { writer.field(key, value) }
        if let count { writer.field("messages", count) }
      }
    }
  }

  // MARK: Tracks

  /// Both from 1. Channels have a process of their own behind the teams.
  private func track(of place: Edge.End) -> (process: Int, thread: Int) {
    let thread = (places.firstIndex(of: place) ?? 0) + 1
    switch place {
    case .node(let node): return ((teams.firstIndex(of: record.graph[node].team) ?? 0) + 1, thread)
    case .channel: return (teams.count + 1, thread)
    }
  }

  private func names() -> [Entry] {
    let processes = (teams + ["channels"]).enumerated().map { number, name in
      Entry(
        name: "process_name", category: "__metadata", phase: "M", track: (number + 1, 0), arguments: [("name", name)])
    }
    return processes
      + places.map { place in
        Entry(
          name: "thread_name", category: "__metadata", phase: "M", track: track(of: place),
          arguments: [("name", record.name(of: place))])
      }
  }

  // MARK: What happened

  private struct Busy: Hashable {
    var place: Edge.End
    var step: Int
  }

  /// One for each step in which a place did, sent or took something, named after the first thing that is told of it.
  private func slices() -> [Entry] {
    var seen: Set<Busy> = []
    var entries: [Entry] = []
    func add(_ place: Edge.End, _ step: RunStep, _ name: String, _ category: String, _ lines: [String]) {
      guard seen.insert(Busy(place: place, step: step.number)).inserted else { return }
      var arguments = [("virtual time", "\(step.time.microseconds) us")]
      for (number, text) in lines.enumerated() { arguments.append(("\(number + 1)", text)) }
      entries.append(
        Entry(
          name: name, category: category, phase: "X", time: step.number * Self.microsecondsPerStep,
          track: track(of: place), length: Self.sliceLength, arguments: arguments))
    }
    let events = record.history.events
    var texts: [Busy: [String]] = [:]
    for event in events {
      guard let place = event.place else { continue }
      texts[Busy(place: place, step: event.step), default: []].append(event.text)
    }
    for event in events {
      guard let place = event.place else { continue }
      let all = texts[Busy(place: place, step: event.step)] ?? []
      add(place, RunStep(event.step, at: event.time), event.text, event.kind.rawValue, all)
    }
    for passage in record.history.traffic.passages {
      add(passage.from, passage.sent, "sends \(passage.words)", "message", [])
      if let ended = passage.ended, !passage.isLost { add(passage.to, ended, "takes \(passage.words)", "message", []) }
    }
    return entries.sorted { ($0.time, $0.track.thread) < ($1.time, $1.track.thread) }
  }

  private func arrows() -> [Entry] {
    record.history.traffic.passages.enumerated().flatMap { position, passage -> [Entry] in
      guard let ended = passage.ended, !passage.isLost else { return [] }
      func entry(_ phase: String, _ step: RunStep, _ place: Edge.End, behind offset: Int) -> Entry {
        Entry(
          name: passage.words, category: "message", phase: phase,
          time: step.number * Self.microsecondsPerStep + offset, track: track(of: place), id: position + 1)
      }
      return [entry("s", passage.sent, passage.from, behind: 600), entry("f", ended, passage.to, behind: 300)]
    }
  }

  private func marks() -> [Entry] {
    let losses = record.history.traffic.passages.compactMap { passage -> Entry? in
      guard case .lost(let step, let reason) = passage.fate else { return nil }
      return Entry(
        name: "\(passage.words) is lost: \(reason.text)", category: "fault", phase: "i",
        time: step.number * Self.microsecondsPerStep + 500, track: track(of: passage.from))
    }
    let events = record.history.events.compactMap { event -> Entry? in
      switch event.kind {
      case .fault, .recovery, .anomaly:
        let place = event.place
        return Entry(
          name: event.sentence, category: event.kind.rawValue, phase: "i",
          time: event.step * Self.microsecondsPerStep + 100, track: place.map { track(of: $0) } ?? (1, 0))
      case .effect, .failure, .message, .timer, .log, .note: return nil
      }
    }
    return losses + events
  }

  /// How many messages are under way.
  private func counts() -> [Entry] {
    var changes: [(step: Int, by: Int)] = []
    for passage in record.history.traffic.passages {
      changes.append((passage.sent.number, 1))
      if let ended = passage.ended { changes.append((ended.number, -1)) }
    }
    changes.sort { $0.step < $1.step }
    var entries: [Entry] = []
    var count = 0
    for (position, change) in changes.enumerated() {
      count += change.by
      if position + 1 < changes.count, changes[position + 1].step == change.step { continue }
      entries.append(
        Entry(
          name: "under way", category: "message", phase: "C", time: change.step * Self.microsecondsPerStep,
          track: (1, 0), count: count))
    }
    return entries
  }
}
