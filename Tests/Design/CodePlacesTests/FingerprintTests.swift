import CodePlaces
import Testing

/// Method: two versions of a file, whose cited place must have different fingerprints or the same.
@Suite struct FingerprintTests {
  static let changes: [(String, String, String)] = [
    ("a.py", "f('a b')", "f('ab')"), ("a.py", "f('a #1')", "f('a #2')"), ("a.py", "f(\"it's\")", "f('it\"s')"),
    ("a.py", "x = f()", "x = f"), ("a.py", "f(a)(b)", "f(a(b))"), ("a.py", "f((a, b))", "f(a, b)"),
    ("a.py", "x = (a or b) and c", "x = a or (b and c)"), ("a.py", "x = (a,)", "x = (a)"), ("a.py", "x[a,]", "x[a]"),
    ("a.py", "if a in (b or c): d", "if a in b or c: d"), ("a.py", "x = a == (b or c)", "x = a == b or c"),
    ("a.py", "with a:\n  b\n  c", "with a:\n  b\nc"), ("a.py", "f(\n  '''a'''\n)", "f(\n  '''b'''\n)"),
    ("a.py", "x = '''\n# a\n'''", "x = '''\n# b\n'''"), ("a.py", "x = a // 2", "x = a // 3"),
    ("a.py", "if a: b; c", "if a: b\nc"),
    ("a.py#f", "@a(late=True)\ndef f(): b", "@a()\ndef f(): b"),
    ("a.py: send(", "if a:\n  send()", "if a and b:\n  send()"),
    ("a.py: send(", "if a:\n  b\nelif c:\n  d\nelse:\n  send()", "if a:\n  b\nelif e:\n  d\nelse:\n  send()"),
    ("a.py: key=", "send(\n  key=1,\n  tries=1)", "send(\n  key=1,\n  tries=2)"),
    ("a.py: send(", "send(f'{a}')", "send('{a}')"), ("a.py: send(", "send('a' 'b')", "send('a', 'b')"),
    ("a.py: send(", "send(b'a')", "send('a')"), ("a.ts: send(", "send(a || b)", "send(a | b)"),
    ("a.ts: send(", "tx(() => {\n  send(1)\n  send(2)\n})", "tx(() => {\n  send(1)\n})\nsend(2)"),
    ("a.ts", "f('http://a')", "f('http://b')"), ("a.ts", "f(`${g(`//`)} a`)", "f(`${g(`//`)} b`)"),
    ("a.ts", "f(/[/*]/); a(); /* */", "f(/[/*]/); b(); /* */"), ("a.ts", "f('${a}')", "f(`${a}`)"),
    ("a.ts", "return a", "return\na"), ("a.ts", "if (a) b()", "if (a); b()"), ("a.ts", "a++ + b", "a + ++b"),
    ("a.ts", "f = () => ({a})", "f = () => {a}"), ("a.js", "class A {\n  #a = 1\n}", "class A {\n  #a = 2\n}"),
    ("a.c", "#define A 1", "#define A 2"), ("a.c", "f('a');", "f(\"a\");"), ("a.c", "/* a", "/* b"),
    ("a.cs", "f(@\"\\\", \"//a\");", "f(@\"\\\", \"//b\");"), ("a.swift", "#if A\n#endif", "#if B\n#endif"),
    ("a.swift", "f(#\"\"//a\"#)", "f(#\"\"//b\"#)"), ("a.php", "#[A]\nfunction f() {}", "#[B]\nfunction f() {}"),
    ("a.rs", "f::<'a>(\"'//a\")", "f::<'a>(\"'//b\")"), ("a.rs", "fn f() { a }", "fn f() { a; }"),
    ("a.go", "f(`\\`, `//a`)", "f(`\\`, `//b`)"), ("a.go#x", "//go:embed a\nvar x T", "//go:embed b\nvar x T"),
    ("a.rb", "f('#{a}')", "f(\"#{a}\")"), ("a.rb", "f(\"#{g(\"#\")} a\")", "f(\"#{g(\"#\")} b\")"),
    ("a.rb", "x = (a or b)", "x = a or b"), ("a.rb", "a b", "a\nb"), ("a.rb", "f(/ #a/)", "f(/ #b/)"),
    ("a.rb", "f(<<~A)\n  # a\nA\n", "f(<<~A)\n  # b\nA\n"), ("a.sql", "SELECT '--a'", "SELECT '--b'"),
    ("a.sh", "rm /a /b", "rm /a/b"), ("a.sh", "echo ${#a}", "echo ${#b}"), ("a.yml", "a: b#1", "a: b#2"),
    ("a.yml", "a:\n  b: 1\n  c: 1", "a:\n  b: 1\nc: 1"), ("a.yml", "a: |\n  # b\n", "a: |\n  # c\n"),
    ("a.md", "# a", "# b"), ("a.bin", "\0 a", "\0  a"),
  ]

