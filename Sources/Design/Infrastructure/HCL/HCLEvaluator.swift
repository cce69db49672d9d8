import Documents

/// Evaluates HCL expressions. What cannot be evaluated is unknown.
struct HCLEvaluator {
  /// The work that the evaluation of one root module may still do. Once it is spent, every value is unknown.
  final class Budget {
    private static let deepest = 160

    private var steps: Int
    fileprivate var depth = 0

    init(steps: Int) { self.steps = steps }

    var isSpent: Bool { steps < 0 }
    fileprivate var isTooDeep: Bool { depth > Self.deepest }

    func spend(_ amount: Int) -> Bool {
      steps -= amount
      return !isSpent
    }
  }

  let budget: Budget
  /// The value of a name that no loop binds, such as `var`.
  var global: (String) -> HCLValue.Content
  /// The text of a file, by its path as Terraform would be given it.
  var file: (String) -> String? = { _ in nil }
  /// The names of the entries of a folder.
  var entries: (String) -> [String] = { _ in [] }
  var bindings: [String: HCLValue] = [:]

  func binding(_ name: String, to value: HCLValue) -> HCLEvaluator {
    var copy = self
    copy.bindings[name] = value
    return copy
  }

  private func binding(_ names: [String], to entry: (key: HCLValue, value: HCLValue)) -> HCLEvaluator {
    zip(names.reversed(), [entry.value, entry.key]).reduce(self) { $0.binding($1.0, to: $1.1) }
  }

  func value(of expression: HCLExpression) -> HCLValue {
    let place = expression.place
    budget.depth += 1
    defer { budget.depth -= 1 }
    guard budget.spend(1), !budget.isTooDeep else { return HCLValue(.unknown(nil), at: place) }
    switch expression.form {
    case .literal(let content): return HCLValue(content, at: place)
    case .name(let name): return bindings[name] ?? HCLValue(global(name), at: place)
    case .template(let parts): return computed(parts.map(value), at: place) { HCLText.joined($0, at: place) }
    case .tuple(let elements):
      let values = elements.map(value)
      return HCLValue(values.contains(where: \.isFailure) ? .failure : .list(values), at: place)
    case .object(let entries): return object(entries.map { (value(of: $0.key), value(of: $0.value)) }, at: place)
    case .call(let name, let arguments, let expands): return call(name, arguments, expandsLast: expands, at: place)
    case .access(let base, let steps): return access(value(of: base), steps[...], at: place)
    case .operation(let first, let rest):
      return rest.reduce(value(of: first)) { operate($0, $1.symbol, $1.operand, at: place) }
    case .conditional(let condition, let yes, let no):
      return value(of: condition).selecting({ value(of: yes) }, else: { value(of: no) })
    case .loop(let loop): return value(of: loop.collection).eachAlternative { run(loop, over: $0, at: place) }
    }
  }

  /// Applies a function to each alternative of its arguments. An error in one of them is an error of the result.
  func computed(_ arguments: [HCLValue], at place: Place, _ apply: ([HCLValue]) -> HCLValue) -> HCLValue {
    HCLValue.eachAlternative(of: arguments) { arguments in
      guard budget.spend(arguments.reduce(0) { $0 + $1.size } / 4) else { return HCLValue(.unknown(nil), at: place) }
      let result = arguments.contains(where: \.isFailure) ? HCLValue(.failure, at: place) : apply(arguments)
      return arguments.reduce(result) { $0.depending(on: $1) }
    }
  }

  private func object(_ entries: [(key: HCLValue, value: HCLValue)], at place: Place) -> HCLValue {
    guard !entries.contains(where: \.value.isFailure) else { return HCLValue(.failure, at: place) }
    return computed(entries.map(\.key), at: place) { keys in
      HCLValue(.object(HCLFields(zip(keys, entries).map { (HCLText.spelling(of: $0), $1.value) })), at: place)
    }
  }

  // MARK: Operators

  private func operate(_ left: HCLValue, _ symbol: String, _ operand: HCLExpression, at place: Place) -> HCLValue {
    if symbol == "&&" { return left.selecting({ value(of: operand) }, else: { left.with(.bool(false)) }) }
    if symbol == "||" { return left.selecting({ left.with(.bool(true)) }, else: { value(of: operand) }) }
    return computed([left, value(of: operand)], at: place) { pair in
      if symbol == "==" { return pair[0].equals(pair[1]) }
      if symbol == "!=" { return pair[0].equals(pair[1]).negated() }
      if let first = pair[0].number, let second = pair[1].number {
        return HCLValue(Self.calculate(first, symbol, second), at: place)
      }
      // Ask `length(x) > 0` as `length(x) != 0`, so that it excludes `length(x) == 0`.
      if symbol == ">", pair[1].number == 0, pair[0].identity?.hasPrefix("length(") == true {
        return pair[0].equals(pair[1]).negated()
      }
      return HCLValue(pair.contains(where: \.isOpen) ? HCLValue.unknown(symbol, of: pair) : .failure, at: place)
    }
  }

  private static func calculate(_ left: Double, _ symbol: String, _ right: Double) -> HCLValue.Content {
    switch symbol {
    case "+": .number(left + right)
    case "-": .number(left - right)
    case "*": .number(left * right)
    case "/": right == 0 ? .unknown(nil) : .number(left / right)
    case "%": .number(right == 0 ? left : left.truncatingRemainder(dividingBy: right))
    case "<": .bool(left < right)
    case "<=": .bool(left <= right)
    case ">": .bool(left > right)
    default: .bool(left >= right)
    }
  }

