import Documents
import GraphFile

/// Guesses what serverless functions do from their IAM permissions (docs/repositories.md#guesses).
struct FunctionGuesses {
  private static let vendors = "stripe adyen paypal klarna mollie twilio sendgrid mailgun postmark".pieces(" ")

  private let design: PlatformDesign
  private let permissions: Permissions

  init(_ design: PlatformDesign) {
    self.design = design
    permissions = Permissions(design.catalog, design.files)
  }

  func write() {
    var flow = Flow(design)
    for machine in design.workers where machine.kind == .machine {
      let steps = design.nodes[machine.name]?["do"].map { flow.addEvents(in: $0, of: machine.name) }
      design.nodes[machine.name]?.set("do", steps)
    }
    var assumed: [Resource] = []
    var next = 0
    // Guessing a function's calls can add nodes, so `design.workers` grows during the loop.
    while next < design.workers.count {
      let worker = design.workers[next]
      next += 1
      guard design.nodes[worker.name]?["do"] == nil else { continue }
      let grants = grants(of: worker)
      if worker.kind == .service { readQueues(of: worker, grants) }
      if let told = design.overlay.entry("nodes", worker), told["do"] ?? told["handlers"] != nil { continue }
      var steps = steps(of: worker, grants).compactMap { flow.add($0, of: worker.name) }
      if let first = steps.first {
        design.files.note(
          "guess: `\(worker.name)` has the steps \(FlowText.text(of: first.list(steps)))", at: first,
          hint: "`headway init` with this file writes a headway.yaml where you can correct them")
      } else {
        steps = [worker.key.guessed.words(["effect": worker.name, "key": "id"])]
        assumed.append(worker)
      }
      if let last = design.lastSteps[worker.name] { steps.append(last) }
      design.nodes[worker.name]?.set("do", worker.key.guessed.list(steps))
    }
    note(assumed)
  }

  private func note(_ assumed: [Resource]) {
    func retried(in item: Item) -> [String] {
      (item["retry"] == nil ? [] : item["call"]?.texts ?? []) + item.children.flatMap(retried)
    }
    let called = Set(design.nodes.pairs.map(\.value).flatMap(retried))
    let repeated = assumed.filter { design.nodes[$0.name]?["trigger"] != nil || called.contains($0.name) }
    guard let first = repeated.first else { return }
    let names = repeated.prefix(12).map { "`\($0.name)`" }.joined(separator: ", ")
    design.files.note(
      "guess: \(names)\(repeated.count > 12 ? " and \(repeated.count - 12) more" : "") can be started twice for one "
        + "event, which is assumed to be safe",
      at: first.key.guessed, hint: "`headway init` with this file writes a headway.yaml that asks what each one does")
  }

  private func grants(of worker: Resource) -> [Permissions.Grant] {
    let variables = permissions.isHidden(for: worker) ? worker.values.at("Environment", "Variables") : nil
    let referred = (variables?.pairs?.map(\.value) ?? variables?.all() ?? []).flatMap { value in
      design.catalog.declared(value).filter { [.queue, .topic, .bus, .table].contains($0.kind) }
        .filter { permissions.mayChange($0.kind, worker) }.compactMap { Permissions.grant(toChange: $0, at: value) }
    }
    return permissions.grants(of: worker) + referred
  }

  private func readQueues(of service: Resource, _ grants: [Permissions.Grant]) {
    for grant in grants where grant.action == "sqs:receivemessage" {
      for queue in grant.targets where queue.kind == .queue {
        // `sqs:*` does not tell the direction: take the service for a sender if the queue has a reader already.
        if grant.isBlanket, design.nodes.pairs.contains(where: { $0.value.at("trigger", queue.name) != nil }) {
          continue
        }
        design.read(queue.name, by: service.name, settings: grant.item.guessed.map([:]))
        design.files.note("guess: `\(service.name)` reads `\(queue.name)`", at: grant.item.guessed)
      }
    }
  }

  private func steps(of worker: Resource, _ grants: [Permissions.Grant]) -> [Item] {
    let destinations = platformTargets(of: worker)
    var steps: [Item] = []
    for grant in grants {
      let item = grant.item.guessed
      if grant.action.hasPrefix("ses:send") {
        steps.append(item.words(["effect": "email"]))
      } else if grant.action == "states:sendtasksuccess" {
        let open = design.tokens.filter { grant.targets.isEmpty || grant.targets.map(\.name).contains($0.machine) }
        let inputs = [worker.name] + (design.nodes[worker.name]?.entries("trigger").map(\.name) ?? [])
        let asked = open.filter { inputs.contains($0.asked ?? "") }
        steps += (asked.isEmpty ? open : asked).map { item.words(["signal": $0.signal.text]) }
      } else if Permissions.actions.contains(where: { grant.action.hasPrefix($0.key) }) {
        steps += grant.targets.filter { !destinations.contains($0.name) }.compactMap {
          design.step(to: $0, at: item, waits: $0.kind == .function || grant.action.contains("sync"))
        }
      }
    }
    let meaning = NameMeaning(worker.name)
    if meaning != .harmless { steps += vendorEffects(of: worker) }
    if worker.kind == .function, !steps.contains(where: { $0["effect"] != nil }), meaning == .unrepeatable {
      steps.append(worker.key.guessed.words(["effect": worker.name]))
    }
    var seen: Set<String> = []
    return ["write", "tx", "effect", "send", "publish", "call", "signal"].flatMap { verb in
      steps.filter { $0[verb] != nil }
    }
    .filter { seen.insert(FlowText.text(of: $0)).inserted }
  }

  /// The queues that a node reads, and its failure and success destinations. Lambda needs permissions for these itself.
  private func platformTargets(of worker: Resource) -> Set<String> {
    let queues = (design.nodes[worker.name]?.entries("trigger").map(\.name) ?? []).filter(design.isQueue)
    let own = worker.key.list([design.nodes[worker.name]].compactMap { $0 } + queues.compactMap { design.channels[$0] })
    let configs = [design.invokeConfigs[worker.id]].compactMap { $0 }
    let mappings = design.catalog.all("AWS::Lambda::EventSourceMapping").map(\.values).filter {
      $0["DestinationConfig"] != nil && design.catalog.resolve($0["FunctionName"], .function)?.id == worker.id
    }
    let written = ["DeadLetterConfig", "DeadLetterQueue", "DestinationConfig"]
      .flatMap(worker.key.list([worker.values] + configs + mappings).everything)
    return Set(
      queues + own.everything(named: "dlq").flatMap(\.texts) + (design.lastSteps[worker.name]?.texts ?? [])
        + design.catalog.declared(worker.key.list(written)).map(\.name))
  }

  private func vendorEffects(of worker: Resource) -> [Item] {
    let task = design.catalog.declared(worker.values["TaskDefinition"]).first
    let names =
      worker.values.entries("Environment", "Variables").map(\.key) + worker.values.everything(named: "SecretArn")
      + (task?.values.everything(named: "Name") ?? [])
    return names.flatMap { name in
      Self.vendors.filter { name.text?.lowercased().contains($0) == true }.map { name.guessed.words(["effect": $0]) }
    }
  }
}
