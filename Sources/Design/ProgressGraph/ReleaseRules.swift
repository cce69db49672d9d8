import Primitives

/// The Headway release whose semantics a simulation follows. Only replays of saved runs use older releases.
public enum ReleaseRules: Comparable, Sendable {
  /// The semantics of 0.1.0: those of `release2`, except that a log append holds one record, a reply to any attempt of
  /// a call is accepted, and durable nodes ignore `concurrency`.
  case release1
  /// The semantics of 0.2.0: those of `release4`, except that a durable node's retry of a call joins the attempt in
  /// progress, the worker counts attempts, early signals are kept, a stream job's state is rewound, and `cron` fires in
  /// one instance. A broker relies only on leases, and loses them in a restart.
  case release2
  /// The semantics of 0.3.0 and 0.4.0: a step that gets a terminal error is not undone, and a `recorded` decision is
  /// forgotten when its work ends.
  case release4
  /// The semantics of 0.5.0 and earlier:
  /// - Any text in the place of a field, such as `none`, names a stable one.
  /// - A record that was processed but not committed outlives its retention.
  /// - A replay forgets the compensations inside a finished fan-out.
  /// - A recovery never redrives one by one, nor waits for a `rate`.
  /// - A reader that pulls takes a record while other triggers have all its slots.
  /// - An external without steps does not recognise a key from another branch.
  /// - A request with a key forgets its `recorded` decisions when it ends.
  /// - A slow stream job commits a record that was parked meanwhile.
  /// - An engine's server takes nothing while its worker is down, and forgets callers and queued starts in a crash.
  /// - Only its timeout repeats a `reliable` call, and nothing repeats one that a durable node does not await.
  /// - The engine of reliable calls forgets the text of an error in a restart.
  /// - A crash restarts the timer of a durable wait in any turn of a loop but the first.
  /// - A handler that is named like a wait completes it only for its own request.
  /// - A deploy kills a Sidekiq job that outlasts its `grace`, and does not requeue it.
  /// - Solid Queue delivers the job of a killed worker again, up to `max_deliveries`.
  /// - A Sidekiq worker that restarts does not fetch the waiting jobs at once.
  /// - If `max_hold` equals the lease, a finished record of a partition can time out before its `commit`.
  /// - A stream job takes a second delivery of a waiting record for new work. After an outage, it gets the records that
  ///   it has missed only when their leases end.
  /// - A stream job ignores `recorded` on a `choose`.
  /// - A stream job takes deliveries to its earlier sessions, and a failure uses up a delivery of each waiting record.
  /// - `recorded: false` on a block stops at a step with branches, and `resume: checkpoint` repeats no `tx`.
  case release5
  /// The semantics of 0.6.0:
  /// - A send with `await: false` leaves at once and is never repeated, whatever the product.
  /// - Each delivery of an ordered channel can go to another instance.
  /// - The name of a `compute` is a duration only in its shortest spelling.
  case release6
  case current
}

extension Graph {
  /// Makes the graph behave as in an older Headway release, by resetting the settings that the release did not have.
  public mutating func adopt(_ rules: ReleaseRules) {
    guard rules <= .release6 else { return }
    for id in channels.indices { channels[id].producerTimeout = nil }
    for id in stepsUntimedByRelease6 { steps[id.index].verb = .compute(takes: .immediately) }
    guard rules <= .release5 else { return }
    for id in channels.indices { (channels[id].onShutdown, channels[id].retriesAfterCrash) = (.kill, true) }
    for id in stepsJournaledByRelease5 {
      steps[id.index].isRecorded = true
      guard case .choose(var choose) = self[id].verb else { continue }
      choose.isRecorded = nil
      steps[id.index].verb = .choose(choose)
    }
    guard rules == .release1 || rules == .release2 else { return }
    for node in nodes.indices {
      (nodes[node].attemptKeeper, nodes[node].state, nodes[node].openTransactionLimit) = (.worker, .rewound, nil)
    }
    for id in channels.indices {
      (channels[id].acceptsLateAcks, channels[id].onCrash, channels[id].onTimeout) = (false, .lease, .continue)
      (channels[id].remembers, channels[id].delays) = (.nothing, .broker)
    }
    for handler in handlers.indices {
      for reader in handlers[handler].readers.indices { handlers[handler].readers[reader].pulls = false }
    }
    for step in steps.indices {
      if case .call(var call) = steps[step].verb {
        call.policy.late = .joins
        steps[step].verb = .call(call)
      } else if case .wait(var wait) = steps[step].verb {
        wait.early = .kept
        steps[step].verb = .wait(wait)
      }
    }
  }
}
