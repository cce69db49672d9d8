import CouplingAnalysis
import DesignRules
import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Text

/// Sets keys: the common ones of a step, a kind, a product or an engine, and any other by name.
extension DesignEditor {
  // MARK: Keys, retries and timeouts

  /// The subject's own calls if it has any, else the calls to it.
  var calls: [StepID] {
    let own = steps.filter { graph[$0].verb.remoteCallee != nil }
    return own.isEmpty ? node.map { graph[$0].handlers.flatMap(index.callers) } ?? [] : own
  }

  private var keyedSteps: [StepID] {
    // A key on the call alone is of no use to a receiver that does not deduplicate, so offer its effects too.
    let callees = node == nil ? steps.compactMap { graph[$0].verb.callee }.flatMap(index.steps) : []
    let own = (steps + callees.filter { graph[$0].verb.ownEffect != nil }).withoutRepeats.filter { id in
      let verb = graph[id].verb
      return graph[graph.node(of: id)].kind != .external
        && (verb.remoteCallee != nil || verb.ownEffect != nil || verb.output != nil)
    }
    return own.isEmpty ? calls : own
  }

  func stepSettings(_ action: Action) -> EditDialog {
    let noun = action == .key ? "key" : action == .retry ? "retries" : "timeout"
    let choices = (action == .key ? keyedSteps : calls).map { id in
      let value = value(of: action, at: id)
      return Choice(name(of: id) + (value.map { "  (\(noun) \($0))" } ?? "")) {
        let proposer = Proposer(draft, index, about: [])
        let proposal = value ?? graph.itemField(proposer.neededKey(at: id)).map { graph[$0.name] } ?? proposer.identity
        let samples = action == .key ? [proposal, "other_id"] : action == .retry ? ["1", "2"] : ["1s", "2s"]
        let label = "\(noun) for \(name(of: id))"
        return .question(
          .init(label, proposal: proposal, sample: samples.first { $0 != value }) { set(action, $0, at: id) })
      }
    }
    return choices.count == 1 ? choices[0].next() : .menu("\(noun.capitalizedFirst) for which step?", choices)
  }

  private func value(of action: Action, at id: StepID) -> String? {
    if action == .key { return graph[id].verb.key.map { graph[$0] } }
    if action == .timeout, case .call(let call) = graph[id].verb { return call.timeout.finite?.written ?? "none" }
    return if case .times(let count) = graph.retry(of: id) { String(count) } else { "forever" }
  }

  private func set(_ action: Action, _ typed: String, at id: StepID) -> EditDialog {
    let (key, kind, value): (String, RemedyKind, String)
    if action == .key {
      guard typed.first?.isLetter == true, typed.allSatisfy({ $0.isLetter || $0.isNumber || "_-".contains($0) }) else {
        return .refused("a key is the name of a field, such as order_id")
      }
      (key, kind, value) = ("key", .key, typed)
    } else if action == .retry {
      guard let count = UInt(typed).map(String.init) ?? Spelling.word(typed, among: ["forever"]) else {
        return .refused("retries are a whole number, such as 0 or 3, or forever")
      }
      (key, kind, value) = ("retry", .retry, count)
    } else {
      let isUnlimited = Spelling.word(typed, among: ["none", "forever"]) != nil
      do { value = isUnlimited ? "none" : try TypedDuration(typed).length.written } catch {
        return .refused(error.cause ?? "a timeout is a time with a unit, such as 500ms or 2s, or none")
      }
      (key, kind) = ("timeout", .timeouts)
    }
    let isNew = value != self.value(of: action, at: id)
    let changes = isNew ? [set(key, action == .key ? .string(value) : .word(value), on: id, kind)] : []
    let title = "\(key): \(value) on \(name(of: id))"
    // A provider ignores keys unless the file says that it accepts them.
    if action == .key, !FieldSpelling.meansNone(typed), case .call(let call) = graph[id].verb,
      graph[call.target].kind == .external,
      !graph[call.target].acceptsKeys
    {
      let accepting = set("idempotency", "true", on: call.target, .providerKeys)
      return base.making(changes + [accepting], "\(title), which now accepts keys")
    }
    return isNew ? base.making(changes, title) : .refused("\(name(of: id)) already has \(key): \(value)")
  }

