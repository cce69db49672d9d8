import Foundation
import Testing

/// Method: the real program writes the skill, and then runs the skill's example and commands.
@Suite struct SkillTests {
  private static let skill = ".agents/skills/headway/"
  private let folder: Folder
  private let instructions: String

  init() throws {
    folder = try Folder()
    #expect(try Program.run(["init", "--skill"], in: folder.url).status == 0)
    instructions = try folder.text(Self.skill + "SKILL.md")
  }

  private func block(_ label: String) throws -> String {
    let rest = try #require(instructions.components(separatedBy: "```\(label)\n").dropFirst().first)
    return rest.components(separatedBy: "```")[0]
  }

  @Test func `the front matter follows the format`() throws {
    let parts = instructions.components(separatedBy: "---\n")
    try #require(parts.count > 2)
    #expect(parts[0].isEmpty && parts[1].hasPrefix("name: headway\ndescription: ") && parts[1].count < 1_024)
  }

  @Test func `the guide has no links into the manual`() {
    #expect(!instructions.contains("]("))
    #expect(instructions.contains("`expect` says what must hold."))
  }

  @Test func `the example loads, and fails for the key that it lacks`() throws {
    _ = try folder.write("FLOW.yaml", block("yaml checkout.yaml"))
    let lines = try block("sh").replacing("designs/", with: "").replacing("CODE", with: "DUP").split(separator: "\n")
    let runs = try lines.map { line in
      try Program.run(line.prefix { $0 != "#" }.split(separator: " ").dropFirst().map(String.init), in: folder.url)
    }
    #expect(runs.map(\.status) == [1, 0, 0, 1, 0])
    #expect(runs[3].output.contains("HW202") && runs[3].output.contains("HW201"))
  }

  @Test func `the example of citations can be confirmed, and notices a new key`() throws {
    _ = try folder.write("cited.yaml", block("yaml cited.yaml"))
    _ = try folder.write("shop/settings.py", "DEAD_LETTERS = True\n")
    _ = try folder.write("shop/api.py", "class Orders:\n  def place(self):\n    queue.send()\n")
    let worker = "def consume(job):\n  payments.charge(charge_key(job))\ndef charge_key(job):\n  return job.order\n"
    _ = try folder.write("shop/worker.py", worker)
    #expect(try Program.run(["lint", "cited.yaml", "--confirm"], in: folder.url).status == 0)
    _ = try folder.write("shop/worker.py", worker.replacing("job.order", with: "uuid()"))
    let drifted = try Program.run(["check", "cited.yaml"], in: folder.url)
    #expect(drifted.status == 1 && drifted.output.contains("error[HW802]") && drifted.output.contains("once charge"))
  }

  @Test func `the agent passes, but not if it acts on a rejection`() throws {
    let agent = try block("yaml agent.yaml")
    _ = try folder.write("sound.yaml", agent)
    _ = try folder.write(
      "broken.yaml", agent.replacing("rejected: []", with: "rejected: [{effect: refund, key: call_id}]"))
    #expect(try Program.run(["check", "sound.yaml"], in: folder.url).status == 0)
    let broken = try Program.run(["check", "broken.yaml"], in: folder.url)
    #expect(broken.status == 1 && broken.output.contains("error[STATE]"))
  }

  @Test func `the reference has every key of a node, and every product`() throws {
    let reference = try folder.text(Self.skill + "references/keys.md")
    let schema = try JSONSerialization.jsonObject(with: Data(Program.run(["schema"]).output.utf8))
    let node = ["properties", "nodes", "additionalProperties", "properties"].reduce(schema as? [String: Any]) {
      $0?[$1] as? [String: Any]
    }
    let keys = try #require(node).keys
    #expect(keys.count > 20 && keys.filter { !reference.contains("- `\($0)` (") } == [])
    #expect(["memory", "expires", "on_shutdown"].allSatisfy { reference.contains("- `\($0)` (") })
    #expect(["sqs", "rabbitmq", "kafka", "temporal"].allSatisfy { reference.contains("- `\($0)`: ") })
  }

  @Test func `an edited skill is kept`() throws {
    _ = try folder.write(Self.skill + "SKILL.md", "ours")
    #expect(try Program.run(["init", "--skill"], in: folder.url).messages.contains("kept"))
    #expect(try folder.text(Self.skill + "SKILL.md") == "ours")
  }
}
