import Documents
import Primitives
import ProgressGraph

/// A value of a design that a key of the graph file sets.
protocol SettingValue: Sendable {
  /// As a file would write it; nil for no value. Different values have different spellings.
  func spelling(in graph: Graph) -> String?
}

/// A value that one scalar of the file gives.
protocol ScalarSetting: SettingValue {
  /// Nil for a scalar that the schema check reports.
  static func value(of item: Item) -> Self?
}

/// An enum whose raw values are the words of its key.
protocol WordSetting: ScalarSetting, RawRepresentable<String> {}

// MARK: - Scalars

extension WordSetting {
  static func value(of item: Item) -> Self? { item.word(Self.self) }
  func spelling(in _: Graph) -> String? { rawValue }
}

extension WorkControl: WordSetting {}
extension PoisonPolicy: WordSetting {}
extension DeliveryCount: WordSetting {}
extension CrashResponse: WordSetting {}
extension ShutdownResponse: WordSetting {}
extension RestartResponse: WordSetting {}
extension TimeoutResponse: WordSetting {}
extension DeliveryMemory: WordSetting {}
extension DelayPlace: WordSetting {}
extension BusyPolicy: WordSetting {}
extension Overflow: WordSetting {}
extension Reader.Partial: WordSetting {}
extension Reader.ErrorResponse: WordSetting {}
extension Reader.Isolation: WordSetting {}

extension Bool: ScalarSetting {
  static func value(of item: Item) -> Bool? { item.flag }
  func spelling(in _: Graph) -> String? { String(self) }
}

extension Int: ScalarSetting {
  static func value(of item: Item) -> Int? { item.count }
  func spelling(in _: Graph) -> String? { String(self) }
}

extension String: ScalarSetting {
  static func value(of item: Item) -> String? { item.text }
  func spelling(in _: Graph) -> String? { self }
}

/// A share of one. Other numbers use `plain`.
extension Double: ScalarSetting {
  static func value(of item: Item) -> Double? { item.percentage }
  // Rounded, because 0.999 × 100 is not 99.9 in binary.
  func spelling(in _: Graph) -> String? { ((self * 1e14).rounded() / 1e12).plain + "%" }

  var plain: String { Int(exactly: self).map { String($0) } ?? String(self) }
}

extension SimDuration: ScalarSetting {
  static func value(of item: Item) -> SimDuration? { item.text == "never" ? .forever : item.limit }
  func spelling(in _: Graph) -> String? { exact }
}

extension DurationRange: ScalarSetting {
  static func value(of item: Item) -> DurationRange? { item.latency }
  func spelling(in _: Graph) -> String? { exact }
}

extension Rate: ScalarSetting {
  static func value(of item: Item) -> Rate? { item.text.flatMap { try? ScalarReading.rate($0, from: 1).get() } }
  func spelling(in _: Graph) -> String? { written }
}

extension Optional: SettingValue where Wrapped: SettingValue {
  func spelling(in graph: Graph) -> String? { self?.spelling(in: graph) }
}

/// Nil is no limit: `none` gives it, and so does a duration without end.
extension Optional: ScalarSetting where Wrapped: ScalarSetting {
  static func value(of item: Item) -> Wrapped?? {
    let value = Wrapped.value(of: item)
    return .some(value as? SimDuration == .forever ? nil : value)
  }
}

// MARK: - Names, lists and maps

extension NameID: SettingValue {
  func spelling(in graph: Graph) -> String? { graph[self] }
}

extension NodeID: SettingValue {
  func spelling(in graph: Graph) -> String? { graph[self].name }
}

extension ChannelID: SettingValue {
  func spelling(in graph: Graph) -> String? { graph[self].name }
}

extension Array: SettingValue where Element: SettingValue {
  func spelling(in graph: Graph) -> String? {
    let all = compactMap { $0.spelling(in: graph) }
    return all.count > 1 ? "[\(all.joined(separator: ", "))]" : all.first
  }
}

/// A map of the file. It leaves out the keys without a value.
struct SettingMap: SettingValue {
  private let entries: [(key: String, value: any SettingValue)]

  init(_ entries: [(key: String, value: any SettingValue)]) { self.entries = entries }

  func spelling(in graph: Graph) -> String? {
    let all = entries.compactMap { key, value in value.spelling(in: graph).map { "\(key): \($0)" } }
    return all.isEmpty ? nil : "{\(all.joined(separator: ", "))}"
  }
}

extension LogSpecification: SettingValue {
  func spelling(in graph: Graph) -> String? {
    func sorted(_ entries: [Entry]) -> [(key: String, value: any SettingValue)] {
      entries.sorted { $0.key < $1.key }.map { ($0.key, $0.value.text) }
    }
    let map = [("protocol", self.protocol.rawValue)] + sorted(settings) + [("weaken", SettingMap(sorted(weakened)))]
    return SettingMap(map).spelling(in: graph)
  }
}

extension RetryByKind: SettingValue {
  func spelling(in graph: Graph) -> String? {
    SettingMap(ErrorKind.allCases.map { ($0.rawValue, self[$0]) }).spelling(in: graph)
  }
}

extension Breaker: SettingValue {
  func spelling(in graph: Graph) -> String? {
    SettingMap([("failures", failures), ("of", window), ("for", length)]).spelling(in: graph)
  }
}

extension Cache: SettingValue {
  func spelling(in graph: Graph) -> String? { SettingMap([("hits", hits), ("keys", keys)]).spelling(in: graph) }
}

// MARK: - Words or numbers

extension Retry: SettingValue {
  func spelling(in _: Graph) -> String? { if case .times(let count) = self { String(count) } else { "forever" } }
}

extension Jitter: SettingValue {
  func spelling(in graph: Graph) -> String? {
    switch self {
    case .share(let share): share.spelling(in: graph)
    case .full: "full"
    case .added(let most): most.exact
    }
  }
}

extension Join: SettingValue {
  func spelling(in _: Graph) -> String? {
    switch self {
    case .all: "all"
    case .any: "any"
    case .count(let count): String(count)
    }
  }
}

extension Reader.Commit: SettingValue {
  func spelling(in _: Graph) -> String? {
    switch self {
    case .record: "record"
    case .batch: "batch"
    case .every(let interval): interval.exact
    }
  }
}

extension SendMemory: SettingValue {
  func spelling(in _: Graph) -> String? {
    switch self {
    case .none: "none"
    case .session: "session"
    case .window(let window): window.exact
    case .forever: "forever"
    }
  }
}

extension StartMemory: SettingValue {
  func spelling(in _: Graph) -> String? {
    switch self {
    case .none: "none"
    case .running: "running"
    case .window(let window): window.exact
    case .keyed(let window): "\(window.exact) with a key"
    case .forever: "forever"
    }
  }
}

extension ErrorPolicy: SettingValue {
  func spelling(in _: Graph) -> String? {
    switch self {
    case .fail: "fail"
    case .ignore: "ignore"
    case .steps: nil
    }
  }
}

extension Wait.Subject: SettingValue {
  func spelling(in graph: Graph) -> String? {
    switch self {
    case .duration(let length): length.exact
    case .signals(let answers): answers.map(\.name).spelling(in: graph)
    }
  }
}
