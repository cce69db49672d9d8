import Testing

/// What the manifest compiles every target with.
@Suite struct PackageTests {
  @Test(arguments: ["quick", "full"]) func `the settings of a build`(_ build: String) throws {
    // The full build has to ignore the request for a parallel one.
    let targets = try PackageManifest(build: build, isParallel: build == "full").targets
    let byName = Dictionary(uniqueKeysWithValues: targets.map { ($0.name, $0) })
    for target in targets {
      #expect(target.treatsWarningsAsErrors || target.name.contains(/^C[A-Z]/), "\(target.name)")
      // Otherwise an incremental build can link a stale layout of a type from two targets down.
      let indirect = target.targetDependencies.flatMap { byName[$0]?.targetDependencies ?? [] }
      #expect(target.targetDependencies.isSuperset(of: indirect), "\(target.name)")
    }
    // Without the flag the kernel's generics are not specialized and run tens of times slower.
    for name in ["ClusterModel", "Simulation", "Exploration", "LabEngine"] {
      #expect(byName[name]?.flags.contains("-cross-module-optimization") == true, "\(name)")
    }
    #expect(targets.contains { $0.flags.contains("-Onone") } == (build == "quick"))
    #expect(!targets.contains { $0.flags.contains("-enable-batch-mode") })
  }

  @Test func `a parallel build batches only unoptimized targets`() throws {
    let parallel = try PackageManifest(build: "quick", isParallel: true).targets
    // Batches would keep the optimizer from seeing a whole target.
    let batched = parallel.filter { $0.flags.contains("-enable-batch-mode") }
    #expect(!batched.isEmpty && batched.allSatisfy { $0.flags.contains("-Onone") })
  }

  @Test func `the log of changes begins with the version that the program tells`() throws {
    let source = try ProjectFiles.file(at: "Sources/Engine/Tracing/Saved/RunFile.swift").text
    let version = try #require(source.firstMatch(of: /engineVersion = "([0-9.]+)"/)?.1)
    #expect(try ProjectFiles.file(at: "docs/changelog.md").lines.first { $0.hasPrefix("## ") } == "## \(version)")
  }
}
