import Testing

/// Terraform expressions, each observed through the timeout of a function.
struct TerraformExpressionTests {
  /// The right sides are what `terraform console` prints for `jsonencode` of the left sides.
  private static let table = #"""
    1 + 2 * 3 - 4 / 2  ⇒  5
    (1 + 2) * 3 % 4  ⇒  1
    10 - 3 - 2  ⇒  5
    -2 * -3  ⇒  6
    7 / 2  ⇒  3.5
    "6" * 5  ⇒  30
    1 < 2 == true && !false || false  ⇒  true
    true || false && false  ⇒  true
    2 >= 3 ? "a" : 1 != 1 ? "b" : "c"  ⇒  "c"
    "1" == 1  ⇒  false
    1.2e+2  ⇒  120
    "a${1 + 1}b$${c}\u00e9\t\"q\" \\n"  ⇒  "a2b$${c}é\t\"q\" \\n"
    "%{if 1 > 2}x%{else}y%{endif}%{for i, v in ["a", "b"]}${i}${v},%{endfor}"  ⇒  "y0a,1b,"
    "a  ${~ "b" ~}  c"  ⇒  "abc"
    "${"x${"y"}"}z"  ⇒  "xyz"
    [for i, v in ["a", "b", "c"] : upper(v) if i != 1]  ⇒  ["A","C"]
    {for k, v in {b = 1, a = 2} : v => k}  ⇒  {"1":"b","2":"a"}
    {for v in ["ab", "ac", "b"] : substr(v, 0, 1) => v...}  ⇒  {"a":["ab","ac"],"b":["b"]}
    [for k, v in toset(["b", "a", "b"]) : "${k}${v}"]  ⇒  ["aa","bb"]
    [{a = [1, 2]}, {a = [3, 4]}][*].a[0]  ⇒  [1,3]
    [{a = [1, 2]}, {a = [3, 4]}].*.a[0]  ⇒  [1,2]
    {a = {"b c" = [5, 6]}}.a["b c"].1  ⇒  6
    null[*]  ⇒  []
    {("a") = 1, b : 2, 3 = 4}  ⇒  {"3":4,"a":1,"b":2}
    try({a = 1}.b, [1][4], 9)  ⇒  9
    try(null, 1)  ⇒  null
    can([1][1])  ⇒  false
    can(regex("^pro", "prod"))  ⇒  true
    can(regex("^pro", "dev"))  ⇒  false
    one([])  ⇒  null
    one([4])  ⇒  4
    can(one([1, 2]))  ⇒  false
    coalesce(null, "", "x")  ⇒  "x"
    coalescelist([], [1])  ⇒  [1]
    lookup({a = 1}, "b", 2)  ⇒  2
    lookup({a = null}, "a", 2)  ⇒  null
    merge({a = 1, b = 2}, null, {b = 3})  ⇒  {"a":1,"b":3}
    merge([{a = 1}, {b = 2}]...)  ⇒  {"a":1,"b":2}
    concat([1], [], [2, 3])  ⇒  [1,2,3]
    [length("héé"), length([1]), length({})]  ⇒  [3,1,0]
    element(["a", "b"], 3)  ⇒  "b"
    flatten([[1, [2]], [], 3])  ⇒  [1,2,3]
    compact(["a", "", null])  ⇒  ["a"]
    distinct([2, 1, 2])  ⇒  [2,1]
    sort(["b", "B", "a"])  ⇒  ["B","a","b"]
    reverse([1, 2])  ⇒  [2,1]
    slice([1, 2, 3], 1, 3)  ⇒  [2,3]
    index(["a", "b"], "b")  ⇒  1
    contains(["a"], "a")  ⇒  true
    [anytrue([]), alltrue([]), anytrue([false, true]), alltrue([true, false])]  ⇒  [false,true,true,false]
    [keys({b = 1, a = 2}), values({b = 1, a = 2})]  ⇒  [["a","b"],[2,1]]
    zipmap(["a", "b"], [1, 2])  ⇒  {"a":1,"b":2}
    setunion(["b"], ["a", "b"])  ⇒  ["a","b"]
    setsubtract(["a", "b"], ["a"])  ⇒  ["b"]
    setintersection(["a", "b"], ["b", "c"])  ⇒  ["b"]
    setproduct(["a", "b"], [1, 2])  ⇒  [["a",1],["a",2],["b",1],["b",2]]
    [range(3), range(1, 7, 2), range(3, 1)]  ⇒  [[0,1,2],[1,3,5],[3,2]]
    [min(3, 1), max([3, 9]...), sum([1, 2]), abs(-2), ceil(1.2), floor(-1.2), pow(2, 5), signum(-4)] \#
     ⇒  [1,9,3,2,2,-2,32,-1]
    format("%s-%03d-%v%%-%q", "a", 7, true, "z")  ⇒  "a-007-true%-\"z\""
    formatlist("%s/%s", ["a", "b"], "c")  ⇒  ["a/c","b/c"]
    join("-", ["a", 1])  ⇒  "a-1"
    [split(",", "a,,b"), split(",", "")]  ⇒  [["a","","b"],[""]]
    [lower("Ab"), title("ab cd-ef"), trimspace(" a "), chomp("a\n"), trim("--a-", "-")] \#
     ⇒  ["ab","Ab Cd-Ef","a","a","a"]
    [trimprefix("abc", "a"), trimsuffix("abc", "c"), substr("abcd", -3, 2), substr("abcd", 1, -1)] \#
     ⇒  ["bc","ab","bc","bcd"]
    [startswith("ab", "a"), endswith("ab", "a"), strcontains("ab", "b")]  ⇒  [true,false,true]
    [replace("a.b.c", ".", "-"), replace("a12b", "/[0-9]+/", "_")]  ⇒  ["a-b-c","a_b"]
    [regex("(\\w+)-(\\d)", "ab-1"), regexall("a.", "abac")]  ⇒  [["ab","1"],["ab","ac"]]
    [basename("a/b.txt"), dirname("a/b.txt"), dirname("b")]  ⇒  ["b.txt","a","."]
    [tostring(1), tonumber("2"), tobool("true"), tolist(toset([2, 10, 1]))]  ⇒  ["1",2,true,[1,2,10]]
    jsondecode("{\"a\": [1, \"2\", null, true]}")  ⇒  {"a":[1,"2",null,true]}
    jsondecode(jsonencode({a = 1})).a  ⇒  1
    yamldecode("a: [1, x]")  ⇒  {"a":[1,"x"]}
    jsonencode({b = "x", a = [1.5]})  ⇒  "{\"a\":[1.5],\"b\":\"x\"}"
    """#

  /// The timeout of each function of a module that has one for each expression; nil where it is a guess.
  private func timeouts(_ expressions: [String], beside rest: String = "") throws -> [Int?] {
    let functions = expressions.enumerated().map {
      "resource \"aws_lambda_function\" \"f\($0)\" {\n  timeout = \($1)\n}\n"
    }
    let lines = try Templates("main.tf", in: ["main.tf": functions.joined() + rest]).design.split(separator: "\n")
    return lines.filter { $0.contains("max_runtime") }.map { $0.contains("guess") ? nil : Int($0.filter(\.isNumber)) }
  }

  @Test func `values are those of Terraform`() throws {
    let rows = Self.table.split(separator: "\n").map { $0.split(separator: "  ⇒  ") }
    let found = try timeouts(
      rows.map { #""${jsonencode(\#($0[0]))}." == <<-A\#n\#($0[1]).${""~}\#nA\#n"# }.map { "(\($0) ? 7 : 8)" })
    #expect(found.count == rows.count)
    for (row, timeout) in zip(rows, found) { #expect(timeout == 7, "\(row[0])") }
  }

  @Test func `what only the deployment knows is a guess, unless it makes no difference`() throws {
    let rest = "variable \"x\" {}\nlocals {\n  a = local.b + 1\n  b = local.a\n}\n"
    let open = [
      "var.x * 6", "var.x ? 5 : 6", "try(var.x.y, 5)", "local.a", "parseint(uuid(), 10)", "length(flatten([var.x]))",
      "{a = 5, b = 6}[var.x]", "lookup({a = 5}, var.x, 6)", "[1][2]", "1e400", "provider::a::b(1)",
    ]
    #expect(try timeouts(open, beside: rest) == open.map { _ in nil })
    let settled = [
      "var.x ? 5 : 5", "false && var.x ? 6 : 5", "var.x || true ? 5 : 6", "{a = 5, b = 5}[var.x]",
      "length([var.x]) + 4", "(var.x ? 2 : 3) + (!var.x ? 2 : 3)", #"var.x == "a" && var.x == "b" ? 6 : 5"#,
    ]
    #expect(try timeouts(settled, beside: rest) == settled.map { _ in 5 })
  }

  @Test func `heredocs, comments and line breaks`() throws {
    let expressions = [
      "length(<<-A\n    ab\n      ${1}\n    A\n  )", "length(<<A\n  ab\nA\n)", "(1 + # one\n /* two */ 2\n)",
      "max(\n1,\n4,\n)", "{\na = 1 # }\nb = 9, }.b", "[\nfor n in [8] :\nn\nif true\n][0]",
      "length(<<A\n%{ for n in [1, 2] ~}\n${n}\n%{ endfor ~}\nA\n)",
    ]
    #expect(try timeouts(expressions) == [7, 5, 3, 4, 9, 8, 4])
  }

  @Test func `values that double at each step end as unknown`() throws {
    let steps = (1...60).map {
      #"l\#($0) = [local.l\#($0 - 1), local.l\#($0 - 1)]\#ns\#($0) = "${local.s\#($0 - 1)}${local.s\#($0 - 1)}""#
    }
    let rest = "locals {\nl0 = 1\ns0 = \"a\"\n\(steps.joined(separator: "\n"))\n}"
    let expressions = ["length(flatten(local.l3))", "length(flatten(local.l60))", "length(local.s60)"]
    #expect(try timeouts(expressions, beside: rest) == [8, nil, nil])
  }

  @Test(arguments: [
    ("a = (1 +\n", "HW002 main.tf:3"), ("a = \"b\n", "HW002 main.tf:2"), ("\na = <<A\nb\n", "HW002 main.tf:3"),
    ("a = 1 ? 2\n", "HW002 main.tf:2"), ("a = \"%{if true}\"\n", "HW002 main.tf:2"),
  ])
  func `a syntax error has its place`(_ text: String, _ told: String) throws {
    #expect(try Templates("main.tf", in: ["main.tf": "locals {\n\(text)}"]).told == [told])
  }
}
