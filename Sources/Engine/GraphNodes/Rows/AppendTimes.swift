import MachineContract
public import Primitives

/// When the records of stream jobs with windows were appended, as far as those windows can tell.
///
/// No machine knows the time. So the database numbers the records of each job in the order of their appends, from 1,
/// and notes with each how many of the earlier ones were a whole window older
/// (Sources/Engine/GraphNodes/README.md#why-rows-are-built-this-way).
struct AppendTimes: Equatable, Sendable {
  enum Entry: Fingerprintable {
    /// How many records the job has been sent.
    case count(NodeID)
    case number(of: AppendedRecord)
    /// The number of the latest record that is older than the row's `expires`.
    case aged(row: Int)
    /// The value of `aged` when the record with this number was appended.
    case agedBefore(UInt64, row: Int)

    func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .count(let job): fingerprinter.feed(numbers: 1, then: job)
      case .number(let record): fingerprinter.feed(numbers: 2, then: record)
      case .aged(let row): fingerprinter.feed(numbers: 3, then: UInt64(row))
      case .agedBefore(let number, let row): fingerprinter.feed(numbers: 4, then: number << 8 | UInt64(row))
      }
    }

    func write(_ value: UInt64) -> RowWrite { .appendTime(RowVersion(row: fingerprint, version: value)) }
  }

  var entries = RowVersions()

  /// Zero for an entry that was never written.
  subscript(entry: Entry) -> UInt64 { entries[entry.fingerprint] ?? 0 }
}

/// A record in a topic that a stream job reads.
public struct AppendedRecord: Equatable, Fingerprintable, Sendable {
  let job: NodeID
  let position: RecordPosition
  /// A log that has lost records uses their positions again.
  let message: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(job)
    fingerprinter.feed(position)
    fingerprinter.feed(message)
  }
}

extension BrokerMachine {
  /// Has the database note the time of a record, if its reader has windows. Only the first report counts.
  func reportAppend(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let job = lanes[lane].group, deployment[job].hasWindows, let database = deployment.database else { return }
    let stored = lanes[lane].entries[entry]
    let position = RecordPosition(channel: channel, partition: lanes[lane].partition, offset: stored.offset)
    let record = AppendedRecord(job: job, position: position, message: stored.message.id)
    out.send(.instant(.database(.appended(record))), to: database)
  }
}