  // MARK: Options

  var options: EditDialog {
    var choices: [Choice] = []
    if let id = node {
      let name = graph[id].name
      choices = [
        Choice("the engine of \(name) ...", detail: "such as Temporal or Lambda") { engines(of: id) },
        Choice("the kind of \(name) ...") { kinds(of: id) },
        Choice("another key of \(name) ...", detail: "such as instances: 3") {
          keyMenu(KeyIndex.keysOfNode, of: .node(name), name)
        },
      ]
    }
    for id in channel.map({ [$0] }) ?? eachOnce(steps.compactMap { graph[$0].verb.output }) {
      let name = graph[id].name
      choices += [
        Choice("the product of \(name) ...", detail: "such as SQS or Kafka") { products(of: id) },
        Choice("another key of \(name) ...", detail: "such as lease: 1m") {
          keyMenu(KeyIndex.keys(ofChannel: graph[id].kind.rawValue), of: .channel(name), name)
        },
      ]
    }
    let settings = steps.map { id in
      Choice(name(of: id)) { keyMenu(KeyIndex.keys(ofStep: graph[id].keyword), of: graph.part(id), name(of: id)) }
    }
    choices.append(Choice("a key of a step ...", detail: "such as on_error: ignore") { .menu("Which step?", settings) })
    choices.append(Choice("move a step up ...") { .menu("Move which step up?", steps.compactMap(move)) })
    return .menu("Options", choices + readerOptions + rowOptions)
  }

  /// For each channel that the node reads, or each node that reads the channel.
  private var readerOptions: [Choice] {
    graph.channelIDs.flatMap { source in
      index.consumingNodes(of: source).filter { $0 == node || source == channel }.map { consumer in
        let part = Change.Part.reader(node: graph[consumer].name, channel: graph[source].name)
        let name = "\(graph[source].name) -> \(graph[consumer].name)"
        return Choice("how \(graph[consumer].name) reads \(graph[source].name) ...", detail: "such as on_error: skip") {
          keyMenu(KeyIndex.keysOfReader, of: part, name)
        }
      }
    }
  }

  private var rowOptions: [Choice] {
    let rows = steps.compactMap { graph[$0].row?.declared } + (node.map { graph.rows(in: $0) } ?? [])
    return rows.withoutRepeats.map { row in
      let name = graph[graph.rows[row].name]
      return Choice("a key of the row \(name) ...", detail: "such as expires: 5m") {
        keyMenu(KeyIndex.keysOfRow, of: .path(["rows", name]), name)
      }
    } + rows.withoutRepeats.compactMap(placement)
  }

  /// `in` and `memory` are valid only together in most nodes, so they change in one edit.
  private func placement(of row: Int) -> Choice? {
    guard let node else { return nil }
    let name = graph[graph.rows[row].name]
    let owner = graph[node].name
    let part = Change.Part.path(["rows", name])
    let cleared = ["in", "memory"].filter { draft.writes($0, of: part) }.map { Operation.remove(part, $0) }
    let inNode = Operation.set(part, "in", .string(owner))
    let places: [(storage: RowStorage, words: String, keys: [Operation])] = [
      (.database, "in the shared database", []),
      (graph[node].kind == .stream ? .job : .journal, "in the state of \(owner)", [inNode]),
      (.memory, "in the memory of \(owner)", [inNode, .set(part, "memory", "true")]),
    ]
    let choices = places.filter { $0.storage != graph.storage(ofRow: row) }.map { place in
      Choice(place.words) { edit("keep \(name) \(place.words)", cleared + place.keys, as: .setting) }
    }
    return Choice("where \(name) lives ...", detail: "decides what a crash does to it") {
      .menu("Keep \(name) where?", choices)
    }
  }

  private func kinds(of id: NodeID) -> EditDialog {
    let name = graph[id].name
    let choices = NodeKind.allCases.filter { $0 != graph[id].kind }.map { kind in
      Choice(kind.rawValue, detail: kind.summary) {
        let hasSteps = ["do", "handlers"].contains { draft.writes($0, of: .node(name)) }
        let steps: [Operation] = hasSteps ? [] : [.set(.node(name), "do", .list([]))]
        return setting("kind", kind.rawValue, of: .node(name), name, after: steps)
      }
    }
    return .menu("The kind of \(name)", choices)
  }

