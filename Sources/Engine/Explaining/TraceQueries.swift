package import ProgressGraph
package import Results

extension [TraceEvent] {
  /// The request of an event. The network's events belong to the request that sent the message.
  package func request(at position: Int) -> UInt64? {
    let event = self[position]
    if let root = event.root { return root }
    guard event.place == nil, let cause = event.cause, cause < position else { return nil }
    return request(at: cause)
  }

  /// The events that an event has waited for, and that event.
  package func path(to position: Int) -> [TraceEvent] {
    CausalGraph(self).ancestors(of: [position], isDirect: true).map { self[$0] }
  }

  /// The write by which another attempt at the same work has already changed this counter; nil if there is none, or it
  /// was taken back.
  package func earlierCount(repeatedBy write: TraceEvent) -> Int? {
    let earlier = indices.reversed().lazy.filter { self[$0].step < write.step && self[$0].isAbout(sameAs: write) }
    return earlier.prefix { !self[$0].resetsRow }.first { position in
      let other = self[position]
      let isSameStep = other.verb == write.verb && other.site == write.site && other.links.work == write.links.work
      return isSameStep && other.owner?.attempt != write.owner?.attempt && other.detail != write.detail
    }
  }

  /// True if an earlier attempt at the same work has written this row, and this one does nothing after reading it.
  package func isIdleRepeat(read position: Int) -> Bool {
    let read = self[position]
    guard read.readsRow, read.links.work != nil else { return false }
    let hasWritten = self[..<position].contains {
      $0.links.work == read.links.work && $0.writesRow && $0.isAbout(sameAs: read)
        && $0.owner?.attempt != read.owner?.attempt
    }
    return hasWritten
      && !self[position...].contains {
        $0.owner?.attempt == read.owner?.attempt && ($0.changesState || $0.isOne(of: .called, .sentUnconfirmed))
      }
  }

  /// One of these rows that the request has set, and that it would have reset but for this failure of a `tx`.
  package func row(leftStandingBy failure: Int, among rows: [String]) -> String? {
    self[failure].rolledBackResets.filter(rows.contains).first { row in
      self[..<failure].contains { $0.root == self[failure].root && $0.changesState && $0.object == row }
    }
  }

  /// The name of a request, such as `web-1`.
  package func name(ofRequest root: UInt64?) -> String? { first { $0.root == root && $0.namesRequest }?.key }

  /// The place of the first event by any instance or replica of `owner`.
  package func firstPlace(ofOwner owner: String) -> Edge.End? { first { $0.node == owner }?.place }

  /// The event that ends a fault; nil if it lasts until the recovery or the end of the trace.
  package func end(ofFault position: Int) -> Int? {
    let fault = self[position]
    let endings: [TraceEvent.Verb: TraceEvent.Verb] = [
      .crashed: .restarted, .wiped: .restarted, .paused: .resumed, .refusing: .accepting, .slowed: .spedUp,
      .clockAhead: .clockBack, .severed: .healed,
    ]
    guard let ending = endings[fault.verb] else { return nil }
    return self[position...].prefix { !$0.isOne(of: .recoveryBegan) }.firstIndex {
      $0.isOne(of: ending) && $0.lane == fault.lane && $0.subject == fault.subject
    }
  }
}

extension TraceEvent {
  /// The actor without the number of its instance or replica.
  package var node: String { actor.withoutInstance }
  /// The name of the step, effect or consumer that the event is about; empty if there is none.
  package var object: String { subjectName ?? "" }
  /// The number of the attempt or delivery; 0 if there is none.
  package var count: Int { if case .number(let number) = detail { Int(clamping: number) } else { 0 } }
  package var message: Message? { if case .message(let message) = subject { message } else { nil } }
  package var isEffect: Bool { isOne(of: .wrote, .did, .sent, .published) }
  package var isRepeat: Bool { if case .repeated = detail { true } else { false } }
  /// True if `key` is the name of the request itself, and not the value of one of its fields.
  package var namesRequest: Bool {
    isOne(of: .started, .began, .delivered, .timerFired, .durableTimerFired, .timerMissed, .booted)
  }

  /// True for what a person is going to do, which the run does not know yet.
  var isIntention: Bool { isOne(of: .willBeAnswered, .willBeIgnored, .willBeAnsweredLate) }
  var changesState: Bool { isEffect || isOne(of: .movedRow) }
  var writesRow: Bool { attempt != nil && isOne(of: .wrote, .movedRow, .stagedRow) }
  /// The value that a write gives to a counter; nil for other events.
  package var counterValue: Int? { if writesRow, case .state(let state) = detail { Int(state) } else { nil } }
  /// True if a row goes back to an earlier state without a write.
  package var resetsRow: Bool { isOne(of: .rowRolledBack, .rowLost, .rowExpired, .windowClosed) }
  /// True for what a channel does about a record for one consumer.
  var isAboutRecord: Bool {
    isOne(of: .delivered, .leaseExpired, .acknowledged, .parked, .discarded, .expired, .passedOver, .redriven)
      || isOne(of: .skippedRecord, .skippedUnprocessed, .requeued)
  }

  package func isOne(of verbs: Verb...) -> Bool { verbs.contains { $0.tag == verb.tag } }
}

extension TraceEvent.Verb {
  /// The number of the case. `==` would compare the raw strings, for each of a million events.
  var tag: UInt8 { unsafeBitCast(self, to: UInt8.self) }
}

extension String {
  package var withoutInstance: String { String(prefix { $0 != "/" }) }
}
