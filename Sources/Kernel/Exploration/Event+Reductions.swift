import ClusterModel

// Tests by which a search skips useless actions: a delivery without effect, or a timer that only resends. Every event
// of the action must pass the test, and the machine's fingerprint must be unchanged.
extension Event {
  var fitsIdleDelivery: Bool {
    switch self {
    case .delivered, .lost, .armed, .disarmed: true
    case .sent, .refused, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
      .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
      false
    }
  }

  var fitsRepetition: Bool {
    switch self {
    case .fired, .sent, .armed, .disarmed: true
    case .delivered, .lost, .refused, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
      .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
      false
    }
  }
}
