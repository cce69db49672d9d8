import Documents
import Primitives
import ProgressGraph
import Properties
import Results

/// The fields on results and limits (docs/json.md).
extension JSONWriter {
  mutating func results(_ requests: [RequestReport], key: String = "results") {
    list(key, requests) { writer, request in
      writer.fields(of: request)
      writer.field("count", request.count)
    }
  }

  mutating func fields(of limits: OutageLimits, on file: String, in report: Report) {
    list("limits", limits.measured, on: file, in: report)
    list("limitsMidRequest", limits.midRequest, on: file, in: report)
    words("limitsOmitted", limits.omitted)
  }

  private mutating func list(_ key: String, _ limits: [OutageLimit], on file: String, in report: Report) {
    list(key, limits) { writer, limit in
      let isReached = limit.bound == .result
      writer.field("of", limit.place)
      writer.field("kind", limit.isChannel ? "channel" : "node")
      writer.field("ridesOutMs", limit.ridesOutMs)
      if !isReached { writer.field("triedMs", Int(limit.length.microseconds / 1_000)) }
      if let unnoticed = limit.unnoticed { writer.field("unnoticedMs", Int(unnoticed.microseconds / 1_000)) }
      if let load = limit.run.load { writer.field("load", load) }
      writer.field("bound", limit.bound.rawValue)
      writer.fields(of: limit.request)
      writer.field("fault", isReached ? limit.run.faults[0].text : nil)
      writer.field("command", limit.run.command("run", on: file, in: report))
    }
  }

  mutating func incidents(_ incidents: [Incident], on file: String, in report: Report) {
    list("incidents", incidents) { writer, incident in
      switch incident.subject {
      case .request(let request): writer.fields(of: request)
      case .anomaly(let anomaly):
        writer.field("code", anomaly.code.rawValue)
        writer.field("subject", anomaly.subject)
      }
      writer.field("needsPerson", incident.needsPerson)
      if let because = incident.because { writer.field("because", because) }
      writer.words("faults", incident.run.faults.texts)
      writer.field("command", incident.run.command("run", on: file, in: report))
    }
  }

  private mutating func fields(of request: RequestReport) {
    field("result", request.result.rawValue)
    field("told", request.told.rawValue)
    field("accepted", request.isAccepted)
    guard request.result != .done else { return }
    field("node", request.holder)
    field("owner", request.owner)
    words("missing", request.missing)
    words("undone", request.undone)
    words("remaining", request.remaining)
    if request.atEachPlace.count > 1 {
      list("alsoParked", Array(request.atEachPlace.dropFirst())) { writer, other in
        writer.field("node", other.holder)
        writer.field("owner", other.owner)
      }
    }
    guard let recovery = request.recovery else { return }
    field("afterRecovery", recovery.result.rawValue)
    field("recoveryWorks", recovery.hasWorked)
  }
}
