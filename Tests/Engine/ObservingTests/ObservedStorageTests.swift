import Testing

/// Method: the same spans, against designs that differ in where a row lives or in what follows an error.
@Suite struct ObservedStorageTests {
  @Test(arguments: [("", true), ("in: shop, memory: true", false)])
  func `a row in memory explains no database statement`(_ storage: String, _ isExplained: Bool) throws {
    let design = """
      rows: {seen: {by: id, \(storage)}}
      nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: seen}]}}
      expect: {}
      """
    let outline = "shop server POST 0-9\n  shop client INSERT 1-2 db.system=postgresql sql=INSERT+INTO+seen+VALUES+(1)"
    #expect(try observe(design, outline).findings.isEmpty == isExplained)
  }

  @Test(arguments: [("retry", false), ("skip", true)])
  func `a skipped record does not come again`(_ response: String, _ isLost: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{publish: jobs}]}
        worker: {trigger: {jobs: {on_error: \(response)}}, do: [{effect: mail}]}
      expect: {once: [mail]}
      """
    let outline = """
      web producer send 0-1 to=jobs
        worker consumer process 2-3 to=jobs !
      web producer send 4-5 to=jobs
        worker consumer process 6-9 to=jobs
          worker internal mail 7-8
      """
    let findings = try observe(design, outline, isComplete: true).findings
    #expect(findings.contains { $0.hasPrefix("LOST") } == isLost, "\(findings)")
  }
}