  static let reformattings: [(String, String, String)] = [
    ("a.py", "f(a, b='c')", "f(\n    a,\n    b=\"c\",\n)  # why\n\n"), ("a.py", "f('it\\'s')", "f(\"it's\")"),
    ("a.py", "def f():\n  '''a'''\n  b", "def f():\n\tr\"\"\"c\n\n\td\"\"\"\n# e\n\tb"),
    ("a.py", "x = a + \\\n  b", "x = (\n  a\n  + b\n)"), ("a.py", "if a and b:\n  c", "if (\n  a\n  and b\n):\n  c"),
    ("a.py", "return a, b", "return (\n  a,\n  b,\n)"), ("a.py", "x = '''\na\n'''\n", "x = '''\r\na\r\n'''\r\n"),
    ("a.py", "if a: b; c\nd, e = f", "if a:\n  b\n  c\n(\n  d,\n  e,\n) = f"),
    ("a.py#f", "def f(): a\ndef g(): b", "def g(): c\n\ndef f(): a"),
    ("a.py: send(", "def f():\n  a(1)\n  send()", "def f():\n    a(2)\n    send()\n    b()"),
    ("a.ts", "f(x => { a(); b({c: 1}) })", "f((x) => {\n  a();\n  /* d\n  e */\n  b({\n    c: 1,\n  });\n});"),
    ("a.ts: name", "send({ name: 'x', id: 1 });", "send({\n  name: \"x\",\n  id: 1,\n});"),
    ("a.ts: send(", "function f({ a }: B) {\n  send(a);\n}", "function f({\n  a,\n}: B) {\n  send(a);\n}"),
    (
      "a.ts: send(", "function f<T>(a: B | C) { send() }",
      "function f<\n  T,\n>(\n  a:\n    | B\n    | C,\n) { send() }"
    ),
    ("a.py: send(", "send(f'{{a}} {b}')", "send(\n  '{a} '\n  f'{b}'\n)"),
    ("a.py: send(", "try: a\nexcept B: c = d = send()", "try: a\nexcept (\n  B\n):\n  c = (\n    d\n  ) = send()"),
    ("a.py: send(", "send('a' \\\n  'b')", "send('ab')"),
    ("a.ts: do", "do { a(); } while (b);", "do { a() } while (b)"),
    ("a.ts", "return a && b;", "return (\n  a &&\n  b\n)"),
    ("a.cs: Send(", "if (a) {\n  b();\n} else {\n  Send();\n}", "if (a)\n{\n\tb();\n}\nelse\n{\n\tSend();\n}"),
    ("a.go", "f(a, b)", "f(\n\ta,\n\tb, // c\n)"), ("a.rb", "f('a') # b", "=begin\nc\n=end\nf(\"a\")"),
    ("a.ex", "@doc \"a\"\ndef f, do: 1", "@doc \"\"\"\nb\n\"\"\"\ndef f, do: 1"),
    ("a.sql", "SELECT a FROM b; -- it's", "SELECT a\n  /* c */ FROM b;"),
    ("a.yml", "a:\n  b: ['c', d] # e", "a:\n    b: [ \"c\",d ]"), ("a.toml", "a=[1]", "# b\na = [\n  1,\n]"),
    ("a.json", "{\"a\":[1,2]}", "{\n  \"a\": [\n    1,\n    2\n  ]\n}"),
  ]

  @Test(arguments: changes)
  func `a change of meaning changes the fingerprint`(citation: String, old: String, new: String) throws {
    let (before, after) = (try #require(Sample(citation, old).place), try #require(Sample(citation, new).place))
    #expect(before.fingerprint != after.fingerprint)
  }

  @Test(arguments: reformattings)
  func `a change of form keeps the fingerprint`(citation: String, old: String, new: String) throws {
    let (before, after) = (try #require(Sample(citation, old).place), try #require(Sample(citation, new).place))
    #expect(before.fingerprint == after.fingerprint)
  }

  /// Locks in users' projects hold such values. If one changes, the format needs a new version.
  @Test(arguments: [
    ("a.py#f", "@a\ndef f(b):\n  with c:\n    return (d('e'),)\n", "20b93b41af6280c4"),
    ("a.ts: send(", "if (a) {\n  send(`b`, i++);\n}\n", "16efc20e78bb3188"),
    ("a.yml", "a:\n  - b c\n", "86ccce8114524e15"), ("a.bin", "\0a", "aab57dba964b43df"),
  ])
  func `fingerprints stay as they are stored`(citation: String, text: String, fingerprint: String) {
    #expect(Sample(citation, text).place?.fingerprint == fingerprint)
  }
}
