import GraphNodes
import LabEngine
import ProgressGraph
import Properties

/// The snapshots from which every step of a branch is reached.
struct Checkpoints: Sendable {
  /// By step, the first one at step 0. A snapshot at the step of a fork has the intervention applied.
  private(set) var tracks: [LabTrack]
  /// The steps at which this branch, and the branches it came from, left the one before; in order.
  let forks: [Int]
  /// The steps between two snapshots of the traced part, a power of two.
  private var interval = 32

  /// When there are more, forks aside, every second one goes.
  private static let most = 64
  /// A snapshot copies every log and the judge's ledger, which grow with the run. So beyond the traced part they are
  /// taken only where the number of steps has doubled, and only up to here.
  private static let lastStep = 1 << 18

  init(from start: LabTrack, after parent: Checkpoints?) {
    tracks = (parent?.tracks.filter { $0.step < start.step } ?? []) + [start]
    forks = (parent?.forks.filter { $0 < start.step } ?? []) + [start.step]
    // A snapshot costs by the size of design and load, a step does not.
    let load = start.execution.load
    let size = start.execution.deployment.machineCount + (load.isCharted ? load.count : 0)
    while interval < min(size / 2, 2_048) { interval *= 2 }
  }

  mutating func offer(_ track: LabTrack) {
    guard track.isTraced else {
      if track.step.nonzeroBitCount == 1, track.step <= Self.lastStep { tracks.append(track) }
      return
    }
    guard track.step.isMultiple(of: interval) else { return }
    tracks.append(track)
    guard tracks.count > Self.most + forks.count else { return }
    interval *= 2
    // Every fork's own snapshot stays: a run from before it would go on without what was done there.
    tracks = tracks.filter { $0.step.isMultiple(of: interval) || forks.contains($0.step) }
  }

  /// The latest state up to a step: a snapshot, or `nearby` if that is nearer.
  func latest(by step: Int, or nearby: LabTrack?) -> LabTrack {
    let track = tracks.last { $0.step <= step } ?? tracks[0]
    return nearby.flatMap { $0.step <= step && $0.step > track.step ? $0 : nil } ?? track
  }
}
