import ProgressGraph

/// A small example design for one behaviour: `shop` sends `orders` to `worker`, and something goes wrong.
struct Demonstration: Sendable {
  var shows: AnomalyCode
  var faults = ""
  /// Extra YAML settings for the example's channel. `reader` and `worker` hold those of its consumer and its node.
  var channel = ""
  var reader = ""
  var worker = ""
  var steps = "{effect: charge}"
  var load: String?
  /// The `delay` of the step in which the example's `shop` node sends an order.
  var delay: String?
  /// The YAML text of the `expect` section of the example's graph file: the properties that a run must satisfy.
  var expect: String?

  static func poison(_ shows: AnomalyCode, channel: String = "", reader: String = "") -> Self {
    Self(shows: shows, faults: "{poison: worker/charge}", channel: channel, reader: reader)
  }

  static func crash(_ point: String, _ shows: AnomalyCode, channel: String = "", worker: String = "") -> Self {
    Self(shows: shows, faults: "{crash: worker, \(point): charge}", channel: channel, worker: worker)
  }

  static func workerDown(for length: String, _ shows: AnomalyCode, channel: String = "", reader: String = "") -> Self {
    Self(shows: shows, faults: "{down: worker, at: 0s, for: \(length)}", channel: channel, reader: reader)
  }

  static func bankDown(for length: String, _ shows: AnomalyCode, channel: String = "", worker: String = "") -> Self {
    Self(
      shows: shows, faults: "{down: bank, at: 0s, for: \(length)}", channel: channel, worker: worker,
      steps: "{call: bank}")
  }

  /// An example in which the first step succeeds and the second fails.
  static func halfDone(bankDownFor length: String, worker: String = "") -> Self {
    var example = bankDown(for: length, .saga, worker: worker)
    example.steps = "{call: warehouse}, {call: bank}"
    return example
  }

  static func lostConfirmation(channel: String = "") -> Self {
    Self(shows: .dup, faults: "{drop: orders -> shop}", channel: channel, worker: "work: idempotent")
  }

  static func serverCrash(disk: String, log: String) -> Self {
    let crashes = "{crash: orders/log/1, at: 5s, disk: \(disk)}, {crash: orders/broker, at: 5s}"
    return Self(
      shows: .lost, faults: "{down: worker, at: 0s, for: 1m}, \(crashes)",
      channel: "log: {protocol: raft, replicas: 1, \(log)}")
  }

  static func stalledInstance(for length: String, channel: String = "") -> Self {
    Self(
      shows: .dup, faults: "{pause: worker/1, before: charge, for: \(length)}", channel: channel,
      worker: "instances: 2")
  }

  /// An example in which a stream job publishes twice after a crash.
  static func repeatedOutput(worker: String = "") -> Self {
    Self(shows: .dup, faults: "{crash: worker, after: receipts}", worker: worker, steps: "{publish: receipts}")
  }

  /// An example in which a stream job loses output because its transaction times out.
  static func expiredTransaction(worker: String) -> Self {
    Self(
      shows: .lost, faults: "{crash: worker, during: checkpoint, restart: 30m}", worker: worker,
      steps: "{publish: receipts}")
  }

  /// The example as the text of a graph file, without a trailing line feed.
  func design(name: String, on kind: ChannelKind, product: String? = nil, engine: String? = nil) -> String {
    func map(_ keys: String?...) -> String {
      "{" + keys.compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: ", ") + "}"
    }
    let trigger = reader.isEmpty ? "orders" : "{orders: {\(reader)}}"
    let send = map("\(kind == .queue ? "send" : "publish"): orders", delay.map { "delay: \($0)" })
    var lines = [
      "name: \(name)", "channels:",
      "  orders: " + map(product.map { "product: \($0)" } ?? "kind: \(kind.rawValue)", channel), "nodes:",
      "  shop: {kind: client, do: [\(send)]}",
      "  worker: " + map(engine.map { "engine: \($0)" }, worker, "trigger: \(trigger)", "do: [\(steps)]"),
    ]
    lines += Self.neighbours.filter { steps.contains($0.name) }.map(\.line)
    if shows == .saga { lines.append("expect: {all_or_none: [[parcel, charge]]}") }
    if let expect { lines.append("expect: {\(expect)}") }
    lines += ["scenarios:", "  \(WordGuide.scenario): " + map(load.map { "load: \($0)" }, "faults: [\(faults)]")]
    return lines.joined(separator: "\n")
  }

  /// Extra nodes for the example design. Each is added only if the worker's steps mention its `name`.
  private static let neighbours = [
    (name: "warehouse", line: "  warehouse: {do: [{effect: parcel}]}"),
    (
      name: "depot",
      line: """
        depot:
          dedup_window: 1m
          handlers:
            ship: [{effect: parcel, key: order_id}]
            recall: [{effect: recalled, key: order_id, cancels: parcel}]
      """
    ),
    (name: "bank", line: "  bank: {do: [{effect: charge}]}"),
    (name: "receipts", line: "  mailer: {trigger: receipts, do: [{effect: mail}]}"),
  ]
}
