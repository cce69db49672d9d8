import Explaining
import ProgressGraph
import Results
import Text

extension NamedFault {
  /// Such as "`api` crashes after `tx`".
  ///
  /// - Parameter blame: its handler stands for the fault's target, if that is the handler's node.
  func clause(in blame: Blame, withRestart: Bool = true) -> String {
    guard let first = entries.first, let keyword = FaultKeyword(rawValue: first.key), let name = first.values.first
    else { return text }
    let target = Self.words(forTarget: name, in: blame.handler)
    let point = point(blame.numberedLabels)
    let length = value("for").map { " for \($0)" } ?? ""
    return switch keyword {
    case .crash where value("disk") == DiskFate.wipe.rawValue: "\(target) loses its disk"
    case .crash where cause == .shortFault || !withRestart: "\(target) crashes\(point)"
    case .crash: "\(target) crashes\(point) and is down for \(restart ?? "good")"
    case .pause: "\(target) pauses\(length)"
    case .down: "\(target) is down\(length)"
    case .slow: "\(target) is slow\(length)"
    case .skew: "the clock of \(target) is off by \(value("by") ?? "some time")"
    case .deploy: "\(target) is deployed"
    case .poison: "\(target) always fails at \(blame.numberedLabels.stepWords(name))"
    case .partition: "\(enumerated(ends)) are cut off from each other\(length)"
    case .drop where isLostResult: "\(blame.numberedLabels.stepWords(name)) takes effect but times out"
    case .drop: "\(message) is lost"
    case .duplicate: "\(message) comes twice"
    case .reorder: "\(message) is overtaken"
    case .delay: "\(message) is \(value("by") ?? "very") late"
    case .hold where !length.isEmpty: "\(target) is held up\(point)" + (value("for") == "forever" ? "" : length)
    case .hold where !point.isEmpty: "other work overtakes \(target)\(point)"
    case .hold: "\(target) starts only after \(awaitedStep.map(blame.numberedLabels.stepWords) ?? "other work")"
    case .redrive: "\(target) is redriven"
    }
  }

  func value(_ key: String) -> String? { entries.first { $0.key == key }?.values.first }

  /// Nil unless it is a crash with a restart.
  var restart: String? { value("restart").flatMap { $0 == "never" ? nil : $0 } }

  private func point(_ labels: [Blame.NumberedLabel]) -> String {
    ["before", "during", "after"].compactMap { key in
      value(key).map { " \(key) \($0 == "work" ? "its work" : labels.stepWords($0))" }
    }.joined()
  }

  private var awaitedStep: String? { value("until").flatMap { $0 == "work" ? nil : $0 } }

  /// The two ends of a link, or the one channel.
  private var ends: [String] {
    let names: [Substring] = (entries.first?.values ?? []).flatMap { $0.split(separator: " -> ") }
    return names.map { quotedName(String($0).withoutInstance) }
  }

  private var message: String {
    ends.count > 1 ? "a message from \(ends[0]) to \(ends[1])" : "a message of \(ends.joined())"
  }

  private static func words(forTarget name: String, in handler: String?) -> String {
    let owner = name.withoutInstance
    if name.contains("/log/") || name.contains("/journal/") { return "a replica of \(quotedName(owner))" }
    return quotedName(handler.flatMap { $0.hasPrefix(owner + ".") ? $0 : nil } ?? owner)
  }
}

extension [Blame.NumberedLabel] {
  /// Any other text stays as it is.
  func name(of label: String) -> String { first { $0.label == label }?.name ?? label }

  /// A step as its file calls it.
  ///
  /// - Parameter path: its label, which may follow its node and handler.
  func stepWords(_ path: String) -> String {
    quotedName(name(of: String(path.split(separator: "/").last ?? "")))
  }
}
