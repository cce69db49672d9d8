import ArgumentParser
import Documents
import Glibc
import LabEngine
import LanguageServer
import Reporting
import Results

/// Reads the editor's messages, and keeps its diagnostics up to date. Only this loop writes to the standard output.
///
/// Lints run here, between messages. Checks and actions run as jobs, so that the server keeps answering.
final class ServerLoop {
  private var connection = Connection()
  private var client = Client()
  private var workspace = Workspace()
  private var shown = ShownMarks()
  private var jobs = JobTable<ServerTask, ServerResult>()
  /// The designs whose checks wait for their turn.
  private var unchecked: [String] = []
  private var checksBegun = 0
  /// The requests that a job is to answer.
  private var awaited: [RequestID] = []
  /// True if marks or the versions of documents have changed since they were published.
  private var hasNews = false
  private var isShutDown = false
  private var lastLook = ContinuousClock.now
  private var outbox: [Message] = []

  /// How long to wait for input, in milliseconds, with and without a job.
  private static let (busyPause, idlePause): (Int32, Int32) = (10, 500)
  /// Between two looks at the files on the disk.
  private static let lookInterval = Duration.milliseconds(500)

  /// Serves until `exit`, the end of the input or a signal, and returns the exit code.
  func run() throws(CommandFailure) -> Int32 {
    defer { jobs.cancelAll() }
    while true {
      if let signal = Interruption.signal { return 128 + signal }
      guard let bytes = Self.input(within: jobs.isIdle ? Self.idlePause : Self.busyPause) else { return 1 }
      for event in connection.receive(bytes) {
        if case .exit(let status) = event { return status }
        handle(event)
        try flush()
      }
      // Of the keystrokes that came during a lint, only the last needs another.
      if !isShutDown, !Self.hasInput(within: 0) { catchUp() }
      try flush()
    }
  }

  // MARK: Messages

  private func handle(_ event: Connection.Event) {
    switch event {
    case .send(let message): outbox.append(message)
    case .ignored(let reason): log("ignored \(reason)")
    case .initialize(let introduced): start(with: introduced)
    case .initialized: workspace.search()
    case .edited(let document): set(document, at: document.uri)
    case .closed(let uri): set(nil, at: uri)
    case .saved(let uri):
      refresh()
      let readers = Self.path(of: uri).map(workspace.readers) ?? []
      unchecked += readers.filter { !unchecked.contains($0) && $0 != runningCheck?.design }
    case .request(let id, let uri, let question):
      refresh()
      guard let path = Self.path(of: uri) else { return outbox.append(Message(answering: id, with: nil)) }
      answer(id, question, about: path)
    case .cancel(let id): finish(id, with: Message(refusing: id, .cancelled, "the request was cancelled"))
    case .shutdown:
      void(workspace.designs.keys.sorted())
      isShutDown = true
    case .exit: break
    }
  }

  private func start(with introduced: Client) {
    client = introduced
    if let root = client.root, !workspace.enter(root) { alert("cannot open the folder '\(root)'") }
    do {
      try RuleArguments.parse([]).refuseMistakes()
    } catch {
      let reason = (error as? CommandFailure)?.message ?? "\(error)"
      alert("\(reason)\nThe default settings apply. Restart the server after correcting this.")
    }
  }

  private func set(_ document: TextDocument?, at uri: String) {
    guard let path = Self.path(of: uri) else { return }
    void(workspace.set(document, at: path))
    hasNews = true
  }

  private func answer(_ id: RequestID, _ question: Connection.Question, about path: String) {
    func cursor(at position: Position) -> Cursor? {
      workspace.isDesignText(path) ? Cursor(at: position, in: workspace.document(of: path)) : nil
    }
    switch question {
    case .hover(let position): outbox.append(Message(answering: id, with: cursor(at: position)?.hover))
    case .definition(let position):
      let (cursor, workspace) = (cursor(at: position), workspace)
      let found = workspace.readers(of: path).lazy.compactMap { workspace.designs[$0] }.compactMap {
        cursor?.definition(in: $0.project.loaded, citing: $0.sources, documents: workspace.document)
      }
      outbox.append(Message(answering: id, with: found.first))
    case .actions(let range, let kinds): startActions(id, in: range, of: path, kinds: kinds)
    }
  }

  // MARK: Jobs

  private var runningCheck: (design: String, number: Int)? {
    if case .check(let design, let number)? = jobs[.check]?.task { (design, number) } else { nil }
  }

