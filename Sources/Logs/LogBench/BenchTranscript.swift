import ClusterModel
import Exploration
import LogContract
public import LogPictures
import MachineContract
import Primitives

/// One action of a run on the bench, in words.
public struct BenchStep: Equatable, Sendable {
  /// What kind of arrow or note it is in a sequence diagram.
  public enum Shape: Equatable, Sendable {
    case message(from: String, to: String, label: String)
    /// It never arrived, or its receiver was down.
    case lost(from: String, to: String, label: String)
    /// Something at one machine.
    case note(at: String, label: String)
  }

  /// Which of the choices that the state before it offered.
  public var choice: Int
  public var shape: Shape
  /// What machines announced: `S1 leads epoch 2`, `a acknowledged at 1`.
  public var observations: [String]
  /// The picture after it.
  public var picture: LogPicture
  /// What it broke.
  public var broken: [LawViolation]
}

/// A path on the bench, told step by step.
struct BenchTeller {
  /// Without reductions, so that every action can be taken.
  private(set) var path: BenchPath
  private(set) var steps: [BenchStep] = []

  init(from path: BenchPath) { self.path = path }

  init(_ log: any BenchedLog, limits: Budgets, endsWhenBroken: Bool = true) {
    self.init(from: BenchRules(log, limits: limits, reductions: .none, endsWhenBroken: endsWhenBroken).origin())
  }

  var rules: BenchRules { path.model }
  var cluster: Cluster<Replica> { path.cluster }
  var choices: [Action<Replica>] { path.choices.map { $0.action } }
  var picture: LogPicture { rules.log.picture(among: cluster, path.history.laws) }

  /// A path that begins behind what was told so far.
  func start(with reductions: Reductions, lateAnswers: Int? = nil) -> BenchPath {
    let model = BenchRules(rules.log, limits: rules.limits, reductions: reductions, lateAnswers: lateAnswers)
    return Path(model, from: cluster, path.environment, path.history)
  }

  func followed(by choices: [Int]) -> BenchTeller {
    var teller = self
    for choice in choices { teller.take(choice) }
    return teller
  }

  /// - Returns: false, with nothing done, where the choice does not exist or is not enabled.
  @discardableResult
  mutating func take(_ choice: Int) -> Bool {
    let (before, offered) = (cluster, path.choices)
    guard path.take(choice) else { return false }
    steps.append(
      BenchStep(
        choice: choice, shape: shape(of: offered[choice].action, before, isLost: wasLost),
        observations: observations(path.events), picture: picture, broken: path.history.broken))
    return true
  }

  /// The choice with these words, preferably the one with this number; nil if no step is called so now.
  func choice(_ saved: Int, called words: String) -> Int? {
    ([saved] + choices.indices).first { choice in
      var trial = self
      return trial.take(choice) && trial.steps.last?.words == words
    }
  }

  /// An action that may come next, as the step that it would be.
  func words(for action: Action<Replica>) -> String { shape(of: action, cluster, isLost: false).words }

  private func shape(of action: Action<Replica>, _ before: Cluster<Replica>, isLost: Bool) -> BenchStep.Shape {
    let log = rules.log
    switch action {
    case .deliver(let id): return arrow(before[id], isLost: isLost)
    case .drop(let id): return arrow(before[id], isLost: true)
    case .duplicate(let id): return note(before[id]?.from, "sends once more: \(words(before[id]))")
    case .fire(let machine, let timer): return note(machine, log.words(forTimer: timer))
    case .choose(let machine, let token, let option): return note(machine, "\(log.words(forTimer: token)): \(option)")
    case .completeWrite(let machine):
      return note(machine, before[machine].pendingWrites.first.map { "synced \(log.words(forWrite: $0))" } ?? "synced")
    case .crash(let machine, let fate): return note(machine, words(fate))
    case .restart(let machine): return note(machine, "restarts")
    case .pause(let machine): return note(machine, "pauses")
    case .resume(let machine): return note(machine, "resumes")
    case .refuse(let machine): return note(machine, "refuses all work")
    case .accept(let machine): return note(machine, "accepts work again")
    case .sever(let from, let to): return note(from, "link to \(log.name(of: to)) is cut")
    case .heal(let from, let to): return note(from, "link to \(log.name(of: to)) is back")
    case .invoke(let machine, let operation): return note(machine, log.words(forOperation: operation))
    }
  }

  private var wasLost: Bool {
    path.events.contains { if case .lost = $0 { true } else { false } }
  }

  private func note(_ machine: MachineID?, _ label: String) -> BenchStep.Shape {
    .note(at: machine.map { rules.log.name(of: $0) } ?? "", label: label)
  }

  private func words(_ envelope: Envelope<Replica>?) -> String {
    envelope.map { rules.log.words(forMessage: $0.message) } ?? ""
  }

  private func arrow(_ envelope: Envelope<Replica>?, isLost: Bool) -> BenchStep.Shape {
    guard let envelope else { return .note(at: "", label: "") }
    let (from, to) = (rules.log.name(of: envelope.from), rules.log.name(of: envelope.to))
    let label = words(envelope)
    return isLost ? .lost(from: from, to: to, label: label) : .message(from: from, to: to, label: label)
  }

  private func words(_ fate: CrashFate) -> String {
    switch fate {
    case .keepPending: "crashes"
    case .losePending: "crashes and loses what it had not synced"
    case .wipeDisk: "loses its disk"
    }
  }

  // MARK: Observations

  private func observations(_ events: [Event<Replica>]) -> [String] {
    events.compactMap { event in
      guard case .observed(let machine, .log(let observation)) = event else { return nil }
      return words(observation, at: rules.log.name(of: machine))
    }
  }

  /// Copies that are stored show in the picture, and are not told.
  private func words(_ observation: LogObservation, at name: String) -> String? {
    switch observation {
    case .becameLeader(let epoch): "\(name) leads epoch \(epoch)"
    case .voted(let epoch, let candidate): "\(name) votes for \(rules.log.name(of: candidate)) in \(epoch)"
    case .sealed(let epoch): "\(name) seals \(epoch)"
    case .truncated(let index): "\(name) drops \(place(index)) and after"
    case .committed(let index, _, let entry): "\(name) commits \(payload(entry)) at \(place(index))"
    case .acknowledged(_, 0, let entry): "client: \(payload(entry)) is acknowledged without a position"
    case .acknowledged(_, let index, let entry): "client: \(payload(entry)) is acknowledged at \(place(index))"
    case .rejected(let request): "client: \(payload(request: request)) is turned away"
    case .readAnswered(_, let tail): "client: a read is answered up to \(place(tail))"
    case .read(let index, let entry): "\(name) reads \(payload(entry)) at \(place(index))"
    case .adoptedEpoch, .appended: nil
    }
  }

  private func place(_ index: UInt64) -> String {
    index >> 32 == 0 ? "\(index)" : "\(index >> 32):\(Int64(index & 0xFFFF_FFFF) - 1)"
  }

  private func payload(_ entry: UInt64) -> String {
    let appends = rules.limits[.appends]
    guard appends > 0, let number = (1...appends).first(where: { BenchPayload(UInt8($0)).fingerprint == entry }) else {
      return "·"
    }
    return BenchPayload(UInt8(number)).description
  }

  private func payload(request: UInt64) -> String {
    (1...Budgets.most).contains(Int(request)) ? BenchPayload(UInt8(request)).description : "a request"
  }
}
