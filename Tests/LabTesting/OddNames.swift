/// Random designs whose names need quotes in YAML and in a shell.
public enum OddNames {
  private static let words = ["e1": "no", "e2": "work", "e3": "null", "n2": "on"]
  private static let suffixes = [" [eu]", ", then", ": it's", " {x} #1", ", for: $y"]

  public static func design(seed: UInt64) -> String {
    let plain =
      switch seed % 4 {
      case 0: RandomWorkflow.text(seed: seed)
      case 1: RandomStates.text(seed: seed, isTiny: true)
      default: RandomWorkflow.branchingText(seed: seed)
      }
    let name = /([\w-]*-|)\b([ne](\d+))\b([\w.-]*)/.wordBoundaryKind(.simple)
    return withoutScenarios(plain).replacing(name) { match in
      let number = (Int(match.3) ?? 0) + Int(seed / 4)
      let word = number.isMultiple(of: 2) ? words[String(match.2)] : nil
      return "\"\(match.1)\(word ?? match.2 + suffixes[number % suffixes.count])\(match.4)\""
    }
  }

  /// So that the design declares none of its failures.
  public static func withoutScenarios(_ text: String) -> String {
    ("\n" + text + "\n").replacing(/\nscenarios:.*\n( .*\n|\n)*/, with: "\n")
  }
}
