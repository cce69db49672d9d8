import CouplingAnalysis
import CouplingRuns
import Documents
import LabEngine
import Primitives
import ProgressGraph
public import Results

/// The coupling of several graphs as one JSON object: a metric is a key of `metrics`, under
/// its number. Unbounded values, and sets that are too many to list, are `null`. Times are milliseconds.
public enum CouplingJSON {
  public static func bytes(of designs: [CoupledDesign]) -> [UInt8] {
    JSONWriter.document(schema: "headway.report/1") { writer in
      writer.field("command", "coupling")
      writer.field("verdict", designs.verdict.rawValue)
      writer.list("graphs", designs) { writer, design in
        writer.field("file", design.design.file)
        writer.field("name", design.design.name)
        writer.list("diagnostics", design.design.diagnostics) { ReportJSON.write($1, to: &$0) }
        writer.object("metrics", of: design.study?.report) { writer, coupling in
          for metric in coupling.metrics {
            let value =
              (metric as? EffectExposure)?.value(forecast: design.forecast) ?? metric.value(in: coupling.graph)
            write(type(of: metric).card.id, value, to: &writer)
          }
        }
        guard let study = design.study else { return }
        write(study, to: &writer)
        writer.fields(of: design.limits, on: design.design.file, in: design.settings)
      }
    }
  }

  private static func write(_ study: CouplingStudy, to writer: inout JSONWriter) {
    let graph = study.graph
    func write(_ witness: Witness?, to writer: inout JSONWriter) {
      writer.object("run", of: witness?.plan) { writer, plan in
        writer.field("fault", plan.faults[0].text)
        writer.field("start", graph.names(ofStarts: plan.load.starts).first)
        writer.field("choose", plan.choices.isEmpty ? nil : plan.choices.text)
      }
    }
    writer.list("outages", graph.outagePlaces.filter(study.isMeasured)) { writer, place in
      if case .node = place {
        writer.field("node", graph.name(of: place))
      } else {
        writer.field("channel", graph.name(of: place))
      }
      for length in OutageLength.allCases {
        let claims = zip(graph.nodes, study.impacts(of: place, length)).filter { $1.impact != .unaffected }
        writer.list(length.rawValue, claims.grouped { $1.witness?.identity }) { writer, group in
          write(group[0].1.witness, to: &writer)
          for same in group.grouped(by: \.1.impact) { writer.words(same[0].1.impact.rawValue, same.map(\.0.name)) }
        }
      }
    }
    writer.list("retries", graph.nodeIDs.filter { graph[$0].kind != .client }) { writer, node in
      let claim = study.retry(of: node)
      writer.field("node", graph[node].name)
      writer.field("verdict", claim.verdict.rawValue)
      writer.field("certain", claim.witness != nil && !claim.isDoubtful)
      writer.words("effects", claim.effects)
      write(claim.witness, to: &writer)
      writer.list("otherEffects", claim.otherEffects) { writer, effect in
        writer.field("effect", effect.name)
        write(effect.witness, to: &writer)
      }
    }
  }

  private static func write(_ key: String, _ value: MetricValue, to writer: inout JSONWriter) {
    switch value {
    case .nothing: writer.null(key)
    case .flag(let flag): writer.field(key, flag)
    case .count(let count): writer.field(key, count)
    case .number(let number): writer.field(key, number)
    case .word(let word): writer.field(key, word)
    case .words(let words): writer.words(key, words)
    case .rows(let rows): writer.rows(key, rows)
    case .records(let records): writer.list(key, records) { write($1, to: &$0) }
    case .fields(let fields): writer.object(key) { write(fields, to: &$0) }
    }
  }

  private static func write(_ fields: [MetricValue.Field], to writer: inout JSONWriter) {
    for field in fields { write(field.name, field.value, to: &writer) }
  }
}

extension [CoupledDesign] {
  /// Nothing is judged here but whether every graph could be read.
  public var verdict: Verdict { map { $0.design.verdict(failOn: .error) }.max() ?? .pass }
}
