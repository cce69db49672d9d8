import Documents
import GraphFile

/// Converts evaluated Terraform values to the items of a `Resource`.
struct TerraformItems {
  /// The arguments whose values decide findings.
  private static let settings = Set(
    """
    timeout timeout_seconds timeout_milliseconds visibility_timeout_seconds message_retention_seconds redrive_policy \
    maxReceiveCount batch_size maximum_batching_window_in_seconds maximum_retry_attempts function_response_types \
    maximum_record_age_in_seconds reserved_concurrent_executions enabled is_enabled state fifo_queue create create_dlq \
    dead_letter_config destination_config dead_letter_policy ack_deadline_seconds lock_duration max_delivery_count
    """.pieces(" "))

  let assumptions: TerraformAssumptions
  /// The variables whose value a file that was not chosen would change.
  let doubtful: Set<String>
  /// The variables that the settings of the converted values depend on.
  private(set) var inputs: Set<String> = []

  init(assumptions: TerraformAssumptions, doubtful: Set<String>) {
    (self.assumptions, self.doubtful) = (assumptions, doubtful)
  }

  mutating func item(of value: HCLValue, isGuess inherited: Bool = false, isSetting: Bool = false) -> Item {
    let isGuess = inherited || !value.inputs.isDisjoint(with: doubtful)
    if isSetting, value.wired == nil, value.partialText == nil { inputs.formUnion(value.inputs) }
    let base = Item(content: .empty, place: value.place, origin: isGuess ? .guess : .fact)
    switch value.content {
    case .null: return base
    case .bool, .number, .string:
      // A reference to a resource that is assumed to exist is no guess: it fails to deploy without that resource.
      return value.wired.map(base.word) ?? value.text.map((value.isAssumed ? base.guessed : base).word) ?? base.unknown
    case .partial(let text): return base.word(HCLText.quotingPlaceholders(value.wired ?? text))
    case .list(let elements), .set(let elements):
      return base.list(elements.map { item(of: $0, isGuess: isGuess, isSetting: isSetting) })
    case .object(let fields):
      return base.map(
        pairs: fields.pairs.map { name, field in
          let inner = item(of: field, isGuess: isGuess, isSetting: Self.settings.contains(name))
          return Pair(key: inner.word(name), value: inner)
        })
    case .lazy(let object): return object.reference.map(base.word) ?? base.unknown
    case .encoded(let inner): return item(of: inner, isGuess: isGuess, isSetting: isSetting)
    case .choice: return item(of: likely(value), isGuess: true, isSetting: isSetting)
    case .unknown(let name): return Item(content: .faulty, place: value.place, typed: name.flatMap(Self.label))
    case .failure: return base.unknown
    }
  }

  /// One of the alternatives. An open number or switch is unknown; of anything else, one that is set keeps the wiring.
  private func likely(_ choice: HCLValue) -> HCLValue {
    let open = assumptions.alternatives(of: choice).filter { !$0.isFailure }
    let isSwitch = open.contains { $0.flag != nil || $0.number != nil || $0.text == "DISABLED" }
    guard let first = open.first, !isSwitch || open.allSatisfy({ $0.identity == first.identity }) else {
      return choice.with(.unknown(choice.test?.subject))
    }
    return open.first { !$0.isNull && $0.text != "" && $0.entries?.isEmpty != true } ?? first
  }

  /// The name of a node or channel that is known only by the expression `name`; nil for a computed one.
  private static func label(_ name: String) -> String? {
    guard !name.contains("(") else { return nil }
    let path = name.pieces(".[]")
    guard path.first == "data" else { return path.dropFirst().joined(separator: ".") }
    return path.dropFirst(3).first == "outputs" ? path.dropFirst(4).joined(separator: ".") : path.dropFirst(2).first
  }
}
