import Documents

/// An object whose members are evaluated on first use: a resource, a module's outputs, `var` or `local`.
final class HCLObject {
  let names: [String]
  /// The `Resource.reference` that stands for the whole object, if it is a resource.
  let reference: String?
  private var evaluate: ((String) -> HCLValue)?
  private var known: [String: HCLValue] = [:]

  init(names: [String], reference: String?, evaluate: @escaping (String) -> HCLValue) {
    (self.names, self.reference, self.evaluate) = (names, reference, evaluate)
  }

  subscript(name: String) -> HCLValue {
    if let value = known[name] { return value }
    // A member that depends on itself finds this placeholder.
    let placeholder = HCLValue(.unknown(nil), at: .start)
    known[name] = placeholder
    let value = evaluate?(name) ?? placeholder
    known[name] = value
    return value
  }

  /// Breaks the reference cycle between this object and the module that evaluates it.
  func release() { (evaluate, known) = (nil, [:]) }
}

/// The fields of an object or map, in the order in which they were written.
struct HCLFields {
  /// The key of the single instance that stands for an unknown `for_each`. Every key finds it.
  static let anyKey = "\u{FFFD}"

  private(set) var names: [String] = []
  private(set) var values: [HCLValue] = []
  private var positions: [String: Int] = [:]

  /// Of equal names, the last counts.
  init(_ pairs: [(String, HCLValue)] = []) {
    for (name, value) in pairs { set(name, value) }
  }

  subscript(name: String) -> HCLValue? { positions[name].map { values[$0] } }

  mutating func set(_ name: String, _ value: HCLValue) {
    if let position = positions[name] {
      values[position] = value
      return
    }
    positions[name] = names.count
    names.append(name)
    values.append(value)
  }

  var pairs: [(String, HCLValue)] { Array(zip(names, values)) }

  /// In Terraform's order of iteration.
  var sorted: [(String, HCLValue)] { pairs.sorted { $0.0.utf8.lexicographicallyPrecedes($1.0.utf8) } }
}