  private func catchUp() {
    if ContinuousClock.now - lastLook >= Self.lookInterval { refresh() } else if workspace.lint() { hasNews = true }
    lookAfterCheck()
    for id in awaited {
      guard case .actions(let actions)? = jobs.takeResult(of: .request(id)) else { continue }
      finish(
        id, with: Message(answering: id, with: CodeAction.answer(actions, for: client, documents: workspace.document)))
    }
    if exchange(&hasNews, with: false) { outbox += shown.update(to: workspace.marks, address: workspace.address) }
  }

  /// Makes the designs agree with the buffers and the disk.
  private func refresh() {
    void(workspace.noticeChanges())
    lastLook = .now
    if workspace.lint() { hasNews = true }
  }

  /// Ends all work on designs that have changed.
  private func void(_ designs: [String]) {
    unchecked.removeAll(where: designs.contains)
    if let check = runningCheck, designs.contains(check.design) {
      jobs.cancel(.check)
      end(check, "cancelled")
    }
    for id in awaited {
      guard case .actions(_, let subjects)? = jobs[.request(id)]?.task, subjects.contains(where: designs.contains)
      else {
        continue
      }
      finish(id, with: Message(answering: id, with: []))
    }
  }

  private func lookAfterCheck() {
    if let check = runningCheck {
      let result = jobs.takeResult(of: .check)
      guard case .checked(let report, let isSearching)? = result ?? jobs[.check]?.job.takePartialResult() else {
        return
      }
      workspace.show(check: report, of: check.design, isRunning: isSearching)
      hasNews = true
      guard result != nil else { return }
      end(check, report.verdictWord.rawValue)
    }
    while jobs[.check] == nil, !unchecked.isEmpty {
      let path = unchecked.removeFirst()
      guard let project = workspace.designs[path]?.project, project.loaded.graph != nil else { continue }
      checksBegun += 1
      let title = "checking \(GraphPaths.relative(path))"
      jobs.start(.check(design: path, number: checksBegun), title) { [earlier = workspace.failures[path] ?? []] in
        .checked(project.check(at: path, after: earlier, $0))
      }
      log(title)
      if client.showsProgress { outbox += Message.beginning(work: checksBegun, title) }
    }
  }

  private func end(_ check: (design: String, number: Int), _ outcome: String) {
    log("\(GraphPaths.relative(check.design)): \(outcome)")
    if client.showsProgress { outbox.append(.ending(work: check.number, outcome)) }
  }

  private func startActions(_ id: RequestID, in range: TextRange, of path: String, kinds: [String]?) {
    let subjects = workspace.readers(of: path).flatMap { reader -> [(path: String, loaded: LoadedGraph, mark: Mark)] in
      guard let design = workspace.designs[reader] else { return [] }
      let marks = CodeAction.subjects(among: design.marks, in: range).filter { Workspace.path(of: $0.file) == path }
      return marks.map { (reader, design.project.loaded, $0) }
    }
    guard !subjects.isEmpty, !awaited.contains(id) else { return outbox.append(Message(answering: id, with: [])) }
    awaited.append(id)
    jobs.start(.actions(id, designs: subjects.map(\.path)), "looking for edits") { work in
      .actions(
        subjects.flatMap { work.pace() == .goOn ? CodeAction.all(for: $0.mark, of: $0.loaded, kinds: kinds) : [] })
    }
  }

  /// Answers a request that has a job, unless it has its answer already.
  private func finish(_ id: RequestID, with answer: Message) {
    guard let position = awaited.firstIndex(of: id) else { return }
    awaited.remove(at: position)
    jobs.cancel(.request(id))
    outbox.append(answer)
  }

  // MARK: Streams

  private static func path(of uri: String) -> String? { FileURI.path(of: uri).map(Workspace.path) }

  private static func hasInput(within milliseconds: Int32) -> Bool {
    var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    return poll(&input, 1, milliseconds) > 0
  }

  /// What has come so far, which may be nothing; nil at the end of the input.
  private static func input(within milliseconds: Int32) -> [UInt8]? {
    guard hasInput(within: milliseconds) else { return [] }
    var bytes = [UInt8](repeating: 0, count: 1 << 16)
    let count = read(STDIN_FILENO, &bytes, bytes.count)
    if count < 0, errno == EINTR || errno == EAGAIN { return [] }
    return count > 0 ? Array(bytes[..<count]) : nil
  }

  private func flush() throws(CommandFailure) {
    for message in exchange(&outbox, with: []) { try Console.output(message.bytes) }
  }

  private func alert(_ text: String) {
    log("error: \(text)")
    outbox.append(.alert("headway: \(text)"))
  }

  private func log(_ text: String) { Console.message(Notes.oneLine(text)) }
}
