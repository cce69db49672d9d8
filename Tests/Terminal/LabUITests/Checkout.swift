import LabUI
import LogPictures
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Screen

@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// A lab over a run that is made up by hand: no engine decides what these tests see.
enum Checkout {
  static let text = """
    name: checkout
    summary: A checkout to be looked at
    channels:
      orders: topic
      parcels: {kind: queue, dlq: true}
    nodes:
      web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
      shop:
        do:
          - {call: stock}
          - {call: pay}
          - {write: order}
          - {publish: orders}
          - {send: parcels}
      stock: {do: [{write: reserved}]}
      pay: {work: idempotent, do: [{call: psp, key: order_id}]}
      mailer: {trigger: orders, do: [{effect: email}]}
      shipper: {trigger: parcels, do: [{effect: parcel}]}
      psp: {kind: external, idempotency: true}
    scenarios:
      payment-dies: {summary: The answer did not arrive, faults: [{crash: pay, after: work}]}
    """

  static func graph() throws -> Graph { try read.get() }

  private static let read = Result {
    let loaded = Lab.load(Array(text.utf8), file: "checkout.yaml")
    guard let graph = loaded.graph else { throw Mistake(diagnostics: loaded.diagnostics.map(\.message)) }
    return graph
  }

  struct Mistake: Error {
    var diagnostics: [String]
  }

  static let tip = 40

  static let trace: [TraceEvent] = {
    let graph = try? Checkout.graph()
    func place(_ actor: String) -> Edge.End? {
      let name = String(actor.prefix { $0 != "/" })
      return graph?.node(named: name).map { .node($0) } ?? graph?.channel(named: name).map { .channel($0) }
    }
    func event(
      _ step: Int, _ actor: String, _ verb: TraceEvent.Verb, _ subject: String?, _ cause: Int?,
      _ detail: TraceEvent.Detail? = nil
    ) -> TraceEvent {
      let lane = TraceEvent.Lane(actor: actor, place: place(actor))
      var event = TraceEvent(lane, verb, subject.map { .name($0) }, for: "order-1", detail: detail)
      (event.step, event.time, event.cause) = (step, SimInstant(microseconds: Int64(step) * 11_500), cause)
      return event
    }
    return [
      event(1, "web", .started, nil, nil),
      event(3, "web", .called, "shop", 0),
      event(5, "shop", .began, nil, 1),
      event(8, "stock", .wrote, "reserved", 2),
      event(12, "psp", .did, "psp", 2),
      event(13, "pay", .crashed, nil, nil),
      event(20, "shop", .gaveUp, "pay", 2, .failure(.timedOut)),
      event(22, "pay", .restarted, nil, nil),
      event(25, "web", .called, "shop", 6, .number(2)),
      event(30, "stock", .wrote, "reserved", 8, .repeated(2, isKeyForgotten: false)),
      event(38, "shipper", .did, "parcel", 8),
    ]
  }()

  static var explanation: Explanation {
    let anomaly = AnomalyReport(code: .dup, subject: "reserved", key: "order-1", count: 2, step: 30)
    let question = Explanation.Question.violation("once reserved")
    return (try? Explanation(question, about: .anomaly(anomaly), in: trace, of: graph())) ?? Explanation(question)
  }

  static var report: GraphReport {
    var report = GraphReport(file: "checkout.yaml", name: "checkout")
    var search = SearchReport(faults: 1, runs: 212, states: 9310, isComplete: true)
    search.violations = [
      ViolationReport(
        code: .dup, subject: "reserved",
        faults: [
          NamedFault(
            text: "{crash: pay, after: work}", entries: [], site: .init(keyword: .crash, names: ["pay"], point: ""))
        ], steps: 40, isDeclared: false)
    ]
    report.search = search
    var scenario = ScenarioReport(name: "payment-dies")
    scenario.passed = false
    report.scenarios = [scenario]
    return report
  }

