import Documents
import GraphFile
import Text

/// A graph file that supplements infrastructure files. Each key under a node or channel overrides the imported value.
struct Overlay {
  /// The overlay's document; empty if there is no overlay.
  var root: Item

  init(root: Item) { self.root = root }

  init(named name: String, _ files: TemplateFiles) { root = files.document(name, isOverlay: true) ?? .nothing }

  /// Loads the overlay in the folder of the file `name`, if the overlay's `from` lists that file. An unparsable overlay
  /// that mentions the file is loaded too, so that its errors are reported.
  init(beside name: String, _ files: TemplateFiles) {
    // True if `path` means the file `name`. All `.tf` files of a folder are equal, since Terraform reads them together.
    func isSame(_ path: String) -> Bool {
      path == name || name.hasSuffix(".tf") && path.hasSuffix(".tf") && !path.contains("/")
    }
    let counts = files.read(Infrastructure.overlayName).map { bytes in
      TemplateFiles.parse(bytes)?.all("from").contains { $0.text.flatMap { FileBundle.path($0) }.map(isSame) == true }
        ?? String(decoding: bytes, as: UTF8.self).contains(name)
    }
    root = (counts == true ? files.document(Infrastructure.overlayName, isOverlay: true) : nil) ?? .nothing
  }

  /// True if the overlay states requirements. An `expect` with only `tolerate` states none.
  var hasGoals: Bool {
    root.at("workflow") ?? root.at("budgets") != nil
      || root.at("expect") != nil && root.entries("expect").map(\.name) != ["tolerate"]
  }

  /// The overlay's entry for a resource, looked up by name or address.
  func entry(_ section: String, _ resource: Resource) -> Item? {
    root.at(section, resource.name) ?? root.at(section, resource.address)
  }

  func laid(over design: (root: Item, names: [String: String]), _ files: TemplateFiles) -> Item {
    func words(in item: Item) -> [String] {
      item.entries().map(\.name) + (item.text.map { [$0] } ?? item.children.flatMap(words))
    }
    let mentioned = Set(words(in: root).flatMap { $0.pieces(" /") })
    var result = design.root
    for section in root.entries() where !section.value.isEmpty {
      guard let read = result[section.name]?.pairs, let own = section.value.pairs else {
        result = result.map(pairs: result.without(section.name).entries() + [section])
        continue
      }
      var parts = read
      var nearest = NearestName()
      for pair in own {
        let name = design.names[pair.name] ?? pair.name
        if let position = read.firstIndex(where: { $0.name == name }) {
          parts[position].value = lay(pair, over: parts[position].value, mentioned, files)
        } else if pair.value["kind"] ?? pair.value["product"] != nil || pair.value.text != nil {
          parts.append(pair)
        } else if !files.switchedOff.contains(name) {
          let meant = nearest.nearest(to: name, among: read.map(\.name))
          files.error(
            section.name == "nodes" ? .unknownNode : .unknownChannel, at: pair.key,
            "the infrastructure has no \(section.name.dropLast()) \(pair.key.kindText)",
            hint: meant.map { "did you mean `\($0)`?" } ?? "to add a new one, give its `kind`")
        }
      }
      result.set(section.name, result.map(pairs: parts))
    }
    if let parameters = root.at("parameters"), parameters.pairs == nil {
      files.error(.wrongType, at: parameters, "`parameters` is a map, not \(parameters.kindText)")
    }
    let thrown = Set(result.everything(named: "fail").compactMap(\.text) + TaskErrors.kinds)
    return withoutIdleCatches(result.without("from", "parameters"), thrown, files)
  }

  private func lay(_ own: Pair, over read: Item, _ mentioned: Set<String>, _ files: TemplateFiles) -> Item {
    guard let pairs = own.value.pairs else { return own.value.isEmpty ? read : own.value }
    let steps = own.value.pair("do") ?? own.value.pair("handlers")
    if let steps, read.isStateMachine, read["do"]?.origin == .fact {
      files.error(
        .conflictingKeys, at: steps.key, "the state machine \(own.key.kindText) gets its steps from its definition",
        hint: "set `do` on the functions that it calls instead")
    }
    let kept = (steps == nil ? read : read.without("do")).entries().filter { own.value[$0.name] == nil }
    var result = read.map(pairs: kept + pairs)
    // Once the files have the dead-letter queue that `dlq: true` asked for, check that one and not an implied queue.
    let implied = own.name + ".dlq"
    if own.value["dlq"]?.isOn == true, !mentioned.contains(implied) { result.set("dlq", read["dlq"]) }
    return result
  }

  /// Removes `on_error` entries for errors that no step throws. State machines allow those, but graph files do not.
  private func withoutIdleCatches(_ item: Item, _ thrown: Set<String>, _ files: TemplateFiles) -> Item {
    var result = item.mapChildren { withoutIdleCatches($0, thrown, files) }
    guard item["call"] != nil, let catches = result["on_error"]?.pairs, files.name(of: item) != files.name(of: root)
    else { return result }
    let live = catches.filter { thrown.contains($0.name) }
    result.set("on_error", item.map(pairs: live))
    return live.isEmpty ? result.without("on_error") : result
  }
}
