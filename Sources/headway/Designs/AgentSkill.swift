import CTexts
import Checking
import LabEngine

/// Instructions with which a coding agent derives a design from source code, in the open Agent Skills format.
enum AgentSkill {
  /// The format requires the folder to have the skill's name.
  static let folder = ".agents/skills/headway"

  /// By their paths below `folder`.
  static var files: [(path: String, text: String)] {
    [("SKILL.md", instructions), ("references/keys.md", referenceHead + Lab.keyReference)]
  }

  /// Only the text of each link stays, since docs/model.md is installed without the rest of the manual.
  private static var instructions: String {
    String(cString: agent_skill).replacing(/\[([^\[\]]+)\]\([^)]+\)/) { $0.1 }
  }

  private static let referenceHead = """
    # The keys of a Headway design

    Generated from the schema. `headway schema` prints all of it, with logs and scenarios.
    A duration needs a unit: `500ms`, `30s`, `5m`, `14d`. Steps are always a list.


    """
}
