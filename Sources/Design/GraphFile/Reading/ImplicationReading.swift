import Documents
import Primitives
import ProgressGraph
import Text

/// Reads `implies` and `never`.
extension GraphAssembly {
  mutating func readImplications(_ item: Item, _ known: Set<NameID>) {
    for entry in item["implies"]?.elements ?? [] where entry.pairs != nil {
      let (then, not) = (entry.pair("then"), entry.pair("not"))
      guard let second = then ?? not else {
        let isMisspelt = entry.pairs?.contains { RowTables.implication.key($0.name) == nil } ?? false
        if !isMisspelt { findings.error(.missingKey, at: entry, "an implication needs `then` or `not`") }
        continue
      }
      if let then, let not {
        findings.error(
          .conflictingKeys, at: not.key, "an implication has `then` or `not`, not both", hint: "write two entries",
          see: (then.key, "the other one"))
      }
      let (condition, consequence) = (entry["if"].flatMap { term($0, known) }, term(second.value, known))
      guard let condition, let consequence else { continue }
      if let one = condition.row, let other = consequence.row, graph.rows[one].field != graph.rows[other].field {
        findings.error(
          .conflictingKeys, at: second.value,
          "the rows of an implication need the same `by`, and these have `\(shortened(graph[graph.rows[one].field]))` "
            + "and `\(shortened(graph[graph.rows[other].field]))`")
      }
      var implication = Expectations.Implication(
        if: condition, then: consequence, isNegated: then == nil, isAlways: entry["always"]?.flag == true)
      implication.scope = entry["by"].flatMap { scope($0, of: implication) }
      if !graph.expectations.implies.contains(implication) { graph.expectations.implies.append(implication) }
    }
  }

  private mutating func scope(_ item: Item, of implication: Expectations.Implication) -> Expectations.Implication.Scope?
  {
    let isPerRequest = isNone(item)
    let field = isPerRequest ? nil : countingField(item)
    guard isPerRequest || field != nil else { return nil }
    if let row = implication.terms.compactMap(\.row).first.map({ graph.rows[$0] }) {
      guard row.field != field else { return .init(field: field) }
      findings.error(
        .conflictingKeys, at: item,
        "an implication about the row `\(shortened(graph[row.name]))` is judged by `\(shortened(graph[row.field]))`",
        hint: "remove `by`")
    } else if let field, graph.itemField(field) != nil {
      findings.error(
        .conflictingKeys, at: item, "`\(shortened(graph[field]))` is a field of an item, not of a request",
        hint: "remove `by`: the effects of each item are compared with each other anyway")
    } else if !isPerRequest, requestFields([item]).isEmpty {
      return nil
    }
    return .init(field: field)
  }

  private mutating func term(_ item: Item, _ known: Set<NameID>) -> Expectations.Term? {
    guard let pairs = item.pairs else { return namedTerm(item, known) }
    if pairs.count > 1 {
      findings.error(.conflictingKeys, at: pairs[1].key, "a term names one row", hint: "terms cannot be combined")
    }
    guard let pair = pairs.first, let row = lastingRow(pair.key) else { return nil }
    let states = states(pair.value, of: row)
    return states.isEmpty ? nil : .row(row, states)
  }

  /// An effect, or else a signal that some wait takes.
  private mutating func namedTerm(_ item: Item, _ known: Set<NameID>) -> Expectations.Term? {
    guard let text = item.validName else { return nil }
    let signals = graph.steps.flatMap(\.verb.awaitedSignals)
    let effects = producedTexts(known)
    let isEffect = effects.contains(text)
    if !isEffect, let signal = nameIDs[text], signals.contains(signal) { return .signal(signal) }
    if isEffect || rowPositions[text] != nil || unread.mayInclude(text) { return name(item, known).map { .effect($0) } }
    let hint =
      branchNames().contains(text)
      ? "a reply or a branch is no term: name an effect in its steps"
      : "a signal counts once a wait takes it: `{wait: \(shortened(text)), from: outside}`"
    findings.unknown(
      .unknownName, at: item, "no effect, event, channel or awaited signal is named `\(shortened(text))`", word: text,
      candidates: effects + signals.map { graph[$0] }, otherwise: hint)
    return nil
  }

  /// A signal holds from the first wait that takes it, so the answer to one question would cover the next.
  mutating func rejectAmbiguousSignals(_ design: GraphIndex) {
    for case .signal(let name) in graph.expectations.implies.filter({ !$0.isNegated }).map(\.consequence) {
      let waits = graph.stepIDs.filter { graph[$0].verb.awaitedSignals.contains(name) }
      for second in waits {
        guard let first = waits.first(where: { $0 < second && design.areSeparateQuestions($0, second) }) else {
          continue
        }
        findings.error(
          .conflictingKeys, at: sources.steps[second.index],
          "two waits of one run take `\(shortened(graph[name]))`, so `implies` cannot tell which one it answers",
          hint: "give each question its own answer name", see: (sources.steps[first.index], "the other one"))
      }
    }
  }

  /// An entry is an anomaly code, in any spelling, or else an effect.
  mutating func readNever(_ item: Item, _ known: Set<NameID>) {
    let codes = AnomalyCode.allCases.map(\.rawValue)
    let effects = producedTexts(known)
    for element in item["never"]?.elements ?? [] {
      guard let text = element.text else { continue }
      if let code = Spelling.word(text, among: codes).flatMap(AnomalyCode.init) {
        graph.expectations.never.append(code)
        guard let typed = element.typed, effects.contains(typed) else { continue }
        findings.warning(
          .conflictingKeys, at: element, "`\(typed)` is read as the code \(code.rawValue), and not as the effect",
          hint: "write `\(code.rawValue)` for the code, or rename the effect")
      } else if effects.contains(text) || rowPositions[text] != nil || unread.mayInclude(text) {
        if let effect = name(element, known) { forbid(effect, at: element) }
      } else if element.validName != nil {
        let message = "`\(shortened(text))` is neither an anomaly code nor an effect"
        if let correction = EverydayWords.correction(of: text, insteadOf: codes) {
          findings.error(.unknownCode, at: element, message, correction)
        } else {
          findings.unknown(
            .unknownCode, at: element, message, word: text, candidates: codes + effects,
            otherwise: "the codes are " + enumerated(codes.map { "`\($0)`" }))
        }
      }
    }
  }

  private mutating func forbid(_ effect: NameID, at item: Item) {
    let expected = graph.expectations
    for (key, required) in [("once", expected.once), ("eventually", expected.eventually)]
    where required.contains(effect) {
      findings.error(
        .conflictingKeys, at: item, "`never` forbids `\(shortened(graph[effect]))`, but `\(key)` requires it",
        hint: "remove it from one of them")
    }
    if !expected.forbidden.contains(effect) { graph.expectations.forbidden.append(effect) }
  }
}

extension GraphIndex {
  /// True if one run or turn can come to both waits. One in the `else` of the other only repeats its question.
  fileprivate func areSeparateQuestions(_ first: StepID, _ second: StepID) -> Bool {
    func loops(around step: StepID) -> [StepID] { graph.itemSteps(around: step).filter { !graph[$0].verb.forks } }
    let hasOwnTurn = !loops(around: second).allSatisfy(loops(around: first).contains)
    let isReminder = graph.blocks(around: second).contains { $0.owner == first && $0.kind == .fallback }
    let canBothRun =
      graph[first].handler == graph[second].handler && !excludes(first, second) && !areForDifferentEvents(first, second)
    return canBothRun && !hasOwnTurn && !isReminder
  }
}
