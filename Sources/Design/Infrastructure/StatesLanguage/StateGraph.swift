import Documents
import GraphFile

/// The states of a Step Functions machine, `Parallel` branch or `Map` body, with their non-error transitions.
struct StateGraph {
  private let states: [String: Pair]
  private let files: TemplateFiles

  init(_ definition: Item, _ files: TemplateFiles) {
    states = Dictionary(definition.entries("States").map { ($0.name, $0) }) { first, _ in first }
    self.files = files
  }

  subscript(name: String) -> Pair? { states[name] }

  static func successors(of state: Item) -> [Item] {
    var seen: Set<String> = []
    return (state.all("Choices").compactMap { $0["Next"] } + state.all("Default") + state.all("Next"))
      .filter { seen.insert($0.text ?? "").inserted }
  }

  /// The first state that lies on every successful path from `start`, up to `stop`.
  func join(after start: String, stop: String?, avoiding path: Set<String>) -> String? {
    way(from: start, stop: stop, avoiding: path)?.first {
      way(from: start, stop: stop, avoiding: path.union([$0])) == nil
    }
  }

  /// The states after `start` on a shortest path to `stop` or to a successful end; nil if there is no such path.
  func way(from start: String, stop: String?, avoiding barred: Set<String>) -> [String]? {
    var (open, next) = ([start], 0)
    var before: [String: String] = [:]
    while next < open.count, let state = states[open[next]], files.spend(at: state.key) {
      let successors = Self.successors(of: state.value).compactMap(\.text)
      if state.name == stop || successors.isEmpty && state.value["Type"]?.text != "Fail" {
        return sequence(first: state.name) { before[$0] }.dropLast().reversed()
      }
      for name in successors where name != start && before[name] == nil && !barred.contains(name) {
        before[name] = state.name
        open.append(name)
      }
      next += 1
    }
    return nil
  }
}
