import Foundation
import LabTesting

/// A decision card, read from the JSON of `compare --edge`.
struct PrintedCard: Decodable {
  struct Column: Decodable {
    let kind: String
    let impossible: String?
    let verdict: String?
    let patterns: [String]?
    let behaviorChanges: [String]?
    let shortfall: Shortfall?
    let design: String?
    let cells: [Cell]?
  }

  struct Shortfall: Decodable {
    let code: String
    let subject: String
    let outOfBudget: Bool
    let text: String
    let runOptions: String?
  }

  struct Cell: Decodable {
    let question: String
    let text: String
    let runOptions: String?
    let design: String?
  }

  let sender: String
  let receiver: String
  let columns: [Column]

  /// The designs under `Graphs` on whose every edge the laws of the card are tested.
  static let library = [
    "email-notification/in-request", "email-notification/queue-and-key", "checkout/sync-chain", "checkout/queue-entry",
    "checkout/durable-orchestrator", "inventory-dual-write/outbox", "search-index/outbox-and-version",
    "loyalty-points/by-purchase-id", "bank-transfer/two-calls", "diskless-topic/on-kafka",
  ]

  /// Nil for an edge that cannot be changed.
  init?(_ file: String, _ edge: String, in folder: Folder) throws {
    let run = try Program.run(["compare", file, "--edge", edge, "--format", "json", "--budget", "1h"], in: folder.url)
    if run.status == 2, run.messages.contains(/cannot be (changed|compared): ./) { return nil }
    self = try JSONDecoder().decode(Self.self, from: Data(run.output.utf8))
  }

  static func libraryEdges(in folder: Folder) throws -> [(file: String, name: String)] {
    try library.flatMap { design in
      let file = Repository.path("Graphs/\(design).yaml")
      return try edges(of: file, in: folder).map { (file: file, name: $0) }
    }
  }

  /// The message about an unknown edge lists the known ones.
  static func edges(of file: String, in folder: Folder) throws -> [String] {
    let listing = try Program.run(["compare", file, "--edge", "none"], in: folder.url).messages
    return listing.matches(of: /`([^`]+ -> [^`]+)`/).map { String($0.1) }
  }

  /// Splits `runOptions` as a shell does.
  static func arguments(in options: String) throws -> [String] {
    try Array(Program.words(of: "headway run \(options)").drop { !$0.hasPrefix("--") })
  }
}
