import Documents
import LabEngine
import Primitives
import Tracing

/// The key `seen` of a saved run (docs/stored-files.md#saved-runs).
enum SeenRunJSON {
  static func write(_ seen: SeenRun, to writer: inout JSONWriter) {
    if let mismatch = seen.mismatch { writer.field("mismatch", mismatch) }
    writer.list("events", seen.events) { writer, event in
      writer.field("step", event.step)
      writer.field("node", event.node)
      writer.field("label", event.label)
      if let nth = event.nth { writer.field("nth", nth) }
      writer.field("result", event.result)
      writer.field("trace", event.traceID)
      writer.field("span", event.spanID)
      writer.field("startMicroseconds", max(0, Int(event.start.microseconds)))
      writer.field("microseconds", max(0, Int(event.duration.microseconds)))
    }
  }

  static func seen(_ fields: inout JSONFields) throws(JSONError) -> SeenRun {
    SeenRun(events: try fields.objects("events", event), mismatch: try fields.optional("mismatch")?.string())
  }

  private static func event(_ fields: inout JSONFields) throws(JSONError) -> SeenRun.Event {
    var event = SeenRun.Event(
      step: try fields.integer("step", in: 0...Int.max), node: try fields.string("node"),
      label: try fields.string("label"), result: try fields.string("result"))
    (event.traceID, event.spanID) = (try fields.string("trace"), try fields.string("span"))
    event.start = SimDuration(microseconds: try fields.integer("startMicroseconds", in: 0...Int64.max))
    event.duration = SimDuration(microseconds: try fields.integer("microseconds", in: 0...Int64.max))
    if fields.optional("nth") != nil { event.nth = try fields.integer("nth", in: 1...Int.max) }
    return event
  }
}
