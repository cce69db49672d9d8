import Glibc
import Testing

/// A lesson waits for the learner exactly as they left it, whatever ended the program, and a wrong way
/// costs nothing: the lab goes back to where the step began and keeps the try.
@Suite struct LessonResumeTests {
  /// Method: the shop is broken too early, which is a dead end; after it a hint and two steps, and the program is
  /// killed. Opened again, the card has the same step and hint, and behind it is the same screen with both branches.
  @Test func lessonsResumeAndForgive() throws {
    let fixture = try LessonFixture()
    let first = try fixture.open()
    try first.wait(for: "Lost order, step 1 of 2")
    first.type("Tsfc")
    try first.wait(for: "branch crash-shop")
    first.type("G")
    try first.wait(for: "Too early, nobody has paid.")
    #expect(first.screen.text.contains("kept as the branch crash-shop."))
    #expect(first.screen.text.contains("step 0/"))
    first.type("h")
    try first.wait(for: "Hint 1: > goes to the charge.")
    first.type("T>>")
    try first.wait(until: "closed the card") { !first.screen.text.contains("Hint 1") }
    try first.wait(for: "1/2  Crash shop for good")
    let left = first.screen.lines.dropLast()
    first.send(SIGKILL)
    #expect(try first.waitForExit() == -SIGKILL)

    let second = try fixture.open()
    try second.wait(for: "Hint 1: > goes to the charge.")
    second.type("T")
    try second.wait(until: "closed the card") { !second.screen.text.contains("Hint 1") }
    try second.wait(for: "1/2  Crash shop for good")
    #expect(second.screen.lines.dropLast() == left)
    second.type("B")
    try second.wait(for: "crash-shop")
    second.type("\u{1B}q")
    #expect(try second.waitForExit() == 0)
  }
}
