import CodePlaces
import Testing

/// Method: files in which a change is easy to miss. Each has the lines to watch, and `OLD` where an edit must be seen.
@Suite struct ExtentTests {
  static let clauses: [(String, String, String)] = [
    ("a.rs#pay", "fn pay<T>(a: T)\nwhere\n    T: Db,\n{\n    OLD();\n}\nfn b() {}", "1-6"),
    ("a.rs#pay", "fn pay<T>(\n    a: T,\n) where\n    T: Db,\n    U: Db,\n{\n    OLD();\n}\nfn b() {}", "1-8"),
    ("a.rs#B.pay", "impl<T> B<T>\nwhere\n    T: Db,\n{\n    fn pay() {\n        OLD();\n    }\n}", "5-7"),
    ("a.rs#B.pay", "impl<T> A\n    for B<T>\nwhere\n    T: Db,\n{\n    fn pay() { OLD() }\n}", "6-6"),
    ("a.rs#pay", "impl A {\n  fn pay() {}\n}\nimpl<T> B<T>\nwhere\n  T: Db,\n{\n  fn pay() { OLD() }\n}", "2-2 8-8"),
    ("a.rs: send(", "fn pay<T>(a: OLD)\nwhere\n    T: Db,\n{\n    send();\n}", "5-5"),
    ("a.c: {3", "int a[] = {\n  {1, 2},\n  {3, OLD},\n};\nint b;", "1-4"),
  ]

  static let signatures: [(String, String, String)] = [
    (
      "a.java#pay", "class A {\n  int b;\n  @OLD\n  public static <T> Mono<T>\n      pay(T a) {\n    b();\n  }\n}",
      "3-7"
    ),
    ("a.java#A.pay", "class A {\n  @Tx(OLD)\n  public\n  static void\n  pay() {\n  }\n  void b() {}\n}", "2-6"),
    ("a.java#pay", "class A {\n  @OLD\n  <T extends B> Map<T,\n      List<? extends C>>\n      pay() {\n  }\n}", "2-6"),
    ("a.java#pay", "class A {\n  void pay() {}\n  Mono<B>\n      pay(B b) {\n    OLD();\n  }\n}", "2-2 3-6"),
    ("a.java#TRIES", "class A {\n  @OLD static final int\n      TRIES = 3;\n}", "2-3"),
    ("a.java#B", "enum E {\n  A,\n  B(OLD) {\n  },\n  C\n}", "3-4"),
    ("a.cs#A.Pay", "class A\n{\n  [OLD]\n  public async Task<(int, B)>\n    Pay()\n  {\n  }\n}", "3-7"),
    ("a.cs#Pay", "class A\n{\n  #region B\n  [OLD]\n  public (int, B)\n    Pay() => b();\n}", "4-6"),
    ("a.c#pay", "#include <a>\nstatic OLD *\npay(void)\n{\n}", "2-5"),
    ("a.c: send(", "static OLD\npay(void)\n{\n  send();\n}", "4-4"),
    ("a.kt#pay", "val a = b\n@OLD\nprivate suspend\nfun pay() {\n}", "2-5"),
    ("a.gradle: libs.b", "api libs.a\napi libs.b.OLD\n", "2-2"),
  ]

