import Documents
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Tracing

/// A run as data, `headway.story/1`: its trace with causes, every message between places, and who did not run when.
public enum RunJSON {
  public static func bytes(of record: RunRecord) -> [UInt8] {
    let history = record.history
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", "headway.story/1")
      writer.field("graph", record.graph.name)
      writer.field("scenario", record.name)
      writer.field("seed", record.seed)
      writer.words("weakened", history.weakened.map(\.words))
      writer.field("steps", history.tip)
      writer.field("complete", !history.isCut)
      writer.words("outcome", history.branches[history.current].codes)
      writer.list("events", history.events) { writer, event in
        writer.field("step", event.step)
        writer.field("microseconds", Int(event.time.microseconds))
        writer.field("actor", event.actor)
        writer.field("kind", event.kind.rawValue)
        writer.field("text", event.text)
        // Counted from 0, like the list.
        writer.field("cause", event.cause)
        if let attempt = event.attempt { writer.field("attempt", Int(attempt)) }
      }
      writer.list("messages", history.traffic.passages) { writer, passage in
        writer.field("from", record.name(of: passage.from))
        writer.field("to", record.name(of: passage.to))
        writer.field("content", passage.content.rawValue)
        writer.field("about", passage.about)
        writer.field("duplicate", passage.isDuplicate)
        writer.field("sent", passage.sent.number)
        writer.field("ended", passage.ended?.number)
        writer.field("lost", passage.isLost)
      }
      writer.list("outages", history.traffic.outages) { writer, outage in
        writer.field("place", record.name(of: outage.place))
        writer.field("from", outage.from)
        writer.field("to", outage.to)
      }
    }
    return writer.finish()
  }
}
