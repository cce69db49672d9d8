import BookKeeperLog
import LogContract
import Testing

@Suite struct BookKeeperConfigurationTests {
  private static func with(_ knobs: [(String, String)]) -> BookKeeperConfiguration {
    BookKeeperStage.configuration(knobs)
  }

  @Test func `the sound configuration is possible and has nothing to warn of`() {
    #expect(BookKeeperConfiguration().impossibility == nil && BookKeeperConfiguration().warnings.isEmpty)
  }

  /// bookies, ensemble, write quorum, ack quorum.
  @Test(arguments: [
    ([4, 3, 3, 2], true), ([1, 1, 1, 1], true), ([9, 9, 1, 1], true), ([3, 3, 3, 3], true), ([2, 3, 3, 2], false),
    ([4, 2, 3, 2], false), ([4, 3, 2, 3], false),
  ])
  func `sizes that no group can have name the rule`(sizes: [Int], isPossible: Bool) {
    let names = ["bookies", "ensemble", "write_quorum", "ack_quorum"]
    let configuration = Self.with(zip(names, sizes).map { ($0, "\($1)") })
    let rule = "1 <= ack_quorum <= write_quorum <= ensemble <= bookies"
    #expect(configuration.impossibility == (isPossible ? nil : rule))
  }

  /// ensemble, write quorum, ack quorum; answers that fence; misses that end a ledger.
  @Test(arguments: [
    ([3, 3, 2], 2, 2), ([3, 3, 3], 1, 1), ([3, 2, 2], 2, 1), ([5, 3, 2], 4, 2), ([1, 1, 1], 1, 1), ([5, 5, 3], 3, 3),
  ])
  func `quorums that no ack quorum can do without`(sizes: [Int], fences: Int, misses: Int) {
    let configuration = Self.with([
      ("bookies", "9"), ("ensemble", "\(sizes[0])"), ("write_quorum", "\(sizes[1])"), ("ack_quorum", "\(sizes[2])"),
    ])
    #expect(configuration.fenceQuorum == fences && configuration.missQuorum == misses)
  }

  @Test func `quorums that need not meet are warned of`() {
    #expect(Self.with([("fence_coverage", "1")]).warnings.count == 1)
    #expect(Self.with([("recovery_negative_threshold", "1"), ("fence_coverage", "0")]).warnings.count == 2)
    #expect(Self.with([("fence_coverage", "3"), ("recovery_negative_threshold", "2")]).warnings.isEmpty)
  }

  @Test func `every knob takes its values and nothing else, and the first one is the default`() {
    for knob in BookKeeperConfiguration.knobs + BookKeeperConfiguration.settings {
      var configuration = BookKeeperConfiguration()
      #expect(knob.value(in: configuration) == knob.values[0], "\(knob.name)")
      for value in knob.values where !value.contains("...") {
        #expect(knob.set(value, in: &configuration) && knob.value(in: configuration) == value, "\(knob.name)")
      }
      let before = configuration
      #expect(!knob.set("perhaps", in: &configuration) && configuration == before, "\(knob.name)")
    }
  }

  @Test func `the names are those of the protocol's knob list`() {
    #expect(
      BookKeeperConfiguration.knobs.map(\.name) == [
        "fence_coverage", "fencing_on", "recovery_reads_fence", "recovery_negative_threshold",
        "recovery_read_positive", "recovery_start", "recovery_ensemble_change", "recovery_read_target",
        "fence_unknown_ledger", "journal_fsync", "limbo", "metadata_cas", "drop_failed_acks", "ack_in_order",
        "chain_close_first", "chain_cas", "fence_last_n", "replicate_before_cas",
      ])
  }
}
