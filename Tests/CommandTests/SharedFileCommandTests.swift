import Foundation
import LabTesting
import Testing

/// Method: the real program on two designs that include one file.
@Suite struct SharedFileCommandTests {
  private let project: CitedProject
  private let design = "designs/order.yaml"
  private let shared = "designs/common/shipping.yaml"

  init() throws { project = try CitedProject() }

  @Test func `a shared file stands for its designs, and alone for nothing`() throws {
    let output = try project.run("check \(shared)").output
    #expect(output.contains(design) && output.contains("designs/resend.yaml"))
    try project.write("designs/spare.yaml", CitedProject.shared)
    #expect(try project.findings("check designs/spare.yaml") == ["2", "HW031 designs/spare.yaml:1"])
    #expect(try project.run("check designs").output.contains("designs/spare.yaml"))
    #expect(try project.run("check designs --strict").status == 1)
  }

  @Test func `a design of shared parts alone is checked, and another tool's include is not`() throws {
    try project.write("designs/pipeline.yaml", "include: [jobs.yaml]\nworkflow: {rules: []}\n")
    try project.write("designs/jobs.yaml", "build: {script: make}\n")
    try project.write("designs/bare.yaml", "name: bare\ninclude: common/shipping.yaml\n")
    let check = try project.run("check designs")
    #expect(check.status == 0 && check.output.contains("designs/bare.yaml") && !check.output.contains("pipeline"))
  }

  @Test func `a design that says it is shared is not passed over`() throws {
    try project.write("designs/wrong.yaml", "shared: true\nnodes: {web: {do: [{effect: a}]}}\nexpect: {once: [a]}")
    #expect(try project.findings("check designs") == ["2", "HW031 designs/wrong.yaml:1"])
  }

  @Test(arguments: [
    ("none.yaml", "HW001"), ("../../other.yaml", "HW043"), ("/other.yaml", "HW043"), ("resend.yaml", "HW044"),
  ])
  func `an include that cannot be used is the only error`(path: String, error: String) throws {
    try project.edit(design, "common/shipping.yaml", path)
    #expect(try project.findings("lint \(design)") == ["2", "\(error) \(design):1"])
  }

  @Test func `a fix edits the files that have the lines, and names the other designs`() throws {
    try project.edit(shared, "booking, key: parcel_id", "booking")
    try project.edit(design, "nodes:", "nodes:\n  audit: {trigger: checks, do: [{effect: entry}]}")
    try project.edit(design, "{send: parcels}", "{send: parcels}, {send: checks}")
    try project.edit(
      design, "expect: {once: [booking",
      "channels: {checks: {kind: queue, dlq: true, redrive: depot}}\nexpect: {once: [entry, booking")
    let fix = try project.run("fix \(design) --apply 1")
    #expect(fix.status == 0 && fix.messages.contains("designs/resend.yaml"), "\(fix.output)\(fix.messages)")
    #expect(try project.text(shared).split(separator: "# Ours.")[0].contains("carrier.book(\", key: "))
    #expect(try project.text(design).contains("{effect: entry, key: ") && project.findings("check designs") == ["0"])
  }

  @Test func `a baseline and a diff do not depend on where a part is written`() throws {
    try project.edit(shared, "booking, key: parcel_id", "booking")
    _ = try project.run("check \(design) --write-baseline known.json")
    #expect(try !project.text("known.json").contains("shipping.yaml"))
    try project.write("designs/moved.yaml", project.text(shared).replacing("carrier.book(", with: "reference"))
    try project.edit(design, "common/shipping.yaml", "moved.yaml")
    #expect(try project.run("check \(design) --baseline known.json").status == 0)
    #expect(try project.run("diff designs/resend.yaml \(design) --fail-on risky").status == 0)
  }
}
