import CodePlaces
import Testing

/// Method: small files in many languages, each with the lines that a citation must watch.
@Suite struct SymbolTests {
  static let code: [(String, String, String)] = [
    ("a.py#pay", "pay()\n@task(\n  late=True,\n)\nasync def pay(\n  a,\n):\n  '''x\ny'''\n  a()\nb()", "2-10"),
    ("a.py#B.run", "class A:\n  def run(s): pass\nclass B:\n  def run(s):\n    x = [\n1]\n  end = 1", "4-6"),
    ("a.py#f", "x = 4.\ndef f(): pass", "2-2"),
    ("a.py#LIMIT", "f(LIMIT=1)\nLIMIT: int = 3\n", "2-2"),
    ("a.py#pay", "# def pay():\nx = 'def pay():'\npay()\nfrom a import pay", "gone"),
    (
      "a.rb#A::B#pay!", "module A\n  class B\n    def pay\n    end\n    def pay!\n    rescue\n    end\n  end\nend",
      "5-7"
    ),
    ("a.rb#A.pay", "class A\n  def self.pay\n    q <<~SQL\nit's # x\n    SQL\n  end\n  def b; end\nend", "2-6"),
    ("a.rb#A#b", "class A\n  def a\n  end\nprivate\n  def b\n  end\nend", "5-6"),
    ("a.ex#A.B.pay", "defmodule A.B do\n  @impl true\n  defp pay(1), do: 1\n  defp pay(x) do\n  end\nend", "2-3 4-5"),
    ("a.go#B.Run", "func (a *A) Run() {}\nfunc (b *B[T]) Run() {\nloop:\n\tx()\n}\nfunc c() {}", "2-5"),
    ("a.go#Tries", "const (\n\tWait = 1\n\tTries = 3\n)", "3-3"),
    ("a.rs#A.run", "struct A;\nimpl<'a> T for A<'a> {\n  #[inline]\n  fn run(&'a self) {\n  }\n}\nfn run() {}", "3-5"),
    (
      "a.java#A.pay", "class A {\n  @Inject B b;\n  @Tx(a = 1)\n  List<B> pay() {\n  }\n  void c() { pay(); }\n}", "3-5"
    ),
    ("a.java#pay", "class A {\n  void pay() {}\n  void c() {}\n  void pay(int a) {}\n}", "2-2 4-4"),
    ("a.java#pay", "class A {\n  void c() {\n    pay();\n    if (a) pay();\n    return b.pay();\n  }\n}", "gone"),
    ("a.cs#A.Pay", "class A\n{\n  [Post]\n  async Task Pay()\n  {\n#if X\n    B();\n#endif\n  }\n}", "3-9"),
    ("a.cpp#A::run", "void B::run() {}\nvoid A::run()\n{\n}\n", "2-4"),
    ("a.c#job", "struct job *next;\nstruct job {\n  int a;\n};", "2-4"),
    ("a.kt#pay", "val a = 1\n@Retry\nsuspend fun <T> A.pay(a: T) =\n  b(a)\nfun c() { pay(1) { } }", "2-4"),
    ("a.scala#A.pay", "object A {\n  def pay(a: Int): Int = {\n    a\n  }\n  def b = 1\n}", "2-4"),
    ("a.php#A::pay", "<?php\nclass A {\n  #[Route('/')]\n  public function pay()\n  {\n  }\n}", "3-6"),
    ("a.swift#A.pay", "struct A {}\nextension A {\n  @MainActor\n  func pay() {\n  }\n}", "3-5"),
    ("a.ts#A.pay", "class A {\n  b() { const pay = 1 }\n  @Get({\n    a: 1,\n  })\n  async pay() {\n  }\n}", "2-2 3-7"),
    ("a.ts#pay", "import { type pay } from 'a'\nexport const pay = async () => {\n  a(/[{'/]/)\n}\nb()", "2-4"),
    ("a.js#A.pay", "function A() {}\nA.prototype.pay = function () {\n}\n", "2-3"),
    ("a.js#A.#pay", "class A {\n  #pay() {\n  }\n}", "2-3"),
    ("a.js#A.all", "class A {\n  b() {\n  }\n  * all() {\n  }\n}", "4-5"),
    ("a.lua#M.pay", "function M:pay()\n  a()\nend\nb()", "1-3"),
    ("a.sh#pay", "pay() {\n  a\n}\npay", "1-3"),
    ("a.sql#jobs", "-- jobs\nCREATE TABLE app.jobs (\n  id int\n);\nDROP TABLE jobs;", "2-4"),
    ("a.tf#queue.b", "resource \"queue\" \"a\" {\n}\nresource \"queue\" \"b\" {\n  n = 1\n}", "3-5"),
  ]

