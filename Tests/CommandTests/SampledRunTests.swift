import Foundation
import LabTesting
import Testing

/// Failures that need a later request or the time of a person: their commands, and what a baseline makes of them.
@Suite struct SampledRunTests {
  private static let race = """
    rows:
      entry: {by: entry_id, states: [open, settled, dropped], initial: open}
    channels:
      collect: {kind: queue, dlq: true, redrive: treasurer}
    nodes:
      treasurer: {kind: client, do: [{send: collect}]}
      member: {kind: client, do: [{call: club.drop}]}
      club:
        concurrency: 5
        handlers:
          collect:
            - read: entry
              is: {open: [{effect: fee, key: entry_id}, {write: entry, from: [open], to: settled, else: []}]}
          drop: [{write: entry, from: [open], to: dropped, else: []}]
    max_outage: 5m
    expect: {at_most_once: [fee], implies: [{if: {entry: dropped}, not: fee}]}

    """
  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ command: String) throws -> Program {
    try Program.run(command.split(separator: " ").map(String.init), in: folder.url)
  }

  private func copy(_ name: String) throws {
    try folder.write("a.yaml", try #require(TextFile.read(Repository.path("Tests/Fixtures/sampled/\(name).yaml"))))
  }

  @Test func aRaceThatBecameCertainIsARegression() throws {
    try folder.write("a.yaml", Self.race)
    try #require(run("check a.yaml --write-baseline known.json").status == 0)
    #expect(try run("check a.yaml --baseline known.json").status == 0)
    try folder.write(
      "a.yaml", Self.race.replacing("from: [open], to: dropped", with: "from: [open, settled], to: dropped"))
    let result = try run("check a.yaml --baseline known.json")
    #expect(result.status == 1 && result.output.contains(", with no fault"), "\(result.output)")
  }

  @Test func aToleratedRaceCoversOnlyRequestsThatOverlap() throws {
    let tolerated = Self.race.replacing(
      "{effect: fee, key: entry_id}, ", with: "{effect: fee, key: entry_id}, {wait: 1m}, "
    )
    .replacing("expect: {", with: "expect: {tolerate: [{anomaly: STATE, under: [race], because: rare}], ")
    let later = "run a.yaml --start treasurer --start member --same entry_id --load"
    for (from, statuses) in [("[open]", [0, 0]), ("[open, settled]", [0, 1])] {
      try folder.write("a.yaml", tolerated.replacing("from: [open], to: dropped", with: "from: \(from), to: dropped"))
      let runs = try ["10s", "10m"].map {
        try Program.run(later.split(separator: " ").map(String.init) + ["{count: 2, every: \($0)}"], in: folder.url)
      }
      #expect(runs.map { Int($0.status) } == statuses, "\(from)")
    }
  }

  /// Method: under `--faults 0`, only `--seeds` finds the failure.
  @Test func theEntryOfARandomRunIsStaleOnceThatRunPasses() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge}]}

      """
    let check = "check a.yaml --faults 0 --seeds 100"
    try folder.write("a.yaml", design)
    try #require(run("\(check) --write-baseline known.json").status == 0)
    #expect(try folder.text("known.json").contains("\"run\""))
    func isStale() throws -> Bool {
      let output = try run("check a.yaml --faults 0 --baseline known.json --format concise").output
      return output.contains("is fixed, or has changed: DUP")
    }
    #expect(try !isStale())
    try folder.write("a.yaml", design.replacing("{effect: charge}", with: "{effect: charge, key: id}"))
    #expect(try isStale())
  }

  @Test func theTimeOfAnAnswerHasACommandAndIsSaved() throws {
    try copy("person-answers-after-the-expiry")
    #expect(try run("check a.yaml").output.contains("--takes flow/wait=122m"))
    #expect(try run("run a.yaml --choose 1=1 --takes wait=119m").status == 0)
    #expect(try run("run a.yaml --choose 1=1 --takes flow/wait=122m --save late.json").status == 1)
    #expect(try folder.text("late.json").contains("flow/wait=122m"))
    #expect(try run("replay late.json").output.contains("STATE"))
  }

  @Test(arguments: [
    ("trial/wait", "not a step and a time"), ("trial/wait=0s", "above zero"), ("trial/wiat=1h", "`trial/wait`"),
    ("wait=14d", "must be below 14d"),
  ])
  func aWrongTimeIsRefused(argument: String, message: String) throws {
    try copy("approval-with-a-long-timeout")
    let result = try run("run a.yaml --takes \(argument)")
    #expect(result.status == 64 && result.messages.contains(message), "\(result.messages)")
  }

  @Test func aLateRequestWithOneHoldIsASimpleRace() throws {
    try copy("withdrawal-behind-a-timer")
    let output = try run("check a.yaml --budget 1400 --format json").output
    #expect(!output.contains("HW908"), "a sweep that crashes loses no accepted work")
    let search = try #require(JSONReport(output).search())
    #expect((search["violations"] as? [[String: Any]])?.first?["code"] as? String == "STATE")
  }

  @Test(arguments: [("later-request-beside-a-window", true), ("later-request-and-a-plain-timer", false)])
  func aReportNamesItsBoundOnALaterRequest(name: String, isBounded: Bool) throws {
    try copy(name)
    let words = try run("check a.yaml").output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("a second request after the window") == isBounded, "\(words)")
  }

  /// Method: the printer gets an effect that a crash repeats, so that the load fails before its races are searched.
  @Test func aKnownFailureHidesNoDeepRace() throws {
    try copy("crash-then-a-race-of-three-holds")
    let both = try folder.text("a.yaml").replacing("      - tx:\n", with: "      - {effect: beep}\n      - tx:\n")
      .replacing("expect:\n", with: "expect:\n  at_most_once: [beep]\n")
    try folder.write("a.yaml", both)
    try #require(run("check a.yaml --write-baseline known.json").status == 0)
    let known = try folder.text("known.json")
    #expect(known.contains("DUP") && known.contains("STATE"), "\(known)")
  }

  @Test func aPassNamesItsBoundOnRacesAfterAFault() throws {
    try copy("crash-then-a-race-of-three-holds")
    let sound = try folder.text("a.yaml").replacing("not: {label: printed}", with: "not: {parcel: new}")
    try folder.write("a.yaml", sound)
    let words = try run("check a.yaml").output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("races after a fault that need more than"), "\(words)")
  }
}
