import GraphFile
import LabTesting
import Testing

/// A lesson's story must hold with the real client too. `Scripts/check-library` asks the same of the examples.
@Suite struct LessonDefaultsTests {
  @Test func `no design of a lesson leaves a client's setting open`() throws {
    let root = Repository.path("Tutorials")
    var tested = 0
    for folder in TextFile.names(in: root, ending: "") where !folder.contains(".") {
      for name in TextFile.names(in: "\(root)/\(folder)", ending: ".yaml") where name != "lesson.yaml" {
        let text = try #require(TextFile.read("\(root)/\(folder)/\(name)"))
        guard text.contains("product:") || text.contains("engine:") else { continue }
        let decoded = GraphReader.decode(text, file: name)
        #expect(decoded.graph != nil && decoded.openDefaults.isEmpty, "\(folder)/\(name)")
        tested += 1
      }
    }
    #expect(tested > 0)
  }
}
