import Checking
import Results
import Text

extension Worsening {
  /// `was: after a crash; now: always`.
  var words: String {
    // The places matter only where the cause alone does not tell the two apart.
    let isDetailed = !isMilder || was?.needsFault == now.needsFault && now.needsFault
    let before = was?.words(isDetailed: isDetailed) ?? FailureWay.rareWords
    var after = now.words(isDetailed: isDetailed || !now.needsFault && now.places.count > 1)
    if after == before { after += now.variant.isEmpty ? ", with another result" : " (\(clipped(now.variant)))" }
    guard !isMilder else { return "was: \(before); now: \(after)" }
    return "was: \(before); now: " + (now.kind == .always ? "\(after) as well" : "also \(after)")
  }
}

extension Improvement {
  /// `was: always; now: only after a crash`.
  var words: String {
    guard let now else { return "was: \(was.words(isDetailed: false)); now: only \(FailureWay.rareWords)" }
    guard isRarer else {
      let (gone, left) = (was.words(isDetailed: true), now.words(isDetailed: true))
      return "no longer \(gone)\(gone == left ? " with one of its results" : ""); still \(left)"
    }
    let isDetailed = now.kind == .noFault
    return "was: \(was.words(isDetailed: false)); now: only \(now.words(isDetailed: isDetailed))"
  }
}

extension FailureWay {
  /// For a failure that has no way.
  static let rareWords = "after several faults, or in a rare order"

  func words(isDetailed: Bool) -> String {
    let isLong = cause == .longOutage
    let words =
      switch kind {
      case .always: "always"
      case .noFault: "with no fault"
      case .race: "in a race"
      case .crash: isLong ? "after a crash with a late restart" : "after a crash"
      case .lostMessage: isLong ? "after a long partition" : "after a lost message"
      case .duplicate: "after a duplicated message"
      case .outage: isLong ? "after a long outage" : "after a short outage"
      case .delay: isLong ? "after a long delay" : "after a short delay"
      case .poison: "with poison"
      case .anyFault: isLong ? "after a long outage" : "after a fault"
      }
    guard isDetailed, !places.isEmpty else { return words }
    if let window { return "\(words) at `\(clipped(window.node))` that follows `\(clipped(window.change))`" }
    guard needsFault else { return "\(words) (\(places.map { clipped($0) }.joined(separator: ", ")))" }
    return "\(words) \(places.count > 1 ? "between" : "at") \(enumerated(places.map { "`\(clipped($0))`" }))"
  }
}
