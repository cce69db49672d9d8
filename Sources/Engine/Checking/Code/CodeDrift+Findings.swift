import CodePlaces
import DesignRules
import Documents
import GraphFile
import Primitives
import Results
import Text

/// The findings about cited code. Their messages have paths and symbols, but no text of the code.
extension CodeDrift {
  /// One for each watched place that is gone or has changed, and one for each file with unconfirmed places.
  var findings: [Diagnostic] {
    let drifted = places.grouped(by: \.citation.watchedPlace).compactMap { same in
      (same.first { $0.state == .gone } ?? same.first { $0.state == .changed }).map { finding(at: $0, among: same) }
    }
    let unconfirmed = places.filter { $0.state == .unconfirmed }.grouped(by: \.citingFile).map { own in
      let count = counted(Set(own.map(\.citation.watchedPlace)).count, "place")
      return Diagnostic(
        code: RuleBook.unconfirmedCode, severity: .warning, subject: own[0].citingFile,
        message: "the lock lacks \(count) that this file cites, so a change of that code is not noticed",
        hint: "compare the design with the code, and confirm it", span: own[0].span)
    }
    return drifted + unconfirmed
  }

  private func finding(at place: Place, among same: [Place]) -> Diagnostic {
    // The place of the finding has the rest of the path.
    let path = "`\(shortened(place.citation.path.pieces("/").last ?? ""))`"
    let symbol = place.citation.symbol.map { "`\(shortened($0))`" }
    let (message, position): (String, CodePosition?) =
      switch place.lookup {
      case .found(let found):
        (
          "\(symbol ?? (place.citation.text == nil ? path : "a statement in \(path)")) has changed since the design "
            + "was confirmed", found.anchor
        )
      case .textGone(let definition):
        ("\(symbol ?? path) no longer has the statement that the design cites", definition)
      case .gone where place.file == nil: ("the cited file \(path) does not exist at that path", nil)
      case .gone: (symbol.map { "\(path) has no definition of \($0)" } ?? "\(path) lacks the cited statement", nil)
      }
    var span = place.span
    span.code = position.flatMap(place.location)
    let isGone = place.state == .gone
    return Diagnostic(
      code: isGone ? RuleBook.goneCode : RuleBook.changedCode, severity: .error, subject: subject(of: place),
      message: message,
      hint: isGone
        ? "cite the code's new place, or make the design say what the code does now; then confirm it"
        : "make the design say what the code does now, and then confirm it", span: span,
      related: same.filter { $0.span != place.span }.map { .init(span: $0.span, message: "also cited here") })
  }

  /// Names a watched place. A statement has a hash in place of its text.
  func subject(of place: Place) -> String {
    guard place.citation.symbol == nil, let text = place.citation.text else { return place.citation.watchedPlace }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: text)
    return "\(place.citation.path):\(hexadecimal(fingerprinter.value).prefix(8))"
  }
}
