import Documents
import GraphFile

/// Converts one Step Functions `Task` state to graph file steps.
struct TaskReading {
  static let lookups = ["get", "list", "describe", "head", "query", "scan"]

  let state: Pair
  let machine: Resource
  let errors: TaskErrors
  let design: PlatformDesign

  private var key: Item { state.key }
  private var name: String { Resource.validName(state.name) }
  private var resource: String { state.value["Resource"]?.text ?? "" }
  private var arguments: Item { state.value["Parameters"] ?? state.value["Arguments"] ?? .nothing }

  var steps: [Item] {
    guard var step = action else { return [] }
    if machine.isExpress, design.channels[machine.name.asyncQueue] != nil, errors.catches.children.isEmpty {
      report(
        "LOST",
        "if \(key.kindText) fails, the input is lost: `\(machine.name)` is neither awaited nor retried",
        hint: "add a `Catch` that keeps the input")
    }
    if resource.hasSuffix(".waitForTaskToken") { return callback(after: step) }
    guard let target = step["call"]?.text, step["await"] == nil else {
      // Only a call can have `on_error`, so model the error path of any other step as a branch of a `choose`.
      guard let caught = errors.catches["failed"], !caught.children.isEmpty else { return [step] }
      return [key.map(["choose": key.map([name: key.list([step]), name + "-fails": caught])])]
    }
    let node = design.nodes[target]
    let runtime = node?["kind"]?.text == "function" ? seconds(node?["max_runtime"]) ?? 900 : nil
    let diesFirst = runtime ?? .max < seconds(timeout) ?? .max
    step.set("timeout", diesFirst ? runtime.map { key.word("\($0)s") } : timeout ?? key.word("none"))
    errors.apply(to: &step, silence: diesFirst ? "failed" : "timeout")
    return [step]
  }

  private var timeout: Item? {
    ["TimeoutSeconds", "HeartbeatSeconds"].compactMap { field -> Item? in
      // A path or a JSONata expression takes the timeout from the input, so no overlay parameter could give it.
      let computed =
        state.value[field + "Path"] ?? state.value[field].flatMap { $0.text?.hasPrefix("{%") == true ? $0 : nil }
      return computed?.word("3600s").guessed ?? design.number(field, of: state.value, "s", usually: 3600)
    }.filter { seconds($0) != 99_999_999 }.min { seconds($0) ?? 0 < seconds($1) ?? 0 }
  }

  private func seconds(_ duration: Item?) -> Int? { duration?.text.flatMap { Int($0.dropLast()) } }

  private func callback(after request: Item) -> [Item] {
    var request = request
    if request["timeout"] != nil { errors.apply(to: &request, silence: "failed") }
    design.tokens.append((machine.name, key.word(name), (request["call"] ?? request["send"])?.text))
    demandTimeout()
    let late = key.steps(errors.catches["timeout"]?.children ?? [key.words(["fail": "States.Timeout"])])
    return [request, key.map(["wait": key.word(name), "timeout": timeout, "else": timeout == nil ? nil : late])]
  }

  private func demandTimeout() {
    guard timeout == nil, design.nodes[machine.name]?["max_runtime"] == nil,
      design.overlay.entry("nodes", machine)?["max_runtime"] == nil
    else { return }
    report(
      "HW407", "\(key.kindText) has no timeout (the default): if no reply comes, `\(machine.name)` waits for a year",
      hint: "set `TimeoutSeconds` or `HeartbeatSeconds`, and catch `States.Timeout`", isError: true)
  }

  private var action: Item? {
    guard let integration = resource.after(":states:::")?.pieces(":.").drop(while: { $0 == "aws-sdk" }),
      let service = integration.first, let verb = integration.dropFirst().first
    else { return direct }
    switch "\(service):\(verb)" {
    case "lambda:invoke":
      return step(to: arguments["FunctionName"], .function, waits: arguments["InvocationType"]?.text != "Event")
    case "sqs:sendMessage", "sqs:sendMessageBatch": return step(to: arguments["QueueUrl"], .queue)
    case "sns:publish": return step(to: arguments["TopicArn"], .topic)
    case "kinesis:putRecord", "kinesis:putRecords": return step(to: arguments["StreamName"], .stream)
    case "events:putEvents", "eventbridge:putEvents":
      return step(to: arguments.at("Entries", "EventBusName") ?? key.word("default"), .bus)
    case "dynamodb:putItem", "dynamodb:deleteItem", "dynamodb:updateItem": return write
    case "states:startExecution", "sfn:startExecution", "sfn:startSyncExecution":
      return step(
        to: arguments["StateMachineArn"], .machine, waits: integration.contains("sync") || verb.contains("Sync"))
    case "http:invoke", "apigateway:invoke": return request
    case _ where Self.lookups.contains(where: verb.hasPrefix): return read
    default:
      return step(to: arguments["TaskDefinition"] ?? arguments["JobName"] ?? key.word(service), .other, waits: true)
    }
  }

