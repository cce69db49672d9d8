import DesignRules
import Primitives
import ProgressGraph

/// Mistakes that one version has and the other has not.
///
/// Some rules look only where a design demands something. So both versions are judged by what the old one demands: a
/// mistake that nobody looks for any more is still there, and that is told as what it is.
extension DesignDiff {
  func ruleChanges() -> [DesignChange] {
    let (before, after) = (Self.findings(in: old), Self.findings(in: new))
    let demanded = newIndex.demanding(whatIsDemandedOf: oldIndex)
    let fair = demanded == new ? after : Self.findings(in: demanded)
    let pairing = Self.pairing(before, fair)
    let unseen = Self.pairing(fair, after)
    let added = pairing.added.map { finding in
      DesignChange(
        finding.subject, .risky("now violates \(finding.code)", because: finding.message, by: finding.code),
        at: finding.place)
    }
    let hidden = unseen.gone.filter { finding in
      !pairing.added.contains(finding) && RuleBook.guide(to: finding.code)?.isAboutNonCoreNodes != true
    }.map { finding in
      DesignChange(
        finding.subject,
        .risky(
          "still violates \(finding.code), hidden by weaker expectations", because: finding.message, by: finding.code),
        at: finding.place)
    }
    let gone = pairing.gone.map { finding in
      DesignChange(
        finding.subject,
        .safe("no longer violates \(finding.code)", because: "before: \(finding.message)", by: finding.code),
        at: finding.place, inOld: true)
    }
    let noticed = unseen.added.map { finding in
      DesignChange(
        finding.subject,
        .safe(
          "violates \(finding.code), revealed by stricter expectations", because: finding.message, by: finding.code),
        at: finding.place)
    }
    return added + hidden + gone + noticed
  }

  /// Waived ones too: a waiver changes what is said about a mistake, not the mistake.
  private static func findings(in graph: Graph) -> [Finding] {
    var graph = graph
    graph.waivers = []
    return RuleBook.judge(graph)
  }

  private static func pairing(_ before: [Finding], _ after: [Finding]) -> Pairing<Finding> {
    Pairing(before, after) { finding, _ in
      // A circle is named after whichever of its members the file has first.
      let members = Set([finding.subject] + finding.names).sorted()
      return [
        [finding.code, finding.subject, finding.message], [finding.code] + members, [finding.code, finding.subject],
      ]
    }
  }
}

extension GraphIndex {
  /// The same design, of which no more and no less is demanded than of another version. What only this version has
  /// keeps its own demands.
  fileprivate func demanding(whatIsDemandedOf other: GraphIndex) -> Graph {
    let translation = Translation(from: other, to: self)
    var graph = graph
    graph.budgets = other.graph.budgets
    graph.workflow.mustComplete = other.graph.workflow.mustComplete
    graph.workflow.unique = other.graph.workflow.unique.compactMap { translation[$0] }
    graph.workflow.belongsTo = other.graph.workflow.belongsTo.compactMap { link in
      guard let field = translation[link.field], let owner = translation[link.owner] else { return nil }
      return .init(field, to: owner)
    }
    graph.workflow.core = graph.nodeIDs.filter { node in
      other.node(named: graph[node].name).map(other.isCore) ?? isCore(node)
    }
    let (mine, theirs) = (graph.expectations, other.graph.expectations)
    graph.expectations.once = translation.merged(theirs.once.map { [$0] }, mine.once.map { [$0] }).flatMap { $0 }
    graph.expectations.eventually = translation.merged(theirs.eventually.map { [$0] }, mine.eventually.map { [$0] })
      .flatMap { $0 }
    graph.expectations.allOrNone = translation.merged(theirs.allOrNone, mine.allOrNone)
    graph.expectations.compensatedBy = translation.merged(
      theirs.compensatedBy.map { [$0.effect, $0.undoneBy] }, mine.compensatedBy.map { [$0.effect, $0.undoneBy] }
    ).filter { $0.count == 2 }.map { .init(effect: $0[0], undoneBy: $0[1]) }
    graph.expectations.ordered =
      theirs.ordered.compactMap { ordering in
        guard let field = translation[ordering.field] else { return nil }
        switch ordering.place {
        case .node(let node):
          return self.node(named: other.graph[node].name).map { .init(place: .node($0), field: field) }
        case .channel(let channel):
          return self.channel(named: other.graph[channel].name).map { .init(place: .channel($0), field: field) }
        }
      }
      + mine.ordered.filter {
        other.node(named: graph.name(of: $0.place)) == nil && other.channel(named: graph.name(of: $0.place)) == nil
      }
    return graph
  }
}

/// Names of one version as the other one knows them.
private struct Translation {
  let from: GraphIndex
  let to: GraphIndex

  /// Nil for a name that the other version does not have.
  subscript(_ name: NameID) -> NameID? { to.name(spelled: from.graph[name]) }

  /// The groups of the one version, as far as the other one has their members, and those of its own that are about
  /// something new.
  func merged(_ theirs: [[NameID]], _ mine: [[NameID]]) -> [[NameID]] {
    theirs.map { $0.compactMap { self[$0] } }.filter { !$0.isEmpty }
      + mine.filter { group in group.contains { from.name(spelled: to.graph[$0]) == nil } }
  }
}
