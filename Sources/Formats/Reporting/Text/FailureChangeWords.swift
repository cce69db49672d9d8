import Checking
import Results

extension FailureChange.Kind {
  var label: String { self == .notChecked ? "not checked" : rawValue }
}

extension FailureChange {
  /// "`email` happens twice (was: always; now: only after a crash)".
  var words: String {
    let course =
      switch detail {
      case .improvement(let better): kind == .gone ? "was: \(better.was.words(isDetailed: false))" : better.words
      case .worsening(let worse) where kind == .different:
        "new, \(worse.now.words(isDetailed: true)), where the old version left work undone too"
      case .worsening(let worse): isNew ? "new, \(worse.now.words(isDetailed: true))" : worse.words
      case .rare: (kind == .gone ? "was: " : "new, ") + FailureWay.rareWords
      case .unfinished(_, let isInOld):
        "only the \(isInOld ? "old" : "new") version has it, but the check of the other stopped too soon to tell"
      case .unjudged: "the new version demands less, so it may only be accepted now"
      }
    return "\(failure.damage) (\(course))"
  }

  /// The ways that it is about; nil where a version does not have the failure, or that is not known.
  var ways: (was: String?, now: String?) {
    func words(_ way: FailureWay?) -> String { way?.words(isDetailed: true) ?? FailureWay.rareWords }
    return switch detail {
    case .improvement(let better): (words(better.was), kind == .gone ? nil : words(better.now))
    case .worsening(let worse): (isNew ? nil : words(worse.was), words(worse.now))
    case .rare: kind == .gone ? (words(nil), nil) : (nil, words(nil))
    case .unfinished(let way, let isInOld): isInOld ? (words(way), nil) : (nil, words(way))
    case .unjudged: (nil, nil)
    }
  }
}
