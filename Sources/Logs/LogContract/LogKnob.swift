public import Primitives

/// One rule of a protocol, or one number of its configuration, that can be set by name.
///
/// A knob weakens: its first value is the sound one, and every other leaves out a rule whose absence some execution
/// shows, unless the protocol's README says that another rule masks it. A setting configures.
public struct LogKnob<Configuration: LogConfiguration>: Sendable {
  public let name: String
  /// What it takes, as text, the default first. `1...9` stands for any number in that range.
  public let values: [String]
  /// What it is for, in one clause.
  public let meaning: String
  private let read: @Sendable (Configuration) -> String
  private let write: @Sendable (inout Configuration, String) -> Bool

  /// - Parameter write: false, with nothing changed, for a value that the knob does not take.
  public init(
    _ name: String, _ values: [String], _ meaning: String,
    read: @escaping @Sendable (Configuration) -> String,
    write: @escaping @Sendable (inout Configuration, String) -> Bool
  ) {
    (self.name, self.values, self.meaning) = (name, values, meaning)
    (self.read, self.write) = (read, write)
  }

  /// The value in a configuration, as text.
  public func value(in configuration: Configuration) -> String { read(configuration) }

  /// - Returns: false, with nothing changed, for a value that the knob does not take.
  public func set(_ value: String, in configuration: inout Configuration) -> Bool {
    write(&configuration, Spelling.value(value, among: values) ?? value)
  }
}

extension LogKnob {
  /// A rule that is kept or left out.
  public static func flag(
    _ name: String, _ field: any WritableKeyPath<Configuration, Bool> & Sendable, default value: Bool = true,
    _ meaning: String
  ) -> Self {
    Self(
      name, value ? ["true", "false"] : ["false", "true"], meaning, read: { $0[keyPath: field] ? "true" : "false" },
      write: { configuration, text in
        guard let flag = Bool(text) else { return false }
        configuration[keyPath: field] = flag
        return true
      })
  }

  /// One of several ways, the default first.
  public static func choice<Way: RawRepresentable<String> & CaseIterable & Sendable>(
    _ name: String, _ field: any WritableKeyPath<Configuration, Way> & Sendable, _ meaning: String
  ) -> Self {
    Self(
      name, Way.allCases.map(\.rawValue), meaning, read: { $0[keyPath: field].rawValue },
      write: { configuration, text in
        guard let way = Way(rawValue: text) else { return false }
        configuration[keyPath: field] = way
        return true
      })
  }

  /// A number in a range.
  public static func count(
    _ name: String, _ field: any WritableKeyPath<Configuration, Int> & Sendable, _ range: ClosedRange<Int>,
    default value: Int, _ meaning: String
  ) -> Self {
    Self(
      name, ["\(value)", "\(range.lowerBound)...\(range.upperBound)"], meaning,
      read: { "\($0[keyPath: field])" },
      write: { configuration, text in
        guard let number = Int(text), range.contains(number) else { return false }
        configuration[keyPath: field] = number
        return true
      })
  }

  /// A length of time, from a millisecond to a day.
  public static func duration(
    _ name: String, _ field: any WritableKeyPath<Configuration, SimDuration> & Sendable, _ meaning: String
  ) -> Self {
    let read: @Sendable (Configuration) -> String = { TypedDuration.spelling(of: $0[keyPath: field].microseconds) }
    return Self(
      name, [read(Configuration()), "1ms...1d"], meaning, read: read,
      write: { configuration, text in
        guard let length = try? TypedDuration(text).length, length >= .milliseconds(1), length <= .hours(24) else {
          return false
        }
        configuration[keyPath: field] = length
        return true
      })
  }

  /// The size of a quorum; nil in the field, and the rule's name as text, for what the protocol asks for.
  public static func quorum(
    _ name: String, _ field: any WritableKeyPath<Configuration, Int?> & Sendable, rule: String = "majority",
    _ meaning: String
  ) -> Self {
    Self(
      name, [rule, "0...9"], meaning, read: { $0[keyPath: field].map(String.init) ?? rule },
      write: { configuration, text in
        if text == rule {
          configuration[keyPath: field] = nil
          return true
        }
        guard let size = Int(text), (0...9).contains(size) else { return false }
        configuration[keyPath: field] = size
        return true
      })
  }
}

/// The rules that a group of machines follows, by name.
public protocol LogConfiguration: Equatable, Sendable {
  /// The sound configuration with the sizes of the graph file's defaults.
  init()
  /// What can be left out (`--weaken`, `weaken:`).
  static var knobs: [LogKnob<Self>] { get }
  /// What can be chosen (`--set`, the keys of a log in a graph file).
  static var settings: [LogKnob<Self>] { get }
  /// Why no group can work like this, naming the rule: `ack_quorum <= write_quorum`. Nil where one can. Looks at
  /// settings; a quorum that is weakened until it no longer meets others is possible, and unsound.
  var impossibility: String? { get }
  /// C9: quorums that need not meet, as warnings; they never prevent a run.
  var warnings: [String] { get }
}
