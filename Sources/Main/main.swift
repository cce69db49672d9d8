// A target of its own, so that tests can link the commands without the program's linker flags, and so that an edit of
// an embedded example does not compile the commands again.
import CMain
import headway

runHeadway {
  (0..<example_file_count()).map(example_file_at).map { file in
    ExampleFile(path: String(cString: file.path), text: String(cString: file.text))
  }
}
