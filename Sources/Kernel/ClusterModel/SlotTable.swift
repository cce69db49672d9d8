public import MachineContract
import Primitives
import Synchronization

/// The slots of a cluster, by `MachineID`, each shared by the copies of the cluster until one of them changes it: a
/// snapshot costs a reference for each machine, and a step copies the slot of the one machine that takes it.
public struct SlotTable<M: Machine>: Sendable {
  /// One slot where copies share it. Only a sole holder writes to the slot, which is what makes it safe to send.
  fileprivate final class Place: @unchecked Sendable {
    /// Has one row. Read from a property of a class, a slot would be copied whole.
    var row = Table<Slot<M>>(capacity: 1)
    /// Its fingerprint without a renaming, or 0: the hash of a state costs by what has changed since the last one.
    /// Whoever shares the slot computes the same value, so the order of threads decides nothing.
    let knownFingerprint = Atomic<UInt64>(0)

    init(_ slot: __owned Slot<M>) { _ = row.appendWithinCapacity(slot) }

    /// Fed where it lies: handed over, it would be copied.
    func fingerprint(_ renaming: Renaming) -> UInt64 {
      var fingerprinter = Fingerprinter(renaming: renaming)
      row[0].feed(into: &fingerprinter)
      return fingerprinter.value
    }
  }

  /// A slot on its own, to be put into other clusters without a copy.
  public struct Shared: Sendable {
    fileprivate let place: Place

    public init(_ slot: Slot<M>) { place = Place(slot) }
    fileprivate init(place: Place) { self.place = place }

    public var slot: Slot<M> { _read { yield place.row[0] } }
    public func isIdentical(to other: Shared) -> Bool { place === other.place }
  }

  private var places: [Place]

  public init(count: Int, sharing slot: (Int) -> Shared) { places = (0..<count).map { slot($0).place } }

  public func shared(at position: Int) -> Shared { Shared(place: places[position]) }

  init(_ slots: [Slot<M>]) { places = slots.map { Place($0) } }

  /// Puts the first slot in front so many more times. They share it: thousands cost a reference each.
  mutating func repeatFirst(times count: Int) {
    // Not `repeatElement`: unspecialized, it asks for its type at every element.
    places = Array(repeating: places[0], count: count) + places
  }

  func fingerprint(at position: Int, _ renaming: Renaming) -> UInt64 {
    let place = places[position]
    guard renaming == .identity else { return place.fingerprint(renaming) }
    let known = place.knownFingerprint.load(ordering: .relaxed)
    guard known == 0 else { return known }
    let fingerprint = place.fingerprint(renaming)
    place.knownFingerprint.store(fingerprint, ordering: .relaxed)
    return fingerprint
  }
}

extension SlotTable: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { places.count }

  /// Lent where it lies: a slot is large.
  public internal(set) subscript(position: Int) -> Slot<M> {
    @inline(__always) unsafeAddress { UnsafePointer(places[position].row.address(at: 0)) }
    @inline(__always) unsafeMutableAddress {
      if !isKnownUniquelyReferenced(&places[position]) { unshare(position) }
      places[position].knownFingerprint.store(0, ordering: .relaxed)
      return places[position].row.address(at: 0)
    }
  }

  @inline(never)
  private mutating func unshare(_ position: Int) { places[position] = Place(places[position].row[0]) }
}

extension SlotTable: Equatable {
  public static func == (left: SlotTable, right: SlotTable) -> Bool {
    left.places.count == right.places.count
      && zip(left.places, right.places).allSatisfy { $0 === $1 || $0.row[0] == $1.row[0] }
  }
}
