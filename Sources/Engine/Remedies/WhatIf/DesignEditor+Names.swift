import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Text

/// Renames and deletes nodes, channels and steps.
///
/// An unknown name in a step or a trigger declares something, so those are edited here. Anywhere else it is an error,
/// and the loader's errors lead to the other references.
extension DesignEditor {
  // MARK: Renaming

  var renamings: EditDialog {
    let effects = steps.filter { graph[$0].row?.declared == nil }.compactMap { step -> String? in
      if case .read(let name, nil, _) = graph[step].verb { return graph[name] }
      return graph[step].verb.ownEffect.map { graph[$0] }
    }
    var choices = effects.withoutRepeats.map { old in
      renaming("step", old) { !$0.isKey && $0.isInNodes(under: "write", "effect", "read", "cancels") }
    }
    if let name = node.map({ graph[$0].name }) {
      choices.insert(
        renaming("node", name) { $0.isKey ? $0.path == ["nodes", name] : $0.refersToNode }, at: 0)
    }
    if let id = channel, graph[id].parksFor == nil || graph[id].isDeclared {
      let isTable = graph[id].kind == .table
      choices.insert(renaming(graph[id].kind.rawValue, graph[id].name) { $0.namesChannel(isTable: isTable) }, at: 0)
    }
    return choices.count == 1 ? choices[0].next() : .menu("Rename", choices)
  }

  private func renaming(_ noun: String, _ old: String, at isReference: @escaping @Sendable (YamlText.Spot) -> Bool)
    -> Choice
  {
    Choice("the \(noun) \(old)") {
      let question = EditDialog.Question("new name of \(old)", proposal: old, sample: freeName(like: old)) { new in
        // Expectations do not say which kind of thing a name is, so two things with one name would share them.
        let isFree = !isTaken(new) && index.name(spelled: new) == nil
        return isFree ? renaming(old, to: new, at: isReference) : .refused("the design already has `\(clipped(new))`")
      }
      return .question(question)
    }
  }

  private func renaming(_ old: String, to new: String, at isReference: (YamlText.Spot) -> Bool) -> EditDialog {
    // Backwards, because a renamed key changes the paths below it. `pay.refund` and `orders.dlq` are references too.
    let spots = draft.text.spots.reversed().filter { spot in
      (spot.text == old || spot.text?.hasPrefix(old + ".") == true) && isReference(spot)
    }
    let operations = spots.compactMap { $0.renaming(old, to: new) }
    let repairs = draft.references(to: old, renamedTo: new, after: operations)
    let result = edit("rename \(old) to \(new)", operations + repairs, naming: new)
    guard case .done(let next) = result, next.draft.graph.outline != graph.outline else { return result }
    return .refused("`\(clipped(new))` has another meaning in a graph file")
  }

  // MARK: Deleting

  var deletions: EditDialog {
    var choices = steps.map { id in
      let path = graph.path(of: id)
      let written = draft.text[path].map { clipped(YamlValue($0).text(isJSON: false), to: 70) } ?? ""
      return Choice("the step \(name(of: id))", detail: written) { removing("delete \(name(of: id))", [.remove(path)]) }
    }
    if let id = node {
      let name = graph[id].name
      let calls = graph.stepIDs.filter { callee(of: $0) == name && owner(of: $0) != name }
      let whole = Choice("the node \(name)", detail: "with its steps and rows, and the calls to it") {
        removing("delete \(name)", removals(of: calls) + [.remove(["nodes", name])] + rowRemovals(in: id))
      }
      choices.insert(whole, at: 0)
    }
    if let id = channel {
      let (name, consumers) = (graph[id].name, index.consumingNodes(of: id))
      let whole = Choice("the \(graph[id].kind.rawValue) \(name)", detail: "with the steps and triggers that use it") {
        let triggers = consumers.flatMap { unsubscribing($0, from: name) }
        return removing(
          "delete \(name)", removals(of: steps) + triggers + [.remove(draft.text.entry(["channels", name]))])
      }
      choices.insert(whole, at: 0)
      choices += consumers.map { node in
        Choice("the trigger of \(graph[node].name)") {
          removing("\(graph[node].name) no longer reads \(name)", unsubscribing(node, from: name))
        }
      }
    }
    return .menu("Delete", choices)
  }

