import Reporting
import Results
import Screen
import Testing

@testable import LabUI

/// Method: the notes of an edit without a question are made with and without a caution.
@Suite struct CautionTests {
  @Test(arguments: [[], ["It may add another problem."]])
  func `an edit with a caution is not called safe`(cautions: [String]) {
    let notes = Advice([Advice.Remedy(purpose: "help", edit: "edit", subject: "a")]).notes
    #expect(notes.lines(besides: cautions).map(\.text).contains("Safe.") == cautions.isEmpty)
  }
}
