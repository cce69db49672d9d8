import Testing

@testable import headway

/// Method: the cases of the XDG Base Directory Specification as a table; the environment is a dictionary.
@Suite struct BaseDirectoryTests {
  private func directories(_ environment: [String: String]) -> BaseDirectories {
    BaseDirectories { environment[$0] }
  }

  @Test func everyVariableNamesItsFolder() {
    let found = directories([
      "HOME": "/home/ada", "XDG_CONFIG_HOME": "/c", "XDG_STATE_HOME": "/s/", "XDG_CACHE_HOME": "/",
      "XDG_DATA_HOME": "/d",
    ])
    #expect(found.data == "/d/headway")
    #expect(found.config == "/c/headway")
    #expect(found.state == "/s/headway")
    #expect(found.cache == "/headway")
  }

  @Test(arguments: [[:], ["XDG_CONFIG_HOME": "c", "XDG_STATE_HOME": "./s", "XDG_CACHE_HOME": "~/cache"]])
  func withoutAnAbsoluteValueTheyLieBelowHome(variables: [String: String]) {
    let found = directories(variables.merging(["HOME": "/home/ada"]) { $1 })
    #expect(found.config == "/home/ada/.config/headway")
    #expect(found.state == "/home/ada/.local/state/headway")
    #expect(found.data == "/home/ada/.local/share/headway")
    #expect(found.cache == "/home/ada/.cache/headway")
  }

  @Test func withoutAHomeThereIsNone() {
    let found = directories(["XDG_STATE_HOME": "/s", "HOME": "ada"])
    #expect(found.config == nil)
    #expect(found.state == "/s/headway")
    #expect(found.cache == nil)
  }
}
