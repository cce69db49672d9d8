package import GraphNodes
import LabEngine
import MachineContract
package import Primitives
import ProgressGraph
package import Results

/// What a tracer in every node would record of a run: each attempt of a handler, and each try of a step.
package struct RunAttempts: Sendable {
  package enum Subject: Equatable, Sendable {
    case attempt(HandlerID)
    /// A call, send, publish, read, write or effect.
    case step(StepID)
    /// Of a `tx`; nil for that of a whole handler.
    case commit(StepID?)
    case parking
  }

  package enum Outcome: Sendable {
    case succeeded, failed, refused, timedOut, crashed, unfinished
    /// It left no trace: a write that was never committed, a message that never left, a call behind an open breaker.
    case discarded
  }

  package struct Moment: Sendable {
    package var step = 0
    /// Virtual time, plus a nanosecond for each earlier event of the same instant, so that times keep the order.
    package var nanoseconds: UInt64 = 0

    package var time: SimInstant { .start + .microseconds(Int64(nanoseconds / 1_000)) }
  }

  /// A message as one channel stores it.
  package struct Message: Sendable {
    package let channel: ChannelID
    /// The sender's id, which copies of the message share.
    package let id: UInt64
    /// Nil unless the channel is an ordered topic.
    package var position: (partition: Int, offset: Int)?
  }

  package struct Entry: Sendable {
    package let subject: Subject
    package var node: NodeID
    package var machine: MachineID
    package let root: UInt64
    package var items = ItemPath.none
    /// Of an attempt: the `workID` of its work.
    var work: UInt64 = 0
    /// The position of a step's attempt, or of the call or send that started an attempt.
    package var parent: Int?
    package var start: Moment
    package var end: Moment
    package var outcome = Outcome.unfinished
    /// What it stored or consumed.
    package var message: Message?
    /// Which delivery or try it is, from 1.
    package var number = 1
    /// Where a durable run goes on after a crash: the position of its first attempt.
    package var resumes: Int?
    /// The action in which it was read, applied or stored. A commit or an outbox can put that after its end.
    package var appliedAt: Int?
    package var isAcknowledged = false
    /// When its node crashed before the attempt had ended, or before it had replied or acknowledged.
    package var crash: Moment?

    package var step: StepID? { if case .step(let step) = subject { step } else { nil } }
    package var handler: HandlerID? { if case .attempt(let handler) = subject { handler } else { nil } }
  }

  package let deployment: Deployment
  /// In the order in which they began.
  package var entries: [Entry] = []
  /// The positions of each request's attempts, ascending. For lookup only.
  var attemptsOfRoot: [UInt64: [Int]] = [:]
  var steps = StepHistory()

  package func attempts(of root: UInt64) -> [Int] { attemptsOfRoot[root] ?? [] }
}

extension RunAttempts {
  /// Executes a run; nil if `pace` stops it.
  package init?(of recipe: RunRecipe, in deployment: Deployment, seed: UInt64, pace: () -> Pace) {
    let plan = recipe.plan
    var run = Execution(deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed)
    var recorder = AttemptRecorder(run.deployment)
    if recipe.deeds.isEmpty {
      recorder.follow(&run, pace: pace)
    } else {
      run = recipe.perform(in: deployment, seed: seed, pace: pace, observe: { recorder.record($2) }).run
    }
    guard !run.isStopped else { return nil }
    self = recorder.attempts(atEndOf: run)
  }
}

extension RunAttempts.Outcome {
  init(_ reason: FailureReason) {
    switch reason {
    case .timedOut: self = .timedOut
    case .refused, .busy: self = .refused
    case .killed: self = .crashed
    case .failed, .terminal, .poisoned, .mismatched, .cancelled, .conflict, .replaced: self = .failed
    }
  }
}
