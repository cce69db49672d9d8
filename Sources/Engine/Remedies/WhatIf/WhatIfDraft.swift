import Documents
import Infrastructure
public import LabEngine
public import Primitives
import ProgressGraph
public import Results

/// A design with the edits that a user has chosen so far.
public struct WhatIfDraft: Sendable {
  private(set) var draft: Draft
  /// One line for each edit, in order.
  public private(set) var titles: [String] = []
  /// The node or channel that the last edit added or renamed.
  public private(set) var newName: String?
  private let original: DesignText

  /// Nil if the design has errors, or its text cannot be edited.
  public init?(_ loaded: LoadedGraph) {
    guard let draft = Draft(loaded) else { return nil }
    (self.draft, original) = (draft, draft.text)
  }

  public var design: LoadedGraph { draft.loaded }
  /// All edits together.
  public var edit: DesignEdit { DesignEdit(draft) }

  public var bytes: [UInt8] { draft.bytes }

  /// Checks the design as `fix` checks a remedy; nil if `pace` stops it.
  public func check(_ request: FixRequest, crew: any Crew, pace: @escaping @Sendable () -> Pace) -> GraphReport? {
    CheckGoal(request, crew: crew) { _ in pace() }.wholly(draft)?.report
  }

  /// The nodes and channels whose entries in the file differ from the original.
  public var editedNames: [String] {
    ["nodes", "channels"].flatMap { section in
      let old = Set(original.entries(of: section).map { YamlValue.Entry(key: $0.name, value: YamlValue($0.value)) })
      return draft.text.entries(of: section).filter { !old.contains(.init(key: $0.name, value: YamlValue($0.value))) }
    }.map(\.name)
  }

  /// Adds edits, all or none.
  func making(_ changes: [Change], _ title: String, naming name: String? = nil) -> EditDialog {
    guard !draft.graph.isOnPlatform || changes.allSatisfy({ $0.isFeasible(in: draft.graph) }) else {
      return .refused("infrastructure files cannot express this edit; `headway import` makes a graph file")
    }
    var edited = draft
    for change in changes {
      guard let next = edited.editing(change.operations) else { return .refused("cannot place this edit in the file") }
      guard let valid = next.reloaded else {
        let error = next.load().diagnostics.first { $0.severity == .error }
        return .refused([error?.message, error?.hint].compactMap(\.self).joined(separator: "; "))
      }
      edited = valid
    }
    return edited.key == draft.key ? .refused("this changes nothing") : .done(adopting(edited, title, naming: name))
  }

  public func making(_ part: FixPart) -> EditDialog { making(part.changes, part.changes.title) }

  /// Adds an edit that a search has made on this design; nil for one that was made on another.
  public func adopting(_ edit: DesignEdit, _ title: String) -> WhatIfDraft? {
    edit.before ?? draft.file.bytes == bytes ? adopting(text: edit.after, title) : nil
  }

  /// Nil if the text has errors.
  public func adopting(text: [UInt8], _ title: String) -> WhatIfDraft? {
    draft.replacingText(by: text).map { adopting($0, title) }
  }

  /// Updates the scenarios' outcomes where the edits have improved them, and removes the waivers that they made unused.
  ///
  /// - Parameters:
  ///   - report: the check of this design.
  ///   - plan: the search on the design without any edit, which is `loaded`.
  public func settled(by report: GraphReport, after plan: FixPlan, of loaded: LoadedGraph) -> WhatIfDraft? {
    let idle = plan.report.flatMap { Draft(loaded)?.idleWaivers(in: $0) } ?? []
    let failing = AcceptanceCriteria.undeclared(in: report).map(\.source)
    let settled = draft.settled(by: report, keeping: idle, except: failing)
    return settled.key == draft.key ? nil : adopting(settled, Fix.declarations)
  }

  private func adopting(_ edited: Draft, _ title: String, naming name: String? = nil) -> WhatIfDraft {
    var next = self
    (next.draft, next.newName) = (edited, name)
    next.titles.append(title)
    return next
  }
}