  /// The step for a task whose `Resource` is a function or activity ARN, or a placeholder (then `arguments` decide).
  private var direct: Item? {
    let callee = target(state.value["Resource"], .function)
    if callee.isMentioned, resource.hasPrefix("${"), arguments["TableName"] != nil {
      return resource.nameWords.contains(where: Self.lookups.contains) ? read : write
    }
    if callee.type == "AWS::StepFunctions::Activity" || resource.contains(":activity:") { demandTimeout() }
    return design.step(to: callee, at: key, waits: true)
  }

  private var read: Item {
    let table = target(arguments["TableName"], .table).name
    // Rename the table if its change stream, a channel, has the same name: a `read` step must not name that channel.
    return key.words(["read": design.channels[table] == nil ? table : table + "-items"])
  }

  private var write: Item {
    let table = target(arguments["TableName"], .table)
    let expression = arguments["UpdateExpression"]?.text ?? ""
    let addsUp =
      arguments["ConditionExpression"] == nil && !expression.hasPrefix("{%")
      && (expression.contains { "+-".contains($0) }
        || expression.lowercased().pieces(" (=\n").contains { $0 == "add" || $0 == "list_append" })
    if addsUp, errors.isRetried {
      report(
        "HW202",
        "\(key.kindText) of `\(machine.name)` is retried, and adds to `\(table.name)` again after a lost response",
        hint: "add a `ConditionExpression` that deduplicates the request", isError: true, at: errors.retryKey)
    } else if addsUp, machine.isAlone, !design.overlay.hasGoals {
      design.files.caution(
        "\(key.kindText) increments without a condition: an Express machine can run twice, and repeat it",
        at: key, hint: "check the template instead, which gives the machine's type and its trigger")
    }
    return design.write(to: table, key: addsUp ? nil : table.hashKey, at: key)
  }

  private var request: Item? {
    let host = arguments["ApiEndpoint"].map {
      $0.text?.first?.isLetter == true && $0.text?.contains("://") == false ? $0.word("https://\($0.text ?? "")") : $0
    }
    let callee = target(host, .other)
    var call = design.step(to: callee, at: key, waits: true)
    if arguments.entries("Headers").contains(where: { $0.name.lowercased().hasPrefix("idempotency-key") }) {
      if callee.kind == .other { design.nodes[callee.name]?.set("idempotency", key.word("true")) }
      call?.set("key", key.word("id"))
    } else if errors.isRetried, ["POST", "PATCH"].contains(arguments["Method"]?.text),
      design.overlay.entry("nodes", callee) == nil
    {
      report(
        "HW202",
        "\(key.kindText) is retried without an `Idempotency-Key`: `\(callee.name)` can do its work twice "
          + "(a guess, from line \(design.files.line(of: key)))",
        hint: "send the header, or add to headway.yaml `nodes: {\(callee.name): {idempotency: true}}`",
        at: errors.retryKey?.guessed)
    }
    return call
  }

  /// The resource that a task acts on. If runtime data selects it, it is a placeholder named after the task's state.
  private func target(_ item: Item?, _ kind: Resource.Kind) -> Resource {
    design.catalog.resolve(item, kind) ?? Resource(mentioned: name, kind, at: key)
  }

  private func step(to item: Item?, _ kind: Resource.Kind, waits: Bool = false) -> Item? {
    var callee = target(item, kind)
    // Rename the callee if needed: a state machine named after its file may share the name of a function it calls.
    if callee.isMentioned, callee.name == machine.name, kind != .machine { callee.name += "-\(kind)" }
    return design.step(to: callee, at: key, waits: waits)
  }

  private func report(_ code: String, _ message: String, hint: String, isError: Bool = false, at item: Item? = nil) {
    var remark = Diagnostic(
      code: code, severity: isError ? .error : .warning, subject: machine.name, names: [name], message: message,
      hint: hint)
    remark.isGuess = item?.origin == .guess
    design.files.remark(remark, at: item ?? key)
  }
}
