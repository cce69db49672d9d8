import LabEngine
import Lessons
import Screen
import Testing
import Tracing

@testable import LabUI

/// A lesson on the made-up run: what it comes to is told to the screen by hand, as the terminal loop would.
enum Teaching {
  static let text = """
    title: Break it
    summary: Twelve lines.
    about: [dual write]
    design: checkout.yaml
    steps:
      - say: |
          The card is charged and the order is not written yet. What if `shop` dies
          just there? Go to the moment, select `shop`, and break it with <faultMenu>.

          - <nextNotable> finds the moment
        task: Crash `shop` after `pay` has charged, and look at the end of the run.
        goal: seen(ORPHAN) >= 1
        ask: Who asks for the order after that?
        answer: [nobody, no one]
        hints:
          - <nextNotable> goes from one event that matters to the next.
          - Stop where pay charges. Then <faultMenu> lists the ways to break what is selected.
          - Choose the crash, then <tip> shows how it ends.
        solution: [until: times(charge) = 1]
        dead_end: {when: step > 1000, say: Too late., way: [go: end]}
        done: Money is gone and there is no order.
      - say: One log alone.
        task: Run the search.
        goal: bench(LOG-4)
        bench: {protocol: raft}
        hints: [a, b, c]
        done: Two leaders.
      - say: Guess what a key changes.
        task: Apply the edit.
        guess: true
        view: coupling
        edit: keyed.yaml
        goal: ended
        ask: How often is the card charged?
        choices: [{wrong: twice, because: The key is the same.}, {right: once}]
        done: Once.
    aha: A design of twelve lines has five ways to fail, and none of them is a bug in the code.
    read:
      - {explain: ORPHAN}
    """

  static func lesson() throws -> Lesson {
    let design = Lesson.File(name: "checkout.yaml", bytes: Array(Checkout.text.utf8))
    let keyed = Lesson.File(name: "keyed.yaml", bytes: design.bytes + Array("\nhorizon: 1m\n".utf8))
    let (lesson, mistakes) = Lesson.read(Array(text.utf8), folder: "02-break-it", designs: [design, keyed])
    guard let lesson else { throw Checkout.Mistake(diagnostics: mistakes.map(\.message)) }
    return lesson
  }

  static func play(step: Int = 0, _ stage: LessonPlay.Stage = .open, hints: Int = 0) throws -> LessonPlay {
    LessonPlay(try lesson(), position: step, stage: stage, hints: hints, start: LabPoint(branch: 0, step: 0))
  }

  static func state(
    _ play: LessonPlay, _ turn: LessonTurn = .step, width: Int = 80, height: Int = 24
  ) throws -> AppState {
    var state = try Checkout.state(width: width, height: height)
    state.teach(LessonDesk(play, design: Checkout.text, next: play.lesson))
    _ = update(&state, .lesson(play, turn))
    return state
  }
}

