import ArgumentParser
import Glibc
import Reporting
import Results

/// Takes a finished report to where it was asked for, and ends the command with its exit code.
struct Delivery {
  /// The shape in which a report is printed.
  struct Form {
    var format = OutputOptions.Format.text
    var detail = ReportText.Detail.short

    /// True where an entry has its command to look at the run, and a tolerance to accept it. Both cost replays.
    var printsEntries: Bool { format == .text && detail != .verdict }

    /// Outage limits cost further runs, so they are measured only where the report has them.
    func printsLimits(ofFailure: Bool) -> Bool {
      switch format {
      case .json: true
      case .text: !ofFailure || detail == .full
      case .markdown: !ofFailure
      case .sarif, .junit, .github, .gitlab, .concise: false
      }
    }
  }

  private(set) var form = Form()
  private let colour: ColourChoice
  /// Nil for the standard output.
  private let file: OutputFile?
  private var omitsSuppressed = false
  private var inputs: [String] = []

  init(_ options: OutputOptions, isVerbose: Bool = false, sparing files: inout TakenFiles) throws(CommandFailure) {
    let detail = try options.detail(isVerbose: isVerbose)
    try self.init(to: options.output, format: options.format, colour: options.color, sparing: &files)
    (form.detail, omitsSuppressed, inputs) = (detail, options.omitSuppressed, files.paths)
  }

  init(
    to place: PlaceOptions, format: OutputOptions.Format = .text, sparing files: inout TakenFiles
  ) throws(CommandFailure) {
    try self.init(to: place.output, format: format, colour: place.color, sparing: &files)
  }

  /// To the standard output, without colours.
  init() {
    colour = .never
    file = nil
  }

  /// Looks at the place of `--output` before any work is done.
  ///
  /// - Parameter files: what the command reads and writes beside it.
  init(
    to path: String?, as option: String = "--output", format: OutputOptions.Format = .text,
    colour: ColourChoice = .never, sparing files: inout TakenFiles
  ) throws(CommandFailure) {
    form.format = format
    self.colour = colour
    file = try path.map { path throws(CommandFailure) in try files.open(path, for: option) }
  }

  func deliver(_ report: Report) throws(CommandFailure) {
    switch form.format {
    case .text: try deliver(ReportText.bytes(of: report, style: style, detail: form.detail))
    case .json: try deliver(ReportJSON.bytes(of: report))
    case .sarif: try deliver(ReportSARIF.bytes(of: report, omittingSuppressed: omitsSuppressed))
    case .junit: try deliver(ReportJUnit.bytes(of: report))
    case .github: try deliver(ReportGitHub.bytes(of: report))
    case .gitlab: try deliver(ReportGitLab.bytes(of: report))
    case .markdown: try deliver(ReportMarkdown.bytes(of: report))
    case .concise:
      let folders = FileNames.omittedFolders(of: inputs)
      try deliver(
        ReportConcise.bytes(of: report) { file, design in
          folders[design].map { GraphPaths.relative($0 + file) } ?? file
        })
    }
  }

  func deliver(_ bytes: [UInt8]) throws(CommandFailure) {
    guard let file else { return try Console.output(bytes) }
    try writing(file.write(bytes))
  }

  var style: TextStyle {
    file == nil ? Console.style(of: STDOUT_FILENO, colour: colour) : Console.fileStyle(colour: colour)
  }
}

extension VerdictOptions {
  func conclude(_ report: Report) throws(CommandFailure) { try report.conclude(exitZero: exitZero) }
}

extension Report {
  /// Ends the command: a signal outweighs the verdict, because the verdict is not about all that was asked.
  func conclude(exitZero: Bool) throws(CommandFailure) {
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    let status = verdict.exitCode
    let isForgiven = exitZero && (verdict == .fail || verdict == .inconclusive)
    if status != 0, !isForgiven { throw CommandFailure.verdict(status) }
  }
}
