import LabTesting
import LogTesting
import Testing

/// Plays the files in `Transcripts`. `HEADWAY_ACCEPT=1` rewrites the stories (`.txt`), but not the rules (`.rules`).
@Suite struct ObjectTranscriptTests {
  static let folder = String(#filePath.dropLast("ObjectTranscriptTests.swift".count)) + "Transcripts/"
  static let stories = TextFile.names(in: folder, ending: ".txt")
  static let rules = LogRule.all(in: folder)

  @Test(arguments: stories) func story(_ name: String) {
    if let failure = LogStage<StagedObjectLog>.failure(ofTranscript: Self.folder + name) { Issue.record("\(failure)") }
  }

  @Test(arguments: rules) func rule(_ rule: LogRule) {
    if let failure = rule.failure(in: StagedObjectLog.self) { Issue.record("\(failure)") }
  }

  @Test func `there are stories, and every knob breaks a rule`() {
    #expect(!Self.stories.isEmpty)
    #expect(LogRule.knobs(of: StagedObjectLog.self, missingFrom: Self.rules) == [])
  }
}
