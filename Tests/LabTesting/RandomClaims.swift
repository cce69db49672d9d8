import Primitives

/// A small design drawn by seed in which a row guards the effect `mail`, and the ways to spell it.
///
/// The seed decides what the design does: when the work is claimed, what a rival is told, and whether there is a
/// decision, a sweep or a second entry point. The properties only change how that is written.
public struct RandomClaims {
  /// Where the row is tested.
  public enum Test: CaseIterable, Sendable {
    case inline
    /// A callee tests it, and tells by a `reply`.
    case answer
    /// A callee tests it, and tells by a `fail`.
    case error
  }

  /// How a claim ends by itself.
  public enum Lifetime: Sendable {
    case forever, expires, older
  }

  public var test = Test.inline
  public var writesBehindCall = false
  /// Only a marker without states can be undeclared.
  public var isDeclared = true
  /// Only for `isClaimedFirst` and `isAtomic`.
  public var lifetime = Lifetime.forever
  /// The field of a row that the worker reads without using it.
  public var lookup: String?
  /// Whether the worker inserts a row for each request, which decides nothing.
  public var logsRequests = false
  public var hasLock = false
  /// The field that `once` states for `mail`.
  public var statedField: String?
  /// Whether `once` lists `mail`, or only `audit`.
  public var listsMail = true
  /// An entry of `implies`.
  public var implication: String?
  /// Whether the key of `mail` belongs to the field of the row, if they differ.
  public var hasOwnedKey = false
  /// Whether nodes, rows and lists are in the opposite order, and have other names.
  public var isMirrored = false

  /// True if the row is written before the effect, so that a crash between them loses it.
  public let isClaimedFirst: Bool
  /// True if one guarded write tests and claims the row.
  public let isAtomic: Bool
  public let isQueued: Bool
  public let hasDecision: Bool
  public let hasSweep: Bool
  /// True if a second entry point can cancel the work.
  public let hasDesk: Bool
  /// The idempotency key of `mail`.
  public let key: String?
  private let namesRefusal: Bool
  /// The keys of the worker that say how many attempts can run at once.
  private let capacity: String
  /// Whether a slow step comes before the effect, so that a rival has time to meet the row.
  private let isSlow: Bool

  public var isMarker: Bool { !hasSweep && !hasDesk }

