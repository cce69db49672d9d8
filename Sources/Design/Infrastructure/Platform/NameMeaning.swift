import GraphFile

/// What the name of a function or a state says about doing its work twice. The first verb decides.
enum NameMeaning {
  case harmless, unrepeatable, unknown

  /// Verbs, and nouns for who does them, that read, check or overwrite.
  private static let harmlessWords = """
    get list describe read fetch find query search lookup load check validate verify poll monitor update set save \
    store delete remove cancel log audit parse format render calculate sync export import index receive inbound \
    incoming change add persist upsert
    """.pieces(" ")
  /// Nouns that make a name one of a report on the thing: `RefundStatusHandler` refunds nothing.
  private static let reportWords = """
    status checker validator history report bounce bounces complaint webhook callback alarm metrics mock stub
    """.pieces(" ")
  private static let unrepeatableVerbs = "charge pay payout refund ship reserve mailer emailer".pieces(" ")
  /// Verbs that are unrepeatable with one of `objects`.
  private static let lightVerbs = """
    send sender process processor make create issue submit execute capture collect take dispatch deliver debit credit
    """.pieces(" ")
  private static let objects = "payment payments payout refund charge invoice mail email emails sms".pieces(" ")
  /// Words that are verbs only at the start, before an object: `BookFlight`, but neither `BookApi` nor `AddBook`.
  private static let leadingVerbs = "book mail email invoice".pieces(" ")
  /// Without a verb, a name that ends in one of these is that of its sender: `ReminderEmail`.
  private static let messages = "mail email emails sms".pieces(" ")
  private static let roles = """
    function lambda fn handler api service queue stream event events consumer worker table
    """.pieces(" ")

  init(_ name: String) {
    let words = name.nameWords
    let verb = words.first {
      Self.harmlessWords.contains($0) || (Self.unrepeatableVerbs + Self.lightVerbs).contains($0)
    }
    let subject = words.filter { !Self.roles.contains($0) }
    if words.contains(where: Self.reportWords.contains) || verb.map(Self.harmlessWords.contains) == true {
      self = .harmless
    } else if let verb, Self.unrepeatableVerbs.contains(verb) || words.contains(where: Self.objects.contains) {
      self = .unrepeatable
    } else if subject.count > 1 && Self.leadingVerbs.contains(subject[0]) {
      self = .unrepeatable
    } else if verb == nil, let last = subject.last, (subject.count == 1 ? Self.objects : Self.messages).contains(last) {
      self = .unrepeatable
    } else {
      self = .unknown
    }
  }
}

extension String {
  /// The lowercase words of a name: `SendSMSNow` gives `send`, `sms`, `now`.
  var nameWords: [String] {
    let letters = Array(" \(self) ")
    let spaced = (1..<Swift.max(1, letters.count - 1)).map { index in
      let begins = letters[index].isUppercase && (!letters[index - 1].isUppercase || letters[index + 1].isLowercase)
      return (begins ? " " : "") + letters[index].lowercased()
    }
    return spaced.joined().pieces(" ()-_0123456789")
  }
}
