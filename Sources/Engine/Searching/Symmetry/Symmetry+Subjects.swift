package import ProgressGraph
package import Properties

extension AnomalySubject {
  /// Nil for a row or an implication, which is like no other.
  package var part: Symmetry.Part? {
    switch self {
    case .effect(let name): .name(name)
    case .group(let position): .allOrNone(position)
    case .exclusion(let position): .exclusive(position)
    case .node(let node): .node(node)
    case .channel(let channel): .channel(channel)
    case .row, .implication: nil
    }
  }
}

extension Symmetry {
  /// The other effects, nodes, channels or groups that are interchangeable with this anomaly subject, in file order.
  package func subjects(like subject: AnomalySubject) -> [AnomalySubject] {
    (subject.part.map(parts) ?? []).filter { $0 != subject.part }.map { part in
      switch part {
      case .name(let name): .effect(name)
      case .allOrNone(let position): .group(position)
      case .exclusive(let position): .exclusion(position)
      case .node(let node): .node(node)
      case .channel(let channel): .channel(channel)
      case .handler, .step: preconditionFailure("parts that are alike are of one kind")
      }
    }
  }

  /// The `known` expectations, plus the same expectations on interchangeable (symmetric) parts of the design.
  package func expectations(like known: [Expectation], in graph: Graph) -> [Expectation] {
    let shapes = Set(known.map(shape))
    let all = WorkJudge(graph: graph).expectations
    return (all + [.settles]).filter { shapes.contains(shape(of: $0)) }
  }

  /// The canonical form of an expectation: each design part that it names becomes the first part symmetric to it.
  private func shape(of expectation: Expectation) -> Expectation {
    switch expectation {
    case .once(let name): return .once(first(like: name))
    case .atMostOnce(let name): return .atMostOnce(first(like: name))
    case .forbidden(let name): return .forbidden(first(like: name))
    case .eventually(let name): return .eventually(first(like: name))
    case .allOrNone(let group): return .allOrNone(group.map(first))
    case .exclusive(let group): return .exclusive(group.map(first))
    case .wholeHandler(let handler): return .wholeHandler(first(like: handler))
    case .maxAge(let table): return .maxAge(first(like: table))
    case .freshWrite(let row): return .freshWrite(first(like: row))
    case .unlocks(let node): return .unlocks(first(like: node))
    case .ordered(let ordering):
      let place: Edge.End =
        switch ordering.place {
        case .node(let node): .node(first(like: node))
        case .channel(let channel): .channel(first(like: channel))
        }
      return .ordered(Expectations.Ordering(place: place, field: first(like: ordering.field)))
    case .ends, .implies, .inRange, .mustComplete, .answers, .drains, .ridesOut, .never, .settles: return expectation
    }
  }
}