  public init(seed: UInt64) {
    var random = RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "claims"))
    isClaimedFirst = !random.one(in: 3)
    isAtomic = isClaimedFirst && random.one(in: 2)
    isQueued = random.one(in: 2)
    hasDecision = random.one(in: 4)
    hasSweep = isQueued && isClaimedFirst && random.one(in: 3)
    hasDesk = random.one(in: 5)
    key = random.one(in: 3) ? nil : random.pick(["order_id", "order_id", "mail_id"])
    namesRefusal = !isQueued && random.one(in: 2)
    capacity = random.pick(["concurrency: 1", "concurrency: 4", "instances: 2", "instances: 2, concurrency: 1"])
    isSlow = random.one(in: 2)
  }

  /// Its one scenario, `random`, has this load and no faults.
  public func text(load: String = "1") -> String {
    func ordered(_ lines: [String]) -> [String] { isMirrored ? lines.reversed() : lines }
    let mail = statedField.map { "{mail: \($0)}" } ?? "mail"
    let once = ordered(["audit"] + (listsMail ? [mail] : []))
    let workflow =
      (logsRequests ? ["unique: [request_id]"] : [])
      + (hasOwnedKey && key == "mail_id" ? ["belongs_to: {mail_id: order_id}"] : [])
    let implies = implication.map { ", implies: [\($0)]" } ?? ""
    let lines =
      (rows.isEmpty ? [] : ["rows:"] + ordered(rows))
      + (isQueued ? ["channels: {jobs: {kind: queue, dlq: true, redrive: operations}}"] : [])
      + ["nodes:", "  web: {kind: client, do: [\(isQueued ? "{send: jobs}" : "{call: worker.jobs, retry: 3}")]}"]
      + ordered(nodes) + (workflow.isEmpty ? [] : ["workflow: {\(workflow.joined(separator: ", "))}"])
      + ["max_outage: 10m", "expect: {once: [\(once.joined(separator: ", "))], all_or_none: []\(implies)}"]
      + ["scenarios: {random: {load: \(load)}}", ""]
    let text = lines.joined(separator: "\n")
    guard isMirrored else { return text }
    return [("seen", "a_mark"), ("store", "a_store"), ("order_id", "z_order"), ("taken", "used")].reduce(text) {
      $0.replacing($1.0, with: $1.1)
    }
  }

  private var rows: [String] {
    let states = isMarker ? "" : ", states: [taken, done, cancelled]"
    var rows = isDeclared ? ["  seen: {by: order_id\(states)\(lifetime == .expires ? ", expires: 5m" : "")}"] : []
    if let lookup { rows.append("  account: {by: \(lookup), states: [active, blocked], initial: active}") }
    if logsRequests { rows.append("  received: {by: request_id}") }
    if hasLock { rows.append("  mutex: {by: customer_id, expires: 20s}") }
    return rows
  }

  private var nodes: [String] {
    let refusal = test == .answer ? "[{reply: known}, {stop: known}]" : "[{fail: Known}]"
    var handlers = test == .inline ? [] : ["check: [\(guardStep(otherwise: refusal))]"]
    if writesBehindCall, !isAtomic { handlers.append("mark: [\(mark)]") }
    var nodes = ["  worker: {\(capacity), handlers: {jobs: [\(work.joined(separator: ", "))]}}"]
    if !handlers.isEmpty { nodes.append("  store: {concurrency: 8, handlers: {\(handlers.joined(separator: ", "))}}") }
    if hasSweep {
      let again = "{tx: [{write: seen, from: [taken], to: missing, else: [{stop: moved}]}, {send: jobs}]}"
      nodes.append("  janitor: {trigger: every 5m, do: [{scan: seen, in: [taken], older: 10m, do: [\(again)]}]}")
    }
    if hasDesk { nodes.append("  desk: {kind: client, do: [{write: seen, from: [missing], to: cancelled, else: []}]}") }
    return nodes
  }

  private var work: [String] {
    var steps = ["{effect: audit, key: audit_id}"]
    if lookup != nil { steps.append("{read: account, is: {blocked: [{stop: blocked}]}}") }
    if logsRequests { steps.append("{write: received, from: [missing], to: found, else: []}") }
    if hasLock { steps.append("{write: mutex, from: [missing], to: found, else: [{fail: busy, retry: true}]}") }
    let release = hasLock ? ["{write: mutex, to: missing}"] : []
    let skip = "[\((release + (namesRefusal ? ["{reply: repeat}"] : []) + ["{stop: repeat}"]).joined(separator: ", "))]"
    switch test {
    case .inline: steps.append(guardStep(otherwise: skip))
    case .answer: steps.append("{call: store.check, is: {known: \(skip)}}")
    case .error: steps.append("{call: store.check, on_error: {Known: \(skip)}}")
    }
    let write = isAtomic ? [] : [writesBehindCall ? "{call: store.mark}" : mark]
    var mail = key.map { "{effect: mail, key: \($0)}" } ?? "{effect: mail}"
    if hasDecision { mail = "{choose: {wanted: [\(mail)], unwanted: []}, recorded: true}" }
    let body = (isSlow ? ["{compute: prepare, takes: 50ms}"] : []) + [mail]
    steps += isClaimedFirst ? write + body : body + write
    return steps + (hasSweep ? ["{write: seen, to: done}"] : []) + release
  }

  private var taken: String { isMarker ? "found" : "taken" }
  private var mark: String { isDeclared ? "{write: seen, to: \(taken)}" : "{write: seen, row: order_id}" }

  private func guardStep(otherwise steps: String) -> String {
    guard isAtomic else { return "{read: seen\(isDeclared ? "" : ", row: order_id"), found: \(steps)}" }
    let guards = lifetime == .older ? "from: [missing, \(taken)], older: 5m" : "from: [missing]"
    return "{write: seen, \(guards), to: \(taken), else: \(steps)}"
  }
}
