// Identifies details: observations that neither the load metrics nor the scheduler read, so measured runs omit them.

extension WorkObservation {
  @inlinable @inline(__always)
  public var isDetail: Bool {
    switch self {
    case .started, .due, .missed, .arrived, .finished, .failed, .called, .answered, .callFailed, .retrying,
      .acknowledged, .secondStart:
      false
    case .accepted, .began, .performed, .ended, .replayed, .chose, .checkpointed, .checkpointStored, .outputAborted,
      .rewound, .strandFailed, .aborted, .suspended, .attached, .compensating, .waiting, .timedOut, .signalled,
      .signalTaken, .effect, .deduplicated, .outdated, .read, .replied, .replyIgnored, .stored, .storedAgain,
      .delivered, .leaseExpired, .parked, .passedOver, .dropped, .expired, .row, .rowUpdated, .lock, .recovery,
      .control, .client:
      true
    }
  }

  /// True for what every request makes when nothing goes wrong. In most runs, only verdicts and metrics read these.
  @inlinable @inline(__always)
  public var isRoutine: Bool {
    switch self {
    case .started, .arrived, .began, .performed, .ended, .called, .answered, .finished, .replied: true
    case .due, .missed, .failed, .callFailed, .retrying, .acknowledged, .accepted, .replayed, .chose, .checkpointed,
      .checkpointStored, .outputAborted, .rewound, .strandFailed, .aborted, .suspended, .attached, .compensating,
      .waiting, .timedOut, .signalled, .signalTaken, .effect, .deduplicated, .outdated, .read, .replyIgnored, .stored,
      .storedAgain, .delivered, .leaseExpired, .parked, .passedOver, .dropped, .expired, .row, .rowUpdated, .lock,
      .recovery, .control, .secondStart, .client:
      false
    }
  }
}

extension LogObservation {
  @inlinable @inline(__always)
  public var isDetail: Bool {
    switch self {
    case .becameLeader, .adoptedEpoch: false
    case .voted, .appended, .committed, .truncated, .sealed, .acknowledged, .readAnswered, .read, .rejected: true
    }
  }
}
