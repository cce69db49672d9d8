import ClusterModel
import Exploration
import LogContract
import Primitives

/// A schedule written by hand, a line for each step, in the words in which schedules are told.
///
///     # The leader dies before anybody has heard of its entry.
///     S1: append a
///     S1: crashes
///     S2: election time-out
///     settle S2, S3
///
/// A line is the beginning of an action's words; of several messages that begin so the oldest is meant.
public struct BenchScript: Equatable, Sendable {
  public enum Wish: Equatable, Sendable {
    /// The action whose words begin so.
    case action(String)
    /// The action that is most like the step of another run, in which the protocol had other rules.
    case imitate(String)
    /// What is on its way among these machines arrives, until nothing of that is left. No names: among all.
    case deliver([String])
    /// The same, and what they write becomes durable.
    case settle([String])
    /// What is on its way from or to these machines is lost.
    case lose([String])
  }

  public struct Line: Equatable, Sendable {
    /// In the text, from 1.
    public var number: Int
    public var wish: Wish
    /// Passed over where it cannot happen: a step that a rule in its place prevents.
    public var isOptional: Bool
  }

  /// As messages and commands name it: a path.
  public var name: String
  public var lines: [Line]
  /// The words of its first line, also if that is a comment.
  public var heading: [String] = []
  /// The comments directly below the first line. A story has its title there, and then what to watch.
  public var caption: [String] = []
  /// Reads a script. Everything that is no verb is an action's words, so every text is one; whether there is such an
  /// action shows when it is played.
  public init(_ text: String, name: String) {
    self.name = name
    let texts = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    heading = texts[0].split { $0.isWhitespace || $0 == "\u{FEFF}" }.map(String.init)
    caption = texts.dropFirst().prefix { $0.hasPrefix("#") }.map { String($0.dropFirst().drop(while: \.isWhitespace)) }
    lines = texts.enumerated().compactMap { offset, line in
      let words = line.split(whereSeparator: \.isWhitespace)
      guard let first = words.first, !first.hasPrefix("#") else { return nil }
      let isOptional = first == "maybe" && words.count > 1
      let wish = Self.wish(isOptional ? words.dropFirst() : words[...])
      return Line(number: offset + 1, wish: wish, isOptional: isOptional)
    }
  }

  /// Follows these steps as far as other rules allow, and then lets all messages arrive.
  init(imitating steps: [String]) {
    name = ""
    lines = (steps.map(Wish.imitate) + [.settle([])]).map { Line(number: 1, wish: $0, isOptional: true) }
  }

  private static func wish(_ words: ArraySlice<Substring>) -> Wish {
    let names = words.dropFirst().joined(separator: " ").split(separator: ",").map { name in
      name.split(separator: " ").joined(separator: " ")
    }
    switch words.first {
    case "deliver": return .deliver(names)
    case "settle": return .settle(names)
    case "lose": return .lose(names)
    case _: return .action(words.joined(separator: " "))
    }
  }
}

extension BenchTeller {
  /// Steps of one `settle` or `deliver`, at most: more is a protocol that repeats itself for ever.
  private static var longestSettling: Int { 10_000 }

  private var hasStopped: Bool { rules.endsWhenBroken && !path.history.broken.isEmpty }

  /// Does what a script asks for, up to where a law is broken.
  ///
  /// - Throws: the first line that asks for what cannot happen.
  mutating func play(_ script: BenchScript) throws(BenchRefusal) {
    for line in script.lines {
      guard !hasStopped else { return }
      do throws(Obstacle) {
        switch line.wish {
        case .action(let words): try take(words)
        case .imitate(let words): imitate(words)
        case .deliver(let names): try settle(machines(names), withWrites: false)
        case .settle(let names): try settle(machines(names), withWrites: true)
        case .lose(let names): try lose(machines(names))
        }
      } catch {
        guard line.isOptional, error.isAvoidable else {
          throw BenchRefusal(complaint: .script(name: script.name, line: line.number, message: error.message))
        }
      }
    }
  }

  private struct Obstacle: Error {
    let message: String
    /// Whether another schedule could have come here and done it: not with what exists in none.
    var isAvoidable = false
  }

