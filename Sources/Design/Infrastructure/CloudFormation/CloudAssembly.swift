import Documents
import GraphFile

/// The `manifest.json` of a `cdk.out` folder, which lists the stacks of one application or stage.
public enum CloudAssembly {
  public static let manifestName = "manifest.json"
  static let stackType = "aws:cloudformation:stack"

  /// The template files of the stacks, relative to the manifest.
  public static func templates(in manifest: [UInt8]) -> [String] {
    TemplateFiles.parse(manifest).map(templates)?.compactMap { $0.text.flatMap { FileBundle.path($0) } } ?? []
  }

  /// The folders of the stages, relative to the manifest.
  public static func stages(in manifest: [UInt8]) -> [String] {
    TemplateFiles.parse(manifest).map(stages)?.compactMap(\.text) ?? []
  }

  static func isManifest(_ root: Item) -> Bool {
    root["version"] != nil
      && root.entries("artifacts").contains { [stackType, stageType].contains($0.value["type"]?.text) }
  }

  /// Opens the template of each stack, and returns it with the path that names it.
  static func stacks(_ manifest: Item, _ files: TemplateFiles) -> [(template: Item, path: Item)] {
    for stage in stages(manifest) {
      files.note("the stage in \(stage.kindText) is a separate application", at: stage, hint: "it has its own manifest")
    }
    if templates(manifest).isEmpty {
      let hint = stages(manifest).first?.text.map { "name a stage, such as `\($0)/\(manifestName)` beside this file" }
      files.error(.emptyFile, at: manifest, "this application has no stacks of its own", hint: hint)
    }
    return templates(manifest).compactMap { path in
      guard let template = files.document(at: path) else {
        files.unread("the stack in \(path.kindText) is not read", at: path, hint: "run `cdk synth` again")
        return nil
      }
      // A stack may be empty, unlike a template that the user names.
      return template.entries("Resources").isEmpty ? nil : (template, path)
    }
  }

  private static func templates(_ manifest: Item) -> [Item] { properties("templateFile", of: stackType, in: manifest) }

  /// The folders of the nested assemblies. Each is an application of its own.
  private static func stages(_ manifest: Item) -> [Item] { properties("directoryName", of: stageType, in: manifest) }

  private static let stageType = "cdk:cloud-assembly"

  private static func properties(_ name: String, of type: String, in manifest: Item) -> [Item] {
    manifest.entries("artifacts").filter { $0.value["type"]?.text == type }
      .map { $0.value.at("properties", name) ?? $0.key }
  }
}