  static let settings: [(String, String, String)] = [
    ("a.yml#b.max-tries", "a:\n  max-tries: 1\nb:\n  max-tries: 2\n  c: 3", "4-4"),
    ("a.yml#queues", "queues:\n- a\n- b\nc: 1", "1-3"),
    ("a.yml#tries", "max-tries: 1\nrun: |\n  tries: 2\n", "gone"),
    ("a.toml#tool.b.tries", "[tool.a]\ntries = 1\n[tool.b]\ntries = [\n  2,\n]\nc = 1", "4-6"),
    ("a.toml#a", "[a]\nb = 1\n[c]\nb = 2", "1-2"),
    ("a.json#b.tries", "{\n  \"a\": {\"tries\": 1},\n  \"b\": {\n    \"tries\": 2\n  }\n}", "4-4"),
    ("a.json#a.b.c", "{\n  \"a\": {\n    \"b.c\": 2\n  }\n}", "3-3"),
    ("a.properties#kafka.acks", "kafka.tries=1\nkafka.acks=all\n", "2-2"),
  ]

  static let texts: [(String, String, String)] = [
    ("a.py: key='a')", "b()\nsend(\n  1,\n  key=\"a\",\n)\n", "2-5"),
    ("a.py: send(", "send(1)\n# send(2)\nsend(3)", "1-1 3-3"),
    ("a.ts: .catch(", "a\n  .then(() => {\n    b()\n  })\n  .catch(c)\nd()", "1-5"),
    ("a.sql: FOR UPDATE", "BEGIN;\nSELECT a\nFROM b\nFOR UPDATE;\nCOMMIT;", "2-4"),
  ]

  @Test(arguments: code + settings + texts)
  func `a citation watches its lines`(citation: String, text: String, lines: String) {
    #expect(Sample(citation, text).lines == lines)
    #expect(Sample(citation, "\u{FEFF}" + text.replacing("\n", with: "\r\n")).lines == lines)
    #expect(Sample(citation, text.replacing("\n", with: "\r")).lines == lines)
  }

  @Test func `a position spans the code of its line in grapheme clusters`() throws {
    let place = try #require(Sample("a.py#f: send(", "@a\ndef f():\n\tsend('e\u{301}👩‍👧')  # why\n").place)
    #expect([place.position.line, place.position.column, place.position.endColumn] == [3, 2, 12])
    #expect([place.anchor.line, place.anchor.column, place.anchor.endColumn] == [2, 1, 9])
  }

  @Test func `a text in a long string is at its own line`() {
    #expect(Sample("a.py#f: FOR UPDATE", "def f():\n  q('''\n  SELECT\n  FOR UPDATE''')").place?.position.line == 4)
  }

  @Test func `a text outside the block of its symbol is gone`() throws {
    let text = "def f():\n  # send()\n  pass\ndef g():\n  send()\n"
    let definition = try #require(Sample("a.py#f", text).place).anchor
    #expect(Sample("a.py#f: send(", text).lookup == .textGone(definition: definition))
    #expect(Sample("a.py#h: send(", text).lookup == .gone)
  }
}
