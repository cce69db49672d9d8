import Documents
import Primitives
import ProgressGraph

/// The named runs.
extension GraphAssembly {
  mutating func readScenarios() {
    guard root["scenarios"]?.pairs?.isEmpty == false else { return }
    let reader = FaultReader(graph: graph, unread: unread)
    let effects = producedNames()
    for pair in root["scenarios"]?.pairs ?? [] {
      var scenario = Scenario(name: pair.name)
      let item = pair.value
      scenario.summary = item["summary"]?.text ?? ""
      scenario.load = item["load"].flatMap { load($0) } ?? .single
      for fault in item["faults"]?.elements ?? [] {
        if let fault = reader.read(fault, &findings) { scenario.faults.append(fault) }
      }
      scenario.branches = branches(item["choose"]?.elements ?? [])
      if let codes = item["outcome"]?.elements { scenario.outcome = outcome(codes) }
      if let result = item["result"].flatMap({ claim(onResult: $0) }) { scenario.claims = [result] }
      for pair in item["effects"]?.pairs ?? [] {
        // The call to an external without steps is an effect, under the name of that node.
        let handlers = nodeIDs[pair.name].map { graph[$0].handlers } ?? []
        let isExternal = handlers.contains { graph[$0].steps.isEmpty }
        guard let effect = isExternal ? intern(pair.key) : name(pair.key, effects), let count = pair.value.count else {
          continue
        }
        scenario.claims.append(.effect(effect, count: count))
      }
      graph.scenarios.append(scenario)
      sources.scenarios.append(pair)
    }
  }

  private mutating func load(_ item: Item) -> Load? {
    let same = requestFields(item["same"]?.elements ?? [])
    var load = findings.load(item)
    load?.same = same
    return load
  }

  /// Fields are never declared, so that one which nothing in the file uses can only be a slip of the pen.
  mutating func requestFields(_ items: [Item], also others: [NameID] = []) -> [NameID] {
    var fields: [NameID] = []
    let known = graph.keyFields + others
    for item in items {
      guard let text = item.validName else { continue }
      if graph.itemField(nameIDs[text]) != nil {
        findings.error(
          .conflictingKeys, at: item, "`\(shortened(text))` is a field of an item, not of a request",
          hint: "name the `key` of the call that starts its handler")
        continue
      }
      guard let field = nameIDs[text], known.contains(field) else {
        if unread.mayInclude(text) || isReinterpreted(item) { continue }
        findings.unknown(
          .unknownName, at: item, "no `key`, `row`, `serial` or `version` uses the field `\(shortened(text))`",
          word: text,
          candidates: known.map { graph[$0] })
        continue
      }
      append(field, named: text, to: &fields, at: item)
    }
    return fields
  }

  private mutating func branches(_ items: [Item]) -> [String] {
    let known = items.isEmpty ? [] : graph.choosableNames
    return items.compactMap { item in
      guard let text = item.validName else { return nil }
      if !known.contains(text), !unread.mayInclude(text) {
        findings.unknown(
          .unknownName, at: item, "no branch of a `choose` and no answer of a person is named `\(shortened(text))`",
          word: text, candidates: known)
      }
      return text
    }
  }

  private mutating func claim(onResult item: Item) -> Scenario.Claim? {
    guard let pairs = item.pairs else { return item.word(RequestResult.self).map { .everyResult($0) } }
    var counts: [RequestResult: Int] = [:]
    for pair in pairs {
      guard let result = RequestResult(rawValue: pair.name.lowercased()) else {
        let all = RequestResult.allCases.map(\.rawValue)
        findings.unknown(
          .unknownWord, at: pair.key, "no result is named `\(shortened(pair.name))`", word: pair.name, candidates: all,
          otherwise: "the results are \(all.joined(separator: ", "))")
        continue
      }
      if pair.value.count != 0 { counts[result] = pair.value.count }
    }
    return .results(counts)
  }

  private mutating func outcome(_ items: [Item]) -> [AnomalyCode] {
    var codes: [AnomalyCode] = []
    for item in items {
      if let code = item.word(AnomalyCode.self) { append(code, named: code.rawValue, to: &codes, at: item) }
    }
    return codes.sorted()
  }
}
