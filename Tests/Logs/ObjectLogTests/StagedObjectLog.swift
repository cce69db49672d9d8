import LogBench
import LogContract
import LogTesting
import MachineContract
import ObjectLog
import Primitives

/// Brokers B1, B2..., the object store O, and the metadata service M.
///
/// Brokers take turns with the numbers of objects, and each restart adds a thousand: of two brokers, B1 makes o1, o3
/// and, after a restart, o1001. Its operations are `compact B1`, and `trim B1 2`, which drops positions 1 and 2.
struct StagedObjectLog: StagedLog {
  typealias M = ObjectMachine

  private let labels: ObjectBench
  private let group: ObjectGroup

  init(_ configuration: ObjectConfiguration) {
    labels = ObjectBench(configuration, clients: 2)
    group = ObjectGroup(configuration, producers: 2, runsItself: true)
  }

  func operation(_ verb: String, _ words: [String]) -> M.Operation? {
    verb == "compact" ? .compact : verb == "trim" ? Int(words.joined()).map { .trim(below: $0) } : nil
  }

  var machines: [(machine: M, store: M.Store)] { M.settled(group) }

  func name(of machine: MachineID) -> String { group.name(of: machine) }
  func describe(message: M.Message) -> String { labels.words(for: message) }
  func describe(timer: M.Timer) -> String { labels.words(for: timer) }

  func describe(machine: M) -> String {
    var parts: [String]
    switch machine {
    case .broker(let broker):
      parts = broker.uploads.map { ($0.isStored ? "commits " : "puts ") + group.words(for: [$0.key]) }
      parts += broker.reads.map { "reads from \($0.from + 1)" }
      if !broker.gathered.entries.isEmpty { parts.append("gathers \(letters(broker.gathered))") }
      if parts.isEmpty { return broker.isCompacting ? "compacts" : "idle" }
    case .objectStore(let store):
      parts = zip(store.objects.keys, store.objects.values).map { "\(group.words(for: [$0])) \(letters($1))" }
      if parts.isEmpty { return "empty" }
    case .service(let service):
      let (log, fates) = (service.catalog.log, service.catalog.fates)
      let condemned = fates.keys.filter { fates[$0]?.isCondemned == true }
      parts = ["points to \(group.words(for: log.pointers.map(\.key)))"]
      if log.first > 0 { parts.append("trimmed up to \(log.first)") }
      if !condemned.isEmpty { parts.append("condemned \(group.words(for: condemned))") }
    }
    return parts.joined(separator: ", ")
  }

  private func letters(_ batch: Batch) -> String {
    "[\(batch.entries.map(\.payload.description).joined(separator: " "))]"
  }
}
