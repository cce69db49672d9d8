// A target of its own, so that tests can link the commands without the program's linker flags.
import headway

runHeadway()
