import Foundation
import LabTesting
import Testing

/// Method: the real program on a pseudo-terminal, with the keys that a newcomer presses, judged by its screen alone.
@Suite struct NewcomerTests {

  private static let checkout = Repository.path("Graphs/naive-checkout.yaml")
  private static let dies = ["--scenario", "payment-dies-after-charging"]
  private static let (up, right) = ("\u{1B}OA", "\u{1B}OC")

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func open(_ arguments: [String], _ columns: Int = 160, _ rows: Int = 48) throws -> PseudoTerminal {
    let terminal = try PseudoTerminal(arguments, in: folder.url, columns: columns, rows: rows)
    try terminal.wait(for: "step ")
    try terminal.settleWholly()
    return terminal
  }

  private func lab(_ options: [String] = [], _ columns: Int = 160, _ rows: Int = 48) throws -> PseudoTerminal {
    try open(PseudoTerminal.labAtStart([Self.checkout, "--fresh"] + options), columns, rows)
  }

  // MARK: The five jobs

  @Test func threeKeysTellWhyAPaymentIsChargedTwice() throws {
    let lab = try lab([], 80, 24)
    try lab.press("v", until: "1  ✗ charge happens twice")
    try lab.press("1", until: "charge ×2")
    try lab.wait(for: "key: order_id")
    lab.expect("1. pay performs charge", "2. shop crashes", "(timeout: 1s)", "(retry: 2)", "performs charge again")
    try lab.explain(after: "", until: "a write it")
  }

  @Test func fiveKeysCompareTwoDesignsUnderOneFault() throws {
    let lab = try lab()
    try lab.press("=", until: "1  checkout/choreographed-outbox.yaml")
    try lab.press("1", until: "requests come in")
    try lab.press("S2", until: "pay crashes")
    try lab.press("G", until: "AT END")
    lab.expect("doubled", "×2", not: "a bound was reached")
    let end = lab.screen.text
    try lab.press(",,,...", until: "AT END")
    #expect(lab.screen.text == end)
    try lab.press("S6", until: "not run, because")
  }

  @Test func twoCrashesArePickedAndComparedByWhatHappened() throws {
    let lab = try lab()
    try lab.press("FFc4", until: "When?  {crash: pay, ...}")
    try lab.press("1", until: "run crash-pay")
    try lab.press("uFFc51", until: "run crash-mailer")
    try lab.press("Db", until: "What happened differently")
    lab.expect("Only in crash-mailer, which ends DUP email", "Only in crash-pay")
    // Both write the order, at different steps.
    lab.expect("pay performs charge for web-1: second time", not: "shop writes order")
  }

  @Test func aDeadBrokerIsSeenInItsLogAndOnTheGraph() throws {
    let lab = try lab()
    try lab.press("4zfc", until: "┌✗broker 1")
    try lab.press("1", until: "✗ broker 1 crashed")
    try lab.press("4G", until: "leader, epoch 2")
    lab.expect("fetch, has up to")
  }

  @Test(arguments: [(60, 16), (40, 10)])
  func theSameKeysBreakABrokerOnASmallScreen(columns: Int, rows: Int) throws {
    let lab = try lab([], columns, rows)
    try lab.press("4zf", until: "Break ")
    lab.expect("Break broker 1")
  }

  @Test func aColleagueSeesTheSame() throws {
    let lab = try lab()
    try lab.press(">>" + Self.right + Self.right + "fc", until: "✗ crashed")
    try lab.press("Brmine\rG<", until: "charge ×2")
    let graph = lab.screen.lines.prefix(25)
    try lab.press("xr", until: "wrote naive-checkout-mine.json")
    #expect(try open(["lab", "naive-checkout-mine.json"]).screen.lines.prefix(25) == graph)
    try open(["lab", "naive-checkout-mine.json", "--step", "0"]).expect("step 0/")
  }

  // MARK: What is seen

