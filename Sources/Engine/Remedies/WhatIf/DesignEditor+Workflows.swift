import DesignRules
import Documents
import Primitives
import ProgressGraph

/// The patterns of agents and workflows: approvals, and blocks around steps that exist.
extension DesignEditor {
  // MARK: New nodes

  func approval(_ name: String, from handler: HandlerID) -> [Operation] {
    let effect = freeName(like: "\(name)-action")
    let steps: YamlValue = [["reply": "accepted"], asking(before: ["effect": .string(effect), "key": key])]
    return [
      .set(["nodes", name], to: ["work": "durable", "do": steps]),
      .append(.path(["expect"]), "implies", ["if": .string(effect), "then": .string(approved), "always": "true"]),
    ] + expectingOnce(effect) + appending(["call": .string(name), "key": key], to: handler)
  }

  /// Each turn has its own key, and needs its own approval.
  func agent(_ name: String, from handler: HandlerID) -> [Operation] {
    let effect = freeName(like: "\(name)-action")
    let turn = YamlValue.string(freeName(like: "tool_call_id"))
    let tools: YamlValue = [
      "act": [asking(before: ["effect": .string(effect), "key": turn])], "look_up": [["compute": "search"]], "done": [],
    ]
    let steps: YamlValue = [["reply": "accepted"], ["choose": tools, "loop": "2", "by": turn]]
    return [
      .set(["nodes", name], to: ["kind": "agent", "work": "durable", "do": steps]),
      .append(
        .path(["expect"]), "implies", ["if": .string(effect), "then": .string(approved), "always": "true"]),
    ] + expectingOnce(effect) + appending(["call": .string(name), "key": key], to: handler)
  }

  private var approved: String { freeName(like: "approved") }

  private func asking(before step: YamlValue, for answer: String? = nil) -> YamlValue {
    let arms: YamlValue = [answer ?? approved: [step], freeName(like: "rejected"): []]
    return ["wait": arms, "from": "outside", "timeout": "1d", "else": [["stop": "unanswered"]]]
  }

  // MARK: Around steps

  var wrappers: [Choice] {
    guard !wrappable.isEmpty else { return [] }
    return [
      Choice("an approval before a step", detail: "it runs only if a person agrees; the node should be durable") {
        .menu("Which step needs an approval?", wrappable.map { id in Choice(name(of: id)) { approval(before: id) } })
      },
      block("an activity", "an error or a crash repeats these steps together", setting: "retry", like: "3"),
      block("a try", "an error in these steps is caught", setting: "on_error", like: "ignore"),
      block("a deadline", "these steps are interrupted when their time is up", setting: "within", like: "30s"),
    ]
  }

  /// An `undo` is one step and not a list, and a transaction is wrapped as a whole.
  private var wrappable: [StepID] {
    steps.filter { !graph.isCompensation($0) && graph.transaction(around: $0) == nil }
  }

  private func approval(before id: StepID) -> EditDialog {
    let path = graph.path(of: id)
    guard let step = draft.text[path].map({ YamlValue($0) }) else { return .refused("this step is in another file") }
    return .question(
      .init("the answer that allows it", proposal: approved, sample: approved) { answer in
        edit(
          "ask a person before \(name(of: id))",
          [.insert(asking(before: step, for: answer), behind: .path(path)), .remove(path)])
      })
  }

  private func block(_ label: String, _ detail: String, setting key: String, like sample: String) -> Choice {
    Choice("\(label) around steps", detail: detail) {
      askSteps { first, last in
        .question(
          .init(key, proposal: sample, sample: sample) { value in
            let block = Change.Part.path(graph.path(of: first))
            let operations: [Operation] = [
              .group(graph.part(first), through: graph.part(last)), .rename(block, "tx", to: "do"),
              .set(block, key, .word(value)),
            ]
            return edit("add \(label) at \(name(of: first))", operations)
          })
      }
    }
  }

  /// Asks for the first and the last of some steps of one list.
  private func askSteps(next: @escaping @Sendable (StepID, StepID) -> EditDialog) -> EditDialog {
    let choices = wrappable.map { first in
      Choice(name(of: first)) {
        let rest = (index.block(around: first)?.steps ?? graph[graph[first].handler].steps).drop { $0 != first }
        guard rest.count > 1 else { return next(first, first) }
        return .menu("Through which step?", rest.map { last in Choice(name(of: last)) { next(first, last) } })
      }
    }
    return .menu("From which step?", choices)
  }
}
