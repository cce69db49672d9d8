import LabTesting
import Testing
import Tracing

@testable import Reporting

/// Method: the codes that `Releases` calls new are those that the promises of the release before lack.
@Suite struct ReleasesTests {
  private func codes(in path: String) -> Set<String>? {
    TextFile.read(Repository.path(path)).map { text in
      Set(text.matches(of: /(?m)^(?:code )?(HW\d{3})\b(?! retired)/).map { String($0.1) })
    }
  }

  @Test func everyCodeHasTheReleaseThatAddedIt() throws {
    var known = try #require(codes(in: "Tests/Promises/0.1.0.txt"))
    let latest = try #require(Int(RunFile.engineVersion.split(separator: ".")[1]))
    for release in (2...latest).map({ "0.\($0).0" }) {
      let all = try #require(codes(in: "Tests/Promises/\(release).txt") ?? codes(in: "docs/codes.txt"))
      let listed = Releases.codes.first { $0.key == release }?.value ?? []
      #expect(
        listed.sorted() == all.subtracting(known).sorted(), "list the new codes of \(release) in `Releases.codes`")
      known = all
    }
  }

  @Test(arguments: [
    ("0.9.0", "0.10.0", true), ("0.7.0", "0.7.0", false), ("0.8.0", "0.7.0", false), ("x", "0.7.0", false),
  ])
  func releasesAreOrderedByTheirNumbers(earlier: String, later: String, isOrdered: Bool) {
    #expect(Releases.isOrdered(earlier, before: later) == isOrdered)
  }
}
