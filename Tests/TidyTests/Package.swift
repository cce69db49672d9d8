// swift-tools-version: 6.2
import PackageDescription

// A package of its own, so that Scripts/check-tidy does not wait for the program's build.
let package = Package(
  name: "tidy",
  targets: [
    .testTarget(
      name: "TidyTests", path: ".", exclude: ["Package.swift"], swiftSettings: [.treatAllWarnings(as: .error)])
  ]
)
