import GraphNodes
import ProgressGraph

/// What last went wrong at each place: the first thing that somebody asks of one that is not well.
struct TroubleTally: Sendable {
  /// By place: positions in the story, the latest last.
  private var positions: [Edge.End: [Int]] = [:]
  /// How many lines of the story have been looked at.
  private var seen = 0

  /// More would push everything else out of sight.
  private static let most = 3

  mutating func record(_ story: [StoryEvent]) {
    for position in seen..<story.count where story[position].kind.isTrouble {
      guard let owner = story[position].place else { continue }
      var known = positions[owner, default: []]
      if let last = known.last, story[last].step == story[position].step { continue }
      known.append(position)
      positions[owner] = known.suffix(Self.most)
    }
    seen = story.count
  }

  /// The latest first.
  func facts(of place: Edge.End, in story: [StoryEvent]) -> [Fact] {
    (positions[place] ?? []).reversed().map { Fact("at s\(story[$0].step)", story[$0].text) }
  }
}

extension StoryEvent.Kind {
  fileprivate var isTrouble: Bool {
    switch self {
    case .fault, .anomaly, .failure: true
    case .recovery, .effect, .message, .timer, .log, .note: false
    }
  }
}