  /// The messages of the same run: one to `pay` is lost, one record is still under way at the end, pay's second answer
  /// overtakes its first.
  static func traffic(in graph: Graph) -> Traffic {
    func place(_ name: String) -> Edge.End {
      graph.node(named: name).map { .node($0) } ?? graph.channel(named: name).map { .channel($0) } ?? .node(NodeID(0))
    }
    func at(_ step: Int) -> RunStep { RunStep(step, at: SimInstant(microseconds: Int64(step) * 11_500)) }
    func passage(_ from: String, _ to: String, _ content: Passage.Content, _ sent: Int, _ end: Int?) -> Passage {
      Passage(
        from: place(from), to: place(to), content: content, about: "order-1", sent: at(sent),
        fate: end.map { .arrived(at($0)) } ?? .underWay)
    }
    var lost = passage("shop", "pay", .call, 11, nil)
    lost.fate = .lost(at(15), .receiverDown)
    var second = passage("pay", "shop", .ok, 27, 31)
    second.isDuplicate = true
    return Traffic(
      passages: [
        passage("web", "shop", .call, 3, 5), passage("shop", "stock", .call, 6, 7),
        passage("stock", "shop", .ok, 9, 10), lost, passage("web", "shop", .call, 25, 26),
        passage("pay", "shop", .ok, 26, 33), second, passage("shop", "orders", .record, 36, nil),
        passage("orders", "shop", .stored, 37, 39),
      ], outages: [Outage(place: place("pay"), from: 13, to: 22)])
  }

  private static var marks: [BranchSummary.Mark] {
    trace.filter { [.fault, .recovery, .failure, .anomaly].contains($0.kind) }
      .map { BranchSummary.Mark(step: $0.step, kind: $0.kind) }
  }

  static let branches = [
    BranchSummary(name: "calm", tip: 36),
    BranchSummary(
      name: "crash-pay", origin: .init(branch: 0, step: 12), tip: tip, summary: "{crash: pay, at: 138ms}",
      codes: ["DUP"], marks: marks),
  ]

  static func history(of graph: Graph) -> LabHistory {
    LabHistory(tip: tip, events: trace, traffic: traffic(in: graph), branches: branches, current: 1, canUndo: true)
  }

  /// What the made-up run shows at a step: pay is crashed from 13 to 21, stock doubles its write at 30.
  static func moment(_ step: Int, of graph: Graph) -> LabMoment {
    let nodes = graph.nodeIDs.map { node -> PlaceStatus in
      let work = graph[node].work.rawValue
      var status = PlaceStatus(facts: [Fact(.state, "up"), Fact(.work, work), Fact(.inbox, 0)])
      switch graph[node].name {
      case "web" where step > 0: status.facts.append(Fact(.waitsOn, "shop"))
      case "shop":
        status.note = "1 running"
        status.facts[2] = Fact(.inbox, 1)
        status.facts[2].before = "0"
      case "pay" where (13..<22).contains(step):
        status.health = .crashed
        status.facts[0] = Fact(.state, "CRASHED")
        status.facts[0].before = step == 13 ? "up" : nil
      case "mailer" where step > 15: status.health = .paused
      case "shipper" where step > 15: status.health = .down
      case "psp" where step > 15: status.health = .slow
      default: break
      }
      return status
    }
    let channels = graph.channelIDs.map { channel in
      let name = graph[channel].name
      return PlaceStatus(note: "2 waiting", facts: [Fact(.broker, "up"), Fact(.waiting, "2"), Fact(.log, name)])
    }
    var moment = LabMoment(
      step: step, time: SimInstant(microseconds: Int64(step) * 11_500), nodes: nodes, channels: channels,
      properties: properties(at: step))
    if step > 2, let web = graph.node(named: "web"), let shop = graph.node(named: "shop"),
      let orders = graph.channel(named: "orders")
    {
      moment.inFlight = [
        Flight(from: .node(web), to: .node(shop), code: "0 1"),
        Flight(from: .node(shop), to: .channel(orders), isDuplicate: true, code: "1 2"),
        Flight(from: .node(shop), to: .node(web), isReply: true, code: "2 3"),
      ]
    }
    moment.logs = graph.channelIDs.map { log(of: $0, named: graph[$0].name) }
    moment.workflows = OnDemand(known: progress(at: step))
    if (13..<22).contains(step) {
      moment.activeFaults = [
        ActiveFault(machine: trace[5].lane, condition: .crashed, scope: .machine("pay"), endsIn: nil)
      ]
    }
    return moment
  }

