import DesignRules
import GraphFile
import LabEngine

/// What a check says about itself, beside the reader, the rules and the budgets: where it only looks as if something
/// had been checked, and where an excuse excuses nothing. A code keeps its meaning for ever.
extension Lab {
  /// In the order of their codes.
  static let ownCodes: [CodeGuide] = [
    CodeGuide(
      code: unstruckFaultCode, kind: .check, title: "a fault that was never injected",
      what: """
        The run never reaches the point at which a scenario's fault is injected. The scenario fails whatever its \
        outcome, because it does not test what it claims to.
        """,
      fix: "name a point that the run reaches, or lower `nth`; `headway run` shows the steps",
      example: .design(
        shop("scenarios: {dies: {faults: [{crash: pay, after: work, nth: 9}], outcome: []}}"),
        then: ["check", "--faults", "0"])),
    CodeGuide(
      code: neverReachedCode, kind: .check, title: "an expectation that no run tested",
      what: """
        The expectation is not tested: no run could have violated it. No run reached an effect that is expected to \
        happen once, or the end of the workflow. Or `answers` and `drains` measured nothing: there is no load, it \
        ends too early, or a fault never ends. Or nothing in the design can be stale or overloaded, as `max_age` or \
        `never` assumes. As a note: no expectation requires an effect under `scan` or `is`.
        """,
      fix: "add a scenario that reaches it, or remove it from `expect`",
      example: .design(
        """
        name: unheard
        nodes:
          web: {kind: client, do: [{publish: orders, event: Placed}]}
          shop: {trigger: orders, do: [{when: Placed, write: order}, {when: Paid, write: parcel}]}
        expect: {once: [parcel]}
        """, then: ["check"])),
    CodeGuide(
      code: staleRunCode, kind: .check, title: "a saved run that no longer fits",
      what: """
        The design has changed so much that a run in `headway-regressions` can no longer be replayed, so the run \
        cannot catch a regression.
        """,
      fix: "delete it, or save the failure again with `headway check --save`",
      example: .commands([
        "headway explain HW202 --example try.yaml", "headway check try.yaml --save headway-regressions",
        "headway explain HW402 --example try.yaml", "headway check try.yaml --faults 0",
      ])),
    CodeGuide(
      code: RuleBook.unusedWaiverCode, kind: .check, title: "an unused waiver",
      what: "An `allow` entry matches no finding. It would silently hide the next finding of that kind.",
      fix: "delete the entry",
      example: .design(shop("allow: [{rule: HW302, because: the circle is known}]"), then: ["lint"])),
    CodeGuide(
      code: RuleBook.expiredWaiverCode, kind: .check, title: "an expired waiver",
      what: "An `allow` entry has expired, and the finding that it waived is still there.",
      fix: "fix the finding, or set a later date",
      example: .design(
        """
        name: payment
        nodes:
          web: {kind: client, do: [{call: pay, retry: 2}]}
          pay: {do: [{effect: charge}]}
        expect: {once: [charge]}
        allow: [{rule: HW202, because: the key comes with the next release, until: 2020-01-31}]
        """, then: ["lint"])),
    CodeGuide(
      code: staleBaselineCode, kind: .check, title: "a baseline entry that no longer occurs",
      what: "The baseline lists a problem that has been fixed. The entry would hide it if it came back.",
      fix: "regenerate the baseline with `--write-baseline`, or delete the entry",
      example: .commands([
        "headway explain HW202 --example try.yaml", "headway lint try.yaml --write-baseline known.json",
        "headway explain HW402 --example try.yaml", "headway lint try.yaml --baseline known.json",
      ])),
    CodeGuide(
      code: Diagnostic.platformNoteCode, kind: .check, title: "a note on an infrastructure file",
      what: """
        A part of the system was not read, an overlay's value is not deployed, a value or step is a guess, a resource \
        is not modelled, or a setting may be a mistake. The first two rule out a plain PASS, and fail with `--strict`. \
        The others never change the exit code.
        """,
      fix: "state the missing facts in an overlay; `headway init FILE` writes one",
      example: .design(
        """
        Resources:
          Worker: {Type: AWS::Lambda::Function}
          Billing: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "https://example.com/billing.yaml"}}
        """, then: ["check"])),
  ]

  /// A design without a mistake, and one more line.
  private static func shop(_ line: String) -> String {
    """
    name: payment
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {work: idempotent, do: [{effect: charge, key: order_id}]}
    expect: {once: [charge]}
    \(line)
    """
  }
}
