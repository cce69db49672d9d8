import Documents
import GraphFile
import Text

/// Checks the error names in the `Retry` and `Catch` rules of a state machine.
struct ErrorNames {
  private static let reserved = """
    ALL TaskFailed Timeout HeartbeatTimeout Permissions Runtime DataLimitExceeded BranchFailed NoChoiceMatched \
    ParameterPathFailure ResultPathMatchFailure IntrinsicFailure ExceedToleratedFailureThreshold ItemReaderFailed \
    ResultWriterFailed QueryEvaluationError Http.Socket
    """.pieces(" ").map { "States." + $0 }
  /// The errors of Lambda's `Invoke`, and those that Step Functions adds.
  private static let ofLambda =
    """
    Service AWSLambda SdkClient TooManyRequests ClientExecutionTimeout ResourceNotReady ResourceNotFound \
    ResourceConflict RequestTooLarge RecursiveInvocation SnapStart SnapStartTimeout SnapStartNotReady EC2Throttled \
    EC2Unexpected EC2AccessDenied ENILimitReached EFSIO EFSMountConnectivity EFSMountFailure EFSMountTimeout \
    KMSAccessDenied KMSDisabled KMSNotFound KMSInvalidState InvalidRuntime InvalidZipFile InvalidSubnetID \
    InvalidSecurityGroupID InvalidParameterValue InvalidRequestContent SubnetIPAddressLimitReached UnsupportedMediaType
    """.pieces(" ").map { "Lambda.\($0)Exception" } + ["Lambda.Unknown", "Sandbox.Timedout"]

  let machine: String
  let files: TemplateFiles

  func check(_ definition: Item) {
    for state in definition.entries("States") {
      for field in ["Retry", "Catch"] { check(state.value.all(field), field, of: state.key) }
      for inner in ["Branches", "ItemProcessor", "Iterator"].flatMap({ state.value.all($0) }) { check(inner) }
    }
  }

  private func check(_ rules: [Item], _ field: String, of state: Item) {
    let place = "the `\(field)` of \(state.kindText) in `\(machine)`"
    for (position, rule) in rules.enumerated() {
      let names = rule.all("ErrorEquals")
      for item in names {
        guard let name = item.text, !name.contains("${") else { continue }
        if name == "States.ALL", names.count > 1 || position < rules.count - 1 {
          files.caution(
            "`States.ALL` is not \(names.count > 1 ? "alone" : "last") in \(place): Step Functions refuses that",
            at: item, hint: "give it a rule of its own, after all others")
        } else if let hint = Self.correction(of: name) {
          files.caution(
            "\(item.kindText) is no error of Step Functions: \(place) never matches it", at: item, hint: hint)
        }
      }
    }
  }

  /// Advice for a name that no error has; nil for a valid name, and for one that the function's code may throw.
  private static func correction(of name: String) -> String? {
    let known = reserved + ofLambda
    let status = name.hasPrefix("States.Http.StatusCode.") ? name.pieces(".").last : nil
    guard !known.contains(name), status.flatMap({ Int($0) }) == nil else { return nil }
    if status != nil { return "name each status in full, such as `States.Http.StatusCode.503`" }
    let isReserved = name.lowercased().hasPrefix("states.") || name.hasPrefix("State.")
    guard isReserved || ["lambda.", "sandbox."].contains(where: name.lowercased().hasPrefix) else { return nil }
    var names = NearestName()
    // Lambda gains errors over time, so only a near miss of a known one counts as a mistake.
    let stem = name.removing(suffix: "Error").removing(suffix: "Exception")
    let meant =
      known.first { $0 == stem || $0 == stem + "Exception" }
      ?? names.nearest(to: name, among: known, mostEdits: isReserved ? 5 : 2)
    return meant.map { "did you mean `\($0)`?" }
      ?? (isReserved ? "names that begin with `States.` are reserved; `States.TaskFailed` matches any failure" : nil)
  }
}
