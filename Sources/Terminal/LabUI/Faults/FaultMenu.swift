import LabEngine
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Text

/// The faults that the selected thing can suffer at the present moment. Whatever it is, the same key breaks it in the
/// same way; what does not apply is hidden, and its key gives the reason.
extension AppState {
  func faultMenu() -> Menu {
    let subject = faultSubject
    var builder = FaultMenuBuilder(state: self)
    switch subject.kind {
    case .place(.node(let node)): builder.addFaults(of: node)
    case .place(.channel(let channel)): builder.addFaults(of: channel)
    case .edge(let edge): builder.addFaults(of: edge)
    case .message(let flight): builder.addFaults(of: flight)
    case .replica(let log, let machine): builder.addFaults(of: machine, in: log)
    case .logMessage(let log, let message): builder.addFaults(of: message, in: log)
    }
    var menu = Menu(title: "Break \(subject.name) at step \(moment.step)", items: [])
    for (kind, targets) in builder.kinds {
      // A lesson names one key for its fault, and that key takes the first target.
      menu.items += targets.count == 1 || lesson != nil ? targets : [Self.item(asking: kind, targets)]
    }
    menu.hiddenItems = builder.items.filter { line in !menu.items.contains { $0.key == line.key } }
    if menu.items.isEmpty { menu.items = Array(menu.hiddenItems.prefix(1)) }
    return menu
  }

  /// The same key again takes the first target.
  private static func item(asking kind: String, _ targets: [Menu.Item]) -> Menu.Item {
    var menu = Menu(title: "\(kind.capitalizedFirst): which?", items: targets)
    menu.hiddenItems = [targets[0]]
    for position in targets.indices {
      menu.items[position].key = digit(position)
      menu.items[position].keyName = digit(position)?.name ?? ""
    }
    return Menu.Item(
      key: targets[0].key, label: "\(kind) ...", detail: "choose one of \(targets.count)", effect: .menu(menu))
  }
}

/// Writes the lines of a fault menu and gives out their keys.
struct FaultMenuBuilder {
  let state: AppState
  /// The first line of each way knows which it is. Lines of one kind differ only in their target.
  private var lines: [(way: FaultWay?, kind: String?, item: Menu.Item)] = []
  var items: [Menu.Item] { lines.map(\.item) }

  /// What can be injected now.
  var kinds: [(kind: String, targets: [Menu.Item])] {
    lines.filter { $0.item.refusal == nil }.grouped(by: \.kind).compactMap { alike in
      alike[0].kind.map { ($0, alike.map(\.item)) }
    }
  }

  var graph: Graph { state.graph }
  var texts: FaultText { FaultText(graph: graph) }

  init(state: AppState) { self.state = state }

  static let messageWays: [(way: FaultWay, word: FaultKeyword, fault: MessageFault)] = [
    (.drop, .drop, .drop), (.duplicate, .duplicate, .duplicate), (.delay, .delay, .delay(by: .seconds(5))),
    (.reorder, .reorder, .reorder),
  ]

  // MARK: Lines

  /// A fault that strikes now, or a message fault that strikes the next one.
  mutating func add(_ way: FaultWay?, _ label: String, _ kind: FaultKind, instance: Int? = nil, refusal: String? = nil)
  {
    let fault = fault(kind, instance: instance)
    add(way, label, detail: fault.text, .fault(fault), refusal: refusal)
  }

  func fault(_ kind: FaultKind, instance: Int? = nil) -> Fault {
    var fault = Fault(kind: kind, point: .at(state.moment.time), text: "")
    fault.instance = instance
    fault.text = state.machineNames(texts.text(of: fault))
    return fault
  }

  /// Ways that have no meaning for this thing.
  mutating func refuse(_ ways: [FaultWay], because reason: String) {
    for way in ways { add(way, way.words, detail: "", nil, refusal: reason) }
  }

  /// Adds a line. The first one of a way has its key; every other has the first digit or letter that is free, so that
  /// it is two keys from the graph as well. The keys of the ways are never given to anything else.
  mutating func add(
    _ way: FaultWay?, _ label: String, detail: String, _ intervention: Intervention?, refusal: String? = nil
  ) {
    let isFirst = !lines.contains { $0.way == way }
    let key = way.flatMap { isFirst ? state.keys.faultKeys[$0] : nil } ?? spareKey
    let item = Menu.Item(
      key: key, label: label, detail: detail, effect: intervention.map { .intervene($0) }, refusal: refusal)
    lines.append((isFirst ? way : nil, way?.words ?? label, item))
  }

  /// Adds a line that is no way of its own, under a key that is easy to remember if that is free.
  mutating func add(
    preferring letter: Unicode.Scalar?, _ label: String, detail: String, _ intervention: Intervention?,
    refusal: String? = nil
  ) {
    let key = letter.map(Key.character).flatMap { takenKeys.contains($0) ? nil : $0 }
    add(nil, label, detail: detail, intervention, refusal: refusal)
    guard let key else { return }
    (lines[lines.count - 1].item.key, lines[lines.count - 1].item.keyName) = (key, key.name)
  }

  /// Makes the lines that `body` adds the targets of one kind. Without a kind, only their keys reach them.
  mutating func add(kind: String?, _ body: (inout FaultMenuBuilder) -> Void) {
    let first = lines.count
    body(&self)
    for position in first..<lines.count { lines[position].kind = kind }
  }

  private var takenKeys: Set<Key> { Set(lines.compactMap(\.item.key)).union(state.keys.faultKeys.values) }

  private var spareKey: Key? {
    let taken = takenKeys
    return "123456789abefgimtvABCDEFGHIJKLMNOPRSTUVWX".unicodeScalars.map { .character($0) }
      .first { !taken.contains($0) }
  }

  /// The lines in the order of the ways that are everywhere, all others behind them.
  mutating func sortByWay() {
    let known = FaultWay.everywhere.compactMap { way in lines.first { $0.way == way } }
    lines = known + lines.filter { line in !FaultWay.everywhere.contains { $0 == line.way } }
  }

  mutating func moveLastLineToTop() { lines.insert(lines.removeLast(), at: 0) }

  // MARK: What several things have in common

  mutating func addHealing(of place: Edge.End, _ scope: HealScope) {
    let isBroken =
      state.moment.activeFaults.contains { $0.machine.place == place } || state.moment.cuts.contains { $0.to == place }
    add(
      .heal, "heal all faults here", detail: "heal \(scope.written)", .heal(scope),
      refusal: isBroken ? nil : "no active fault here")
  }

  mutating func addPartitions(of place: Edge.End) {
    let others = neighbours(of: place)
    if others.isEmpty { refuse([.partition], because: "\(state.name(of: place)) has no connections") }
    for other in others { addPartition(place, other) }
  }

  mutating func addPartition(_ left: Edge.End, _ right: Edge.End) {
    add(
      .partition, "partition from \(state.name(of: right)) for 10s",
      .partition(end(left), end(right), oneWay: false, for: .seconds(10)))
  }

  func neighbours(of place: Edge.End) -> [Edge.End] {
    graph.edges().compactMap { $0.from == place ? $0.to : $0.to == place ? $0.from : nil }.withoutRepeats
      .filter { $0 != place }
  }

  func end(_ place: Edge.End) -> FaultTarget {
    switch place {
    case .node(let node): .node(node)
    case .channel(let channel): .channel(channel)
    }
  }

  func written(_ place: Edge.End) -> String { texts.end(end(place)) }
}
