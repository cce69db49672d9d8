/// Mistakes of a single value.
extension DiagnosticGuide {
  static let unknownKey = DiagnosticGuide(
    title: "unknown key",
    what: "A key that this part of a design does not have. It would do nothing, whoever wrote it counts on it.",
    fix: "take the name that the message suggests; `headway schema` gives editors the list",
    failing: """
      nodes:
        web: {kind: client, do: [{call: shop, retries: 2}]}
        shop: {do: [{write: order}]}
      """)

  static let duplicateName = DiagnosticGuide(
    title: "name that stands twice",
    what: "Two entries of one name, of which only one could count.",
    fix: "rename one of them, or join them",
    failing: """
      nodes:
        shop: {do: [{write: order}]}
        shop: {do: [{write: parcel}]}
      """)

  static let missingKey = DiagnosticGuide(
    title: "missing key",
    what: "Something is not said that nobody can guess.",
    fix: "add the key that is named",
    failing: "name: nothing")

  static let wrongType = DiagnosticGuide(
    title: "value of the wrong type",
    what: "A map stands where a list belongs, a text where a number does, or nothing at all.",
    fix: "write what the message expects; steps are a list, also a single one",
    failing: """
      nodes:
        shop: {do: {write: order}}
      """)

  static let unknownWord = DiagnosticGuide(
    title: "unknown word",
    what: "Only certain words are possible here, and this is none of them.",
    fix: "take one of the words that the message names",
    failing: """
      nodes:
        shop: {kind: servise, do: [{write: order}]}
      """)

  static let missingUnit = DiagnosticGuide(
    title: "duration without a unit",
    what: "`10` could be milliseconds or hours.",
    fix: "write the unit: `10ms`, `10s`, `10m`, `10h` or `10d`",
    failing: """
      nodes:
        shop: {latency: 10, do: [{write: order}]}
      """)

  static let malformedValue = DiagnosticGuide(
    title: "value that cannot be read",
    what: "The value is of the right kind and says nothing: a date that is none, a reason without words.",
    fix: "write it as the message shows",
    failing: """
      nodes:
        shop: {latency: 1M, do: [{write: order}]}
      """)

  static let outOfRange = DiagnosticGuide(
    title: "value out of range",
    what: "A number, a length or a count beyond what makes sense here, or beyond what can be executed.",
    fix: "stay within the bounds that the message names",
    failing: """
      nodes:
        shop: {concurrency: 0, do: [{write: order}]}
      """)

  static let malformedName = DiagnosticGuide(
    title: "name that nobody could refer to",
    what: """
      Calls are written `NODE.HANDLER` and faults `NODE/STEP`: a name with a `.` or a `/` in it would be taken \
      apart.
      """,
    fix: "use a hyphen instead",
    failing: """
      nodes:
        shop.eu: {do: [{write: order}]}
      """)

  static let tooMany = DiagnosticGuide(
    title: "more parts than can be counted",
    what: "More than 65,535 nodes, channels, steps or names: a file that a program wrote, and not about one system.",
    fix: "check one system at a time",
    failing: "nodes:\n" + (0...GraphAssembly.most).map { "  n\($0): {do: []}\n" }.joined())

  static let unknownVersion = DiagnosticGuide(
    title: "unknown version of the format",
    what: """
      The file says by `headway:` that it is written for another version of the format, and might mean something \
      else.
      """,
    fix: "use the version of headway that the file asks for, or leave the key out",
    failing: """
      headway: 2
      nodes: {web: {kind: client, do: []}}
      """)
}