  @Test(arguments: Sweep.table([(160, 48), (80, 24), (60, 16), (40, 10)]))
  func theGraphShowsADoubleChargeFromItsStepOn(columns: Int, rows: Int) throws {
    let lab = try lab(Self.dies + ["--step", "32", "--focus", "pay"], columns, rows)
    lab.expect(not: "charge ×2")
    try lab.press(".", until: "charge ×2")
    try lab.press("G", until: "AT END")
    lab.expect("charge ×2")
  }

  @Test func panesAppearWhenTheyAreAskedFor() throws {
    let lab = try lab(Self.dies, 200, 60)
    lab.expect("9 problems", "✗ orders is blocked", not: "s hold", "Inspector", "Replicas", "in flight")
    try lab.press(Self.right, until: "Inspector ─ shop")
    lab.expect("call stock, 1s", not: "inbox")
    try lab.press("G", until: "e explain")
    try lab.press("wpay.attempts\r", until: "│ pay.attempts   ")
  }

  @Test func anAnswerOnTheWireCanBeDropped() throws {
    let lab = try lab()
    try lab.press(">>" + Self.right + Self.right + ".fd", until: "─✗─")
    try lab.explain(after: "G", until: "+ key: ")
  }

  @Test(
    arguments: [
      ("F+", "{crash: pya, after: work}", "did you mean `pay`"), ("t", "soon", "neither"), ("w", "pay.x", "has no"),
    ])
  func aMistypedLineStays(keys: String, line: String, message: String) throws {
    let lab = try lab([], 80, 24)
    try lab.press(keys + line + "\r", until: message)
    try lab.press("\u{05}q", until: line + "q")
    try lab.press("\u{15}", until: message)
    #expect(lab.screen.lines.last?.contains(line) == false)
    try lab.press(Self.up, until: line)
  }

  @Test func aClickOpensATab() throws {
    let lab = try lab([], 120, 40)
    try lab.press("5", until: "8 Progress")
    let row = try #require(lab.screen.lines.firstIndex { $0.contains("8 Progress") })
    let place = "\u{1B}[<0;\(lab.screen.lines[row].prefix { $0 != "8" }.count + 3);\(row + 1)"
    try lab.press(place + "M" + place + "m", until: "nothing has started yet")
  }

  @Test func columnsAreAlignedAndWordsAreWhole() throws {
    let lab = try lab(
      ["--scenario", "mailer-dies-after-sending", "--fault", "{pause: web, at: 15s, for: 1s}"], 120, 36)
    try lab.press("OO", until: "A retry repeats the effects")
    try lab.press("G5z", until: "15.000s")
    let columns = lab.screen.lines.dropFirst().compactMap { line in
      line.firstMatch(of: /\.\d{3}s/).map { line[..<$0.range.upperBound].count }
    }
    #expect(columns.count > 10 && Set(columns).count == 1)
  }

  @Test func theLogKeepsItsColumnsWhenItsLeaderDies() throws {
    let lab = try lab()
    for (keys, text) in [("4zfc", "┌✗broker 1"), ("G", "leader, epoch 2")] {
      try lab.press(keys, until: text)
      let columns = lab.screen.lines.compactMap { line in
        line.firstMatch(of: /log end \d/).map { line[..<$0.range.lowerBound].count }
      }
      #expect(columns.count == 3 && Set(columns).count == 1, "\(lab.screen.text)")
    }
  }

  @Test func aScenarioIsExplainedWithBothChargesTheFaultAndTheRemedy() throws {
    let lab = try lab(Self.dies)
    try lab.explain(after: "G", until: "+ key: ")
    lab.expect("Why was charge done twice?", "1. pay performs charge", "2. pay crashes", "pay performs charge again")
  }

  @Test func aWarningIsBrownOnALightGround() throws {
    let lab = try lab(Self.dies + ["--step", "37", "--theme", "light"])
    lab.expect("reserved ×2")
    #expect(lab.text.contains("38;5;130m") && !lab.text.contains("\u{1B}[33m"))
  }

