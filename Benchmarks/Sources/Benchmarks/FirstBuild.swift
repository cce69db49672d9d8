import Foundation

/// P14: the first build of a fresh clone, and the size of the program that it makes.
enum FirstBuild {
  static func run(rounds: Int) throws -> Bool {
    print("P14 the first build")
    let clone = FileManager.default.temporaryDirectory.appending(path: "headway-\(UUID().uuidString)").path
    defer { try? FileManager.default.removeItem(atPath: clone) }
    _ = try Program(path: "/usr/bin/env", arguments: ["git", "clone", Folders.root.path, clone]).output()
    let time = try seconds { _ = try Program(path: clone + "/Scripts/headway", arguments: ["--version"]).output() }
    let megabytes = Double(try Data(contentsOf: URL(filePath: clone + "/.build/release/headway")).count) / 1e6
    print("  \(shortened(time)) s; goal ≤ 180 s \(time <= 180 ? "met" : "MISSED")")
    print("  \(shortened(megabytes)) MB; goal ≤ 60 MB \(megabytes <= 60 ? "met" : "MISSED")")
    return time > 180 || megabytes > 60
  }
}
