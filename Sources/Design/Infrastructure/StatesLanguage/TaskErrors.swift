import Documents
import GraphFile

/// The `Retry` and `Catch` rules of a Step Functions state and its enclosing states, by error kind.
struct TaskErrors {
  static let kinds = ["refused", "failed", "timeout"]
  private static let refusals = ["TooManyRequests", "Service", "AWSLambda", "SdkClient", "ClientExecutionTimeout"]

  /// The retry rules; the first match wins.
  var retriers: [Item] = []
  /// The source location of the innermost `Retry`.
  var retryKey: Item?
  /// The steps that the state's `Catch` rules run, by error kind or error name.
  var catches = Item.nothing

  /// The error kinds and error names that one `Retry` or `Catch` rule matches.
  static func errors(of rule: Item) -> [String] {
    (rule["ErrorEquals"]?.texts ?? []).flatMap { name in
      switch name {
      case "States.ALL": kinds
      case "States.TaskFailed": ["refused", "failed"]
      case "States.Timeout", "States.HeartbeatTimeout": ["timeout"]
      case "Lambda.Unknown", "Sandbox.Timedout": ["failed"]
      default: refusals.contains { name == "Lambda.\($0)Exception" } ? ["refused"] : [name]
      }
    }
  }

  var isRetried: Bool { Self.kinds.contains { attempts(after: $0) != "0" } }

  /// Sets a call's `retry` and `on_error`.
  ///
  /// - Parameter silence: the error kind of a missing response. A function that dies is a failure, not a timeout.
  func apply(to call: inout Item, silence: String) {
    let heard = ["refused", "failed", silence]
    if isRetried, let key = retryKey {
      let counts = heard.map(attempts)
      let byKind = key.words(["refused": counts[0], "failed": counts[1], "timeout": counts[2]])
      call.set("retry", counts.allSatisfy { $0 == counts[0] } ? key.word(counts[0]) : byKind)
      let retrier = ["failed", "timeout", "refused"].compactMap(retrier).first
      let interval = min(max(1, retrier?["IntervalSeconds"]?.wholeNumber ?? 1), 99_999_999)
      call.set("backoff", key.word("\(interval)s"))
      call.set("factor", retrier?["BackoffRate"].flatMap { (1..<1000).contains($0.wholeNumber ?? 0) ? $0 : nil })
      call.set("max_backoff", retrier?["MaxDelaySeconds"]?.wholeNumber.map { key.word("\(max($0, interval))s") })
    }
    var handlers = catches.without("timeout")
    handlers.set("timeout", catches[silence])
    handlers = call.map(pairs: handlers.entries()).mapChildren { $0.children.isEmpty ? $0.word("ignore") : $0 }
    guard let first = handlers.children.first else { return }
    let isOne = Self.kinds.allSatisfy { handlers[$0] != nil } && Set(handlers.children.map(FlowText.text)).count == 1
    call.set("on_error", isOne ? first : handlers)
  }

  private func retrier(of kind: String) -> Item? { retriers.first { Self.errors(of: $0).contains(kind) } }

  private func attempts(after kind: String) -> String {
    let count = retrier(of: kind).map { $0["MaxAttempts"]?.wholeNumber ?? 3 } ?? 0
    return count > 10_000 ? "forever" : String(max(0, count))
  }
}
