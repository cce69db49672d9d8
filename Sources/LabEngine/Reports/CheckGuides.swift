import DesignRules

/// What a check says about itself, beside the reader, the rules and the budgets: where it only looks as if something
/// had been checked, and where an excuse excuses nothing. A code keeps its meaning for ever.
extension Lab {
  /// In the order of their codes.
  static let ownCodes: [CodeGuide] = [
    CodeGuide(
      code: unstruckFaultCode, kind: .check, title: "a fault that never struck",
      what: """
        A scenario declares a fault whose moment never comes. Its run is that of another scenario, and fails, whatever \
        its outcome: it would stay green for ever.
        """,
      fix: "name a point that the run comes to, or a lower `nth`; `headway run` tells what it comes to",
      example: .design(
        shop("scenarios: {dies: {faults: [{crash: pay, after: work, nth: 9}], outcome: []}}"),
        then: ["check", "--faults", "0"])),
    CodeGuide(
      code: neverReachedCode, kind: .check, title: "an expectation that no run put to the test",
      what: """
        No run of the check came to what is expected to happen once, or to the end of the workflow. Whatever is said \
        about it holds, because nothing happens.
        """,
      fix: "add a scenario that gets there, or take it out of `expect`",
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
        A run in `headway-regressions` was saved on a design that has changed so much that the same steps are not \
        possible any more. It guards nothing.
        """,
      fix: "delete it, or save the failure anew with `headway check --save`",
      example: .commands([
        "headway explain HW202 --example try.yaml", "headway check try.yaml --save headway-regressions",
        "headway explain HW402 --example try.yaml", "headway check try.yaml --faults 0",
      ])),
    CodeGuide(
      code: RuleBook.unusedWaiverCode, kind: .check, title: "a waiver that waives nothing",
      what: """
        An entry of `allow` excuses a finding that is not there. The next one of its kind would be excused before \
        anybody has seen it.
        """,
      fix: "delete the entry",
      example: .design(shop("allow: [{rule: HW302, because: the circle is known}]"), then: ["lint"])),
    CodeGuide(
      code: RuleBook.expiredWaiverCode, kind: .check, title: "a waiver that has ended",
      what: "An entry of `allow` was to last until a day that is over, and what it excused is still there.",
      fix: "mend what it excused, or decide anew and write the next date",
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
      code: staleBaselineCode, kind: .check, title: "a baseline entry for what is not found any more",
      what: """
        The baseline lists a problem that has been mended. While the entry is there the problem could come back and \
        nobody would be told.
        """,
      fix: "write the baseline anew with `--write-baseline`, or delete the entry",
      example: .commands([
        "headway explain HW202 --example try.yaml", "headway lint try.yaml --write-baseline known.json",
        "headway explain HW402 --example try.yaml", "headway lint try.yaml --baseline known.json",
      ])),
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
