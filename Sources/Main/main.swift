// The entry point is a separate target, so that tests can link the commands without the executable's linker flags, and
// so that editing an embedded example does not recompile the commands.
import CMain
import headway

runHeadway {
  (0..<example_file_count()).map(example_file_at).map { file in
    ExampleFile(path: String(cString: file.path), text: String(cString: file.text))
  }
}
