import Documents

/// The question whether an unknown value, such as `var.stage`, equals a constant.
///
/// A value that depends on such tests is a decision tree. That keeps `x ? 1 : 0` and `x ? 0 : 1` apart without knowing
/// `x`, also through locals, functions and module inputs.
struct HCLTest: Hashable {
  /// The `identity` of the unknown value.
  var subject: String
  /// The `identity` of the constant.
  var constant: String
}

extension HCLValue {
  /// The bound on the leaves of a decision tree. A value with more alternatives is unknown.
  static let mostAlternatives = 64

  var test: HCLTest? { if case .choice(let test, _, _) = content { test } else { nil } }

  /// The leaves of this decision tree.
  var alternatives: [HCLValue] {
    guard case .choice(_, let first, let second) = content else { return [self] }
    return (first.alternatives + second.alternatives).map { $0.depending(on: self) }
  }

  static func choice(_ test: HCLTest, _ yes: HCLValue, _ no: HCLValue) -> HCLValue {
    let (yes, no) = (yes.given(test, true), no.given(test, false))
    if yes.size == no.size, yes.size < 50, let identity = yes.identity, identity == no.identity { return yes }
    let fits = yes.alternatives.count + no.alternatives.count <= mostAlternatives
    return HCLValue(fits ? .choice(test, yes, no) : .unknown(nil), at: yes.place).depending(on: yes).depending(on: no)
  }

  /// This value without the alternatives that the outcome of a test rules out.
  func given(_ known: HCLTest, _ holds: Bool) -> HCLValue {
    guard case .choice(let test, let yes, let no) = content else { return self }
    if test == known || holds && test.subject == known.subject {
      return (test == known && holds ? yes : no).given(known, holds).depending(on: self)
    }
    return with(.choice(test, yes.given(known, holds), no.given(known, holds)))
  }

  /// Applies a function to each combination of the values' alternatives.
  static func eachAlternative(of values: [HCLValue], _ apply: ([HCLValue]) -> HCLValue) -> HCLValue {
    guard let open = values.first(where: { $0.test != nil }), let test = open.test else { return apply(values) }
    guard values.reduce(1, { min($0 * $1.alternatives.count, mostAlternatives + 1) }) <= mostAlternatives else {
      return apply(values.map { $0.test == nil ? $0 : $0.with(.unknown(nil)) })
    }
    let yes = eachAlternative(of: values.map { $0.given(test, true) }, apply)
    return choice(test, yes, eachAlternative(of: values.map { $0.given(test, false) }, apply)).depending(on: open)
  }

  func eachAlternative(_ apply: (HCLValue) -> HCLValue) -> HCLValue {
    test == nil ? apply(self) : Self.eachAlternative(of: [self]) { apply($0[0]) }
  }

  /// The value of `self ? yes : no`. Each branch is evaluated at most once.
  func selecting(_ yes: () -> HCLValue, else no: () -> HCLValue) -> HCLValue {
    if let flag { return (flag ? yes() : no()).depending(on: self) }
    guard isOpen else { return with(.failure) }
    let (first, second) = (yes(), no())
    return eachAlternative { condition in
      guard condition.isOpen else { return condition.selecting({ first }, else: { second }) }
      let subject = condition.identity ?? "\(place.line):\(place.column)"
      return Self.choice(HCLTest(subject: subject, constant: "true"), first, second).depending(on: condition)
    }
  }

  func negated() -> HCLValue { selecting({ with(.bool(false)) }, else: { with(.bool(true)) }) }

  /// The value of `self == other`.
  func equals(_ other: HCLValue) -> HCLValue {
    Self.eachAlternative(of: [self, other]) { pair in
      let (left, right) = pair[0].isKnown ? (pair[1], pair[0]) : (pair[0], pair[1])
      func result(_ content: Content) -> HCLValue { pair[0].with(content).depending(on: pair[1]) }
      if left.isFailure || right.isFailure { return result(.failure) }
      if left.isKnown || left.identity != nil && left.identity == right.identity {
        return result(.bool(left.identity == right.identity))
      }
      let isEmpty = right.isNull || right.text == "" || right.isCollection && right.size == 1 && right.isKnown
      if isEmpty, !left.isUnknown, right.isNull || !left.hasAnyKey { return result(.bool(false)) }
      guard right.isKnown, let subject = left.identity, let constant = right.identity else {
        return result(Self.unknown("equals", of: pair))
      }
      let (test, yes, no) = (HCLTest(subject: subject, constant: constant), result(.bool(true)), result(.bool(false)))
      return constant == "false"
        ? Self.choice(HCLTest(subject: subject, constant: "true"), no, yes) : Self.choice(test, yes, no)
    }
  }
}
