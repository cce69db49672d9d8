public import ClusterModel
public import KafkaLog
public import LogContract
public import LogViews
public import Primitives

// Declares the Kafka state that the log's tests read. The search caches by these fields, so list every one.

extension KafkaLaws {
  public func reads(_ event: Event<Replica>) -> Bool {
    if case .delivered(let envelope) = event, case .alterPartition = envelope.message[as: M.Message.self] {
      return true
    }
    return if case .crashed = event { true } else { false }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store)
    guard slot.status == .up, case .broker(let broker) = slot.machine else { return }
    view.feed(UInt64(broker.status.rawValue))
    view.feed(broker.brokerEpoch)
    view.feed(broker.image)
    view.feed(broker.log)
    view.feed(broker.highWatermark)
    view.feed(broker.leadership?.maximalISR)
    view.feed(broker.leadership?.pendingChange != nil)
  }
}

extension KafkaBench {
  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    guard slot.isRunning else { return }
    guard case .broker(let broker) = slot.machine else { return view.feed(slot.machine) }
    view.feed(UInt64(broker.status.rawValue))
    view.feed(broker.brokerEpoch)
    view.feed(broker.image)
    view.feed(broker.log.endOffset)
    view.feed(configuration.truncation == .highWatermark && broker.needsCheckpoint)
    guard let leadership = broker.leadership else { return }
    view.feed(leadership.pendingChange != nil)
    for follower in leadership.followers {
      view.feed(follower.isParked)
      view.feed(follower.brokerEpoch)
      view.feed(follower.endOffset)
    }
  }
}
