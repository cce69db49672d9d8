import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// The changes of the keys that have a `Rating`. Each version is asked what it has that the other does not cover.
extension DesignDiff {
  private struct Entry {
    let key: String
    let subject: String
    let value: String
    let path: [String]
    /// The file's own reason.
    var because: String?
  }

  func ratedChanges() -> [DesignChange] {
    weaker(tolerances(of: new, beyond: old), inOld: false) + stricter(tolerances(of: old, beyond: new), inOld: true)
      + weaker(limits(of: old, beyond: new) + claims(of: old, beyond: new), inOld: true)
      + stricter(limits(of: new, beyond: old) + claims(of: new, beyond: old), inOld: false)
  }

  private func weaker(_ entries: [Entry], inOld: Bool) -> [DesignChange] {
    entries.map { entry in
      let reason = "the check is weaker" + (entry.because.map { "; the file's reason: \($0)" } ?? "")
      let remark = Remark.risky("\(Rating.of(entry.key).weaker) \(entry.value)", because: reason)
      return DesignChange(entry.subject, remark, at: .path(entry.path), inOld: inOld)
    }
  }

  private func stricter(_ entries: [Entry], inOld: Bool) -> [DesignChange] {
    entries.map { entry in
      let remark = Remark.safe("\(Rating.of(entry.key).stricter) \(entry.value)", because: "the check is stricter")
      return DesignChange(entry.subject, remark, at: .path(entry.path), inOld: inOld)
    }
  }

  private func tolerances(of graph: Graph, beyond other: Graph) -> [Entry] {
    graph.expectations.tolerate.enumerated().compactMap { index, tolerance in
      let subject = tolerance.subject.map { graph[$0] }
      let wider = other.expectations.tolerate.filter {
        $0.anomaly ?? tolerance.anomaly == tolerance.anomaly && $0.subject.map { other[$0] } ?? subject == subject
      }
      let uncovered = tolerance.under.filter { condition in !wider.contains { $0.applies(under: [condition]) } }
      guard tolerance.under.isEmpty ? !wider.contains(where: \.under.isEmpty) : !uncovered.isEmpty else { return nil }
      var value = tolerance.anomaly?.rawValue ?? "any anomaly"
      if !uncovered.isEmpty {
        value += " under \(listed(uncovered.map(\.rawValue)))"
      } else if !wider.isEmpty {
        value += " under every fault"
      }
      return Entry(
        key: "under", subject: subject ?? "everything", value: value, path: ["expect", "tolerate", "\(index)"],
        because: tolerance.because)
    }
  }

  private func limits(of graph: Graph, beyond other: Graph) -> [Entry] {
    graph.expectations.ridesOut.compactMap { limit in
      let name = limit.place.map(graph.name(of:))
      let place = limit.place.flatMap { other.counterpart(of: $0, in: graph) }
      let isCovered = other.expectations.ridesOut.contains { $0.place ?? place == place && $0.length >= limit.length }
      // A node that is gone takes its limit with it.
      guard !isCovered, name == nil || place != nil else { return nil }
      return Entry(
        key: "rides_out", subject: "the design", value: "\(limit.length.written) without \(name ?? "any one part")",
        path: ["expect", "rides_out"] + [name].compactMap(\.self))
    }
  }

  private func claims(of graph: Graph, beyond other: Graph) -> [Entry] {
    graph.scenarios.filter { !$0.claims.isEmpty }.flatMap { scenario -> [Entry] in
      guard let twin = other.scenarios.first(where: { $0.name == scenario.name }) else { return [] }
      let kept = twin.claims.map { [$0.key, $0.text(in: other)] }
      return scenario.claims.filter { !kept.contains([$0.key, $0.text(in: graph)]) }.map {
        Entry(
          key: $0.key, subject: scenario.name, value: "`\($0.text(in: graph))`",
          path: ["scenarios", scenario.name, $0.key])
      }
    }
  }
}
