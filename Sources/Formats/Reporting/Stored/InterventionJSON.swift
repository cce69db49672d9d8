package import Documents
import LabEngine
import Primitives
package import Tracing

/// The JSON form, shared by saved sessions and saved runs, of a user's manual action in a run and of its timing.
package enum InterventionJSON {
  package static func write(_ saved: SavedIntervention, to writer: inout JSONWriter) {
    writer.field("intervention", saved.code)
    if let action = saved.action { writer.field("action", action) }
    if let anchor = saved.anchor { write(anchor, to: &writer) }
  }

  package static func write(_ anchor: Anchor, to writer: inout JSONWriter) {
    writer.object("when") { writer in
      if let landmark = anchor.landmark { writer.field("after", landmark) }
      writer.field("nth", anchor.nth)
      writer.field("laterMicroseconds", Int(anchor.delay.microseconds))
      writer.field("actions", anchor.actions)
      writer.field("atMicroseconds", Int(anchor.instant.microseconds))
    }
  }

  package static func intervention(_ fields: inout JSONFields) throws(JSONError) -> SavedIntervention {
    SavedIntervention(
      code: try fields.string("intervention"), action: try fields.optional("action")?.string(),
      anchor: try fields.optional("when")?.object(anchor))
  }

  package static func anchor(_ fields: inout JSONFields) throws(JSONError) -> Anchor {
    Anchor(
      landmark: try fields.optional("after")?.string(), nth: try fields.integer("nth", in: 1...Int.max),
      delay: SimDuration(microseconds: try fields.integer("laterMicroseconds", in: 0...Int64.max)),
      actions: try fields.integer("actions", in: 0...Int.max),
      instant: SimInstant(microseconds: try fields.integer("atMicroseconds", in: 0...Int64.max)))
  }
}
