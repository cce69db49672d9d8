/// Faults that stand, and why. The numbers are exact: a new fault fails the test, and so does a number that is now too
/// high, so that the list can only shrink.
struct TidyException: Sendable {
  let rule: String
  let path: String
  let count: Int
  let because: String

  static let all: [TidyException] = [
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Primitives/Collections/Deque.swift", count: 1,
      because: "copies of a deque share their memory; only a sole owner writes to it"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Primitives/Collections/Boxed.swift", count: 1,
      because: "copies of a box share their memory; only a sole owner writes to it"),
    TidyException(
      rule: "no-default-over-cases", path: "Sources/Engine/Remedies/Proposals/Proposer.swift", count: 1,
      because: "remedy kinds are an open set; a test requires that the remedies of each rule fix its example"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Exploration/Search/Lanes.swift", count: 1,
      because: "each thread writes its own lane"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Exploration/Tables/Arena.swift", count: 2,
      because: "what threads read without a lock never moves or changes"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Exploration/Tables/Memo.swift", count: 1,
      because: "its entries are atomic"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/Exploration/Tables/PartTables.swift", count: 1,
      because: "its memos grow only while no other thread is at work"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/ClusterModel/SlotTable.swift", count: 1,
      because: "copies of a cluster share slots; only a sole owner writes to one (Sources/Kernel/README.md)"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Logs/LogContract/Erased.swift", count: 2,
      because: "copies of a value share a box; only a sole owner writes to one (Sources/Logs/README.md)"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Engine/GraphNodes/Node/NodeMachine.swift", count: 1,
      because: "`CopyOnWrite` clones a shared node before it is written"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Engine/GraphNodes/Broker/BrokerMachine.swift", count: 1,
      because: "`CopyOnWrite` clones a shared broker before it is written"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Engine/Properties/Catalogue/EffectCatalogue.swift", count: 1,
      because: "only its initializer writes to it"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Engine/Properties/Ledger/WorkLedger.swift", count: 1,
      because: "`CopyOnWrite` clones a shared ledger before it is written"),
    TidyException(
      rule: "no-unsafe-sharing", path: "Sources/Kernel/ClusterModel/ActionRecord.swift", count: 1,
      because: "a scratch replaces a shared record before an action writes to it"),
  ]
}
