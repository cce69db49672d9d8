import Explaining
import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Properties
public import Results
import Tracing

/// How many machines of a log hold a record, at an event of the run.
public struct RecordCopies: Equatable, Sendable {
  public let event: TraceEvent
  /// As faults name it.
  public let log: String
  public let count: Int
  /// How many of those copies are on a disk.
  public let synced: Int
}

extension LabSession {
  /// Counts the copies of a lost record when it was acknowledged, and at the first event that leaves none. Empty unless
  /// a fault has hit its log.
  func copies(behind anomaly: AnomalyReport, of root: UInt64?) -> [RecordCopies] {
    guard anomaly.code == .lost else { return [] }
    let trace = branches[point.branch].trace
    let acknowledgement = trace.first { event in
      event.root == root
        && (event.isOne(of: .sent, .published) && event.object == anomaly.subject
          || event.isOne(of: .journaled) && event.node == anomaly.subject)
    }
    let log = moment.logs.first { $0.name.withoutInstance == anomaly.subject } ?? moment.logs.first { $0.place == nil }
    guard let acknowledgement, let log else { return [] }
    let blows = trace.filter {
      $0.step > acknowledgement.step && $0.isOne(of: .crashed, .wiped, .truncated) && $0.actor.hasPrefix(log.name + "/")
    }
    let names = [acknowledgement.key, trace.name(ofRequest: root)]
    func picture(at event: TraceEvent) -> LogPicture {
      moment(at: LabPoint(branch: point.branch, step: event.step)).logs[log.position].picture
    }
    // Records can share a key, so the latest position tells this one from earlier ones.
    let positions = picture(at: acknowledgement).rows.compactMap { row in
      row.cells.lastIndex { names.contains($0.text) }.map { row.firstPosition + UInt64($0) }
    }
    guard !blows.isEmpty, let position = positions.max() else { return [] }
    func copies(at event: TraceEvent) -> RecordCopies {
      let cells = picture(at: event).rows.filter { $0.firstPosition <= position }
        .compactMap { $0.cells.dropFirst(Int(position - $0.firstPosition)).first }.filter { names.contains($0.text) }
      return RecordCopies(event: event, log: log.name, count: cells.count, synced: cells.count(where: \.isDurable))
    }
    return [copies(at: acknowledgement), blows.lazy.map(copies).first { $0.count == 0 }].compactMap(\.self)
  }
}
