import Documents
import GraphFile

/// Keeps the secrets of a Terraform root module out of the bundle, which saved runs and sessions contain.
struct TerraformSecrets {
  /// The words that end the name of a secret. A name such as `secret_arn` is that of a reference to one.
  private static let lastWords = Set(
    "password passwords passwd pass pwd passphrase secret secrets token tokens credential credentials".pieces(" "))
  /// The words that make a secret of a `key` after them, unlike that of `hash_key`.
  private static let keyWords = Set("api access secret private app license signing encryption master".pieces(" "))

  /// The declarations of the root module's variables.
  let variables: [String: HCLBlock]

  /// True for a file such as `secrets.prod.yaml`, but not for `rotate-secrets.asl.json`.
  static func isFile(named name: String) -> Bool {
    name.lowercased().pieces(".").contains { ["secret", "secrets", "credentials", "tfstate"].contains($0) }
  }

  /// A `*.tfvars` file with an unknown value in place of each secret, on the same lines; nil if it has no secret.
  func withheld(from source: SourceText) -> [UInt8]? {
    var parser = HCLParser(source, lineOffset: 0)
    guard let secrets = try? parser.file().attributes.filter(isSecret), !secrets.isEmpty else { return nil }
    var (result, start): ([UInt8], Int) = ([], 0)
    for secret in secrets {
      result += parser.bytes[start..<secret.extent.lowerBound]
      result += " withheld".utf8
      result += parser.bytes[secret.extent].filter { $0 == 0x0A }
      start = secret.extent.upperBound
    }
    return result + parser.bytes[start...]
  }

  private func isSecret(_ attribute: HCLBlock.Attribute) -> Bool {
    // A switch such as `rotate_secrets = true` may decide what exists.
    if case .literal(.bool) = attribute.value.form { return false }
    if case .literal(.bool(true))? = variables[attribute.name]?["sensitive"]?.form { return true }
    let words = attribute.name.nameWords
    guard words.last == "key" else { return Self.lastWords.contains(words.last ?? "") }
    return Self.keyWords.contains(words.dropLast().last ?? "")
  }
}