  private mutating func take(_ words: String) throws(Obstacle) {
    let choices = choices
    let told = choices.map { self.words(for: $0) }
    // Saved runs spell it `time-out`, and text reports `timeout`.
    let spellings = told.map { [$0, $0.replacing("time-out", with: "timeout")] }
    let meant = told.indices.filter { spellings[$0].contains(words) }
    let candidates = meant.isEmpty ? told.indices.filter { spellings[$0].contains { $0.hasPrefix(words) } } : meant
    guard let choice = candidates.min(by: { age(of: choices[$0]) < age(of: choices[$1]) }), take(choice) else {
      throw Obstacle(message: "`\(words)` cannot happen here" + alternatives(to: words, told), isAvoidable: true)
    }
  }

  private mutating func imitate(_ words: String) {
    let subject = words.prefix { $0 != ":" }
    // A restored rule may change the content of a message, or hold it back until a write is durable.
    let wanted =
      subject.contains(" -")
      ? [words, words.split(separator: " ").prefix(subject.count { $0 == " " } + 2).joined(separator: " ")] : [words]
    while !hasStopped, !wanted.contains(where: { (try? take($0)) != nil }) {
      let write = choices.firstIndex { action in
        if case .completeWrite(let machine) = action {
          subject.hasPrefix("\(rules.log.name(of: machine)) -")
        } else {
          false
        }
      }
      guard let write, take(write) else { return }
    }
  }

  /// What can happen instead: at the machine that the line begins with, if it names one.
  private func alternatives(to words: String, _ told: [String]) -> String {
    let actor = String(words.prefix { $0 != ":" }).split(separator: " -").first ?? ""
    let near = told.filter { !actor.isEmpty && $0.hasPrefix(actor) }
    let others = (near.isEmpty ? told : near).withoutRepeats
    return others.isEmpty ? "" : "; possible steps: " + others.prefix(8).map { "`\($0)`" }.joined(separator: ", ")
  }

  private mutating func settle(_ machines: [MachineID], withWrites: Bool) throws(Obstacle) {
    for _ in 0..<Self.longestSettling {
      guard !hasStopped, let choice = next(among: machines, withWrites) else { return }
      take(choice)
    }
    throw Obstacle(message: "the log has not settled after \(Self.longestSettling) steps")
  }

  /// Writes first, then the oldest message.
  private func next(among machines: [MachineID], _ withWrites: Bool) -> Int? {
    let choices = choices
    let write = choices.firstIndex { action in
      if case .completeWrite(let machine) = action { machines.contains(machine) } else { false }
    }
    return (withWrites ? write : nil)
      ?? choices.indices.filter { position in
        guard case .deliver(let id) = choices[position], let envelope = cluster[id] else { return false }
        return machines.contains(envelope.from) && machines.contains(envelope.to)
      }.min { age(of: choices[$0]) < age(of: choices[$1]) }
  }

  private mutating func lose(_ machines: [MachineID]) throws(Obstacle) {
    let doomed = cluster.inFlight.filter { machines.contains($0.from) || machines.contains($0.to) }.map(\.id)
    for id in doomed.sorted(by: { $0.serial < $1.serial }) {
      guard let choice = choices.firstIndex(of: .drop(id)), take(choice) else {
        throw Obstacle(message: "\(doomed.count) messages would be lost here, which `--drops` does not allow")
      }
    }
  }

  /// Requests and writes have none.
  private func age(of action: Action<Replica>) -> UInt32 {
    switch action {
    case .deliver(let id), .drop(let id), .duplicate(let id): id.serial
    case .fire, .choose, .completeWrite, .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke: 0
    }
  }

  private func machines(_ names: [String]) throws(Obstacle) -> [MachineID] {
    guard !names.isEmpty else { return Array(cluster.machineIDs) }
    var machines: [MachineID] = []
    for name in names {
      guard let machine = cluster.machineIDs.first(where: { rules.log.name(of: $0) == name }) else {
        let known = cluster.machineIDs.map { rules.log.name(of: $0) }.joined(separator: ", ")
        throw Obstacle(message: "there is no machine `\(name)`; there are \(known)")
      }
      machines.append(machine)
    }
    return machines
  }
}
