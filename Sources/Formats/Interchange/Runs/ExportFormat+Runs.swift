import LabEngine
import Reporting
import SessionText
import Stepping

extension ExportFormat {
  /// True for what shows a course of events and no design.
  public var isOfRuns: Bool {
    switch self {
    case .trace, .itf, .otlp, .token: true
    case .mermaid, .dot, .svg, .text, .json: false
    }
  }

  /// The bytes of a run; nil for a token, which is made of a run file.
  public func bytes(of record: RunRecord) -> [UInt8]? {
    switch self {
    case .mermaid: MermaidSequence.bytes(of: record)
    case .dot: DotCauses.bytes(of: record)
    case .svg: LanesSVG.bytes(of: record)
    case .text: RunTrace.bytes(of: record)
    case .json: RunJSON.bytes(of: record)
    case .trace: ChromeTrace(record).bytes
    case .itf: ITFTrace.bytes(of: record)
    case .otlp: OTLPExport.bytes(of: record)
    case .token: nil
    }
  }
}

/// The events of a run, one a line, as `headway show --pane events` prints them at the end of the run.
enum RunTrace {
  static func bytes(of record: RunRecord) -> [UInt8] {
    var session = record.session
    session.go(to: record.history.tip)
    return MomentText(graph: record.graph, history: record.history, moment: session.moment)
      .bytes(pane: .events, session.options, style: .plain)
  }
}
