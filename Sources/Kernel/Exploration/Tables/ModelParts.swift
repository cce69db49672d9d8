import ClusterModel
import MachineContract
import Primitives
import Synchronization

/// Stores each distinct part of a search state (a machine's state, a message, ...) once, and gives it a number.
public final class ModelParts<Rules: Model>: Sendable {
  typealias M = Rules.M

  /// The kinds of part in a state. The kind seeds a fingerprint, so that equal content of different kinds hashes apart.
  private enum Kind: UInt64 { case slot, message, links, environment, history, view }

  let origin: Path<Rules>
  let renamings: [Renaming]
  let tables = PartTables()

  let slots = Interner<SlotTable<M>.Shared>()
  let messages = Interner<Envelope<M>>()
  let links = Interner<[Cluster<M>.Link]>()
  let environments = Interner<Rules.Environment>()
  let histories = Interner<Rules.History>()
  let actions = Interner<Action<M>>()
  let costs = Interner<Rules.Cost>()
  let events = Interner<[Event<M>]>()
  let menus = Interner<[Enabled<M, Rules.Cost>]>()
  /// Scratch records that are not in use, so that a step reuses the buffers of an earlier one.
  let scratches = Mutex<[Cluster<M>.Scratch]>([])

  /// Creates the tables for a search that starts from the last state of the path `origin`.
  public init(from origin: Path<Rules>) {
    self.origin = origin
    renamings = origin.model.reductions.renamings
  }

  public var space: LookUpSpace {
    LookUpSpace(
      tables, source, origin.model.reductions, lateAnswers: origin.model.lateAnswers,
      machineCount: origin.cluster.slots.count, start: state(of: origin))
  }

  /// Decodes a visited state into a path that starts there. Message ids may differ from those of the original run.
  public func path(at visit: Visit) -> Path<Rules> {
    visit.row.withUnsafeBufferPointer { words in
      let row = PartRow(words: words, machineCount: origin.cluster.slots.count)
      return Path(
        origin.model, from: cluster(links: row.links, inFlight: row.cells.filter(PartRow.isPart)) { row.slots[$0] },
        environments.values[tables.parts[row.environment].value], history(of: visit))
    }
  }

  public func history(of visit: Visit) -> Rules.History {
    let history = visit.row.withUnsafeBufferPointer { PartRow(words: $0, machineCount: 0).history }
    return histories.values[tables.parts[history].value]
  }

  // MARK: From values to numbers

  /// The encoding and the fingerprint of a path's last state.
  func state(of path: Path<Rules>) -> (row: [UInt32], fingerprint: UInt64) {
    let cluster = path.cluster
    var cells = [UInt32](repeating: 0, count: cluster.inFlight.count + cluster.freePositions.count)
    var free = PartRow.noCell
    for envelope in cluster.inFlight { cells[Int(envelope.id.slot)] = number(of: envelope) }
    for cell in cluster.freePositions { (cells[Int(cell)], free) = (free, PartRow.link(to: Int(cell))) }
    let header = [
      number(of: cluster.severedLinks), number(ofEnvironment: path.environment), number(ofHistory: path.history), free,
    ]
    let row = header + cluster.slots.indices.map { number(of: cluster.slots.shared(at: $0), at: $0) } + cells
    return (row, sums(of: row.filter(PartRow.isPart)).min() ?? 0)
  }

  /// The sum of the fingerprints of these parts of a state, under each symmetry (a permutation of the machines).
  func sums(of parts: [UInt32]) -> [UInt64] {
    renamings.indices.map { renaming in parts.reduce(0) { $0 &+ tables.parts[$1].fingerprints[renaming] } }
  }

  func number(of shared: SlotTable<M>.Shared, at machine: Int) -> UInt32 {
    // A crashed machine's fingerprint omits its memory. Many states differ only there, so hash it to avoid collisions.
    let former = shared.slot.status == .up ? 0 : shared.slot.machine.fingerprint
    let hash = shared.slot.fingerprint &+ former &+ UInt64(machine)
    return slots.number(
      of: shared, hash: hash, isSame: { known, _ in known.slot.behaves(like: shared.slot) },
      make: { value in
        let slot = shared.slot
        var part = part(.slot, value) {
          $0.feed(MachineID(machine))
          $0.feed(slot)
        }
        var enabling = Self.fingerprinter(.view, .identity)
        enabling.feed(machine)
        var recorded = enabling
        origin.model.feedEnabling(slot, into: &enabling)
        origin.model.feedRecorded(slot, into: &recorded)
        (part.enabling, part.recorded, part.isPaused) = (enabling.value, recorded.value, slot.isPaused)
        return tables.parts.append(part)
      })
  }

  func number(of envelope: Envelope<M>) -> UInt32 {
    messages.number(of: envelope.numbered(0), hash: envelope.fingerprint) { value in
      var part = part(.message, value) { $0.feed(envelope) }
      (part.enabling, part.receiver) = (origin.model.classes(of: envelope), envelope.to.raw)
      part.isAnswer = origin.model.isAnswer(envelope.message)
      return tables.parts.append(part)
    }
  }

  func number(of severed: [Cluster<M>.Link]) -> UInt32 {
    func sum(_ renaming: Renaming) -> UInt64 {
      severed.reduce(0) {
        $0 &+ UInt64(renaming.name(of: $1.from.index) << 16 | renaming.name(of: $1.to.index)).fingerprint
      }
    }
    return links.number(of: severed, hash: sum(.identity)) { value in
      tables.parts.append(part(.links, value) { $0.feed(sum($0.renaming)) })
    }
  }

  func number(ofEnvironment environment: Rules.Environment) -> UInt32 {
    environments.number(of: environment, hash: environment.fingerprint) { value in
      tables.parts.append(part(.environment, value) { $0.feed(environment) })
    }
  }

  func number(ofHistory history: Rules.History) -> UInt32 {
    histories.number(of: history, hash: history.fingerprint) { value in
      var part = part(.history, value) { $0.feed(history) }
      part.marks = origin.model.marks(of: history)
      return tables.parts.append(part)
    }
  }

  private func part(_ kind: Kind, _ value: UInt32, feed: (inout Fingerprinter) -> Void) -> Part {
    let fingerprints = renamings.map { renaming in
      var fingerprinter = Self.fingerprinter(kind, renaming)
      feed(&fingerprinter)
      return fingerprinter.value
    }
    return Part(fingerprints: tables.pool.list(fingerprints), value: value)
  }

  private static func fingerprinter(_ kind: Kind, _ renaming: Renaming) -> Fingerprinter {
    Fingerprinter(seed: kind.rawValue.fingerprint, renaming: renaming)
  }

  // MARK: From numbers to values

  /// Rebuilds a cluster from the numbers of its interned parts. `slot` gives the number of each machine's state.
  func cluster(links severed: UInt32, inFlight: [UInt32], slot: (Int) -> UInt32) -> Cluster<M> {
    origin.cluster.replacing(
      SlotTable(count: origin.cluster.slots.count) { slots.values[tables.parts[slot($0)].value] },
      severedLinks: links.values[tables.parts[severed].value],
      inFlight: inFlight.map { messages.values[tables.parts[$0].value] })
  }
}
