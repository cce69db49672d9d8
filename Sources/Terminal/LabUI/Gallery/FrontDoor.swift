import Lessons
import Screen
import Text

/// The first screen of `headway`: what it is, the designs of the current folder, and a few ways in.
struct FrontDoor {
  struct Choice {
    enum Effect {
      case open, create
      case list(GalleryState.Section)
    }

    let name: String
    /// Alternatives, the longest first. The first one that fits is shown.
    let details: [String]
    let effect: Effect
    /// The position of the entry that it previews, and opens or selects.
    let entry: Int?
    var isOwn = false
    var isBroken = false
  }

  static let slogan = "break a design before production does"
  static let introduction =
    "It simulates your services, queues and topics, injects faults, and shows which work is lost, repeated or stuck."
  private static let mostOwnRows = 4

  private(set) var choices: [Choice] = []
  private let entries: [GalleryEntry]

  init(_ state: GalleryState) {
    entries = state.entries
    addOwnDesigns()
    for demo in positions(on: .demo) + positions(on: .pair) {
      choices.append(Choice(name: entries[demo].name, details: ["1 min"], effect: .open, entry: demo))
    }
    addLessons()
    addExamples(state.folders)
    if let log = positions(on: .logs).first {
      let details = ["Raft, Kafka and other replicated logs, and how they fail", "Raft, Kafka and others"]
      choices.append(Choice(name: "Logs", details: details, effect: .list(.logs), entry: log))
    }
    choices.append(Choice(name: "Build your own", details: [], effect: .create, entry: nil))
  }

  private func positions(on shelf: GalleryEntry.Shelf) -> [Int] {
    entries.indices.filter { entries[$0].shelf == shelf }
  }

  private mutating func addOwnDesigns() {
    let own = positions(on: .folder)
    let shown = own.prefix(own.count > Self.mostOwnRows ? Self.mostOwnRows - 1 : own.count)
    choices += shown.map {
      Choice(
        name: entries[$0].title, details: [], effect: .open, entry: $0, isOwn: true, isBroken: entries[$0].isBroken)
    }
    guard shown.count < own.count else { return }
    let name = "\(own.count - shown.count) more"
    choices.append(Choice(name: name, details: [], effect: .list(.own), entry: own[shown.count], isOwn: true))
  }

  private mutating func addLessons() {
    let lessons = positions(on: .lessons)
    guard let first = lessons.first else { return }
    let open = lessons.filter { entries[$0].standing != .done }
    let progress = "\(lessons.count - open.count) of \(lessons.count) done"
    let details = open.prefix(1).map { "next: \(entries[$0].shortName) (\(progress))" } + [progress]
    choices.append(Choice(name: "Learn", details: details, effect: .list(.lessons), entry: open.first ?? first))
  }

  /// It leads to the first folder, because that has several designs to compare.
  private mutating func addExamples(_ folders: [GalleryFolder]) {
    let designs = positions(on: .library)
    guard let first = designs.first(where: { !entries[$0].folder.isEmpty }) ?? designs.first else { return }
    let question = folders.first { $0.shelf == .library && $0.name == entries[first].folder }?.summary
    let count = counted(designs.count, "design")
    let details = (question.map { ["\($0) And more"] } ?? []) + ["\(count) to play and compare", count]
    choices.append(Choice(name: "Examples", details: details, effect: .list(.examples), entry: first))
  }
}
