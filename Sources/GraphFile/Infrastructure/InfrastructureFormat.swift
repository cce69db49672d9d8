/// What kind of file something is. The content decides, never the name.
enum InfrastructureFormat {
  case cloudFormation, statesLanguage, terraform, terraformSource, serverless, overlay

  /// Nil for a graph file that stands alone.
  init?(_ bytes: [UInt8]) {
    // Most graph files are spared a second parse.
    let signs = ["Resources", "StartAt", "format_version", "provider", "from", "resource \"", "module \""]
    guard signs.contains(where: { Self.has($0, bytes) }) else { return nil }
    let root = TemplateFiles.parse(bytes)
    if let format = root.flatMap(Self.init) {
      self = format
    } else if Self.isTerraformSource(bytes) {
      self = .terraformSource
    } else if root == nil, Self.has("AWS::", bytes) {
      // So that its mistake is told, and not each of its tags.
      self = .cloudFormation
    } else {
      return nil
    }
  }

  init?(_ root: Item) {
    let provider = root.at("provider", "name") ?? root["provider"]
    if root["Resources"]?.everything(named: "Type").contains(where: { $0.text?.contains("::") == true }) == true {
      self = .cloudFormation
    } else if root["StartAt"] != nil, root["States"] != nil {
      self = .statesLanguage
    } else if root["format_version"] != nil, root["planned_values"] ?? root["values"] != nil {
      self = .terraform
    } else if root["service"] != nil, provider?.text == "aws" {
      self = .serverless
    } else if root["from"] != nil {
      self = .overlay
    } else {
      return nil
    }
  }

  static func isTerraformSource(_ bytes: [UInt8]) -> Bool {
    ["resource \"", "module \""].contains { bytes.starts(with: $0.utf8) || has("\n" + $0, bytes) }
  }

  private static func has(_ word: String, _ bytes: [UInt8]) -> Bool {
    let word = Array(word.utf8)
    let (first, count) = (word[0], bytes.count)
    return bytes.withUnsafeBufferPointer { buffer in
      var index = 0
      while index < count {
        if buffer[index] == first, buffer[index...].starts(with: word) { return true }
        index += 1
      }
      return false
    }
  }
}
