import SystemPackage

/// Where headway keeps files of its own, by the XDG Base Directory Specification.
///
/// Nothing is made here: who writes makes the folder, who reads lives with its absence.
struct BaseDirectories: Equatable {
  /// What the user decides: `config.toml`. Nil, like the others, where not even a home folder is known.
  let config: String?
  /// What must outlast the program and can only be made by using it: sessions.
  let state: String?
  /// What the user may edit: the examples that the program unpacks.
  let data: String?
  /// What can be computed again.
  let cache: String?

  static var current: BaseDirectories { BaseDirectories { Console.environment($0) } }

  /// - Parameter environment: the value of a variable; nil where it is unset or empty, which the specification treats
  ///   alike.
  init(environment: (String) -> String?) {
    let home = environment("HOME").flatMap(Self.absolute)
    func folder(_ variable: String, orBelowHome fallback: String) -> String? {
      let base = environment(variable).flatMap(Self.absolute) ?? home?.appending(fallback)
      return base?.appending("headway").string
    }
    config = folder("XDG_CONFIG_HOME", orBelowHome: ".config")
    state = folder("XDG_STATE_HOME", orBelowHome: ".local/state")
    data = folder("XDG_DATA_HOME", orBelowHome: ".local/share")
    cache = folder("XDG_CACHE_HOME", orBelowHome: ".cache")
  }

  /// A relative path would mean another folder in every directory; the specification has it ignored.
  private static func absolute(_ path: String) -> FilePath? { path.hasPrefix("/") ? FilePath(path) : nil }
}
