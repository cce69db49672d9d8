import Testing

/// Compares the import lines of the sources with `layers` in `Package.swift`.
@Suite struct LayerTests {
  private struct Module {
    let layer: Int
    let folder: String
    let imports: Set<String>

    var name: String { String(folder.split(separator: "/").last ?? "") }
  }

  /// System modules, which the manifest does not list, and who may import them.
  private static let system: [String: Set<String>] = [
    "headway": ["Foundation", "Glibc", "Synchronization"], "Curses": ["Glibc"], "Exploration": ["Synchronization"],
    "ClusterModel": ["Synchronization"], "Remedies": ["Synchronization"], "Searching": ["Synchronization"],
    "GraphFile": ["Synchronization"], "Stepping": ["Synchronization"], "Checking": ["Synchronization"],
    "Primitives": ["Synchronization"], "LabEngine": ["Synchronization"], "CouplingRuns": ["Synchronization"],
  ]

  @Test func `a module imports exactly what it lists, and only from lower layers`() throws {
    let modules = try Self.modules(in: ProjectFiles.file(at: "Package.swift").text)
    let sources = try ProjectFiles.all().filter(\.isSource)
    #expect(Set(sources.compactMap(\.target)).isSubset(of: modules.map(\.name)))
    for module in modules {
      let imported = Set(sources.filter { $0.target == module.name }.flatMap(Self.importedModules))
      #expect(imported.subtracting(Self.system[module.name] ?? []) == module.imports, "\(module.name)")
      for other in modules where module.imports.contains(other.name) {
        #expect(other.layer < module.layer, "\(module.name) imports \(other.name)")
      }
    }
  }

  @Test func `a test imports only what it depends on`() throws {
    let targets = try PackageManifest(build: "quick").targets
    let files = Dictionary(grouping: try ProjectFiles.all().filter { $0.isSwift && !$0.isSource }, by: \.target)
    for target in targets {
      let imported = Set(files[target.name, default: []].flatMap(Self.importedModules))
      #expect(imported.intersection(targets.map(\.name)).isSubset(of: target.targetDependencies), "\(target.name)")
    }
  }

  @Test(arguments: [
    ("import A", "A"), ("public import A", "A"), ("@testable import A", "A"), ("  internal import struct A.B", "A"),
    ("@preconcurrency public import A.B", "A"), ("// import A", nil), ("important A", nil), ("\"import A\"", nil),
  ])
  func `an import line is recognised in every form`(_ line: String, _ module: String?) {
    #expect(Self.importedModules(of: ProjectFile(path: "Sources/X/X.swift", text: line)) == [module].compactMap(\.self))
  }

  private static func modules(in manifest: String) throws -> [Module] {
    let list = try #require(manifest.firstMatch(of: /(?s)let layers: \S+ = \[(.*?)\n\]/)?.1)
    let protocols = try #require(manifest.firstMatch(of: /var protocols: String \{ "(.*)" \}/)?.1)
    return list.replacing("\\(protocols)", with: protocols).split(separator: "\n  ],").enumerated().flatMap {
      layer, text in
      text.matches(of: /\w+\(\s*"([^"]+)"(?:,\s*"+([^"]*))?/).map { call in
        let imports = (call.2 ?? "").split(whereSeparator: \.isWhitespace).map(String.init)
        return Module(layer: layer, folder: String(call.1), imports: Set(imports))
      }
    }
  }

  private static func importedModules(of file: ProjectFile) -> [String] {
    let form = /\s*(?:@?\w+\s+)*import\s+(?:(?:struct|class|enum|protocol|func|var|let|typealias)\s+)?(\w+)/
    return file.code.filter { $0.utf8.count < 80 && $0.contains("import ") }.compactMap { line in
      line.prefixMatch(of: form).map { String($0.1) }
    }
  }
}
