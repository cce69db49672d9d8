import LabEngine

@testable import Lessons

/// A design that most of us have shipped: one call that charges, and a retry that repeats it.
enum Sample {
  static let text = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: shop, retry: 1}]}
      shop: {do: [{call: pay}, {write: order}, {publish: orders}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    scenarios:
      pay-dies: {faults: [{crash: pay, after: work}]}
    """
  static let shop = Lab.load(Array(text.utf8), file: "shop.yaml")
}