  /// Nine entries on three servers: the leader's last is not on its disk, one lags, one is down. Another log has none.
  private static func log(of channel: ChannelID, named name: String) -> LogStatus {
    let isEmpty = name == "parcels"
    func row(_ number: Int, _ role: String, _ count: Int, committed: Int, isUp: Bool = true) -> LogPicture.Row {
      let cells = (0..<(isEmpty ? 0 : count)).map { place in
        LogPicture.Cell(
          place == 0 ? "·" : "order-\(place)", epoch: place < 5 ? 1 : 2, isDurable: place < 8,
          state: place < committed ? .committed : .stored)
      }
      return LogPicture.Row(
        "S\(number)", role: role, isUp: isUp, isPaused: number == 2, cells: cells,
        facts: ["commit \(isEmpty ? 0 : committed)", "lease"], machine: MachineID(number - 1))
    }
    let rows = [
      row(1, "leader t2", 9, committed: 7), row(2, "follower t2", 7, committed: 6),
      row(3, "down t1", 4, committed: 4, isUp: false),
    ]
    let picture = LogPicture(rows: rows, facts: ["committed \(isEmpty ? 0 : 7)", "members S1 S2 S3"])
    let machines = rows.enumerated().map { position, row in
      LogStatus.Machine(
        id: MachineID(position), name: row.name, health: row.isUp ? row.isPaused ? .paused : .up : .crashed,
        target: .logReplica(channel, position + 1))
    }
    let details = LogStatus.Details(picture: OnDemand(known: picture), machines: OnDemand(known: machines))
    return LogStatus(place: .channel(channel), name: name, runs: "raft", details: details)
  }

  private static func progress(at step: Int) -> [WorkflowReport] {
    guard step > 0 else { return [] }
    let pay = WorkReport(
      node: "pay", state: .failed, attempts: 2, steps: [StepReport(step: "psp", state: .pending, mark: .notReached)])
    let shop = WorkReport(
      node: "shop", state: .running, attempts: 1,
      steps: [
        StepReport(
          step: "stock", state: .done, mark: .done, below: [WorkReport(node: "stock", state: .done, attempts: 1)]),
        StepReport(step: "pay", state: .running, mark: .waiting, waitsFor: "pay", retries: 1, below: [pay]),
        StepReport(step: "order", state: .pending, mark: .notReached),
      ])
    let web = WorkReport(
      node: "web", state: .running, attempts: 1,
      steps: [StepReport(step: "shop", state: .running, mark: .waiting, waitsFor: "shop", below: [shop])])
    return [
      WorkflowReport(trigger: "order-1", isComplete: false, isCut: true, works: [web]),
      WorkflowReport(trigger: "order-2", isComplete: false, works: []),
    ]
  }

  private static func properties(at step: Int) -> [PropertyStatus] {
    [
      PropertyStatus("once psp", step == tip ? .holds : .open),
      step >= 30
        ? PropertyStatus("all_or_none shop", .violated, detail: "DUP reserved", step: 30)
        : PropertyStatus("all_or_none shop", .open),
      PropertyStatus("ORPHAN web", .observed, detail: "order-1, not forbidden", step: 20),
    ]
  }

  static func state(
    step: Int = 14, width: Int = 80, height: Int = 24, glyphs: GlyphSet = .unicode
  ) throws -> AppState {
    let graph = try graph()
    return AppState(
      graph: graph, file: "checkout.yaml", seed: 42, history: history(of: graph), moment: moment(step, of: graph),
      glyphs: glyphs, width: width, height: height)
  }

  /// Carries out what the lab asks for, as the terminal loop would.
  static func perform(_ commands: [Command], on state: inout AppState) {
    for command in commands {
      if case .go(let step) = command { show(step, in: &state) }
    }
  }

  static func show(_ step: Int, in state: inout AppState) {
    _ = update(&state, .session(state.history, moment(min(max(0, step), tip), of: state.graph)))
  }

  /// Presses keys one after the other; a text stands for its characters.
  static func press(_ keys: [Key], on state: inout AppState) -> [Command] {
    var all: [Command] = []
    for key in keys {
      let commands = update(&state, .input(.key(key)))
      perform(commands, on: &state)
      all += commands
    }
    return all
  }

  static func press(_ text: String, on state: inout AppState) -> [Command] {
    press(text.unicodeScalars.map { .character($0) }, on: &state)
  }
}

extension AppState {
  func drawn() -> Grid {
    var grid = Grid(width: width, height: height)
    LabUI.view(self, into: &grid)
    return grid
  }

  var text: String { drawn().lines().joined(separator: "\n") }
}
