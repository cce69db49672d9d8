import Lessons

/// A lesson that runs as it stands, for an author to change.
struct LessonDraft {
  let title: String

  private var folder: String {
    let words = title.lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
    return words.joined(separator: "-")
  }

  func write() throws(CommandFailure) {
    guard !folder.isEmpty else { throw CommandFailure(message: "the title must contain letters", status: 64) }
    guard !((try? LessonFolder.course()) ?? []).map(LessonFolder.id).contains(LessonFolder.id(of: folder)) else {
      throw .cannot("the course has a lesson `\(folder)`, and progress is kept by name; choose another title")
    }
    guard !GraphPaths.exists(folder) else { throw .cannot("'\(folder)' already exists; nothing was written") }
    do throws(OutputFile.Failure) {
      try OutputFile.makeFolder(folder)
      try OutputFile("\(folder)/\(Lesson.fileName)").write(Array(Self.lesson(title).utf8))
      try OutputFile("\(folder)/shop.yaml").write(Array(Self.design.utf8))
    } catch {
      throw .cannot(error.message)
    }
    Console.message(
      """
      written  \(folder)/\(Lesson.fileName)
      written  \(folder)/shop.yaml
      next     headway learn --check \(folder)
               headway learn \(folder)
      """)
  }

  private static func lesson(_ title: String) -> String {
    """
    # docs/writing-lessons.md describes every key.
    title: '\(title.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "''"))'
    summary: One sentence for the list of lessons.
    about: [retry]
    minutes: 5
    design: shop.yaml
    steps:
      - say: |
          `web` calls `shop`, which calls `pay` to charge the card. What if `pay` dies
          after the charge, before it replies?
        task: Crash `pay` after it has charged, and go to the end of the run.
        goal: seen(DUP, charge) >= 1 and ended
        ask: How often was the card charged?
        choices:
          - wrong: once
            because: The reply was lost in the crash, so `shop` called again.
          - right: twice
        hints:
          - The charge is a notable event; <nextNotable> goes from one to the next.
          - Select pay; <faultMenu> lists the ways to break it.
          - Choose the crash, then <tip>.
        solution:
          - until: times(charge) = 1
          - fault: {crash: pay, restart: 1s}
          - go: end
        done: The retry cannot know that the first attempt succeeded. The customer pays twice.
    aha: A retry without a key is a second order.
    read:
      - explain: DUP

    """
  }

  private static let design = """
    name: shop
    summary: One charge, and a retry that repeats it.
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2, timeout: 5s}]}
      shop: {do: [{call: pay, retry: 2}, {write: order}]}
      pay: {do: [{effect: charge}]}

    """
}
