import LabUI

/// The two examples that the front door opens side by side. In one outage, the first refuses what the second queues.
struct DemoPair {
  let first: String
  let second: String

  /// Nil for a library without them.
  init?(in library: String) {
    (first, second) = ("\(library)/checkout/sync-chain.yaml", "\(library)/checkout/choreographed-outbox.yaml")
    guard GraphPaths.exists(first), GraphPaths.exists(second) else { return nil }
  }

  var entry: GalleryEntry { GalleryEntry(.pair, path: first, folder: "", name: "See calls and queues in one outage") }
}
