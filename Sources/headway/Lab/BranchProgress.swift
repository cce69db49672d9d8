import LabEngine
import Primitives
import Reporting
import Results
import Tracing

extension BranchOptions {
  /// Reports how far the run is, after these words.
  init(_ words: String, report: @escaping @Sendable (String) -> Pace) {
    self.init()
    progress = { report("\(words): \(thousands($0.number)) steps, \($0.time.microseconds / 1_000_000)s simulated") }
  }

  static var tracingAll: BranchOptions {
    var options = BranchOptions()
    options.tracesAll = true
    return options
  }
}

extension Job {
  func following(_ words: String) -> BranchOptions { BranchOptions(words) { self.pace($0) } }
}
