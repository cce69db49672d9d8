import LabEngine
import ProgressGraph
import Results
import Testing

/// `always` and `never` judge what the end of a run no longer shows.
@Suite struct MomentTests {
  private static let cases = [
    ConsumerCase(
      name: "each turn asks",
      steps: """
        {loop: 2, by: call_id, choose: {pay: [{wait: approved, from: outside}, {effect: refund, key: call_id}], \
        done: []}}
        """, expect: "implies: [{if: refund, then: approved, always: true}]", codes: []),
    ConsumerCase(
      name: "an earlier turn asked",
      steps: """
        {loop: 2, by: call_id, choose: {pay: [{effect: refund, key: call_id}], ask: [{wait: approved, from: \
        outside}], done: []}}
        """, expect: "implies: [{if: refund, then: approved, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "asked before the loop",
      steps: """
        {wait: approved, from: outside}, {loop: 2, by: call_id, choose: {pay: [{effect: refund, key: call_id}], \
        done: []}}
        """, expect: "implies: [{if: refund, then: approved, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "asked before all items",
      steps: "{wait: approved, from: outside}, {each: 2, by: call_id, do: [{effect: refund, key: call_id}]}",
      expect: "implies: [{if: refund, then: approved, always: true}]", codes: []),
    ConsumerCase(
      name: "asked afterwards", steps: "{effect: refund, key: id}, {wait: approved, from: outside}",
      expect: "implies: [{if: refund, then: approved, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "asked afterwards, without always", steps: "{effect: refund, key: id}, {wait: approved, from: outside}",
      expect: "implies: [{if: refund, then: approved}]", codes: []),
    ConsumerCase(
      name: "an approval is not acted on",
      steps: "{wait: {approved: [], rejected: [{effect: refund, key: id}]}, from: outside}",
      expect: "implies: [{if: approved, then: refund}]", codes: [.state]),
    ConsumerCase(
      name: "one commit", steps: "{tx: [{write: debit}, {write: credit}]}",
      expect: "implies: [{if: debit, then: credit, always: true}]", codes: []),
    ConsumerCase(
      name: "two commits", steps: "{write: debit}, {write: credit}",
      expect: "implies: [{if: debit, then: credit, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "the row moves first", steps: "{write: job, to: done}, {effect: mail, key: id}",
      expect: "implies: [{if: {job: done}, then: mail, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "the row moves last", steps: "{effect: mail, key: id}, {write: job, to: done}",
      expect: "implies: [{if: {job: done}, then: mail, always: true}]", codes: []),
    ConsumerCase(
      name: "a race of branches",
      steps: "{parallel: [[{call: bank, key: id}], [{compute: pack, takes: 1s}, {effect: parcel, key: id}]]}",
      expect: "implies: [{if: parcel, then: charge, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "all items come first",
      steps: "{each: 2, by: part, do: [{effect: pack, key: part}]}, {effect: parcel, key: id}",
      expect: "implies: [{if: parcel, then: pack, always: true}]", codes: []),
    ConsumerCase(
      name: "one item comes first",
      steps: "{each: 2, by: part, join: any, do: [{call: bank, key: part}]}, {effect: parcel, key: id}",
      expect: "implies: [{if: parcel, then: charge, always: true}]", bank: "{effect: charge, key: part}",
      codes: [.state]),
    ConsumerCase(
      name: "released before the next",
      steps: "{effect: old, key: id}, {effect: release, key: id}, {effect: new, key: id}",
      expect: "compensated_by: {old: release}, implies: [{if: new, not: old, always: true}]", codes: []),
    ConsumerCase(
      name: "released after the next",
      steps: "{effect: old, key: id}, {effect: new, key: id}, {effect: release, key: id}",
      expect: "compensated_by: {old: release}, implies: [{if: new, not: old, always: true}]", codes: [.state]),
    ConsumerCase(
      name: "a tolerated order", steps: "{effect: parcel, key: id}, {effect: charge, key: id}",
      expect: """
        implies: [{if: parcel, then: charge, always: true}], tolerate: [{anomaly: STATE, of: parcel, because: \
        cheap}]
        """, codes: []),
    ConsumerCase(
      name: "a forbidden effect is undone",
      steps: "{effect: hold, key: id, undo: {effect: release, key: id}}, {fail: sorry}", expect: "never: [hold]",
      codes: [.state]),
    ConsumerCase(
      name: "a fault leads to a forbidden effect",
      steps: "{call: bank, key: id, retry: 0, on_error: [{effect: gift, key: id}]}", expect: "never: [gift]",
      codes: [.state]),
    ConsumerCase(
      name: "a forbidden effect is out of reach",
      steps: "{call: bank, key: id, on_error: {Declined: [{effect: gift, key: id}]}}", expect: "never: [gift]",
      bank: "{read: ban, row: id, found: [{fail: Declined}]}", codes: []),
    ConsumerCase(
      name: "a resumed node decides the call again",
      steps: """
        {do: [{loop: 1, by: call_id, choose: {pay: [{wait: {approved: [{effect: refund, key: call_id}], \
        rejected: []}, from: outside}]}}], retry: 3}
        """,
      expect: """
        implies: [{if: refund, then: approved, always: true}], tolerate: [{anomaly: DUP, because: not the \
        subject}]
        """, codes: [.state]),
    ConsumerCase(
      name: "a resumed node keeps its call",
      steps: """
        {do: [{loop: 1, by: call_id, recorded: true, choose: {pay: [{wait: {approved: [{effect: refund, key: \
        call_id}], rejected: []}, from: outside}]}}], retry: 3}
        """, expect: "implies: [{if: refund, then: approved, always: true}]", codes: []),
  ]

