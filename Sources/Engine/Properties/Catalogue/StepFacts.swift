import Primitives
import ProgressGraph

/// What the ledger asks of a step for each observation. To ask the `Step` would copy it.
struct StepFacts {
  let isWait: Bool
  let isBlock: Bool
  let handlesRefusal: Bool
  let testsRow: Bool
  let changesRow: Bool

  init(_ step: Step) {
    isWait = if case .wait = step.verb { true } else { false }
    isBlock = step.verb.isBlock
    handlesRefusal = step.row?.otherwise != nil
    testsRow = step.testsRow
    changesRow = step.changesRow
  }
}
