/// Small diagrams of the kinds that tools are known to draw wrongly: labels that vanish, links that run through boxes
/// or end in none, lines that merge.
enum Shapes {
  static let all: [(name: String, lines: [String])] = [
    ("nothing", []),
    ("one box", ["a"]),
    ("boxes without links", ["a", "b", "日本", "d"]),
    ("chain", ["a rpc b", "b rpc c", "c rpc d"]),
    ("cycle", ["a rpc b", "b rpc c", "c rpc a"]),
    ("two links back", ["a rpc b", "b rpc c", "c topic:x a", "c queue:y a", "b rpc a"]),
    ("parallel", ["a rpc b", "a rpc b", "a one-way b", "a queue:q b", "a topic:t b", "a schedule:s b"]),
    ("loops", ["a rpc a", "a queue:q a", "a schedule:every_1h a", "a topic:t b"]),
    ("two way", ["a rpc b", "b rpc a"]),
    ("diamond", ["a rpc b", "a rpc c", "b rpc d", "c rpc d", "a rpc d"]),
    ("fan out", ["a topic:paid b", "a topic:paid c", "a topic:paid d", "a topic:paid e", "b rpc e", "a queue:q e"]),
    ("fan in", ["b topic:paid a", "c topic:paid a", "d queue:work a", "e rpc a"]),
    ("fan out far", ["a rpc b", "b rpc c", "c rpc d", "a topic:t b", "a topic:t c", "a topic:t d", "a topic:t e"]),
    ("long names", ["a-name-that-is-longer-than-any-box-can-be rpc b", "b topic:a-label-that-is-longer-than-a-gap c"]),
    ("same cut", ["a topic:order.created.version.1 b", "a topic:order.created.version.2 b"]),
    ("wide", ["注文 topic:支払い済み 決済", "決済 rpc 台帳"]),
    ("parts", ["a rpc b", "c queue:q d", "d rpc c", "e", "f", "g rpc h"]),
    ("ring of wishes", ["a rpc x", "b rpc y", "c rpc z", "a rpc y", "b rpc z", "c rpc x"]),
    ("complete", ["a rpc b", "a rpc c", "a rpc d", "b rpc c", "b rpc d", "c rpc d", "d rpc a", "c rpc a", "d rpc b"]),
    ("two labelled links back", ["a rpc b", "b rpc c", "c topic:back1 a", "c topic:back2 b"]),
    ("three labels beside each other", ["a topic:first b", "a topic:second c", "a topic:third d"]),
    ("a link back past siblings", ["a rpc b", "a rpc c", "a rpc d", "b rpc e", "c rpc e", "d rpc e", "e rpc a"]),
    ("labelled both ways", ["a queue:there b", "b queue:back a", "a queue:there c", "c queue:back a"]),
    ("long chain", ["a rpc b", "b topic:x c", "c rpc d", "d queue:y e", "e rpc f", "f rpc g", "g rpc a", "a rpc g"]),
    ("timers of neighbours", ["a rpc b", "a rpc c", "b schedule:every_1h b", "c schedule:every_1h c"]),
    ("parked", ["a queue:q b", "b queue (q.dlq)", "b rpc c"]),
  ]
}
