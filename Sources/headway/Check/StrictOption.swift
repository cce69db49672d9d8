import ArgumentParser

/// `--strict` of `check` and `lint`.
struct StrictOption: ParsableArguments {
  @Flag(
    help: """
      Fail if a part of the infrastructure was not read, or if an overlay has a value that is not deployed. A baseline \
      accepts the known ones.
      """)
  var strict = false
}
