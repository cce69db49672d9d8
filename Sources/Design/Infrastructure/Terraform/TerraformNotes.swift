import Documents
import GraphFile
import Primitives

/// Collects what a Terraform root module leaves open, and writes one note for each cause.
struct TerraformNotes {
  /// How many instances `count` or `for_each` made: as many as it says, none, or one because it is unknown.
  enum Outcome { case some, none, one }

  static let planAdvice = "check the plan instead: `terraform show -json plan.bin >plan.json`"

  private let files: TemplateFiles
  /// The variables of the root module that have no value.
  var open: Set<String> = []
  /// The variables of the root module that have their default.
  var defaulted: Set<String> = []
  /// The defaults that name a stage other than production, by variable.
  var stages: [String: HCLValue] = [:]
  /// The variables that decide a setting.
  var settings: Set<String> = []
  /// The variables that decide whether a part of the system exists.
  private var switches: Set<String> = []
  private var loops: [(loop: HCLValue, block: HCLBlock, outcome: Outcome)] = []
  private var remote: [HCLBlock] = []

  init(_ files: TemplateFiles) { self.files = files }

  mutating func record(_ loop: HCLValue, of block: HCLBlock, outcome: Outcome) {
    switches.formUnion(loop.inputs)
    loops.append((loop, block, outcome))
  }

  mutating func record(unread call: HCLBlock) { remote.append(call) }

  func noteExcess(of block: HCLBlock, over limit: Int) {
    files.unread("only \(limit) instances of `\(block.address)` are read", at: block.key, hint: Self.planAdvice)
  }

  /// `setters` gives the files of variables that were not chosen, and would change a variable.
  func write(first file: String, setters: (String) -> [String]) {
    func advice(for variables: [String]) -> String {
      guard let variable = variables.first else { return Self.planAdvice }
      let paths = variables.flatMap(setters)
      guard let path = paths.first(where: { $0.pieces("/").last?.hasPrefix("prod") == true }) ?? paths.first else {
        return "set it in headway.yaml: `parameters: {\(variable): VALUE}`"
      }
      return "name the file of your environment in headway.yaml: `from: [\(file), \(path)]`"
    }
    writeLoops(advice)
    writeModules()
    for name in settings.sorted() where setters(name).isEmpty {
      guard let stage = stages[name], let text = stage.text else { continue }
      files.openParameters.insert(name)
      files.unread(
        "only the settings for `\(text)`, the default of `\(name)`, are read",
        at: Item(content: .faulty, place: stage.place), hint: advice(for: [name]))
    }
    let decisive = settings.union(switches)
    files.openParameters.formUnion(decisive.intersection(open))
    let changed = decisive.sorted().filter { !setters($0).isEmpty }
    let skipped = changed.flatMap(setters).withoutRepeats
    guard let (_, offset) = skipped.compactMap(files.text).first else { return }
    files.unread(
      "\(Self.listed(skipped)) would set \(Self.listed(changed)), but Terraform reads such a file only with `-var-file`",
      at: Item(content: .faulty, place: Place(line: UInt32(offset + 1), column: 1)), hint: advice(for: changed))
  }

  private func writeLoops(_ advice: ([String]) -> String) {
    func causes(_ loop: HCLValue) -> [String] {
      loop.inputs.intersection(loop.isOpen || loop.isFailure || loop.hasAnyKey ? open : defaulted).sorted()
    }
    let told = loops.filter { loop, _, outcome in
      guard outcome == .none else { return loop.isOpen || outcome == .one }
      return loop.isOpen ? loop.alternatives.contains(where: \.makesInstances) : !causes(loop).isEmpty
    }
    let folded = Self.groups(of: told) { "\($0.outcome) \($0.loop.isOpen)" }.flatMap { alike in
      let apart = Self.groups(of: alike) { causes($0.loop).joined(separator: " ") }
      return apart.count > 3 ? [alike] : apart
    }
    for group in folded {
      let (loop, block, outcome) = group[0]
      let (variables, addresses) = (
        group.flatMap { causes($0.loop) }.withoutRepeats, group.map(\.block.address).withoutRepeats
      )
      let (what, isOne) = (Self.listed(addresses), addresses.count == 1)
      let cause = variables.isEmpty ? "a value" : Self.listed(variables, atMost: 20)
      let (key, hint) = (block.key, advice(variables))
      switch outcome {
      case .one:
        let names = isOne ? block.key.kindText : "of each of \(what)"
        files.note("guess: there is one \(names)", at: key.guessed, hint: hint)
      case .some:
        files.note(
          "guess: \(what) exist\(isOne ? "s" : ""), which depends on \(cause), known only at deploy time",
          at: key.guessed, hint: hint)
      case .none:
        let reason =
          loop.isOpen
          ? "\(isOne ? "it exists" : "they exist") only in another deployment, depending on \(cause)"
          : "the default of \(cause) switches \(isOne ? "it" : "them") off"
        files.unread("\(what) \(isOne ? "is" : "are") not read: \(reason)", at: key, hint: hint)
      }
    }
  }

  private func writeModules() {
    for calls in Self.groups(of: remote, by: { String($0.source.prefix { $0 != "?" }) }) {
      let (source, names) = (calls[0].source, calls.map { $0.labels[0] }.withoutRepeats)
      let start =
        "the module\(names.count == 1 ? "" : "s") \(Self.listed(names)) \(names.count == 1 ? "is" : "are") not read"
      // A Git address may have a token in front of its host.
      let shown = String((source.after("@") ?? source).prefix { $0 != "?" }.suffix(120))
      if TerraformRoles.isLocal(source) {
        files.unread(
          "\(start): `\(shown)` has no `*.tf` files, or is outside of the repository", at: calls[0].key,
          hint: Self.planAdvice)
      } else if TerraformRoles.isHarmless(source) {
        files.note("\(start): by its name, `\(shown)` has no functions or queues", at: calls[0].key)
      } else {
        files.unread(
          "\(start): `\(shown)` is not downloaded", at: calls[0].key,
          hint: "run `terraform init -backend=false` in the root module, or \(Self.planAdvice)")
      }
    }
  }

  private static func groups<Element>(of elements: [Element], by key: (Element) -> String) -> [[Element]] {
    var groups = Dictionary(grouping: elements, by: key)
    return elements.compactMap { groups.removeValue(forKey: key($0)) }
  }

  private static func listed(_ names: [String], atMost most: Int = 4) -> String {
    names.prefix(most).map { "`\($0)`" }.joined(separator: ", ")
      + (names.count > most ? " and \(names.count - most) more" : "")
  }
}
