import ArgumentParser
import Checking
import LabEngine
import LabUI
import ProgressGraph
import Reporting

/// The first files of somebody who begins.
struct InitCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init",
    abstract: "Create a starter design with schema and settings, or an overlay for a template. Never overwrites.",
    discussion: """
      EXAMPLES:
        headway init
        headway init designs
        headway init template.yaml
        headway init --examples
        headway init --skill

      With an infrastructure file, it writes headway.yaml beside it: the questions that the file cannot answer.
      """)

  @Argument(
    help: ArgumentHelp("The folder to write into; it is created if necessary.", valueName: "folder"),
    completion: .directory)
  var folder = "."

  @Flag(help: "Write the example designs and the lessons instead, as the folders Graphs and Tutorials.")
  var examples = false

  @Flag(help: "Write a skill instead, with which a coding agent derives a design from source code.")
  var skill = false

  func validate() throws {
    if examples, skill { throw ValidationError("Pass either `--examples` or `--skill`.") }
  }

  func run() throws {
    if examples { return try writeExamples() }
    if skill { return try writeSkill() }
    let isFile = [".yaml", ".yml", ".json", ".template", ".tf"].contains(where: folder.hasSuffix)
    if isFile, !GraphPaths.isFolder(folder) { return try writeOverlay(for: folder) }
    // The next `cdk synth` would delete what is written into its folder.
    let manifest = GraphPaths.design(at: folder)
    if manifest != folder { return try writeOverlay(for: manifest) }
    let files = [
      ("first.yaml", Self.design), ("headway.schema.json", Lab.jsonSchema()), (ConfigFiles.projectName, Self.settings),
    ]
    try writing(OutputFile.makeFolder(folder))
    let templates = DesignSearch([folder]).designs.compactMap(\.found).filter { $0.loaded.graph != nil }
    for (name, text) in files { try create(path(of: name), text) }
    let design = quotedPath(path(of: "first.yaml"))
    let next = templates.isEmpty ? "next" : "or  "
    if !templates.isEmpty { lead(to: templates) }
    Console.message("\(next)     headway lab \(design)\n         headway check \(design)")
  }

  /// Names the infrastructure files below the folder, the largest designs first.
  private func lead(to templates: [FoundDesign]) {
    let open = templates.filter { found in
      !([found.path] + found.parts).contains { GraphPaths.name(of: $0) == Lab.overlayName }
    }
    let ranked = open.sorted { $0.loaded.graph?.nodes.count ?? 0 > $1.loaded.graph?.nodes.count ?? 0 }
    let designs = templates.count == 1 ? "1 design" : "\(templates.count) designs"
    Console.message("found    \(designs) in infrastructure files; first.yaml is only an example")
    Console.message("next     headway check \(quotedPath(folder))")
    for found in ranked.prefix(5) {
      Console.message(Notes.oneLine("         headway init \(quotedPath(GraphPaths.relative(found.path)))"))
    }
    guard !ranked.isEmpty else { return }
    let more = ranked.count > 5 ? ", as for \(ranked.count - 5) smaller designs" : ""
    Console.message("         `init` writes the questions that a file leaves open\(more)")
  }

  private func path(of name: String) -> String { folder == "." ? name : "\(folder)/\(name)" }

  /// Writes a file unless it exists, and reports the outcome. Returns true if it was written.
  @discardableResult
  private func create(_ path: String, _ text: String) throws -> Bool {
    let isWritten = try !GraphPaths.exists(path) && writing(OutputFile(path).create(Array(text.utf8)))
    Console.message(isWritten ? "written  \(path)" : "kept     \(path): it already exists")
    return isWritten
  }

  private func writeExamples() throws(CommandFailure) {
    guard !folder.isEmpty else { throw CommandFailure(message: "the folder name is empty", status: 64) }
    let files = EmbeddedExamples.files
    let missing = files.filter { !GraphPaths.exists("\(folder)/\($0.path)") }
    try writing(OutputFile.makeFolder(folder))
    try writing(EmbeddedExamples.write(missing, into: folder))
    let prefix = folder == "." ? "" : folder.hasSuffix("/") ? folder : folder + "/"
    Console.message("written  \(missing.count) of \(files.count) files in \(prefix)Graphs and \(prefix)Tutorials")
    if missing.count < files.count { Console.message("kept     the others: they already exist") }
    let (design, all) = (quotedPath(prefix + "Graphs/naive-checkout.yaml"), quotedPath(prefix + "Graphs"))
    Console.message("next     headway lab \(design)\n         headway check \(all)")
  }

  private func writeSkill() throws {
    guard !folder.isEmpty else { throw CommandFailure(message: "the folder name is empty", status: 64) }
    for (name, text) in AgentSkill.files {
      let path = path(of: "\(AgentSkill.folder)/\(name)")
      try writing(OutputFile.makeFolder(GraphPaths.folder(of: path)))
      try create(path, text)
    }
    Console.message("next     ask your coding agent to check a flow of this repository with the headway skill")
    Console.message("         if it reads skills from another folder, such as .claude/skills, link the skill there")
  }

  private func writeOverlay(for template: String) throws {
    let path = GraphPaths.folder(of: template) + Lab.overlayName
    guard let text = try TemplateFolder(of: template).load()?.firstOverlay else {
      let cause =
        GraphPaths.exists(template) ? "is not a template, state machine, plan or serverless.yml" : "does not exist"
      throw CommandFailure.cannot("'\(template)' \(cause)")
    }
    let names = template.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    if names.last == "manifest.json", let output = names.lastIndex(of: "cdk.out") {
      // `cdk.out` is generated and not committed, so the overlay goes beside it.
      let outer = (names[..<output] + [Lab.overlayName]).joined(separator: "/")
      let assembly = names[output...].dropLast().joined(separator: "/")
      try create(outer, text.replacing("\nfrom: manifest.json\n", with: "\nfrom: \(assembly)\n"))
      return Console.message("next     answer its questions, then: headway check \(quotedPath(outer))")
    }
    guard try create(path, text) else {
      if template == path || TemplateFolder(of: template).parts(withOverlay: true).contains(path) { return }
      return Console.message(
        "next     it does not name \(GraphPaths.name(of: template)): add that to its `from`, which takes a list")
    }
    Console.message("next     answer its questions, then: headway check \(quotedPath(template))")
  }

  private static let design = """
    # yaml-language-server: $schema=headway.schema.json
    name: first
    summary: An order that must reach the warehouse exactly once.
    channels:
      parcels: {kind: queue, dlq: true, redrive: warehouse-team}
    nodes:
      web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
      shop:
        work: idempotent
        do:
          # One commit. Remove the `tx`, and `headway check` shows the faults that separate the two steps.
          - tx: [{write: order}, {send: parcels}]
      warehouse:
        trigger: parcels
        work: idempotent
        # A repeated send arrives with a new id. The key is the same in both copies.
        do: [{write: parcel, key: order_id}]
    workflow: {start: web, core: [shop, warehouse]}
    expect:
      once: [order, parcel]
    scenarios:
      shop-dies:
        summary: The shop crashes after its work, before it replies. The caller retries.
        faults: [{crash: shop, after: work}]
        outcome: []
      an-order-that-nobody-can-pack:
        summary: A poison order goes to the dead-letter queue, and later orders continue.
        faults: [{poison: warehouse/parcel}]
        outcome: [PARKED]

    """

  /// Every setting as a remark, so that the file changes nothing until somebody wants it to.
  private static var settings: String {
    let lines = Setting.allCases.map { setting in
      "# \(setting.help): \(setting.choices.joined(separator: ", "))\n# \(setting.rawValue) = "
        + "\(setting.literal(setting.standard))\n"
    }
    return "# Lab settings for this folder and below. `headway config show --origin` shows the effective values.\n\n"
      + lines.joined(separator: "\n") + "\n# [keys]\n# step_forward = [\".\"]   # `headway keys` lists the actions\n"
      + "\n# Your team's severities for the design rules; `headway explain` lists them.\n# [rules]\n# HW103 = \"off\"\n"
  }
}
