import Foundation
import Testing

/// What SwiftPM makes of `Package.swift`.
struct PackageManifest: Decodable {
  struct Target: Decodable {
    struct Dependency: Decodable {
      /// The name comes first. Nil for a product of another package.
      let target: [String?]?
    }

    struct Setting: Decodable {
      struct Kind: Decodable {
        let unsafeFlags: [String: [String]]?
        let treatAllWarnings: [String: String]?
      }

      let kind: Kind
    }

    let name: String
    let dependencies: [Dependency]
    let settings: [Setting]

    var targetDependencies: Set<String> { Set(dependencies.compactMap { $0.target?.first ?? nil }) }
    var flags: [String] { settings.flatMap { $0.kind.unsafeFlags?["_0"] ?? [] } }
    var treatsWarningsAsErrors: Bool { settings.contains { $0.kind.treatAllWarnings?["_0"] == "error" } }
  }

  let targets: [Target]

  /// - Parameters:
  ///   - build: the value of `HEADWAY_BUILD`.
  ///   - isParallel: that of `HEADWAY_PARALLEL`.
  init(build: String, isParallel: Bool = false) throws {
    // The build that runs the tests holds the lock of `.build`.
    let scratch = FileManager.default.temporaryDirectory.appendingPathComponent("headway-manifest-\(UUID())")
    defer { try? FileManager.default.removeItem(at: scratch) }
    let (process, output) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = [
      "HEADWAY_BUILD=\(build)", "HEADWAY_PARALLEL=\(isParallel ? 1 : 0)",
      "swift", "package", "--scratch-path", scratch.path, "dump-package",
    ]
    process.currentDirectoryURL = ProjectFiles.root
    process.standardOutput = output
    try process.run()
    let json = output.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    try #require(process.terminationStatus == 0)
    self = try JSONDecoder().decode(Self.self, from: json)
  }
}