@Suite struct LessonTests {
  /// Method: the text is on the screen beside every node, and the lab takes its keys meanwhile.
  @Test(arguments: [(160, 48), (120, 35), (80, 24)]) func theTextCoversNothing(width: Int, height: Int) throws {
    var state = try Teaching.state(try Teaching.play(), width: width, height: height)
    let layout = LabLayout(state)
    for (_, area) in layout.panes { #expect(!layout.panel.contains(Point(x: area.x, y: area.y))) }
    #expect(state.text.contains("The card is charged") && state.text.contains("Crash shop after pay"))
    #expect(Checkout.press("g", on: &state) == [.go(to: 0)])
    _ = Checkout.press("T", on: &state)
    #expect(LabLayout(state).panes.map(\.area) == layout.panes.map(\.area))
  }

  @Test func withoutALessonItsKeySaysSo() throws {
    var free = try Checkout.state()
    _ = Checkout.press("T", on: &free)
    #expect(free.notice.contains("no lesson is open"))
  }

  @Test(arguments: [
    (1, LessonPlay.Stage.open, "Th", LessonWish.hint), (1, .open, "Tp", .solution), (1, .open, "Ta", .again),
    (1, .open, "Ts", .search), (2, .open, "A", .apply), (2, .open, "TA", .apply), (2, .asked, "T2", .choose(1)),
    (2, .asked, "2", .choose(1)),
    (0, .done, "Tn", .goOn), (2, .done, "Tn", .nextLesson), (0, .done, "n", .goOn),
  ])
  func eachKeyAsksForWhatItSays(step: Int, stage: LessonPlay.Stage, keys: String, wish: LessonWish) throws {
    var state = try Teaching.state(try Teaching.play(step: step, stage))
    #expect(Checkout.press(keys, on: &state) == [.lesson(wish)])
  }

  /// Method: a question appears while keys are typed for the lab. All but the digits of its answers reach the lab.
  @Test(arguments: [0, 2]) func aQuestionTakesNoOtherKeys(step: Int) throws {
    var state = try Teaching.state(try Teaching.play(step: step, .asked), .reached)
    #expect(state.layers.isEmpty && state.text.contains(step == 0 ? "Who asks for the order" : "2  once"))
    #expect(Checkout.press("5g", on: &state) == [.go(to: 0)] && state.focus == .events)
  }

  @Test func aKeyThatThePanelDoesNotKnowGoesToTheLab() throws {
    var state = try Teaching.state(try Teaching.play())
    #expect(Checkout.press("Tg", on: &state) == [.go(to: 0)] && state.lesson?.hasKeys == false)
  }

  @Test func aWrongChoiceShowsItsReason() throws {
    let turn = LessonTurn.answered("twice", .wrong("The key is the same."))
    let state = try Teaching.state(try Teaching.play(step: 2, .asked), turn)
    #expect(state.text.contains("No, it is not \"twice\". The key is the same.") && state.text.contains("2  once"))
  }

  /// Method: a question without choices, as lessons of earlier releases have them. Its letters are no keys.
  @Test func aQuestionWithoutChoicesIsAnsweredByTyping() throws {
    var state = try Teaching.state(try Teaching.play(.asked), .reached)
    #expect(Checkout.press("TwThelp", on: &state) == [])
    #expect(state.text.contains("your answer: Thelp") && state.text.contains("Who asks for the order"))
    #expect(Checkout.press([.enter], on: &state) == [.lesson(.answer("Thelp"))])
  }

  @Test func aStepShowsItsEditAndHidesTheFutureUntilItIsDone() throws {
    var state = try Teaching.state(try Teaching.play(step: 2), width: 120, height: 35)
    #expect(state.text.contains("+ horizon: 1m") && state.text.contains("A apply this edit"))
    #expect(state.hidesFuture && state.view == .coupling)
    _ = update(&state, .lesson(try Teaching.play(step: 2, .done), .answered("once", .right)))
    #expect(!state.hidesFuture && state.text.contains("Next: Break it"))
  }

  @Test func anEditThatIsOutOfSightIsShownFirst() throws {
    var state = try Teaching.state(try Teaching.play(step: 2), width: 60, height: 16)
    #expect(!state.text.contains("+ horizon"))
    #expect(Checkout.press("A", on: &state) == [] && state.text.contains("+ horizon"))
    #expect(Checkout.press("A", on: &state) == [.lesson(.apply)])
  }

  /// Method: on a small screen every line of the text is seen by going down.
  @Test(arguments: [(40, 10), (60, 16), (80, 24)]) func smallScreensScroll(width: Int, height: Int) throws {
    var state = try Teaching.state(try Teaching.play(hints: 3), width: width, height: height)
    _ = Checkout.press("T", on: &state)
    var seen = state.text
    for _ in 0..<30 {
      _ = Checkout.press([.down], on: &state)
      seen += state.text
    }
    for word in ["The card is", "finds the moment", "Hint 1", "Hint 3"] {
      #expect(seen.contains(word), "\(word) is never seen")
    }
  }

  /// Method: panes count once their focus is used, menus when they open; a new step begins without any.
  @Test func whatIsOpenedCounts() throws {
    var state = try Teaching.state(try Teaching.play())
    #expect(state.lesson?.opened == [])
    _ = Checkout.press("2", on: &state)
    _ = update(&state, .explained(Checkout.explanation))
    #expect(state.lesson?.opened == [.inspector, .graph, .why])
    _ = update(&state, .lesson(try Teaching.play(step: 1), .step))
    #expect(state.lesson?.opened == [])
  }

  /// Method: a remapped key is the one that texts name.
  @Test func textsNameTheKeysOfNow() throws {
    var bindings = KeyMap.standard
    let position = try #require(bindings.firstIndex { $0.action == .faultMenu })
    bindings[position].keys = [.function(9)]
    let line = LessonText(KeyMap(bindings)).line("Break `shop` with <faultMenu>.")
    #expect(line.text == "Break shop with F9.")
  }

  @Test(arguments: [(40, 10), (60, 16), (80, 24), (120, 35)])
  func enterReadsAllOfTheTextAndThenGoesOn(width: Int, height: Int) throws {
    var state = try Teaching.state(try Teaching.play(step: 2, .done), .reached, width: width, height: height)
    var seen = ""
    var commands: [Command] = []
    for _ in 0..<12 where commands.isEmpty {
      #expect(state.text.contains("Enter "), "\(state.text)")
      seen += state.text
      commands = Checkout.press([.enter], on: &state)
    }
    #expect(commands == [.lesson(.nextLesson)])
    #expect(["Once.", "five", "Next: Break it", "explain ORPHAN"].allSatisfy(seen.contains))
  }

  @Test func enterInAnOpenStepKeepsTheMapAndNamesTheTask() throws {
    var state = try Teaching.state(try Teaching.play())
    #expect(Checkout.press([.enter], on: &state) == [] && state.focus == .graph)
    #expect(state.notice.hasPrefix("to go on: Crash shop"))
  }

  @Test func aTabIsShownOnlyIfItIsNeededAndItsDigitIsNoAnswer() throws {
    var state = try Teaching.state(try Teaching.play())
    #expect(LabLayout(state).mainTabs == [])
    _ = Checkout.press("51", on: &state)
    #expect(LabLayout(state).mainTabs == [.graph, .events])
    _ = update(&state, .lesson(try Teaching.play(step: 2, .asked), .reached))
    #expect(!state.text.contains("1 Graph"))
    var free = try Checkout.state()
    #expect(!free.text.contains("6 Lanes"))
    _ = Checkout.press("5", on: &free)
    #expect(free.text.contains("6 Lanes"))
  }
}
