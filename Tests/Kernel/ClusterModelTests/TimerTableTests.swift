import ClusterModel
import MachineContract
import Primitives
import Testing

/// Method: many timers are armed, fired and disarmed by chance, beside a plain list.
@Suite struct TimerTableTests {
  @Test func manyTimersKeepTheOrderOfTheirArming() {
    let stage = Stage()
    var chance = SeededGenerator(seed: 1)
    var list: [UInt64] = []
    for _ in 0..<1_000 {
      let timer = chance.next(below: 150)
      let wasArmed = list.contains(timer)
      list.removeAll { $0 == timer }
      switch chance.next(below: 4) {
      case 0: stage.tell(one, .disarm(timer))
      case 1: #expect(stage.apply(.fire(one, timer)) == wasArmed)
      default:
        stage.tell(one, .arm(timer, after: .immediately, purpose: .work))
        list.append(timer)
      }
      #expect(stage.cluster[one].timers.map(\.timer) == list && stage.cluster.brokenInvariant == nil)
    }
    #expect(list.count > 50)
  }
}
