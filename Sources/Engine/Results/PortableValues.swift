public import GraphNodes
public import MachineContract
public import Primitives
public import ProgressGraph

/// How values of lower layers travel in the part of a report: as the text or the number that they are made of.

extension AnomalyCode: Codable {}
extension FailureReason: Codable {}
extension MessageKind: Codable {}

extension SimDuration: Codable {
  public init(from decoder: any Decoder) throws { self.init(microseconds: try Int64(from: decoder)) }

  public func encode(to encoder: any Encoder) throws { try microseconds.encode(to: encoder) }
}

extension SimInstant: Codable {
  public init(from decoder: any Decoder) throws { self.init(microseconds: try Int64(from: decoder)) }

  public func encode(to encoder: any Encoder) throws { try microseconds.encode(to: encoder) }
}

extension StepID: Codable {
  public init(from decoder: any Decoder) throws { self.init(raw: try UInt16(from: decoder)) }

  public func encode(to encoder: any Encoder) throws { try raw.encode(to: encoder) }
}

/// Nodes count from 0 upwards, channels from -1 downwards.
extension Edge.End: Codable {
  public init(from decoder: any Decoder) throws {
    let number = try Int(from: decoder)
    let raw = UInt16(clamping: number < 0 ? ~number : number)
    self = number < 0 ? .channel(ChannelID(raw: raw)) : .node(NodeID(raw: raw))
  }

  public func encode(to encoder: any Encoder) throws {
    switch self {
    case .node(let node): try node.index.encode(to: encoder)
    case .channel(let channel): try (~channel.index).encode(to: encoder)
    }
  }
}

extension ForcedChoices: Codable {
  public init(from decoder: any Decoder) throws {
    let texts = try [String](from: decoder)
    guard var choices = texts.first.flatMap({ ForcedChoices($0) }) else {
      throw DecodingError.dataCorrupted(.init(codingPath: decoder.codingPath, debugDescription: "expected choices"))
    }
    choices.responseTimes = texts.dropFirst().compactMap { ResponseTime($0) }
    self = choices
  }

  public func encode(to encoder: any Encoder) throws { try ([text] + responseTimes.map(\.text)).encode(to: encoder) }
}
