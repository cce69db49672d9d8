import Foundation
import GraphFile
import LabEngine
import LabTesting
import Results
import Testing

@testable import Reporting

/// One file for each diagnostic code, printed as the commands print it and compared with the text beside it.
/// `HEADWAY_ACCEPT=1` rewrites the texts.
@Suite struct InvalidFixtureTests {
  private static let folder = Repository.path("Tests/Formats/ReportingTests/Fixtures/invalid")
  private static let names = TextFile.names(in: folder, ending: ".yaml")

  @Test(arguments: names) func `a mistake reads as it should`(name: String) throws {
    let bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: "\(Self.folder)/\(name)")))
    let report = Lab.report(on: Lab.load(bytes, file: name))
    var printed = StyledText(style: .plain)
    CheckText.write(diagnosticsOf: report, to: &printed)
    let text = String(decoding: printed.bytes, as: UTF8.self)
    let golden = "\(Self.folder)/\(name.dropLast(".yaml".count)).txt"
    if TextFile.acceptsChanges { #expect(TextFile.write(text, to: golden)) }
    #expect(text == TextFile.read(golden))
    #expect(report.diagnostics.contains { $0.code == name.prefix(5) }, "no \(name.prefix(5)) in:\n\(text)")
  }

  /// Codes without a fixture need input that is no small file: unreadable, huge, with too many parts, or a project.
  @Test func `every code has a fixture`() {
    let without: Set = ["HW001", "HW005", "HW036", "HW039", "HW043", "HW044"]
    for code in DiagnosticCode.allCases where !without.contains(code.rawValue) {
      #expect(Self.names.contains { $0.hasPrefix(code.rawValue) }, "\(code)")
    }
  }
}
