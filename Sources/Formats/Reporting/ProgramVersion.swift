import LabEngine
import Tracing

/// The program's name and version in text reports, as `--version` prints them.
let programVersion = "headway \(RunFile.engineVersion)"
