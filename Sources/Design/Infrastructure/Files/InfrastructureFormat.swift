import Documents
import GraphFile

/// The format of an infrastructure file, detected from its content. Only `*.tf` is known by its name.
enum InfrastructureFormat {
  case cloudFormation, statesLanguage, terraform, terraformSource, serverless, overlay, cloudAssembly

  /// The prefixes of top-level blocks in Terraform source.
  private static let blocks =
    ["resource", "module", "provider", "variable", "output", "data"].map { $0 + " \"" } + ["terraform {", "locals {"]

  /// Detects the format; nil for a standalone graph file.
  init?(_ bytes: [UInt8]) {
    // Return early if no top-level key suggests an infrastructure file, so that most graph files are parsed only once.
    let keys = ["Resources", "AWSTemplateFormatVersion", "StartAt", "format_version", "provider", "from", "artifacts"]
    guard Self.mayBegin(withOneOf: keys + Self.blocks, bytes) else { return nil }
    let root = TemplateFiles.parse(bytes)
    if let format = root.flatMap(Self.init) {
      self = format
    } else if Self.isTerraformSource(bytes) {
      self = .terraformSource
    } else if root == nil, RawText(bytes).contains("AWS::") {
      // Treat an unparsable file with `AWS::` as CloudFormation, to report its syntax error and not each YAML tag.
      self = .cloudFormation
    } else {
      return nil
    }
  }

  /// As `init(_:)`, but without parsing where the name or the top-level keys leave no doubt.
  init?(_ bytes: [UInt8], named name: String) {
    let keys = name.hasSuffix(".tf") ? [] : RawText(bytes).topLevelKeys
    if name.hasSuffix(".tf") {
      self = .terraformSource
    } else if keys.contains("AWSTemplateFormatVersion")
      || keys.contains("Resources") && RawText(bytes).contains("AWS::")
    {
      self = .cloudFormation
    } else if keys.contains("service"), keys.contains("provider"), !keys.contains("nodes") {
      self = .serverless
    } else {
      self.init(bytes)
    }
  }

  init?(_ root: Item) {
    func hasType(_ item: Item) -> Bool {
      item["Type"]?.text?.contains("::") == true || item.children.contains(where: hasType)
    }
    if root["AWSTemplateFormatVersion"] != nil || root["Resources"].map(hasType) == true {
      self = .cloudFormation
    } else if root["StartAt"] != nil, root["States"] != nil {
      self = .statesLanguage
    } else if root["format_version"] != nil, root["planned_values"] ?? root["values"] != nil {
      self = .terraform
    } else if root["service"] != nil, root["provider"] != nil {
      self = .serverless
    } else if CloudAssembly.isManifest(root) {
      self = .cloudAssembly
    } else if root["from"] != nil {
      self = .overlay
    } else {
      return nil
    }
  }

  static func isTerraformSource(_ bytes: [UInt8]) -> Bool {
    RawText(bytes).topLevelKeys.contains { key in blocks.contains { $0.hasPrefix(key + " ") } }
      && bytes.withLineFeeds.split(separator: 0x0A).contains { line in blocks.contains { line.starts(with: $0.utf8) } }
  }

  /// A quick test: false if no top-level entry starts with one of `words`. In block YAML, such entries start a line.
  private static func mayBegin(withOneOf words: [String], _ bytes: [UInt8]) -> Bool {
    var isPlain = false
    for line in bytes.split(whereSeparator: { $0 == 0x0A || $0 == 0x0D }) {
      switch Unicode.Scalar(line[line.startIndex]) {
      case "#": continue
      case " " where isPlain: continue
      case "a"..."z", "A"..."Z":
        if words.contains(where: { line.starts(with: $0.utf8) }) { return true }
        isPlain = true
      default: return words.contains(where: RawText(bytes).contains)
      }
    }
    return false
  }
}

extension ImportSummary.Format {
  /// The format of a parsed file; nil for one that declares no resources.
  init?(_ root: Item) {
    switch InfrastructureFormat(root) {
    case .cloudFormation where root.isFromCDK: self = .cdk
    case .cloudFormation:
      self = root["Transform"]?.texts.contains { $0.hasPrefix("AWS::Serverless") } == true ? .sam : .cloudFormation
    case .statesLanguage: self = .statesLanguage
    case .terraform: self = .terraformPlan
    case .serverless: self = .serverless
    case .terraformSource, .overlay, .cloudAssembly, nil: return nil
    }
  }
}

extension Item {
  /// True for a template that `cdk synth` wrote.
  var isFromCDK: Bool {
    at("Parameters", "BootstrapVersion") != nil
      || entries("Resources").contains { $0.value.at("Metadata", "aws:cdk:path") != nil }
  }
}
