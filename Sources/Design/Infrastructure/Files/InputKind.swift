import Documents
import GraphFile

/// What a file that a scan of folders meets is to Headway. It is decided on the raw text, so that it holds for a file
/// with a syntax error too.
public enum InputKind: Equatable, Sendable {
  case design, overlay
  /// A file for `include`.
  case shared
  /// CloudFormation, SAM, or a `serverless.yml` for any cloud.
  case template
  case stateMachine, terraformSource, terraformPlan
  /// The `manifest.json` of a cloud assembly, which `cdk synth` writes.
  case cdkAssembly
  /// The `cdk.json` of an application, with the folder that `cdk synth` writes to.
  case cdkApplication(output: String)
  /// Infrastructure in a format that is not read.
  case unsupported(reason: String, hint: String?)
  case other

  private static let dataEndings = [".yaml", ".yml", ".json", ".template"]
  private static let generatorEndings = [".j2", ".jinja", ".jinja2"]
  private static let serverlessScripts = ["ts", "js", "mjs", "cjs", "mts"].map { "serverless." + $0 }

  /// An application's own settings may have a `service` and a `provider` too, but none of these.
  private static let serverlessSections = ["functions", "resources", "constructs", "stepFunctions", "plugins"]

  private static let printedServerless = "serverless.printed.yml"

  /// The name of the readable file that a tool makes of the file `name`, in the same folder; nil if there is none.
  public static func product(of name: String) -> String? {
    if serverlessScripts.contains(name) { return printedServerless }
    return generatorEndings.first(where: name.hasSuffix).map(name.removing)
  }

  /// False if the name alone tells that a file is `other`.
  public static func mayMatter(_ name: String) -> Bool {
    let name = name.lowercased()
    return endings.contains { name.hasSuffix($0) } || serverlessScripts.contains(name) || name == "sst.config.ts"
  }

  private static let endings = dataEndings + generatorEndings + [".tf", ".tofu", ".bicep", "terragrunt.hcl"]

  /// - Parameter read: gives the file's content, if that is needed.
  public init<Failure>(named name: String, read: () throws(Failure) -> [UInt8]) throws(Failure) {
    if let kind = Self(named: name) {
      self = kind
    } else {
      self.init(named: name, bytes: try read())
    }
  }

  private init?(named name: String) {
    let plan = "check a plan instead: `terraform show -json plan.bin >plan.json`"
    switch name {
    case _ where name.hasSuffix(".tf"): self = .terraformSource
    case _ where name.hasSuffix(".tf.json"): self = .unsupported(reason: "Terraform in JSON is not read", hint: plan)
    case _ where name.hasSuffix(".bicep"): self = .unsupported(reason: "Bicep is not read", hint: nil)
    case _ where name.hasSuffix(".tofu"): self = .unsupported(reason: "`*.tofu` files are not read", hint: plan)
    case "terragrunt.hcl": self = .unsupported(reason: "the inputs of Terragrunt are not read", hint: plan)
    case "cdktf.json": self = .unsupported(reason: "the CDK for Terraform is not read", hint: plan)
    case "Pulumi.yaml", "Pulumi.yml": self = .unsupported(reason: "Pulumi is not read", hint: nil)
    case "sst.config.ts": self = .unsupported(reason: "SST is not read", hint: nil)
    default: return nil
    }
  }

  private init(named name: String, bytes: [UInt8]) {
    let text = RawText(bytes)
    if Self.serverlessScripts.contains(name) {
      let hint = "write the configuration out: `serverless print >\(Self.printedServerless)`"
      let isConfiguration = text.contains("service") && text.contains("provider")
      self = isConfiguration ? .unsupported(reason: "Headway executes no code", hint: hint) : .other
      return
    }
    let keys = text.topLevelKeys
    let kind = Self(keys: keys, text, isServerless: name.contains("serverless"))
    if Self.generatorEndings.contains(where: name.hasSuffix) {
      let isRead = [.template, .stateMachine].contains(kind)
      self = isRead ? .unsupported(reason: "Jinja is not rendered", hint: "check the rendered file") : .other
    } else if kind == .other, keys.contains("shared"), SharedFiles.isShared(bytes) {
      self = .shared
    } else if name == Infrastructure.overlayName, kind == .other {
      self = keys.contains("from") ? .overlay : .design
    } else if name == "cdk.json", keys.contains("app") {
      self = .cdkApplication(output: TemplateFiles.parse(bytes)?["output"]?.text ?? "cdk.out")
    } else if kind == .other, ["serverless.yml", "serverless.yaml"].contains(name), !keys.isEmpty {
      self = .unsupported(reason: "it has no `service` with a `provider`; components are not read", hint: nil)
    } else if kind == .other, [".yaml", ".yml"].contains(where: name.lowercased().hasSuffix) {
      let likeness = DesignLikeness(keys: keys, text, bytes: bytes)
      self = likeness.isOverlay ? .overlay : likeness.isDesign ? .design : .other
    } else {
      self = kind
    }
  }

  private init(keys: [String], _ text: RawText, isServerless: Bool) {
    func has(_ wanted: String...) -> Bool { wanted.allSatisfy(keys.contains) }
    if has("AWSTemplateFormatVersion") || has("Resources") && text.contains("AWS::") {
      self = .template
    } else if has("service", "provider"), isServerless || keys.contains(where: Self.serverlessSections.contains) {
      self = .template
    } else if has("StartAt", "States") {
      self = .stateMachine
    } else if has("format_version", "planned_values") || has("format_version", "values") {
      self = .terraformPlan
    } else if has("version", "artifacts"), text.contains(CloudAssembly.stackType) {
      self = .cdkAssembly
    } else if has("$schema", "resources"), text.contains("eploymentTemplate.json") {
      self = .unsupported(reason: "templates of Azure Resource Manager are not read", hint: nil)
    } else {
      self = .other
    }
  }
}
