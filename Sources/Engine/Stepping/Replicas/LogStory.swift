import GraphNodes
import LabEngine
import LogBench
public import LogStories
public import Primitives
import Synchronization
import Tracing

/// The decisions of the logs of one branch. The branch is run again when they are first read.
public final class LogStory: Equatable, Sendable {
  public struct Moment: Equatable, Sendable {
    public let step: Int
    public let time: SimInstant
    /// A position in `LabMoment.logs`.
    public let log: Int
    public var event: LogEvent
  }

  /// The time without writes that began with a fault, in a log that runs alone.
  public struct Outage: Equatable, Sendable {
    public let step: Int
    let time: SimInstant
    /// At the first acknowledgement of an entry that was appended after the fault; nil if there is none.
    public var end: (step: Int, after: SimDuration)? { ended.map { ($0.number, $0.time - time) } }
    var ended: RunStep?
    /// False if the log needed no repair or restart to go on, as after the crash of a follower.
    public var hasRecovery = false
  }

  /// Later steps have no moments: telling that many takes about a second.
  public static let stepLimit = 20_000

  private let make: @Sendable () -> LogStoryWriter?
  private let cached = Mutex<LogStoryWriter?>(nil)
  private let violation: BenchRun.Violation?

  init(of branch: LabBranch, in deployment: Deployment) {
    violation = branch.violation
    make = { LogStoryWriter(branch, in: deployment) }
  }

  /// Of a run without logs.
  public init() { (violation, make) = (nil, { nil }) }

  private var written: LogStoryWriter? {
    cached.withLock { cached in
      cached = cached ?? make()
      return cached
    }
  }

  /// In the order of their steps.
  public var moments: [Moment] { written?.moments ?? [] }
  public var outages: [Outage] { written?.outages ?? [] }

  /// The step at which a log that runs alone breaks an invariant.
  public var violationStep: Int? { violation?.step }
  /// The entries that are lost by then.
  public var lostEntries: [String] { violation?.lost ?? [] }

  /// It follows from the branch, which a history compares anyway.
  public static func == (left: LogStory, right: LogStory) -> Bool { true }

  // MARK: Explaining

  /// At most five moments, which end with the broken invariant; empty if none is broken.
  public var explanation: [Moment] {
    guard let end = moments.firstIndex(where: { $0.event.kind == .violation }) else { return [] }
    let earlier = moments[..<end]
    var weights = earlier.map(weight)
    var chosen: [Int] = []
    while chosen.count < 4, let best = weights.indices.max(by: { (weights[$0], $0) < (weights[$1], $1) }),
      weights[best] > 0
    {
      chosen.append(best)
      // A second moment of one kind says less than the first of another.
      for other in weights.indices where earlier[other].event.kind == earlier[best].event.kind {
        let (moment, first) = (earlier[other], earlier[best])
        let isRepeat =
          moment.event == first.event || moment.step == first.step
          || first.event.kind == .acknowledgement
        weights[other] = isRepeat ? 0 : weights[other] / 2
      }
    }
    return chosen.sorted().map { earlier[$0] } + [moments[end]]
  }

  /// The mistake comes first, then the promise that it breaks, then what decided who has the log.
  private func weight(of moment: Moment) -> Int {
    guard !moment.event.isUnsafe else { return 100 }
    let isAboutLoss = lostEntries.contains(where: moment.event.names)
    return switch moment.event.kind {
    case .acknowledgement: isAboutLoss ? 95 : lostEntries.isEmpty ? 58 : 40
    case .truncation: 80
    case .commit: isAboutLoss ? 45 : 20
    case .membership, .segment, .holeFill: 60
    case .leadership: 55
    case .recovery: 50
    case .fault: lostEntries.isEmpty ? 48 : 62
    // The entry that takes the place of the lost one, and the vote that lets it.
    case .append: isAboutLoss || lostEntries.isEmpty ? 30 : 46
    case .vote: 44
    case .fence: 42
    case .suspicion: 25
    case .read, .restart, .violation: 5
    }
  }
}
