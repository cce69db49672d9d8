import Documents
import GraphFile
import Text

/// A value that a deployment passes to the infrastructure files, and that an overlay can give under `parameters`.
struct Parameter {
  let name: String
  var usual: String?
  var allowed: [String] = []

  /// The value to propose in a new overlay. Never the default, which would confirm a trial stage unseen.
  var proposal: String { allowed.first(where: Deployment.isProduction) ?? Deployment.other }

  /// The parameters that a file declares, or uses without a declaration as a state machine or serverless.yml does.
  static func all(in bytes: [UInt8], named name: String) -> [Parameter] {
    let text = String(decoding: bytes, as: UTF8.self)
    func names(after mark: String) -> [Parameter] {
      text.split(separator: mark, omittingEmptySubsequences: false).dropFirst().map { rest in
        let start = rest.drop { $0 == " " || $0 == "\t" || $0 == "\"" || $0 == "'" || $0 == ":" }
        return Parameter(name: String(start.prefix { $0.isLetter || $0.isNumber || $0 == "_" || $0 == "-" }))
      }
    }
    if name.hasSuffix(".tf") { return names(after: "variable") + [Parameter(name: "workspace")] }
    let root = TemplateFiles.parse(bytes) ?? .nothing
    let declared = root.entries("Parameters").map {
      Parameter(name: $0.name, usual: $0.value["Default"]?.text, allowed: $0.value["AllowedValues"]?.texts ?? [])
    }
    let options = root["provider"] == nil ? [] : [Parameter(name: "stage"), Parameter(name: "region")]
    return declared + options + ["${", "sls:", "opt:", "param:", "env:", "ImportValue"].flatMap(names(after:))
  }
}

extension Overlay {
  /// Notes each entry of `parameters` that has no effect, or whose value the template would reject.
  func noteMistakenParameters(_ files: TemplateFiles) {
    guard !root.entries("parameters").isEmpty else { return }
    let own = files.name(of: root)
    let known = files.bundle.files.filter { $0.name != own }.flatMap { Parameter.all(in: $0.bytes, named: $0.name) }
    let (byName, names) = (Dictionary(grouping: known, by: \.name), known.map(\.name))
    var nearest = NearestName()
    let paths = Set(files.bundle.files.map(\.name))
    // Skip what nothing declares: pseudo parameters, dynamic references, and the paths that supply a missing file.
    for entry in root.entries("parameters") where entry.name == Resource.validName(entry.name) {
      if entry.value.text.flatMap({ FileBundle.path($0) }).map(paths.contains) == true { continue }
      guard let declarations = byName[entry.name] else {
        let meant = nearest.nearest(to: entry.name, among: names)
        files.caution(
          "no file has the parameter \(entry.key.kindText), so its value is not used", at: entry.key,
          hint: meant.map { "did you mean `\($0)`?" } ?? "remove it from `parameters`")
        continue
      }
      if entry.value.text == Deployment.other {
        files.caution(
          "\(entry.key.kindText) still has a placeholder", at: entry.value, hint: "give the deployment's value")
        continue
      }
      let allowed = declarations.flatMap(\.allowed)
      guard let value = entry.value.text, !allowed.isEmpty,
        !value.pieces(", ").allSatisfy(allowed.contains) && !allowed.contains(value)
      else { continue }
      let meant = nearest.nearest(to: value, among: allowed)
      files.caution(
        "\(entry.value.kindText) is not among the `AllowedValues` of \(entry.key.kindText)", at: entry.value,
        hint: meant.map { "did you mean `\($0)`?" } ?? "choose one of \(shortened(allowed.joined(separator: ", ")))")
    }
  }
}
