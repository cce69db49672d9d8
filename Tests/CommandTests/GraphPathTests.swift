import Foundation
import Testing

@testable import headway

/// Method: folders that cannot be looked into; what they hold must be missing aloud. The reader of folders is replaced,
/// because an administrator, as which tests may run, can read every real one.
@Suite struct GraphPathTests {
  /// Refuses one folder and reads the others.
  private func refusing(_ folder: String) -> GraphPaths.Listing {
    { path throws(InputFile.Failure) in
      if path == folder { throw InputFile.Failure(message: "permission denied") }
      return try GraphPaths.entries(of: path)
    }
  }

  @Test func anUnreadableFolderInsideIsAFailureAtItsPlace() throws {
    let folder = try Folder()
    for path in ["a.yaml", "locked/b.yaml", "open/c.yaml"] { try folder.write(path, Designs.sound) }
    let root = folder.url.path
    let expected: [GraphPaths.Resolved] = [
      .file(path: root + "/a.yaml"), .failure(path: root + "/locked", message: "permission denied"),
      .file(path: root + "/open/c.yaml"),
    ]
    #expect(DesignSearch([root], listing: refusing(root + "/locked")).designs == expected)
    // Named again, it is still one failure.
    #expect(DesignSearch([root, root], listing: refusing(root + "/locked")).designs == expected)
  }

  /// Behind a link to a folder `..` is the folder above that one, and another file than the path reads.
  @Test func aFileIsTakenOnceAndNoOtherForIt() throws {
    let folder = try Folder()
    let root = folder.url.path
    for path in ["x.yaml", "far/x.yaml", "far/near/y.yaml"] { try folder.write(path, Designs.sound) }
    try FileManager.default.createSymbolicLink(atPath: root + "/link", withDestinationPath: root + "/far/near")
    let found = DesignSearch([root + "/x.yaml", root + "/./x.yaml", root + "/link/../x.yaml"]).designs.map(\.path)
    #expect(found == [root + "/x.yaml", root + "/link/../x.yaml"])
  }

  @Test func anUnreadableTopFolderIsNotAnEmptyOne() throws {
    let folder = try Folder()
    let root = folder.url.path
    let resolved = DesignSearch([root], listing: refusing(root)).designs
    #expect(resolved == [.failure(path: root, message: "permission denied")])
  }

  @Test func savedRunsThatNobodyMayListAreToldOf() throws {
    let folder = try Folder()
    let design = try folder.write("a.yaml", Designs.sound)
    let saved = folder.url.path + "/headway-regressions"
    #expect(Regressions.runs(beside: .file(path: design), listing: refusing(saved)).isEmpty, "there is no such folder")
    try folder.write("headway-regressions/a.json", "{}")
    let runs = Regressions.runs(beside: .file(path: design), listing: refusing(saved))
    #expect(runs.count == 1 && "\(runs)".contains("permission denied"))
  }

  /// Method: folders nested until the path of the next one is longer than the system takes: so deep, nobody at all can
  /// look. The real program must end with 2, although the design beside them is sound.
  @Test func whatLiesTooDeepFailsTheCheck() throws {
    let folder = try Folder()
    try folder.write("g/a.yaml", Designs.sound)
    let name = String(repeating: "d", count: 240)
    var levels = [open(folder.url.path + "/g", O_RDONLY | O_DIRECTORY)]
    while levels.count < 19, let level = levels.last, level >= 0, mkdirat(level, name, 0o700) == 0 {
      levels.append(openat(level, name, O_RDONLY | O_DIRECTORY))
    }
    defer {
      // From inside: no path leads there.
      for level in levels.reversed() {
        unlinkat(level, name, AT_REMOVEDIR)
        close(level)
      }
    }
    #expect(levels.count == 19)
    let run = try Program.run(["check", "g"], in: folder.url)
    #expect(run.status == 2)
    #expect(run.output.contains("file name too long"))
    #expect(run.output.contains("g/a.yaml"))
  }
}
