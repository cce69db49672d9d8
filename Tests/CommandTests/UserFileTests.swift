import Foundation
import Testing

@testable import headway

/// What `fix --apply` and `init` do to files that are the user's, and how commands name them.
@Suite struct UserFileTests {
  private let folder: Folder

  init() throws { folder = try Folder() }

  @Test func `a file that came after the check for it stays`() throws {
    let file = try OutputFile(folder.url.path + "/headway.yaml")
    try folder.write("headway.yaml", "theirs")
    #expect(try !file.create(Array("ours".utf8)))
    #expect(try OutputFile(folder.url.path + "/new.yaml").create(Array("ours".utf8)))
    #expect(try folder.text("headway.yaml") == "theirs" && folder.text("new.yaml") == "ours")
    #expect(try folder.names().sorted() == ["headway.yaml", "new.yaml"])
  }

  @Test(arguments: ["odl", "old and more", ""])
  func `a file that was changed stays`(changed: String) throws {
    let file = try OutputFile(folder.write("g.yaml", "old"))
    try folder.write("g.yaml", changed)
    #expect(try !file.replace(Array("old".utf8), with: Array("new".utf8)))
    #expect(try folder.text("g.yaml") == changed && folder.names() == ["g.yaml"])
  }

  @Test func `a replaced file keeps its owner and mode`() throws {
    let path = try folder.write("g.yaml", "old")
    // Only root can give the file away. For others it shows the mode alone.
    _ = chown(path, 4321, 4322)
    chmod(path, 0o640)
    var (before, after) = (stat(), stat())
    stat(path, &before)
    #expect(try OutputFile(path).replace(Array("old".utf8), with: Array("new".utf8)))
    stat(path, &after)
    #expect(after.st_uid == before.st_uid && after.st_gid == before.st_gid && after.st_mode == before.st_mode)
    #expect(try folder.text("g.yaml") == "new")
  }

  @Test(arguments: [("my designs", "'my designs/first.yaml'"), ("-d", "./-d/first.yaml")])
  func `init prints commands that a shell can run`(name: String, word: String) throws {
    let run = try Program.run(["init", "--", name], in: folder.url)
    #expect(run.messages.contains("headway lab \(word)\n") && run.messages.contains("headway check \(word)\n"))
  }
}
