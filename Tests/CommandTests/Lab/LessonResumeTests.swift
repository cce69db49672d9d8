import Glibc
import Testing

/// A lesson waits for the learner exactly as they left it, whatever ended the program, and a wrong way
/// costs nothing: the lab goes back to where the step began and keeps the try.
@Suite struct LessonResumeTests {
  /// Method: the shop is broken too early, which is a dead end; after it a hint and two steps, and the program is
  /// killed. Opened again, the panel has the same step and hint, and beside it is the same screen with both branches.
  @Test func lessonsResumeAndForgive() throws {
    let fixture = try LessonFixture()
    let first = try fixture.open()
    try first.wait(for: "step 1 of 2")
    first.type("sfc")
    try first.wait(for: "run crash-shop")
    first.type("G")
    try first.wait(for: "Too early, nobody has paid.")
    #expect(first.screen.text.contains("kept as the run crash-shop."))
    #expect(first.screen.text.contains("step 0/"))
    first.type("Th")
    try first.wait(for: "Hint 1: > goes to the charge.")
    first.type("T>>")
    try first.wait(until: "moved on") { !first.screen.text.contains("step 0/") }
    try first.settleWholly()
    let left = first.screen.lines.dropLast()
    first.send(SIGKILL)
    #expect(try first.waitForExit() == -SIGKILL)

    let second = try fixture.open()
    try second.wait(for: "Hint 1: > goes to the charge.")
    try second.settleWholly()
    #expect(second.screen.lines.dropLast() == left)
    second.type("B")
    try second.wait(for: "crash-shop")
    second.type("\u{1B}q")
    #expect(try second.waitForExit() == 0)
  }
}
