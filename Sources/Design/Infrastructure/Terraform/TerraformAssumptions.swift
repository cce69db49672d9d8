import Documents
import GraphFile

/// What is assumed about unknown values, so that the resources that are read could all exist in one deployment.
struct TerraformAssumptions {
  private static let stageWords: Set = ["env", "environment", "stage", "workspace"]
  private static let lesserStages = Set(
    "dev development test testing qa uat stage staging sandbox local preview preprod pre-prod demo".pieces(" ")
      .map(HCLText.quoted))

  private var equal: [String: String] = [:]
  private var unequal: Set<HCLTest> = []

  static func isLesserStage(_ value: HCLValue) -> Bool {
    value.text.map { lesserStages.contains(HCLText.quoted($0.lowercased())) } ?? false
  }

  private func outcome(of test: HCLTest) -> Bool? {
    equal[test.subject].map { $0 == test.constant } ?? (unequal.contains(test) ? false : nil)
  }

  /// The alternatives of a value that the assumptions leave.
  func alternatives(of value: HCLValue) -> [HCLValue] {
    guard case .choice(let test, let yes, let no) = value.content else { return [value] }
    let open = outcome(of: test).map { [$0 ? yes : no] } ?? [yes, no]
    return open.flatMap(alternatives).map { $0.depending(on: value) }
  }

  /// Finds an alternative of `count` or `for_each` that makes instances, and assumes what leads to it; nil if none.
  mutating func chooseInstances(in value: HCLValue) -> HCLValue? {
    guard case .choice(let test, let yes, let no) = value.content else {
      return value.makesInstances ? value : nil
    }
    let isProduction = ["\"prod", "\"prd", "\"live", "true"].contains { test.constant.lowercased().hasPrefix($0) }
    // An unknown stage is never assumed to be another one than production, whose resources that would hide.
    let isStage =
      test.constant.hasPrefix("\"")
      && test.subject.nameWords.flatMap { $0.pieces(".") }.contains(where: Self.stageWords.contains)
    let unlikely = isStage || Self.lesserStages.contains(test.constant.lowercased())
    for holds in outcome(of: test).map({ [$0] })
      ?? (isProduction ? [true, false] : unlikely ? [false] : [false, true])
    {
      var tried = self
      if holds { tried.equal[test.subject] = test.constant } else { tried.unequal.insert(test) }
      if let found = tried.chooseInstances(in: holds ? yes : no) {
        self = tried
        return found.depending(on: value)
      }
    }
    return nil
  }
}

extension HCLValue {
  /// Takes the place of a variable in the `inputs` of a value that rests on an assumption.
  private static let assumption = "?"

  var isAssumed: Bool { inputs.contains(Self.assumption) }

  /// This value, marked so that whatever is computed from it is a guess.
  var assumed: HCLValue {
    var copy = self
    copy.inputs.insert(Self.assumption)
    return copy
  }

  /// What this means as a `count` or `for_each`; nil if it is unknown, or invalid. Terraform 0.11 took `true` for 1.
  var instanceCount: Int? { whole ?? entries?.count ?? flag.map { $0 ? 1 : 0 } }

  /// False for a `count` of zero and for an empty `for_each`.
  var makesInstances: Bool { instanceCount.map { $0 > 0 } ?? (!isNull && !isFailure) }
}
