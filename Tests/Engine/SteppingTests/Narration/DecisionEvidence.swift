import LabEngine
import LogBench
import LogPictures
import LogStories
import Primitives
import Stepping
import Tracing

/// What the bench has recorded up to one decision of a machine.
struct DecisionEvidence {
  let sentence: String
  let own: String
  let steps: ArraySlice<BenchStep>
  let later: ArraySlice<BenchStep>
  let before: LogPicture
  let after: LogPicture
  private let machines: [String]
  private let session: LabSession

  init(of moment: LogStory.Moment, _ report: BenchReport, _ session: LabSession) {
    sentence = moment.event.sentence
    own = report.machines[moment.event.machine.index]
    steps = report.told.prefix(moment.step)
    later = report.told.dropFirst(moment.step)
    before = steps.dropLast().last?.picture ?? report.start
    after = steps.last?.picture ?? report.start
    machines = report.machines
    self.session = session
  }

  /// The messages that the machine has received, each as its words, the latest last.
  var received: [(from: String, words: [String])] { received(in: steps) }

  func received(in steps: ArraySlice<BenchStep>) -> [(from: String, words: [String])] {
    steps.compactMap { if case .message(let from, own, let label) = $0.shape { (from, label.words) } else { nil } }
  }

  /// Of the messages that begin with these words.
  func senders(of start: String, where isWanted: ([String]) -> Bool = { _ in true }) -> Set<String> {
    Set(received.filter { $0.words.starts(with: start.words) && isWanted($0.words) }.map(\.from))
  }

  /// The messages that this step has put on the network.
  var sent: [(to: String, label: String)] {
    session.moment(at: LabPoint(branch: 0, step: steps.count)).logs[0].messages.filter {
      $0.journey.sent == steps.count
    }
    .compactMap { message in message.to.map { (machines[$0.index], message.label.text) } }
  }

  /// The words that follow a name in a fact of the machine's row, or else of the whole log.
  func fact(_ name: String, in picture: LogPicture) -> [String] {
    let facts = (row(in: picture)?.facts ?? []) + picture.facts
    return facts.first { $0.hasPrefix(name + " ") }.map { String($0.dropFirst(name.count)).words } ?? []
  }

  func row(in picture: LogPicture) -> LogPicture.Row? { picture.rows.first { $0.name == own } }

  /// The number that follows a word of the sentence.
  func number(after word: String) -> Int { sentence.words.drop { $0 != word }.dropFirst().first?.number ?? -1 }

  /// The machines that have something at a position on their disk.
  func holders(of position: Int) -> Set<String> {
    let rows = after.rows.filter { row in
      let offset = position - Int(row.firstPosition)
      return row.cells.indices.contains(offset) && row.cells[offset].isDurable && row.cells[offset].state != .hole
    }
    return Set(rows.map { $0.name.words[0] })
  }
}

extension String {
  var words: [String] { split(separator: " ").map(String.init) }
  var number: Int { Int(filter(\.isNumber)) ?? -1 }
}