  @Test func aFaultThatComesTooLateSaysSo() throws {
    try lab(["--step", "30"]).press("FFc41", until: "never reached from here")
  }

  @Test func nothingReplicatesOnceARunIsOver() throws {
    let design = Repository.path("Graphs/checkout/queue-entry.yaml")
    let lab = try open(["lab", design, "--step", "0", "--fault", "{crash: pay, after: work}"])
    try lab.press("G", until: "AT END")
    lab.expect(not: "3 copies")
  }

  @Test func instancesBatchesAndGuessesAreShown() throws {
    let design = """
      name: batches
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {instances: 3, trigger: {jobs: {batch: 10}}, do: [{effect: email}]}
      """
    let file = try folder.write("batches.yaml", design)
    let lab = try open(["lab", file, "--focus", "worker", "--fault", "{crash: worker/3, at: 0s}"])
    try lab.press("]]", until: "2/3 up")
    lab.expect("worker[3]", "up to 10 from jobs")
    try lab.press("s2z", until: "by readers, each for up to 30s")
    let template = try open(["lab", Repository.path("Tests/Templates/01-honey-labels/template.yaml")])
    template.expect("guessed")
  }

  // MARK: Lessons

  @Test(arguments: [("1", "mailer"), ("9", "calls pay.charge"), ("15", "broker 1"), ("19", "Q1 is the sequencer")])
  func aLessonOpensBesideWhatItSpeaksOf(lesson: String, subject: String) throws {
    let lab = try open(["learn", lesson], 120, 35)
    lab.expect("Lesson, step 1 of")
    let top = lab.screen.lines.firstIndex { $0.contains("Lesson, step") } ?? 0
    let area = top > 1 ? Array(lab.screen.lines[..<top]) : lab.screen.lines.map { String($0.dropFirst(40)) }
    #expect(area.contains { $0.contains(subject) }, "\(lab.screen.text)")
  }

  @Test func `the first lesson has the boxes that it speaks of on a small screen`() throws {
    try open(["learn", "1"], 80, 24).expect("Every box", "┌stock", "┌mailer")
  }

  @Test func aGuessIsMadeBeforeTheRunIsDrawn() throws {
    let lab = try open(["learn", "20"], 120, 35)
    lab.expect("Guess first", not: "██", "▇", "▄")
    try lab.press("G", until: "██")
  }

  @Test func aMachineHasOneName() throws {
    let lab = try open(["learn", "16"])
    try lab.press("hhf", until: "Break w1 of orders")
    try lab.press("c", until: "w1 is crashed")
    lab.expect("run crash-orders/log/w1", "w1 crashes", not: "broker 1", "orders/log/5")
  }

  @Test func aPlainLessonWrapsBetweenWordsAndTakesWhatIsSeen() throws {
    let lesson = try PseudoTerminal(["learn", "1", "--plain"], in: folder.url, columns: 80, rows: 24)
    lesson.type("select mailer\ranswer the dotted one\r")
    try lesson.wait(for: "(type `on` to continue)")
    #expect(lesson.text.split(whereSeparator: \.isNewline).allSatisfy { $0.trimmingPrefix("> ").count <= 80 })
  }
}

extension PseudoTerminal {
  func press(_ keys: String, until text: String) throws {
    type(keys)
    try wait(for: text)
    try settleWholly()
  }

  /// Does not wait for the remedies, which are searched for in the background.
  fileprivate func explain(after keys: String, until text: String) throws {
    type(keys + "e")
    try wait(for: text)
  }

  func expect(_ seen: String..., not unseen: String..., sourceLocation: SourceLocation = #_sourceLocation) {
    let wrong = seen.filter { !screen.text.contains($0) } + unseen.filter(screen.text.contains)
    #expect(wrong.isEmpty, "\(screen.text)", sourceLocation: sourceLocation)
  }
}
