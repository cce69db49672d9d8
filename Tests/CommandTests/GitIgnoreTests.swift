import Foundation
import Testing

@testable import headway

/// Method: a walk of a repository that git has made must list the same files as git does.
@Suite(.enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/git")))
struct GitIgnoreTests {
  private static let folders = ["", "a/", "a/b/", "a/b/c/", "b/", "b/a/", "c d/"]
  private static let names = ["x", "y1", "#z", "!w", "[v]"].map { $0 + ".yaml" }
  private static let patterns = [
    "x.yaml", "/x.yaml", "a", "a/", "/b", "b/", "a/b", "a/*", "a/**", "**/b", "a/**/x.yaml", "**/a/**/y?.yaml", "*",
    "*/",
    "*.yaml", "y[0-9].yaml", "[!x]*.yaml", "y[[:digit:]].*", "\\#z.yaml", "#z.yaml", "\\!w.yaml", "\\[v].yaml", "c d  ",
    "c\\ d/", "x.yaml/", "/*/x.yaml", "b/**/", "**", "a**", "x.yaml\r", "/", " x.yaml", "b/c",
  ]

  @discardableResult
  private func git(_ arguments: [String], in folder: Folder) throws -> [String] {
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/usr/bin/git")
    (process.arguments, process.standardOutput) = (["-C", folder.url.path] + arguments, pipe)
    process.environment = ["GIT_CONFIG_NOSYSTEM": "1", "HOME": folder.url.path]
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    return output.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
  }

  private func repository(_ options: [String] = []) throws -> Folder {
    let folder = try Folder()
    try git(["init", "-q"] + options, in: folder)
    for path in Self.folders { for name in Self.names { try folder.write(path + name, "") } }
    return folder
  }

  private func expectAgreement(in folder: Folder, _ comment: Comment) throws {
    let listed = try git(["ls-files", "-z", "--cached", "--others", "--exclude-standard", "*.yaml"], in: folder)
    let walked = FolderWalk(folder.url.path).files.map { String($0.dropFirst(folder.url.path.count + 1)) }
    #expect(walked == listed.sorted(), comment)
  }

  @Test func `each pattern, and random lists of them`() throws {
    let folder = try repository()
    for pattern in Self.patterns {
      try folder.write(".gitignore", pattern)
      try expectAgreement(in: folder, "\(pattern)")
    }
    var state: UInt64 = 1
    func line() -> String {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return (state >> 62 < 2 ? "!" : "") + Self.patterns[Int(state >> 33) % Self.patterns.count] + "\n"
    }
    for _ in 0..<30 {
      let lists = [".git/info/exclude", ".gitignore", "a/.gitignore"].map { ($0, line() + line() + line()) }
      for (path, text) in lists { try folder.write(path, text) }
      try expectAgreement(in: folder, "\(lists)")
    }
  }

  @Test(arguments: [("2", "sha1"), ("3", "sha1"), ("4", "sha1"), ("2", "sha256")])
  func `a tracked file is not ignored`(version: String, hash: String) throws {
    let folder = try repository(["--object-format", hash])
    try folder.write(".gitignore", "a/\nx.yaml\n")
    try git(["add", "-f", "a/b/c/x.yaml", "a/b/y1.yaml", "b/x.yaml"], in: folder)
    if version == "3" { try git(["add", "-f", "--intent-to-add", "a/b/#z.yaml"], in: folder) }
    try git(["update-index", "--index-version", version], in: folder)
    try expectAgreement(in: folder, "index version \(version)")
  }

  @Test func `the rules of the folders above apply`() throws {
    let folder = try repository()
    try folder.write(".gitignore", "/a/b/c\n[!x]*.yaml\n")
    #expect(FolderWalk(folder.url.path + "/a/b").files == [folder.url.path + "/a/b/x.yaml"])
  }
}
