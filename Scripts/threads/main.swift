// The controls of check-threads: two threads contend for a lock, and with the argument `race` they also race.
import Glibc
import Synchronization

let guarded = Mutex(0)
let hasRace = CommandLine.arguments.contains("race")
nonisolated(unsafe) var unguarded = 0

func work() {
  for _ in 0..<50 {
    if hasRace { unguarded += 1 }
    guarded.withLock { count in
      count += 1
      usleep(1_000)
    }
  }
}

func start(_: UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? {
  work()
  return nil
}

var thread = pthread_t()
pthread_create(&thread, nil, start, nil)
work()
pthread_join(thread, nil)
