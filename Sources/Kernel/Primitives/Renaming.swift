/// Machines called by each other's names: one way in which the first machines of a cluster can be exchanged.
///
/// Up to sixteen machines take part; those beyond keep their names.
public struct Renaming: Equatable, Sendable {
  /// Four bits a machine: what it is called. All zero for everybody under the own name, which no exchange is.
  @usableFromInline let forward: UInt64
  /// Four bits a name: who is called so.
  @usableFromInline let backward: UInt64

  public static let identity = Renaming(forward: 0, backward: 0)

  private init(forward: UInt64, backward: UInt64) {
    self.forward = forward
    self.backward = backward
  }

  /// - Parameter names: by machine, what it is called: each of the first `names.count` numbers once.
  public init(_ names: [Int]) {
    precondition(names.count <= 16 && names.sorted() == Array(names.indices), "an exchange of the first machines")
    guard names != Array(names.indices) else {
      self = .identity
      return
    }
    var (forward, backward): (UInt64, UInt64) = (0, 0)
    for machine in 0..<16 {
      let name = machine < names.count ? names[machine] : machine
      forward |= UInt64(name) << UInt64(machine * 4)
      backward |= UInt64(machine) << UInt64(name * 4)
    }
    self.init(forward: forward, backward: backward)
  }

  /// Every way in which the first `count` machines can be exchanged, the identity first.
  public static func all(ofFirst count: Int) -> [Renaming] {
    var orders: [[Int]] = [[]]
    for machine in 0..<count {
      orders = orders.flatMap { order in
        (0...order.count).reversed().map { place in
          Array(order[..<place]) + [machine] + Array(order[place...])
        }
      }
    }
    return orders.map(Renaming.init)
  }

  @inlinable public var isIdentity: Bool { forward == 0 }

  /// What a machine is called.
  @inlinable
  public func name(of machine: Int) -> Int {
    isIdentity || machine >= 16 ? machine : Int(forward >> UInt64(machine * 4) & 15)
  }

  /// Who is called so.
  @inlinable
  public func machine(named name: Int) -> Int {
    isIdentity || name >= 16 ? name : Int(backward >> UInt64(name * 4) & 15)
  }
}

extension Fingerprinter {
  /// Feeds a set of machines, a bit for each.
  @inlinable
  public mutating func feed(machines bits: UInt64) {
    guard !renaming.isIdentity else {
      feed(bits)
      return
    }
    var renamed: UInt64 = 0
    var rest = bits
    while rest != 0 {
      renamed |= 1 << UInt64(renaming.name(of: rest.trailingZeroBitCount))
      rest &= rest - 1
    }
    feed(renamed)
  }

  /// Feeds values of which there is one for each machine, the first machine's first.
  @inlinable
  public mutating func feed(byMachine values: [some Fingerprintable]) {
    feed(values.count)
    for name in values.indices { values[renaming.machine(named: name)].feed(into: &self) }
  }
}
