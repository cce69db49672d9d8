import Foundation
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

  /// These have advice, outage limits under load, trials of defaults and the pruning of a remedy.
  @Test(
    arguments: Sweep.table([
      ["check", "Tests/Fixtures/patterns/wallet.yaml", "-v"], ["check", "Benchmarks/graphs/rides.yaml", "-v"],
      ["check", "Benchmarks/graphs/kafka-chain.yaml", "--format", "json"],
      ["fix", "Graphs/naive-checkout.yaml", "--budget", "100000", "--format", "json"],
      ["fix", "Graphs/naive-checkout.yaml", "--budget", "500", "--format", "json"],
    ]))
  func `the number of jobs changes no byte`(arguments: [String]) throws {
    let outputs = try ["1", "5"].map {
      try Program.run(arguments + ["--jobs", $0], in: .init(filePath: Repository.root)).output
    }
    #expect(!outputs[0].isEmpty && outputs[0] == outputs[1])
  }
}
