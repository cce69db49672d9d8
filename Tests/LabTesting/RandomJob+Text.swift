import Primitives

/// The graph file of a random job.
extension RandomJob {
  public var topics: [String] { publications.map { "topic\($0.topic)" }.withoutRepeats }

  /// Its one scenario, `random`, has no faults.
  public var text: String {
    let sends = publications.enumerated().flatMap { event, publication in
      let pause = event > 0 && publication.pauseSeconds > 0 ? ["{wait: \(publication.pauseSeconds)s}"] : []
      return pause + ["{publish: topic\(publication.topic), event: event\(event), key: id}"]
    }
    let same = rows.contains(where: \.isShared) ? ", same: [shop]" : ""
    return """
      rows:
        \(rows.indices.map(declaration).joined(separator: "\n  "))
      channels:
        \(topics.map { "\($0): {kind: topic, lease: 10m}" }.joined(separator: "\n  "))
      nodes:
        web: {kind: client, do: \(list(sends))}
        job:
          kind: stream
          trigger: \(list(topics))
          work: \(work.rawValue)
          state: \(keepsState ? "kept" : "rewound")
          \(settings.joined(separator: "\n    "))
          do:
            - \(steps.map(text).joined(separator: "\n      - "))
      scenarios: {random: {load: {count: \(requests), every: \(requestInterval)\(same)}}}
      expect: {once: [], \(expectations.joined(separator: ", "))}

      """
  }

  func name(of value: Value, in row: Int) -> String {
    value.map { rows[row].isCounter ? String($0) : "s\($0)" } ?? "missing"
  }

  func list(_ entries: [String]) -> String { "[\(entries.joined(separator: ", "))]" }

  private func declaration(of position: Int) -> String {
    let row = rows[position]
    var keys = ["by: \(row.isShared ? "shop" : "id")", "in: job"]
    keys.append(row.isCounter ? "range: [-4, 8]" : "states: [s0, s1, s2]")
    if row.initial != nil { keys.append("initial: \(name(of: row.initial, in: position))") }
    if row.isInMemory { keys.append("memory: true") }
    if let seconds = row.windowSeconds { keys.append("expires: \(seconds)s") }
    return "row\(position): {\(keys.joined(separator: ", "))}"
  }

  private func text(of step: Step) -> String {
    var keys = step.event.map { ["when: event\($0)"] } ?? []
    switch step.action {
    case .write(let row, let change, let allowed, let otherwise):
      keys.append("write: row\(row)")
      if case .add(let amount) = change { keys.append("add: \(amount)") }
      if case .set(let value) = change { keys.append("to: \(name(of: value, in: row))") }
      if step.isKeyed { keys.append("key: id") }
      if !allowed.isEmpty {
        keys += ["from: \(list(allowed.map { name(of: $0, in: row) }))", "else: \(list(otherwise.map(text)))"]
      }
    case .read(let row, let value, let steps):
      keys += ["read: row\(row)", "is: {\(name(of: value, in: row)): \(list(steps.map(text)))}"]
    case .transaction(let steps): keys.append("tx: \(list(steps.map(text)))")
    case .compute(let milliseconds): keys += ["compute: score", "takes: \(milliseconds)ms"]
    case .stop: keys.append("stop: done")
    }
    return "{\(keys.joined(separator: ", "))}"
  }
}