  private func rowRemovals(in node: NodeID) -> [Operation] {
    let own = graph.rows(in: node)
    if !own.isEmpty, own.count == graph.rows.count { return [.remove(["rows"])] }
    return own.map { .remove(["rows", graph[graph.rows[$0].name]]) }
  }

  /// The last in the text first, because a removal shifts the elements after it.
  private func removals(of steps: [StepID]) -> [Operation] {
    let paths = Set(steps.map(graph.path))
    return draft.text.spots.reversed().filter { !$0.isKey && paths.contains($0.path) }.map { .remove($0.path) }
  }

  /// Makes an edit, and removes the keys, expectations and scenarios that it leaves invalid. The title names them.
  func removing(_ title: String, _ operations: [Operation], as kind: RemedyKind = .structure) -> EditDialog {
    var removed: [String] = []
    let repairs = draft.repairs(after: operations) { spot, text in
      text.dependentEntry(at: spot.path).map { .remove($0) }
    }
    for case .remove(.path(let path), let key) in repairs {
      let names = (path + [key]).filter { Int($0) == nil }
      removed.append(names.first == "scenarios" ? "scenarios" : names.last ?? key)
    }
    let losses = enumerated(removed.withoutRepeats.map { "`\($0)`" }, limit: 4)
    return edit(
      title + (removed.isEmpty ? "" : "; removes what depends on it from \(losses)"), operations + repairs, as: kind)
  }
}

extension DesignText {
  /// The path of an entry or, if that is the only one of its list or map, of that. An empty list such as `once: []`
  /// would turn a default off.
  ///
  /// - Parameter depth: the length of the longest path that must stay.
  func entry(_ path: [String], within depth: Int = 0) -> [String] {
    let isAlone = path.count > depth + 1 && self[path] != nil && self[path.dropLast()]?.children.count == 1
    return isAlone ? entry(path.dropLast(), within: depth) : path
  }

  /// What has to go when the value at this path refers to something that is gone; nil if that is a whole node.
  fileprivate func dependentEntry(at path: [String]) -> [String]? {
    switch path.first {
    case "nodes", "channels":
      guard path.count > 2, path.count > 3 || !["do", "handlers"].contains(path[2]) else { return nil }
      return path[2] == "trigger" ? entry(path, within: 2) : path
    // A scenario without its fault tests something else, and a waiver without its subject waives everything.
    case "scenarios", "allow": return entry(Array(path.prefix(2)))
    case "expect" where path.count > 2 && !["all_or_none", "exclusive", "once", "ordered"].contains(path[1]):
      return entry(Array(path.prefix(3)))
    case "expect", "workflow", "spans": return entry(path)
    default: return nil
    }
  }
}

extension YamlText.Spot {
  fileprivate func isInNodes(under keys: String...) -> Bool {
    path.first == "nodes" && keys.contains { $0 == path.last }
  }

  fileprivate var refersToNode: Bool { isInNodes(under: "call") || path.first == "rows" && path.last == "in" }

  fileprivate func namesChannel(isTable: Bool) -> Bool {
    let key = path.dropFirst(2).first
    if path.first == "channels" { return isKey ? path.count == 2 : key == "from" || key == "dlq" }
    guard path.first == "nodes", path.count > 2 else { return false }
    // Below the channel, a trigger has the settings of its reader.
    if key == "trigger" {
      return path.dropFirst(3).dropLast(isKey ? 1 : 0).allSatisfy { Int($0) != nil } && (path.count > 3 || !isKey)
    }
    if isKey { return key == "handlers" && path.count == 4 }
    return isInNodes(under: "send", "publish") || isTable && isInNodes(under: "read")
  }
}

extension Graph {
  /// What a renaming leaves as it is.
  fileprivate var outline: [[Trigger]] { handlers.map(\.triggers) }
}
