import Documents
import GraphFile

/// Makes the values of `sensitive` variables unknown, so that they reach no name, note or excerpt.
struct TerraformSecrets {
  /// The declarations of the root module's variables.
  let variables: [String: HCLBlock]

  /// Stands for a secret in JSON, which has no unknown values.
  static let placeholder = "${withheld}"

  /// A file of variables with an unknown value in place of each secret, on the same lines; nil if it has no secret.
  func withheld(from source: SourceText) -> [UInt8]? {
    // Booleans stay, because a switch such as `rotate_secrets = true` may decide what exists.
    if source.file.hasSuffix(".json") {
      let pairs = (try? JSONReader.read(source.bytes))?.pairs ?? []
      let secrets = pairs.filter { isSecret($0.name) && $0.value.plainText.flatMap(Bool.init) == nil }
      return Self.replacing(secrets.map(\.value.range), in: source.bytes, with: HCLText.quoted(Self.placeholder))
    }
    var parser = HCLParser(source, lineOffset: 0)
    let secrets = ((try? parser.file().attributes) ?? []).filter {
      if case .literal(.bool) = $0.value.form { false } else { isSecret($0.name) }
    }
    return Self.replacing(secrets.map(\.extent), in: parser.bytes, with: " withheld")
  }

  private static func replacing(_ ranges: [Range<Int>], in bytes: [UInt8], with text: String) -> [UInt8]? {
    guard !ranges.isEmpty else { return nil }
    var (result, start): ([UInt8], Int) = ([], 0)
    for range in ranges {
      result += bytes[start..<range.lowerBound]
      result += text.utf8
      result += bytes[range].filter { $0 == 0x0A }
      start = range.upperBound
    }
    return result + bytes[start...]
  }

  private func isSecret(_ name: String) -> Bool { variables[name]?.isSensitive == true }
}

extension HCLBlock {
  var isSensitive: Bool { if case .literal(.bool(true))? = self["sensitive"]?.form { true } else { false } }
}
