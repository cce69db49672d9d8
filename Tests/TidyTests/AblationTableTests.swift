import Foundation
import Testing

/// The table of ablations claims exactly what `Scripts/check-protocols` verifies.
@Suite struct AblationTableTests {
  @Test func `the rows are the searches that find a violation`() throws {
    let searches = try ProjectFiles.file(at: "Scripts/protocols.txt").lines.map { $0.components(separatedBy: " | ") }
      .filter { $0.count == 4 && ($0[1].hasPrefix("fail ") || $0[1].hasPrefix("beyond ")) }
    let rows = try ProjectFiles.file(at: "docs/ablations.md").lines.filter { $0.hasPrefix("| ") }.dropFirst()
      .map { $0.dropFirst(2).dropLast(2).components(separatedBy: " | ") }
    try #require(!rows.isEmpty && rows.map(\.last) == searches.map { "`headway log \($0[3])`" })
    for (row, search) in zip(rows, searches) {
      let invariants = row[0].components(separatedBy: ", ").map { $0.prefix { $0 != " " } }
      let verdict = row[1].contains("beyond") ? "beyond" : "fail"
      #expect("\(verdict) \(invariants.joined(separator: " "))" == search[1])
      for setting in row[1].matches(of: /`(.+?)`/) { #expect(search[3].contains(setting.1)) }
    }
  }
}
