/// The words of graph files, reports and screens that are not everybody's words.
struct Glossary {
  var word: String
  var meaning: String
  /// What the word is about, to be seen or read.
  var example: Article.Example

  init(_ word: String, _ meaning: String, _ example: Article.Example) {
    (self.word, self.meaning, self.example) = (word, meaning, example)
  }

  var article: Article {
    // The first sentence is the title of the list.
    let title = meaning.prefix { $0 != "." }
    return Article(
      code: word, title: String(title), kind: .term, sections: [.init(heading: "Meaning", text: meaning)],
      example: example)
  }

  static let all = (work + channels + logs).sorted { $0.word < $1.word }

  private static let work = [
    Glossary(
      "idempotent",
      "Doing it twice is as good as doing it once. Here: the receiver remembers a `key`, or the id of the request, "
        + "together with the effect.",
      Article.example(of: "HW202", "{drop: pay -> web}")),
    Glossary(
      "durable",
      "A node with a journal of its steps. After a crash it goes on behind the last recorded one.",
      Article.example(of: "HW101", "{crash: shop, after: charge}")),
    Glossary(
      "journal", "The log in which a durable node records what it has done. It is replicated like any other log.",
      Article.example(of: "HW507", "{crash: offers, during: discount}", choices: "1=1")),
    Glossary(
      "work unit", "One run of one handler for one trigger. It may need several attempts.",
      Article.example(of: "HW207", "{crash: accounts, after: account}")),
    Glossary(
      "reliable trigger",
      "Something stored that asks again until the work is done. A queue, a topic, a durable node or a durable timer.",
      Article.example(of: "HW101", "{crash: shop, before: charge}")),
    Glossary(
      "core", "The nodes that the goal needs. Every other edge is indirect: it must not be able to stop them.",
      Article.example(of: "HW307", "{down: crm, at: 0s, for: 10m}")),
    Glossary(
      "compensation", "The effect that takes another one back. It is registered as an `undo` before the step runs.",
      Article.example(of: "HW405", "{poison: trip/car.book}")),
    Glossary(
      "poison", "A trigger that fails on every attempt. No retry helps; somebody has to look at it.",
      Article.example(of: "HW103", "{poison: shipping/parcel}")),
    Glossary(
      "zombie",
      "A process that was taken for dead and was only slow. It comes back and goes on with work that is "
        + "somebody else's by now.",
      Article.example(of: "HW104", "{pause: mailer, before: email, for: 45s}")),
  ]

  private static let channels = [
    Glossary(
      "lease", "How long a consumer may work on a message before it is given to somebody else.",
      Article.example(of: "HW104", "{pause: mailer, before: email, for: 45s}")),
    Glossary(
      "dead-letter queue",
      "Where a channel puts what has failed too often. Its name is that of the channel with `.dlq`.",
      Article.example(of: "HW104", "{poison: mailer/email}")),
    Glossary(
      "redrive", "Putting parked messages back once their cause is mended. The key of that name says who does it.",
      Article.example(of: "HW104", "{poison: mailer/email}")),
    Glossary(
      "outbox",
      "A message written as a row in the same commit as the state it tells of. A relay sends it afterwards. "
        + "In a graph file that is a `send` or `publish` inside a `tx`.",
      Article.example(of: "HW201", "{crash: shop, after: order}")),
    Glossary(
      "inbox",
      "A row with the id of a message, written in the same commit as its effects. A second delivery finds it. In a "
        + "graph file every `tx` has one, unless it says `dedup: false`.",
      Article.example(of: "HW202", "{duplicate: web -> pay}")),
  ]

  private static let logs = [
    Glossary(
      "quorum", "So many replicas that any two such groups share one. What a quorum has, the next quorum finds.",
      .command("headway log raft --exhaustive --reads 0 --weaken replication_quorum=1")),
    Glossary(
      "ISR", "In-sync replicas. Those of a Kafka partition that have everything, and of which one may lead next.",
      .command("headway log kafka --exhaustive --elections 1 --reads 0 --weaken maximal_isr=off")),
    Glossary(
      "ELR", "Eligible leader replicas. Those that had everything when the in-sync ones became too few.",
      .command(
        "headway log kafka --exhaustive --elections 2 --unsynced-crashes 1 --reads 0 --budget 40000 --set elr=off")),
    Glossary(
      "high watermark", "Up to where a log is committed. Consumers see nothing behind it.",
      .command("headway log kafka --appends 2")),
    Glossary(
      "LAC", "Last add confirmed. Up to where the writer of a BookKeeper ledger has told that entries are safe.",
      .command("headway log bookkeeper --appends 2")),
    Glossary(
      "fencing", "Making sure that whoever led before can no longer write, before somebody else begins.",
      .command(
        "headway log bookkeeper --exhaustive --set bookies=2 --set ensemble=2 --set write_quorum=2 --set ack_quorum=1 "
          + "--clients 2 --reads 0 --weaken fencing_on=off")),
    Glossary(
      "seal", "A promise of a part of a log to take nothing more. What comes next begins behind it.",
      .command(
        "headway log virtual_log --exhaustive --set placement=disaggregated --set log_servers=1 --reconfigurations 1 "
          + "--reads 0 --weaken seal_first=off")),
  ]
}
