import Checking
public import CouplingRuns
public import LabEngine
public import Primitives
import ProgressGraph
public import Results

/// One connection of a design as a call, a queue and an event, each from runs of that draft (docs/compare.md).
public struct DecisionCard: Sendable {
  package enum Column: Sendable {
    case pending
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
  package private(set) var columns = Connection.Kind.allCases.map { _ in Column.pending }
  /// False while a column is pending, or one that fails may still get further edits.
  package private(set) var isComplete = false

  /// - Parameters:
  ///   - pace: called from any worker, with the kind that is being tried.
  ///   - onProgress: called with the incomplete card whenever a column is new or has new edits.
  public init(
    for connection: Connection, of base: WhatIfDraft, _ request: FixRequest, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable (Connection.Kind) -> Pace = { _ in .goOn },
    onProgress: (DecisionCard) -> Void = { _ in }
  ) throws(Failure) {
    let graph = base.draft.graph
    design = base.design
    self.connection = connection
    options = request.run
    name = connection.name(in: graph)
    sender = graph[connection.from].name
    receiver = graph[connection.to].name

    let drafts = try Self.drafts(for: connection, of: base, request.run) { pace(connection.kind) }
    guard var repair = ConnectionRepair(of: connection, in: base.draft, request, crew: crew, pace: pace) else {
      throw .stopped
    }
    let maker = ColumnMaker(connection: connection, base: base, drafts: drafts, options: options, pace: pace)
    // The present kind is ready soonest, because it has had its check. It often raises the standard for the others.
    let kinds = [connection.kind] + Connection.Kind.allCases.filter { $0 != connection.kind }
    var done = 0
    crew.pipeline { unread -> (@Sendable () -> (Column, ConnectionRepair, ConnectionRepair))? in
      guard unread < (done == 0 ? 1 : crew.jobs), done + unread < kinds.count else { return nil }
      return { [earlier = repair, kind = kinds[done + unread]] in
        var copy = earlier
        return (maker.firstColumn(of: kind, &copy), copy, earlier)
      }
    } receive: { column, copy, earlier in
      let kind = kinds[done]
      done += 1
      columns[kind.column] = repair.adopt(from: copy, of: earlier) ? column : maker.firstColumn(of: kind, &repair)
      // A run that was stopped looks like one that shows nothing.
      if pace(kind) == .goOn { onProgress(self) }
    }
    guard pace(connection.kind) == .goOn else { throw .stopped }
    while let (kind, trial) = repair.catchUp() {
      let hasNewEdits = trial.draft.bytes != columns[kind.column].alternative?.draft.bytes
      if hasNewEdits { columns[kind.column] = maker.measured(trial, as: kind, repair) }
      guard pace(kind) == .goOn else { throw .stopped }
      if hasNewEdits { onProgress(self) }
    }
    for var alternative in columns.compactMap(\.alternative) {
      alternative.shortfall = repair.shortfall(of: alternative.kind)
      columns[alternative.kind.column] = .tried(alternative)
    }
    guard pace(connection.kind) == .goOn else { throw .stopped }
    isComplete = true
  }

  private static func drafts(
    for connection: Connection, of base: WhatIfDraft, _ options: RunOptions, pace: @escaping @Sendable () -> Pace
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

/// Searches and measures the columns of one card.
private struct ColumnMaker: Sendable {
  let connection: Connection
  let base: WhatIfDraft
  /// The conversion for each column.
  let drafts: [EditDialog]
  let options: RunOptions
  let pace: @Sendable (Connection.Kind) -> Pace

  func firstColumn(of kind: Connection.Kind, _ repair: inout ConnectionRepair) -> DecisionCard.Column {
    guard pace(kind) == .goOn else { return .pending }
    let conversion = drafts[kind.column]
    guard let converted = conversion.result?.draft else {
      return .impossible(conversion.refusal ?? "the file cannot express it")
    }
    if let change = repair.behaviorChanges(in: converted).first(where: \.rulesOut) {
      return .impossible("as \(kind.noun), \(change.sentence)")
    }
    return measured(repair.add(kind, converted: converted), as: kind, repair)
  }

  func measured(_ trial: CheckTrial?, as kind: Connection.Kind, _ repair: ConnectionRepair) -> DecisionCard.Column {
    let alternative = trial.flatMap {
      Alternative(kind, $0, of: connection, in: base, from: repair, options) { pace(kind) }
    }
    return alternative.map { .tried($0) } ?? .impossible("no run without faults gets through it")
  }
}

extension Connection.Kind {
  /// Its index in the columns of a card.
  package var column: Int { Self.allCases.firstIndex(of: self) ?? 0 }

  /// With its article.
  package var noun: String { self == .event ? "an event" : "a \(rawValue)" }
}