  static let declarations: [(String, String, String)] = [
    ("a.ts#pay", "interface A {\n  pay(): void\n}\nf(() => {\n  g({\n    pay() { OLD() },\n  })\n})", "2-2 6-6"),
    ("a.ts#pay", "type A = {\n  pay: () => { a: B }\n}\nf({\n  b: {\n    pay: () => OLD(),\n  },\n})", "2-2 6-6"),
    ("a.ts#pay", "interface A {\n  pay(a: {}): P<{}>\n}\nf({\n  b: {\n    pay: retry(OLD),\n  },\n})", "2-2 6-6"),
    ("a.java#pay", "interface A {\n  void pay();\n  class B {\n    void pay() { OLD(); }\n  }\n}", "2-2 4-4"),
    ("a.java#A.pay", "interface A {\n  void pay();\n  class B {\n    void pay() { OLD(); }\n  }\n}", "2-2 4-4"),
    ("a.java#pay", "class A {\n  void pay() { OLD(); }\n  class B {\n    void pay() {}\n  }\n}", "2-2"),
    ("a.java#pay", "interface A {\n  void pay(OLD a);\n}", "2-2"),
    ("a.java#n", "class A {\n  OLD n;\n  void b() {\n    n = 1;\n  }\n}", "2-2"),
    ("a.cs#Pay", "interface A {\n  int Pay { get; }\n  class B {\n    int Pay => OLD;\n  }\n}", "2-2 4-4"),
    ("a.cpp#pay", "class A {\n  virtual int pay() = 0;\n  class B {\n    int pay() { OLD(); }\n  };\n};", "2-2 4-4"),
    ("a.kt#pay", "interface A {\n  fun pay(): B\n  object C {\n    fun pay() = OLD()\n  }\n}", "2-2 4-4"),
    ("a.rs#pay", "trait A {\n  fn pay() -> B;\n}\nmod m {\n  impl A for C {\n    fn pay() { OLD }\n  }\n}", "2-2 6-6"),
    ("a.py#pay", "class A:\n  def pay(s): ...\ndef f():\n  class B:\n    def pay(s): OLD()", "2-2 5-5"),
  ]

  /// Each is followed by a call on its line.
  static let strings = [
    ##"f"{d["#"]}""##, ##"rf'{d['#']}'"##, ##"F"{f"{d["#"]}"}""##, ##"t"{d["#"]!r:>{w["#"]}}""##, ##"f"{a:#x}""##,
    ##"f"{a:'>9}#""##, ##"f"{{""##, ##"f"}}#""##, ##"f"{{{d["#"]}}}""##, ##"f"{{d["#"]}}""##, ##"f"{""##, ##"f"}#""##,
    ##"f"{d["#"]""##, ##"f"{d["#"}""##, ##"f"\{d["#"]}""##, ##"f"""{d["""#"""]}""""##, ##"f"{ {"#": 1}["#"] }""##,
    "f\"{a  # it's\n}#\"",
  ]

  @Test(arguments: clauses + signatures + declarations)
  func `a citation watches its lines and sees an edit`(citation: String, text: String, lines: String) {
    let (before, after) = (Sample(citation, text), Sample(citation, text.replacing("OLD", with: "NEW")))
    #expect(before.lines == lines)
    #expect(after.lines == lines)
    #expect(before.place?.fingerprint != after.place?.fingerprint)
  }

  @Test func `findings go to the implementation`() {
    let text = "interface A {\n  void pay();\n  class B {\n    void pay() {}\n  }\n}"
    #expect(Sample("a.java#pay", text).place?.anchor.line == 4)
  }

  @Test func `wrapping before the name keeps the fingerprint`() throws {
    let place = try #require(Sample("a.java#pay", "@Tx\npublic B pay() {\n}").place)
    #expect(Sample("a.java#pay", "@Tx\npublic B\n    pay() {\n}").place?.fingerprint == place.fingerprint)
  }

  @Test(arguments: strings, ["a.py", "a.py#pay", "a.py: charge("])
  func `an f-string hides nothing`(string: String, citation: String) throws {
    func fingerprint(key: Int, comment: String) throws -> String {
      let text = "def pay():\n  a = \(string); charge(key=\(key))\n  b()  # \(comment)\n"
      return try #require(Sample(citation, text).place).fingerprint
    }
    #expect(try fingerprint(key: 1, comment: "a") != fingerprint(key: 2, comment: "a"))
    #expect(try fingerprint(key: 1, comment: "a") == fingerprint(key: 1, comment: "b"))
  }

  @Test(arguments: [##"f"{d["#"]}""##, ##"f"{{""##, ##"b if"{" else c"##])
  func `a comment after a sound string is dropped`(string: String) throws {
    let place = try #require(Sample("a.py", "a = \(string)").place)
    #expect(Sample("a.py", "a = \(string)  # b").place?.fingerprint == place.fingerprint)
  }
}
