public import ArgumentParser
import LabUI
public import Results

/// `--depth`, with the default of the project.
struct DepthOption: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      """
      `faults` tries faults and simple races, and the rest only in a small design; the verdict says so. `full` also \
      tries deeper races, and faults together with races. (default: `depth` in headway.toml, else full)
      """, valueName: "faults|full"))
  var depth: SearchDepth?

  /// Nil if neither the command line nor the project names one.
  var chosen: SearchDepth? { depth ?? Self.ofProject }

  static var ofProject: SearchDepth? { (try? ConfigFiles.ofProject.get())?.depth?.value }
}

extension SearchDepth: ExpressibleByArgument {}
