import ClusterModel
import KafkaLog
import LabTesting
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

/// Random schedules by fixed seeds: the sound machines break nothing and get work done.
@Suite struct KafkaRandomTests {
  static func run(seed: UInt64, steps: Int = 400, _ knobs: Knobs, spares: Int = 0) -> KafkaScript {
    var script = KafkaScript(knobs, spares: spares)
    var request: UInt64 = 0
    let group = script.cluster.machineIDs
    var schedule = RandomSchedule<Kafka>(
      seed: seed, timerWeight: { weight(of: $0) },
      operation: { generator in
        request += 1
        switch generator.next(below: 20) {
        case 0: return .shutDown
        case 1: return .reassign(target(group.dropLast(), &generator))
        case 2...5: return .read(request: 1_000 + request, from: 1)
        default: return .append(request: request, BenchPayload(UInt8(clamping: request)))
        }
      })
    schedule.weights.invoke = 60
    // Page-cache crashes only: what is lost with a crash is beyond what several of them may cost.
    schedule.crashFates = [.keepPending]
    for _ in 0..<steps where request < 250 {
      guard script.broken.isEmpty, let action = schedule.next(for: script.cluster) else { break }
      script.apply(action)
    }
    return script
  }

  static func weight(of timer: KafkaTimer) -> UInt64 {
    switch timer {
    case .heartbeat: 6
    case .fetch: 6
    case .fetchWait: 8
    case .lag: 3
    case .alterPartition: 6
    case .checkpoint: 2
    case .session: 1
    case .recovery: 6
    }
  }

  private static func target(_ brokers: ArraySlice<MachineID>, _ generator: inout SeededGenerator) -> [MachineID] {
    var rest = Array(brokers)
    var target: [MachineID] = []
    while target.count < 3, !rest.isEmpty {
      target.append(rest.remove(at: Int(generator.next(below: UInt64(rest.count)))))
    }
    return target
  }

  @Test func `the sound machines break nothing and get work done`() {
    var (withAcks, withElections, withReads) = (0, 0, 0)
    let seeds = Sweep.table(UInt64(1)...20, small: 4)
    Law.check(seeds, minimumPercent: 100) { seed in
      let script = Self.run(seed: seed, [], spares: seed % 3 == 0 ? 1 : 0)
      #expect(script.broken.isEmpty, "seed \(seed): \(script.broken)")
      if !script.acknowledged.isEmpty { withAcks += 1 }
      if script.elections > 1 { withElections += 1 }
      if !script.reads.isEmpty { withReads += 1 }
      return .checked
    }
    #expect(
      withAcks * 20 > seeds.count * 12 && withElections * 20 > seeds.count * 10 && withReads * 20 > seeds.count * 6,
      "\(withAcks) \(withElections) \(withReads)")
  }
}