  private func engines(of id: NodeID) -> EditDialog {
    let (name, part) = (graph[id].name, Change.Part.node(graph[id].name))
    let choices = SystemName.engines.filter { $0.name != graph[id].engine }.map { engine in
      Choice(engine.name, detail: engine.title) {
        let required = engine.required.filter { !draft.writes($0, of: part) }.map { Operation.set(part, $0, "10s") }
        return setting("engine", engine.name, of: part, name, after: required)
      }
    }
    let none = Choice("none") { removing("no engine for \(name)", [.remove(part, "engine")]) }
    return .menu("The engine of \(name)", choices + [none])
  }

  private func products(of id: ChannelID) -> EditDialog {
    let name = graph[id].name
    let choices = SystemName.products.filter { $0.name != graph[id].product }.compactMap { product -> Choice? in
      guard let kind = product.kind.flatMap(ChannelKind.init), graph[id].kind != .table else { return nil }
      return Choice("\(product.name) (\(kind.rawValue))", detail: product.title) {
        var operations = converting(id, to: kind)
        if product.required.contains("start"), !draft.writes("start", of: .channel(name)) {
          operations.append(.set(.channel(name), "start", "earliest"))
        }
        if product.required.contains("commit") {
          let readers = index.consumingNodes(of: id).map { Change.Part.reader(node: graph[$0].name, channel: name) }
          operations += readers.filter { !draft.writes("commit", of: $0) }.map { .set($0, "commit", "record") }
        }
        return setting("product", product.name, of: .channel(name), name, after: operations)
      }
    }
    let none = Choice("none") { removing("no product for \(name)", converting(id, to: graph[id].kind)) }
    return .menu("The product of \(name)", choices + (graph[id].product == nil ? [] : [none]))
  }

  /// Sets a key that decides which others are valid, and removes those that no longer are.
  private func setting(_ key: String, _ value: String, of part: Change.Part, _ name: String, after first: [Operation])
    -> EditDialog
  {
    var assumed: [String] = []
    for case .set(_, let other, .word(let word)) in first where other != "kind" { assumed.append("\(other): \(word)") }
    let title = (["\(key): \(value)"] + assumed.withoutRepeats).joined(separator: ", ") + " on \(name)"
    let result = removing(title, first + [.set(part, key, .word(value))])
    guard case .done(let next) = result, !next.draft.writes(key, of: part) else { return result }
    return .refused("\(name) cannot have \(key): \(value)")
  }

  private func keyMenu(_ keys: [KeyIndex.Description], of part: Change.Part, _ name: String) -> EditDialog {
    let settings = keys.map { key in
      Choice("\(key.name): \(key.summary)", detail: "value: \(key.notation)") {
        .question(
          .init("\(key.name) (\(clipped(key.notation, to: 50)))", sample: nil) { set(key.name, to: $0, of: part, name) }
        )
      }
    }
    let removals = keys.map(\.name).filter { draft.writes($0, of: part) }.map { key in
      Choice("remove \(key)") { edit("no \(key) on \(name)", [.remove(part, key)], as: .setting) }
    }
    return .menu("Which key of \(name)?", settings + removals)
  }

  private func set(_ key: String, to text: String, of part: Change.Part, _ name: String) -> EditDialog {
    var value = YamlValue.word(text)
    if text.first == "[" || text.first == "{" {
      guard let parsed = try? YamlText(Array(text.utf8)) else { return .refused("the value is not a YAML list or map") }
      value = YamlValue(parsed.root)
    }
    return edit("\(key): \(text) on \(name)", [.set(part, key, value)], as: .setting)
  }

  private func move(_ id: StepID) -> Choice? {
    let path = graph.path(of: id)
    guard let position = path.last.flatMap({ Int($0) }), position > 0 else { return nil }
    let previous = path.dropLast() + [String(position - 1)]
    return Choice(name(of: id)) {
      edit("move \(name(of: id)) up", [.move(.path(Array(previous)), behind: .path(path))])
    }
  }
}
