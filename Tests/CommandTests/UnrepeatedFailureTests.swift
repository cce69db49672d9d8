import Foundation
import Testing

/// A saved failure that cannot be repeated is not known to be fixed.
struct UnrepeatedFailureTests {
  private static let design = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: pay, retry: 1}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge]}
    allow: [{rule: HW202, because: known}]
    """

  /// Method: the saved fault names a node that not even the run's own design has, as after an upgrade that renames it.
  @Test func `a fault whose target an upgrade has renamed makes the check inconclusive`() throws {
    let folder = try Folder()
    try folder.write("shop.yaml", Self.design)
    _ = try Program.run(["run", "shop.yaml", "--fault", "{drop: pay -> web}", "--save", "run.json"], in: folder.url)
    let old = try folder.text("run.json").replacing("pay -> web}", with: "bank -> web}")
      .replacing(/"engine": "[^"]*"/, with: #""engine": "0.3.0""#)
    try folder.write("headway-regressions/shop-DUP.json", old)
    let check = try Program.run(["check", "shop.yaml", "--faults", "0"], in: folder.url)
    #expect(check.status == 3 && check.output.contains("HW903"), "\(check.output)")
  }
}
