import Foundation
import LabTesting
import Testing

/// A small project with code, two designs and a shared file, in a folder of its own.
struct CitedProject {
  static let code = """
    def label(parcel):
        return parcel.upper()


    @task("parcels")
    def ship(parcel):
        carrier.book(parcel, reference=parcel)
        with db.atomic():
            db.mark_shipped(parcel)

    """
  static let shared = """
    shared: true
    channels:
      parcels: {kind: queue, dlq: true, redrive: depot}
    nodes:
      shipper:
        handlers:
          parcels:
            source: app/ship.py#ship
            do:
              - {effect: booking, key: parcel_id, source: "app/ship.py#ship: carrier.book("}  # Ours.
              - {write: shipped, key: parcel_id}

    """
  static let design = """
    include: common/shipping.yaml
    nodes:
      shop: {kind: client, do: [{send: parcels}]}
    expect: {once: [booking]}

    """

  let folder: Folder

  init(isConfirmed: Bool = true) throws {
    folder = try Folder()
    try write("headway.toml", "")
    try write("app/ship.py", Self.code)
    try write("designs/common/shipping.yaml", Self.shared)
    for name in ["order", "resend"] { try write("designs/\(name).yaml", Self.design) }
    if isConfirmed { try #require(run("lint designs --confirm").status == 0) }
  }

  func write(_ path: String, _ text: String) throws { try folder.write("project/\(path)", text) }
  func text(_ path: String) throws -> String { try folder.text("project/\(path)") }
  func url(_ path: String) -> URL { folder.url.appendingPathComponent("project/\(path)") }

  func edit(_ path: String, _ old: String, _ new: String) throws {
    try #require(try text(path).contains(old))
    try write(path, text(path).replacing(old, with: new))
  }

  func run(_ command: String) throws -> Program {
    try Program.run(command.split(separator: " ").map(String.init), in: url(""))
  }

  /// The exit code, and then each error and warning as `CODE FILE:LINE`.
  func findings(_ command: String) throws -> [String] {
    let program = try run(command + " --quiet --format concise")
    let lines = program.output.split(separator: "\n").compactMap {
      $0.wholeMatch(of: /(.+?:\d+):\d+: (?:error|warning): .* \[(\w+)\]/).map { "\($0.2) \($0.1)" }
    }
    return ["\(program.status)"] + lines
  }
}