  @Test(arguments: cases)
  func `a check finds exactly these violations`(design: ConsumerCase) throws {
    #expect(try design.foundCodes() == design.codes)
  }

  @Test(arguments: [true, false])
  func `another request can take the consequence back`(isAlways: Bool) throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: order, key: id, retry: 3}]}
        desk: {kind: client, do: [{wait: 1h}, {effect: refund, key: id}]}
        order: {work: durable, do: [{reply: ok}, {effect: charge, key: id}, {wait: 1d}, {effect: parcel, key: id}]}
      expect:
        once: [{charge: id}, {parcel: id}, {refund: id}]
        compensated_by: {charge: refund}
        implies: [{if: parcel, then: charge, always: \(isAlways)}]
      """)
    #expect(design.check().search?.violations.contains { $0.code == .state } == true)
  }

  @Test(arguments: [
    ("{wait: go, from: outside}, {wait: go, from: outside}", ["give each question its own answer name"]),
    ("{wait: go, from: outside, timeout: 1d, else: [{wait: go, from: outside}]}", []),
  ])
  func `two questions need two answer names`(waits: String, hints: [String]) {
    let design = ConsumerCase(
      name: "", steps: waits + ", {effect: refund}", expect: "implies: [{if: refund, then: go}]", codes: [])
    #expect(design.loaded.diagnostics.compactMap(\.hint) == hints)
  }

  @Test(arguments: [
    ("never: [refnud]", "did you mean `refund`?"), ("never: [refund], once: [refund]", "remove it from one of them"),
    ("implies: [{if: refund, then: aproved}]", "did you mean `approved`?"),
    ("implies: [{if: refund, then: signed}]", "a signal counts once a wait takes it: `{wait: signed, from: outside}`"),
    ("never: [parked]", "write `PARKED` for the code, or rename the effect"),
  ])
  func `a mistake says what to write`(expect: String, hint: String) {
    let steps = "{wait: approved, from: outside}, {effect: refund}, {effect: parked}"
    #expect(ConsumerCase(name: "", steps: steps, expect: expect, codes: []).loaded.diagnostics.map(\.hint) == [hint])
  }
}
