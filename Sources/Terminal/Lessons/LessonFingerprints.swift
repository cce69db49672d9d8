import Documents
import GraphFile
import Primitives

/// Hashes of a lesson's tasks. They leave out the lesson's prose, so rewording it does not change them.
enum LessonFingerprints {
  static func ofStep(_ step: Item) -> UInt64 {
    var fingerprinter = Fingerprinter()
    // Later keys count only where they are present, so that the hashes in stored progress stay valid.
    for key in ["goal", "answer", "value", "bench"] + ["log", "challenge"].filter({ step[$0] != nil }) {
      fingerprinter.feed(name: step[key].map(FlowText.text)?.filter { !$0.isWhitespace } ?? "")
    }
    return fingerprinter.value
  }

  /// The fingerprint of a lesson's design. It ignores comments, layout, summaries and reasons.
  static func ofDesign(_ design: Lesson.File) -> UInt64 {
    var fingerprinter = Fingerprinter()
    func feed(_ value: Item) {
      fingerprinter.feed(name: value.text ?? "")
      for element in value.elements ?? [] { feed(element) }
      for entry in value.entries() where entry.value.text == nil || !["summary", "because"].contains(entry.name) {
        fingerprinter.feed(name: entry.name)
        feed(entry.value)
      }
      fingerprinter.feed(value.pairs != nil)
    }
    if let document = YamlDocument.readForeign(design.bytes, file: design.name).document { feed(document) }
    return fingerprinter.value
  }
}
