import Checking
public import CouplingRuns
public import LabEngine
public import Primitives
import ProgressGraph
public import Results

/// One connection of a design as a call, a queue and an event, each from runs of that draft (docs/compare.md).
public struct DecisionCard: Sendable {
  package enum Column: Sendable {
    case tried(Alternative)
    /// Why the connection cannot be of this kind.
    case impossible(String)

    package var alternative: Alternative? { if case .tried(let tried) = self { tried } else { nil } }
  }

  public enum Failure: Error, Sendable {
    case unchangeable(String)
    case stopped
  }

  public let design: LoadedGraph
  public let connection: Connection
  package let options: RunOptions
  package let name: String
  package let sender: String
  package let receiver: String
  /// One for each `Connection.Kind`, in that order.
  package private(set) var columns: [Column] = []

  /// - Parameter pace: called from any worker, with the kind that is being tried.
  public init(
    for connection: Connection, of base: WhatIfDraft, _ request: FixRequest, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable (Connection.Kind) -> Pace = { _ in .goOn }
  ) throws(Failure) {
    let graph = base.draft.graph
    design = base.design
    self.connection = connection
    options = request.run
    name = connection.name(in: graph)
    sender = graph[connection.from].name
    receiver = graph[connection.to].name

    let drafts = try Self.drafts(for: connection, of: base, request.run) { pace(connection.kind) }
    guard
      let repair = ConnectionRepair(
        of: connection, in: base.draft, request, crew: crew, pace: { pace(connection.kind) })
    else { throw .stopped }
    let trials = zip(Connection.Kind.allCases, drafts).map { kind, dialog in
      dialog.result.flatMap { repair.repaired($0.draft) { pace(kind) } }
    }
    for (position, kind) in Connection.Kind.allCases.enumerated() {
      let lenders = kind == connection.kind ? trials.compactMap(\.self) : []
      let trial = trials[position].map { repair.borrowing(for: $0, from: lenders) { pace(kind) } }
      let alternative = trial.flatMap {
        Alternative(kind, $0, of: connection, in: base, checked: repair.original, request.run) { pace(kind) }
      }
      // A run that was stopped looks like one that shows nothing.
      guard pace(kind) == .goOn else { throw .stopped }
      let reason = drafts[position].refusal ?? "no run without faults gets through it"
      columns.append(alternative.map { .tried($0) } ?? .impossible(reason))
    }
  }

  private static func drafts(
    for connection: Connection, of base: WhatIfDraft, _ options: RunOptions, pace: @escaping () -> Pace
  ) throws(Failure)
    -> [EditDialog]
  {
    let editor = DesignEditor(base, at: connection)
    let name = "`\(connection.name(in: editor.graph))`"
    let drafts = Connection.Kind.allCases.map { editor.changing(connection, to: $0) }
    let refusals = drafts.compactMap(\.refusal)
    if let reason = editor.obstacle(toChanging: connection) ?? (refusals.count == 2 ? refusals[0] : nil) {
      throw .unchangeable("\(name) cannot be changed: \(reason)")
    }
    guard editor.graph.nodes.count + editor.graph.channels.count < CouplingStudy.mostPlaces else {
      throw .unchangeable("\(name) cannot be compared: the limit is \(CouplingStudy.mostPlaces) nodes and channels")
    }
    guard ConnectionRuns(connection, in: editor.graph, options, pace: pace) != nil else {
      if pace() == .stop { throw .stopped }
      throw .unchangeable("\(name) cannot be compared: no run without faults uses it and comes to an end")
    }
    return drafts
  }
}

extension Connection.Kind {
  /// With its article.
  package var noun: String { self == .event ? "an event" : "a \(rawValue)" }
}
