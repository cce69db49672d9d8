/// What was read to make a design out of infrastructure files.
public struct ImportSummary: Equatable, Codable, Sendable {
  public enum Format: String, Codable, Sendable, CaseIterable {
    case cloudFormation = "cloudformation"
    case sam, cdk, terraform
    case terraformPlan = "terraform-plan"
    case statesLanguage = "states-language"
    case serverless
  }

  /// The formats of the files that declare resources, in the order of reading and without repeats.
  public var formats: [Format]
  /// Every file that was read, relative to the folder of the first, which is the one that the user named.
  public var files: [String]
  public var resourceCount: Int

  public init(formats: [Format], files: [String], resourceCount: Int) {
    (self.formats, self.files, self.resourceCount) = (formats, files, resourceCount)
  }
}
