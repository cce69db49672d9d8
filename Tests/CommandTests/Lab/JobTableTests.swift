import Glibc
import Results
import Synchronization
import Testing

@testable import headway

/// Method: jobs that end only when they are released or cancelled, so that no result depends on timing.
@Suite struct JobTableTests {
  private struct Task: JobTask {
    var slot = "check"
    var input = 1
  }

  private final class Gate: Sendable {
    let isOpen = Atomic(false)
    let starts = Atomic(0)
    let cancellations = Atomic(0)

    func body(returning result: Int) -> JobTable<Task, Int>.Body {
      { [self] job in
        starts.add(1, ordering: .sequentiallyConsistent)
        while !isOpen.load(ordering: .sequentiallyConsistent), job.pace() == .goOn { usleep(200) }
        if job.pace() == .stop { cancellations.add(1, ordering: .sequentiallyConsistent) }
        return result
      }
    }

    func open() { isOpen.store(true, ordering: .sequentiallyConsistent) }

    func awaitCancellation() -> Bool {
      (0..<patience).contains { _ in usleep(1_000) == 0 && cancellations.load(ordering: .sequentiallyConsistent) > 0 }
    }
  }

  private static let patience = 60_000

  @Test func `polling starts a task once, and hands out its result once`() {
    var jobs = JobTable<Task, Int>()
    let gate = Gate()
    for _ in 0..<3 { #expect(jobs.poll(Task(), "checking", gate.body(returning: 7)) == nil) }
    #expect(!jobs.isIdle && jobs["check"]?.job.words == "checking")
    gate.open()
    #expect(jobs.takeResult(of: "check", within: Self.patience) == 7)
    #expect(jobs.takeResult(of: "check") == nil)
    let starts = gate.starts.load(ordering: .sequentiallyConsistent)
    #expect(jobs.isIdle && starts == 1)
  }

  @Test func `another task cancels the job in its slot, whose result is never taken`() {
    var jobs = JobTable<Task, Int>()
    let (old, new) = (Gate(), Gate())
    jobs.start(Task(input: 1), "", old.body(returning: 1))
    #expect(jobs.poll(Task(input: 2), "", new.body(returning: 2)) == nil)
    #expect(old.awaitCancellation())
    #expect(jobs.takeResult(of: "check") == nil)
    new.open()
    #expect(jobs.takeResult(of: "check", within: Self.patience) == 2)
  }

  @Test func `cancelling all spares the slots that are named`() {
    var jobs = JobTable<Task, Int>()
    let (check, story) = (Gate(), Gate())
    jobs.start(Task(slot: "check"), "", check.body(returning: 1))
    jobs.start(Task(slot: "story"), "", story.body(returning: 2))
    jobs.cancelAll(except: ["story"])
    #expect(check.awaitCancellation() && jobs["check"] == nil)
    story.open()
    #expect(jobs.takeResult(of: "story", within: Self.patience) == 2)
  }

  @Test func `only the latest partial result is kept`() throws {
    var jobs = JobTable<Task, Int>()
    let gate = Gate()
    defer { gate.open() }
    jobs.start(Task(), "", gate.body(returning: 3))
    let job = try #require(jobs["check"]?.job)
    job.publish(1)
    job.publish(2)
    #expect([job.takePartialResult(), job.takePartialResult()] == [2, nil])
    #expect(job.partialResultsTaken == 1)
  }
}