  // MARK: Accesses and loops

  private func access(_ base: HCLValue, _ steps: ArraySlice<HCLExpression.Step>, at place: Place) -> HCLValue {
    var (result, rest) = (base, steps)
    while let step = rest.popFirst(), budget.spend(1) {
      switch step {
      case .attribute(let name): result = result.member(HCLValue(.string(name), at: place), at: place)
      case .index(let key): result = result.member(value(of: key), at: place)
      case .splat(let isFull):
        let inner = rest.prefix { if case .attribute = $0 { true } else { isFull } }
        rest = rest.dropFirst(inner.count)
        result = result.eachAlternative { splat($0, inner, at: place) }
      }
    }
    return budget.isSpent ? result.with(.unknown(nil)) : result
  }

  private func splat(_ base: HCLValue, _ steps: ArraySlice<HCLExpression.Step>, at place: Place) -> HCLValue {
    budget.depth += 1
    defer { budget.depth -= 1 }
    if budget.isTooDeep { return base.with(.unknown(nil)) }
    if base.isUnknown || base.isFailure { return access(base, steps, at: place) }
    let values = (base.isNull ? [] : base.elements ?? [base]).map { access($0, steps, at: place) }
    return HCLValue(values.contains(where: \.isFailure) ? .failure : .list(values), at: place).depending(on: base)
  }

  private func run(_ loop: HCLExpression.Loop, over collection: HCLValue, at place: Place) -> HCLValue {
    var whole = HCLValue(.null, at: place).depending(on: collection)
    if loop.key != nil, collection.isOpen || collection.hasAnyKey {
      let entry = collection.entries?.first ?? collection.anyEntry
      // Keep the shape of the unknown map's values, since their references are the wiring.
      let value = binding(loop.names, to: entry).value(of: loop.value)
      let isUseful = !value.isKnown && !value.isFailure && !loop.groups && collection.entries?.count ?? 1 == 1
      return whole.with(isUseful ? .object(HCLFields([(HCLFields.anyKey, value)])) : .unknown(nil))
    }
    guard let entries = collection.entries else { return whole.with(collection.isOpen ? .unknown(nil) : .failure) }
    var (conditions, rows): ([HCLValue], [(key: HCLValue, value: HCLValue)]) = ([], [])
    for entry in entries where budget.spend(1) {
      let inner = binding(loop.names, to: entry)
      let condition = loop.condition.map(inner.value) ?? whole.with(.bool(true))
      whole = whole.depending(on: condition)
      guard condition.flag != false else { continue }
      conditions.append(condition.selecting({ condition.with(.bool(true)) }, else: { condition.with(.bool(false)) }))
      rows.append((loop.key.map(inner.value) ?? entry.key, inner.value(of: loop.value)))
    }
    return computed(conditions, at: place) { conditions in
      guard conditions.allSatisfy({ $0.flag != nil }) else { return whole.with(.unknown(nil)) }
      let kept = zip(conditions, rows).filter { $0.0.flag == true }.map(\.1)
      if kept.contains(where: { $0.key.isFailure || $0.value.isFailure }) { return whole.with(.failure) }
      guard loop.key != nil else { return whole.with(.list(kept.map(\.value))) }
      return object(loop.groups ? grouped(kept) : kept, at: place).depending(on: whole)
    }
  }

  private func grouped(_ rows: [(key: HCLValue, value: HCLValue)]) -> [(key: HCLValue, value: HCLValue)] {
    var groups = Dictionary(grouping: rows) { HCLText.spelling(of: $0.key) }
    return rows.compactMap { row in
      groups.removeValue(forKey: HCLText.spelling(of: row.key)).map {
        (row.key, row.value.with(.list($0.map(\.value))))
      }
    }
  }
}

extension HCLValue {
  /// The value of `self[key]`, or of `self.key`, written at `place`.
  func member(_ key: HCLValue, at place: Place) -> HCLValue {
    Self.eachAlternative(of: [self, key]) {
      $0[0].plainMember($0[1], at: place).depending(on: $0[0]).depending(on: $0[1])
    }
  }

  private func plainMember(_ key: HCLValue, at place: Place) -> HCLValue {
    let missing = HCLValue(key.isOpen ? .unknown(nil) : .failure, at: place)
    switch content {
    case .lazy(let object):
      guard var value = key.text.map({ object[$0] }) else { return missing }
      if !value.isPinned, !value.isCollection { value.place = place }
      return value
    case .object(let fields):
      if let value = fields[HCLText.spelling(of: key)] ?? fields[HCLFields.anyKey] { return value }
      guard key.isOpen, fields.names.count < Self.mostAlternatives / 4, let last = fields.values.last else {
        return fields.names.contains { $0.contains("${") } ? missing.with(.unknown(nil)) : missing
      }
      return fields.pairs.dropLast().reversed().reduce(last) { rest, pair in
        key.equals(key.with(.string(pair.0))).selecting({ pair.1 }, else: { rest })
      }
    case .list(let elements):
      if key.isOpen, elements.count == 1 { return elements[0] }
      return key.whole.flatMap { elements.indices.contains($0) ? elements[$0] : nil } ?? missing
    case .unknown(let name):
      let path = name.flatMap { name in (key.text ?? key.identity).map { "\(name).\($0)" } }
      return missing.with(.unknown(path.flatMap { $0.utf8.count < 300 ? $0 : nil }))
    // A part of an attribute that the deployment computes still belongs to the same resource.
    case .partial: return self
    case .null, .bool, .number, .string, .set, .encoded, .choice, .failure: return missing.with(.failure)
    }
  }
}
