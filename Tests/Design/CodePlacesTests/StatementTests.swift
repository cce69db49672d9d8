import CodePlaces
import Testing

/// Method: a cited text in files where `¶` marks a place to wrap, and `«…»` a part to delete.
@Suite struct StatementTests {
  /// Deleting the marked part changes the cited statement or a head that encloses it.
  static let watched: [(String, String)] = [
    ("a.ts: name: \"x\"", "send({¶  name: \"x\",¶  «key: id,»¶});"),
    ("a.ts: name", "const a = await send(«1, »[{¶  b: {¶    name,¶  },¶}]);"),
    ("a.ts: name", "function f(): T {\n  return a ? b() : {¶    name,¶    «key,»¶  };\n}"),
    ("a.ts: name", "a¶  .b({¶    name,¶  })¶  .c(«1»)\nd()"),
    ("a.ts: name", "send({¶  name,¶  run() {¶    a();¶  },¶  «key,»¶});"),
    ("a.ts: send(", "function run({¶  a,¶  «b,»¶}: Opts) {\n  send(a);\n}"),
    ("a.ts: send(", "const run = async ({¶  a,¶  «b,»¶}: Opts): Promise<{¶  c: C¶}> => {\n  send(a);\n};"),
    ("a.ts: send(", "tx(¶  «a,»¶  () => {¶    send();¶  },¶);"),
    ("a.ts: send(", "if (a« && b»)¶  send();"), ("a.ts: send(", "switch (a) {\n  case «-»1:¶    send();\n}"),
    ("a.tsx: name", "const a = (¶  <A b={{¶    name,¶  }}>¶    {c}¶    «{d}»¶  </A>¶);"),
    ("a.py: name=", "send(¶  name=dict(¶    a=1,¶  ),¶  «key=id,»¶)"),
    ("a.py: send(", "if a« and b»:¶  send()\nelse: c"),
    ("a.go: Name:", "func f() {\n\tsend(&Job{¶\t\tName: a,¶\t\t«Key: id,»¶\t})\n}"),
    ("a.go: Name:", "jobs := []Job{¶\t{¶\t\tName: a,¶\t},¶\t«{Key: id},»¶}"),
    ("a.go: send(", "if a := f(«1»); a {¶\tsend()¶}"),
    ("a.rb: name:", "job = {¶  name: 1,¶  «key: id,»¶}"), ("a.rb: .b", "a¶  &.b¶  &.c(«1»)"),
    ("a.ex: name:", "job = %Job{¶  name: 1,¶  «key: id»¶}"), ("a.lua: name", "job = {¶  name = 1,¶  «key = 2»¶}"),
    ("a.rs: name:", "fn f() {\n  send(Job {¶    name: 1,¶    «key,»¶  });\n}"),
    ("a.cs: Name", "Send(new Job¶{¶  Name = 1,¶  «Key = 2»¶});"), ("a.php: b(", "$a¶  ->b()¶  ->c(«1»);"),
    ("a.swift: send(", "a.map { «b, »c in¶  send(c)¶}"), ("a.kt: send(", "a.map { «b, »c ->¶  send(c)¶}"),
    ("a.json: \"b\"", "{¶  \"a\": 1,¶  \"b\": [¶    1«,¶    2»¶  ]¶}"),
  ]

  /// The marked part belongs to another statement or setting.
  static let unwatched: [(String, String)] = [
    ("a.ts: send(", "function f({ a }: B): C<D>[] {¶  «b();»¶  send();¶}"),
    ("a.ts: send(", "class A extends B<C> {\n  «b = 1;»\n  c() {¶    send();¶    «d();»¶  }\n}"),
    ("a.ts: send(", "tx({¶  run: async () => {¶    «a();»¶    send();¶  },¶});"),
    ("a.ts: send(", "switch (a) {\n  case 1: {\n    «b()»\n    send()\n  }\n}"),
    ("a.py: send(", "if a:¶  send()\n«else: b()»"), ("a.rb: send(", "a.each do |b|\n  «c(b)»\n  send(b)\nend"),
    ("a.go: send(", "for _, a := range []T{b} {\n\t«c()»\n\tsend(a)\n}"),
    ("a.go: Tries", "const (\n\t«Wait = 1»\n\tTries = 3\n)"),
    ("a.rs: send(", "match a {\n  «B => c(),»\n  D => send(),\n}"),
    ("a.java: send(", "void f() throws E {¶  «a();»¶  send();¶}"),
    ("a.swift: send(", "a.map { b in\n  «c()»\n  send(b)\n}"),
    ("a.yml: tries", "a:\n  tries: 1\n  «wait: 2»"), ("a.toml: tries", "[a]\ntries = 1\n«wait = 2»"),
    ("a.json: tries", "{¶  \"a\": [{¶    \"tries\": 1«,¶    \"wait\": 2»¶  }]¶}"),
  ]

  private func fingerprint(_ citation: String, _ text: String, wraps: Bool, deletes: Bool = false) throws -> String {
    let parts = text.split(omittingEmptySubsequences: false) { $0 == "«" || $0 == "»" }
    let kept = parts.enumerated().filter { !deletes || $0.offset.isMultiple(of: 2) }.map(\.element).joined()
    return try #require(Sample(citation, kept.replacing("¶", with: wraps ? "\n" : " ")).place).fingerprint
  }

  @Test(arguments: watched, [false, true])
  func `a deletion in the statement is seen`(sample: (String, String), wraps: Bool) throws {
    let before = try fingerprint(sample.0, sample.1, wraps: wraps)
    #expect(try before != fingerprint(sample.0, sample.1, wraps: wraps, deletes: true))
  }

  @Test(arguments: unwatched, [false, true])
  func `a deletion beside the statement is not seen`(sample: (String, String), wraps: Bool) throws {
    let before = try fingerprint(sample.0, sample.1, wraps: wraps)
    #expect(try before == fingerprint(sample.0, sample.1, wraps: wraps, deletes: true))
  }

  @Test(arguments: watched + unwatched)
  func `wrapping keeps the fingerprint`(citation: String, text: String) throws {
    #expect(try fingerprint(citation, text, wraps: false) == fingerprint(citation, text, wraps: true))
  }
}
