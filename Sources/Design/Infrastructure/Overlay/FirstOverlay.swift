import Documents
package import GraphFile

/// The overlay that `headway init` writes: questions about what the files lack, with commented-out answers.
///
/// No answer claims that a step is safe to repeat, because people uncomment them without reading the code.
package struct FirstOverlay {
  /// What starts a function again after a failure, in the order of the questions.
  private enum Repetition: Equatable {
    case delivery(channel: String)
    case retry(caller: String)
    case event
    case never

    var rank: Int {
      switch self {
      case .delivery: 0
      case .retry: 1
      case .event: 2
      case .never: 3
      }
    }

    var words: String {
      switch self {
      case .delivery(let channel): "\(channel) can deliver a record to it twice"
      case .retry(let caller): "\(caller) retries it"
      case .event: "it is invoked again if it fails"
      case .never: "its caller waits for it"
      }
    }
  }

  /// The meaning of each key that a proposed step can have.
  private static let notation: KeyValuePairs = [
    "effect": "something that the outside world sees, such as a mail, a payment or a POST",
    "write": "a write to this table or bucket", "send": "a message to this queue", "publish": "an event to this topic",
    "tx": "these happen together: a write, and the change record that its store emits",
    "dedup": "false means that a second attempt does them again", "call": "a call of this function or state machine",
    "await": "false means that it does not wait for the result",
    "reliable": "true means that the platform stores the request, so it is not lost",
    "timeout": "how long it waits for the result", "delay": "how long the queue holds the message back",
    "signal": "returns the task token to a state machine that waits",
  ]

  private let sources: SourceMap
  private var root: Item { sources.root }

  package init(_ sources: SourceMap) { self.sources = sources }

  package var text: String {
    let head = [
      "# Facts that the files lack. To answer a question, correct the line below it and remove its `# `.",
      "from: \(FlowText.scalar(sources.source.parts.first?.name ?? ""))",
    ]
    return (head + variableFile + parameters + functions + owners + expectations).joined(separator: "\n") + "\n"
  }

  // MARK: Parameters

  /// Asks for Terraform's `-var-file`. The files include one that Terraform does not read by itself only if it matters.
  private var variableFile: [String] {
    let names = sources.source.parts.map(\.name)
    let isOptional: (String) -> Bool = {
      !$0.contains("terraform.tfvars") && !$0.contains(".auto.tfvars") || $0.contains("/")
    }
    guard let first = names.first, let other = names.filter(TerraformVariables.isFile).first(where: isOptional) else {
      return []
    }
    let example = FlowText.text(of: root.list([first, other].map(root.word)))
    return ["# Which environment is checked? Add its file of variables above, as in `from: \(example)`."]
  }

  private var parameters: [String] {
    guard !sources.openParameters.isEmpty else { return [] }
    let files = FileBundle(sources.source.bytes)?.files ?? []
    let known = Dictionary(files.flatMap { Parameter.all(in: $0.bytes, named: $0.name) }.map { ($0.name, $0) }) {
      first, _ in first
    }
    let open = sources.openParameters.compactMap { known[$0] }
    guard !open.isEmpty else { return [] }
    func isStage(_ parameter: Parameter) -> Bool {
      parameter.name.nameWords.contains(where: ["env", "environment", "stage", "workspace"].contains)
    }
    let answers = (open.filter(isStage) + open.filter { !isStage($0) }).map { parameter in
      let choices =
        parameter.allowed.prefix(12).joined(separator: ", ") + (parameter.allowed.count > 12 ? " and more" : "")
      let remarks =
        (choices.isEmpty ? [] : ["one of \(choices)"])
        + (parameter.usual.map { ["the default is \(FlowText.scalar($0))"] } ?? [])
      let answer = "  # \(FlowText.scalar(parameter.name)): \(FlowText.scalar(parameter.proposal))"
      return Self.oneLine(answer + (remarks.isEmpty ? "" : "  # " + remarks.joined(separator: "; ")))
    }
    return ["", "# Which deployment is checked? These values decide what exists and how it is set.", "parameters:"]
      + answers
  }

  private static func oneLine(_ text: String) -> String {
    text.split(whereSeparator: \.isNewline).joined(separator: " ")
  }

  // MARK: Functions

  /// The started functions whose steps are guessed. Among those retried, the ones with a sign of harm come first.
  private var questions: [(node: Pair, repetition: Repetition)] {
    let repetitions = repetitions
    let guessed = root.entries("nodes").filter { $0.value["do"].flatMap(sources.guess(in:)) != nil }
      .filter { !$0.value.isStateMachine && $0.value["kind"]?.text != "client" }
    func order(_ node: Pair, _ repetition: Repetition) -> (Int, Int, Int) {
      let steps = node.value.all("do")
      let isHarmful = steps.contains { $0["effect"] != nil && $0["key"] == nil }
      return (repetition == .never ? 2 : isHarmful ? 0 : 1, repetition.rank, node.key.line)
    }
    return guessed.compactMap { node in repetitions[node.name].map { (node, $0) } }.sorted {
      order($0.0, $0.1) < order($1.0, $1.1)
    }
  }

  /// How each node that something starts can be repeated, by name. A function that a retried one calls is repeated too.
  private var repetitions: [String: Repetition] {
    func calls(in item: Item) -> [Item] { (item["call"]?.text == nil ? [] : [item]) + item.children.flatMap(calls) }
    let nodes = Dictionary(root.entries("nodes").map { ($0.name, $0.value) }) { first, _ in first }
    var (found, open) = ([String: Repetition](), [String]())
    for node in root.entries("nodes") {
      let channels = node.value.all("trigger").flatMap { $0.entries() }.map(\.name)
      guard !channels.isEmpty || node.value["kind"]?.text == "client" else { continue }
      found[node.name] =
        channels.first { !$0.isAsyncQueue }.map { .delivery(channel: $0) }
        ?? (channels.isEmpty ? .never : .event)
      open.append(node.name)
    }
    while let caller = open.popLast() {
      let isRepeated = found[caller] != .never && nodes[caller]?.isStateMachine == false
      for call in calls(in: nodes[caller] ?? .nothing) {
        let callee = call["call"]?.text ?? ""
        let retries = call["retry"]?.texts.contains { $0 != "0" } == true
        let repetition = retries || isRepeated ? Repetition.retry(caller: caller) : .never
        guard repetition.rank < found[callee]?.rank ?? .max else { continue }
        found[callee] = repetition
        open.append(callee)
      }
    }
    return found
  }

  /// The guessed steps without their keys. If none could do harm twice, an effect stands for the function's work.
  private func proposedSteps(of node: Pair) -> Item {
    func withoutKeys(_ item: Item) -> Item { (item.pairs == nil ? item : item.without("key")).mapChildren(withoutKeys) }
    let steps = node.value.all("do").map(withoutKeys)
    let acts = steps.contains { $0["effect"] ?? $0["write"] ?? $0["tx"] != nil }
    return root.list((acts ? [] : [root.words(["effect": node.name])]) + steps)
  }

  private var functions: [String] {
    let questions = questions
    guard !questions.isEmpty else { return [] }
    let proposals = root.list(questions.map { proposedSteps(of: $0.node) })
    let legend = Self.notation.filter { !proposals.everything(named: $0.key).isEmpty }
    var lines = [
      "", "# What does each function do? The steps are guesses from permissions and names, so read its code.",
      "# Add `key: FIELD` to a step only if a second attempt with the same FIELD changes nothing, as in a put",
      "# under an id from the message. A random id or a timestamp is no key.",
    ]
    lines += legend.map { "#   \($0.key):\(String(repeating: " ", count: 9 - $0.key.count))\($0.value)" } + ["nodes:"]
    for ((node, repetition), steps) in zip(questions, proposals.children) {
      lines += [
        "  # \(node.name) is at \(sources.words(for: node.key)); \(repetition.words).",
        "  # \(FlowText.text(of: node.key)): {do: \(FlowText.text(of: steps))}",
      ]
    }
    return lines
  }

  // MARK: Dead letters and expectations

  private var owners: [String] {
    let parked = Set(root.everything(named: "dlq").compactMap(\.text))
    let unowned = root.entries("channels").filter { parked.contains($0.name) && $0.value["redrive"] == nil }
    guard !unowned.isEmpty else { return [] }
    return ["", "channels:", "  # Who owns the dead letters?"]
      + unowned.map { "  # \(FlowText.text(of: $0.key)): {redrive: the team on call}" }
  }

  private var expectations: [String] {
    let started = repetitions
    let running = root.list(root.entries("nodes").filter { started[$0.name] != nil }.map(\.value))
    let effects = (running.everything(named: "effect") + running.everything(named: "write")).compactMap(\.text)
    // Suggest `once` only for effects that a single step performs; any other happens twice even without a fault.
    let uses = Dictionary(grouping: effects) { $0 }
    let names = FlowText.text(of: root.list(effects.filter { uses[$0]?.count == 1 }.sorted().map(root.word)))
    var lines = ["", "# Every run that violates an expectation below is reported.", "expect:"]
    lines += ["  # Which effects must happen exactly once?", "  # once: \(names)"]
    let groups: [Item] = mainPaths.map { root.list($0.map(root.word)) }
    guard !groups.isEmpty else { return lines }
    return lines + [
      "  # Which must all happen, or none of them?", "  # all_or_none: \(FlowText.text(of: root.list(groups)))",
      "  # Which effect compensates which?", "  # compensated_by: {EFFECT: ITS_OPPOSITE}",
    ]
  }

  /// The effects on each state machine's success path, excluding branches, compensations and lookups.
  private var mainPaths: [[String]] {
    let lookups = TaskReading.lookups + ["check", "validate"]
    let machines = root.entries("nodes").filter { $0.value["engine"]?.text == "step_functions" }
    let paths = machines.map { machine -> [String] in
      let steps = machine.value.all("do").flatMap { step -> [Item] in
        guard let callee = step["call"]?.text else { return [step] }
        return root.all("nodes", callee, "do")
      }
      let names: [String] = steps.compactMap { ($0["effect"] ?? $0["write"])?.text }
      var seen: Set<String> = []
      return names.filter { !$0.nameWords.contains(where: lookups.contains) && seen.insert($0).inserted }
    }
    return paths.filter { $0.count > 1 }
  }
}
