public import Primitives

/// A list of steps that is nested in another step, its owner.
public struct Block: Sendable {
  public enum Kind: Sendable {
    /// The steps of a `tx`.
    case transaction
    /// The steps of a `do`. An error in them leads to the owner's retry or fallback.
    case body
    /// A branch of a `choose`, of the read or write of a row, or for an answer. At most one of the owner's alternatives
    /// and fallbacks runs.
    case alternative
    /// A branch of `parallel`, or the steps of `each`. A `stop` in it ends only the strand.
    case strand
    /// An entry of `on_error`, or the `else` of a wait. At most one of the owner's fallbacks runs.
    case fallback
    /// An `undo`. It runs after the handler has failed.
    case compensation

    var isExclusive: Bool { self == .alternative || self == .fallback }
  }

  public let kind: Kind
  public let owner: StepID
  /// The position among the owner's blocks of this kind.
  public let position: Int
  /// The keys that lead from the owner to the steps in the file, such as `["on_error", "timeout"]`.
  public let path: [String]
  public let steps: [StepID]

  /// As the file writes it.
  public var name: String { path[path.count - 1] }
}

extension Block: Equatable {
  /// Compares blocks of one graph, in constant time.
  public static func == (left: Block, right: Block) -> Bool {
    left.owner == right.owner && left.kind == right.kind && left.position == right.position
  }
}

extension Graph {
  /// All blocks of a step. A read has `found` and `missing`, and a wait has `else`, even if they are empty.
  public func blocks(of id: StepID) -> [Block] {
    func blocks(_ kind: Block.Kind, _ lists: [(path: [String], steps: [StepID])]) -> [Block] {
      lists.enumerated().map { Block(kind: kind, owner: id, position: $0, path: $1.path, steps: $1.steps) }
    }
    let step = self[id]
    func arms(under key: String) -> [Block] {
      blocks(.alternative, step.verb.arms.map { ([key, self[$0.name]], $0.steps) })
    }
    let undo = step.undo.map { blocks(.compensation, [(["undo"], [$0])]) } ?? []
    let own: [Block] =
      switch step.verb {
      case .transaction(let steps, _): blocks(.transaction, [(["tx"], steps)])
      case .choose(let choose): blocks(.alternative, choose.branches.map { (["choose", $0.name], $0.steps) })
      case .read: blocks(.alternative, branches(ofRead: step.row))
      case .write: blocks(.alternative, step.row?.otherwise.map { [(["else"], $0)] } ?? [])
      case .parallel(let branches, _): blocks(.strand, branches.enumerated().map { (["parallel", "\($0)"], $1) })
      case .each(_, let steps, _): blocks(.strand, [(["do"], steps)])
      case .block(let block): blocks(.body, [(["do"], block.steps)]) + blocks(.fallback, entries(ofOnError: step.verb))
      case .call: arms(under: "is") + blocks(.fallback, entries(ofOnError: step.verb))
      case .wait(let wait): arms(under: "wait") + blocks(.fallback, [(["else"], wait.otherwise)])
      case .compute, .send, .publish, .effect, .checkpoint, .signal, .reply, .fail, .stop: []
      }
    return undo + own
  }

  /// The blocks that can run before the next step does: all but the `undo`.
  public func inlineBlocks(of id: StepID) -> [Block] { blocks(of: id).filter { $0.kind != .compensation } }

  /// All steps that are nested in this one. They follow it in the order of ids.
  public func steps(in owner: StepID) -> [StepID] {
    steps[(owner.index + 1)...].prefix { $0.parent.map { $0 >= owner } ?? false }.indices.map { StepID($0) }
  }

  /// The block that lists the step; nil at the top of a handler. `GraphIndex` answers in constant time.
  public func block(around step: StepID) -> Block? {
    self[step].parent.flatMap { blocks(of: $0).first { $0.steps.contains(step) } }
  }

  /// All blocks that the step is nested in, innermost first.
  public func blocks(around step: StepID) -> [Block] { nesting(of: step).compactMap(block(around:)) }

  /// The step and its enclosing steps, innermost first.
  public func nesting(of step: StepID) -> [StepID] {
    var nesting = [step]
    while let parent = self[nesting[nesting.count - 1]].parent { nesting.append(parent) }
    return nesting
  }

  /// The innermost `tx` that the step runs in. A compensation runs after the transaction around its owner has ended.
  public func transaction(around step: StepID) -> StepID? {
    guard let parent = self[step].parent, self[parent].undo != step else { return nil }
    return self[parent].verb.isTransaction ? parent : transaction(around: parent)
  }

  /// True for an `undo`, and for every step that is nested in one.
  public func isCompensation(_ step: StepID) -> Bool {
    self[step].parent.map { self[$0].undo == step || isCompensation($0) } ?? false
  }

  /// The error as a key of `on_error`.
  public func word(for error: Catch.Error) -> String {
    switch error {
    case .kind(let kind): kind.rawValue
    case .named(let name): self[name]
    }
  }

  /// In the order of `RowAccess.branches`.
  private func branches(ofRead access: RowAccess?) -> [([String], [StepID])] {
    let plain = [(["found"], access?.found ?? []), (["missing"], access?.missing ?? [])]
    guard let access, let row = access.declared else { return plain }
    return plain + access.cases.map { (["is", rows[row].name(of: $0.state)], $0.steps) }
  }

  private func entries(ofOnError verb: Verb) -> [([String], [StepID])] {
    guard case .steps(let steps) = verb.onError else { return [] }
    if verb.catches.isEmpty { return [(["on_error"], steps)] }
    return verb.catches.map { (["on_error", word(for: $0.error)], Array(steps[$0.steps])) }
  }
}
