import Text

/// Merges an import note that applies to many services into one, at its first location, that lists those services.
struct ServiceNotes {
  private struct Group {
    var note: ImportNote
    var services: [String] = []
    var wording: (String) -> String
  }

  private var groups: [Group] = []
  /// Indices into `groups`, by the message without its service names.
  private var positions: [String: Int] = [:]

  /// Adds a note about a service. `wording` builds the message from a list of services such as "`a` and `b`".
  mutating func add(
    about service: String, line: Int, column: Int = 1, file: Int, _ wording: @escaping (String) -> String
  ) {
    let key = wording("")
    let position = positions[key] ?? groups.count
    if position == groups.count {
      positions[key] = position
      groups.append(Group(note: ImportNote(line: line, column: column, file: file, key), wording: wording))
    }
    if !groups[position].services.contains(service) { groups[position].services.append(service) }
  }

  var notes: [ImportNote] {
    groups.map { group in
      var note = group.note
      note.message = group.wording(enumerated(group.services.map { "`\($0)`" }))
      return note
    }
  }
}
