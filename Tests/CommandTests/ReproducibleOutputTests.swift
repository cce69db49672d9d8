import LabTesting
import Testing

/// The same file, seed and command give the same bytes, whoever runs them and where.
@Suite struct ReproducibleOutputTests {
  /// Method: two processes with another folder, home, locale and time zone. Each start of a process orders sets anew.
  @Test(
    arguments: Sweep.table([
      ["run", "shop.yaml", "--seed", "7", "--fault", "{crash: pay, after: work}", "--format", "json"],
      ["check", "shop.yaml", "--logs", "ideal", "--format", "sarif"], ["coupling", "shop.yaml", "--format", "json"],
      ["export", "shop.yaml", "--to", "svg"], ["show", "shop.yaml", "--pane", "lanes"],
    ]))
  func equalCommandsGiveEqualBytes(arguments: [String]) throws {
    let environments = [
      ["HOME": "/nowhere", "TZ": "Pacific/Kiritimati"], ["HOME": "/", "TZ": "UTC", "LC_ALL": "en_US.UTF-8"],
    ]
    let outputs = try environments.map { environment in
      let folder = try Folder()
      try folder.write("shop.yaml", Designs.naive)
      return try Program.run(arguments, in: folder.url, environment: environment).output
    }
    #expect(!outputs[0].isEmpty && outputs[0] == outputs[1])
  }
}
