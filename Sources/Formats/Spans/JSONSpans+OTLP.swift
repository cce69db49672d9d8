/// OTLP in JSON, also with the original field names that other protobuf printers keep.
extension JSONSpans {
  func resourceSpans() {
    guard input.enterObject() else { return }
    span.resource.removeAll()
    var (list, hasResource) = (Postponed(), false)
    while let key = input.nextKey() {
      switch key {
      case "resource":
        if list.wasTooLong { input.failForDistance() }
        hasResource = true
        only("attributes") { attributes(into: span.resource) }
      case "scopeSpans", "scope_spans", "instrumentationLibrarySpans", "instrumentation_library_spans":
        if hasResource || !postpone(&list) { elements(scopeSpans) }
      default: input.skip()
      }
    }
    resume(list) { elements(scopeSpans) }
  }

  /// Calls `read` for each element of an array.
  @inline(never)
  func elements(_ read: () -> Void) {
    guard input.enterArray() else { return }
    while input.nextElement() { read() }
  }

  /// Calls `read` for one key of an object, and skips the others.
  @inline(never)
  func only(_ name: StaticString, _ read: () -> Void) {
    guard input.enterObject() else { return }
    while let key = input.nextKey() {
      if key == name { read() } else { input.skip() }
    }
  }

  /// Reads attributes from an object, or from a list of keys and values.
  @inline(never)
  func attributes(into store: Attributes) {
    if input.isAtObject, input.enterObject() {
      while let key = input.nextKey() {
        let (hash, isError) = (key.hash, key == "error")
        // In Zipkin the tag marks an error even when it is empty.
        let isMark = isError && input.peek() == UInt8(ascii: "\"")
        let value = anyValue(in: store).text(for: hash)
        store.add(hash, isMark && value.isEmpty ? SpanText(literal: "true") : value)
      }
      return
    }
    guard input.enterArray() else { return }
    while input.nextElement() {
      guard input.enterObject() else { continue }
      var (hash, value): (UInt64, Value) = (0, Value())
      while let key = input.nextKey() {
        switch key {
        case "key": hash = input.text().hash
        case "value": value = anyValue(in: store)
        default: input.skip()
        }
      }
      store.add(hash, value.text(for: hash))
    }
  }

  /// Reads events only for the types of their exceptions.
  func events(withAttributesIn name: StaticString) {
    elements {
      only(name) {
        output.event.removeAll()
        attributes(into: output.event)
        span.note(exception: output.event[.exceptionType])
      }
    }
  }

  /// Reads a link of OTLP or a reference of Jaeger.
  func reference() -> (link: SpanLink, isParent: Bool) {
    var (link, isParent) = (SpanLink(trace: .zero, id: 0), false)
    guard input.enterObject() else { return (link, false) }
    while let key = input.nextKey() {
      switch key {
      case "traceId", "traceID", "trace_id": link.trace = id()
      case "spanId", "spanID", "span_id": link.id = id().folded
      case "refType": isParent = input.text() == "CHILD_OF"
      default: input.skip()
      }
    }
    return (link, isParent)
  }

  func id() -> TraceID { TraceID(written: input.text()) }

  private func scopeSpans() {
    guard input.enterObject() else { return }
    output.context.removeAll()
    var (list, scope): (Postponed, SpanText?) = (Postponed(), nil)
    while let key = input.nextKey() {
      switch key {
      case "scope", "instrumentationLibrary", "instrumentation_library":
        if list.wasTooLong { input.failForDistance() }
        scope = .empty
        only("name") { scope = output.context.keep(input.text()) }
      case "spans": if scope != nil || !postpone(&list) { elements { otlpSpan(scope: scope ?? .empty) } }
      default: input.skip()
      }
    }
    resume(list) { elements { otlpSpan(scope: scope ?? .empty) } }
  }

  private func otlpSpan(scope: SpanText) {
    let place = input.nextPlace()
    guard input.enterObject() else { return }
    span.begin(line: place.line, scope: scope)
    while let key = input.nextKey() {
      switch key {
      case "traceId", "trace_id": span.trace = id()
      case "spanId", "span_id": span.id = id().folded
      case "parentSpanId", "parent_span_id": span.parent = id().folded
      case "name": span.name = span.attributes.keep(input.text())
      case "kind": span.kind = SpanKind(input.text())
      case "startTimeUnixNano", "start_time_unix_nano": span.start = input.number()
      case "endTimeUnixNano", "end_time_unix_nano": span.end = input.number()
      case "attributes": attributes(into: span.attributes)
      case "status": status()
      case "events": events(withAttributesIn: "attributes")
      case "links": elements { span.add(reference().link) }
      case "droppedLinksCount", "dropped_links_count": span.drop(links: input.number())
      case "traceState", "trace_state": span.note(traceState: input.text())
      default: input.skip()
      }
    }
    output.emit(at: place)
  }

  private func status() {
    guard input.enterObject() else { return }
    while let key = input.nextKey() {
      let (isCode, isMessage) = (key == "code", key == "message")
      let value = input.text()
      if isCode { span.isError = value == "2" || value.mentions("error") }
      if isMessage { span.note(reason: value) }
    }
  }

  /// The key may follow the value, so both readings of a list are kept.
  private struct Value {
    var first = SpanText.empty
    /// Empty unless it is a list.
    var joined = SpanText.empty

    /// Most lists give their first element, because that is how the value of an HTTP header is recorded.
    func text(for key: UInt64) -> SpanText { !joined.isEmpty && Attributes.isList(key) ? joined : first }
  }

  private func anyValue(in store: Attributes, isInList: Bool = false) -> Value {
    guard input.isAtObject, input.enterObject() else { return Value(first: store.keep(input.text())) }
    var value = Value()
    while let key = input.nextKey() {
      switch key {
      case "stringValue", "intValue", "boolValue", "doubleValue", "string_value", "int_value", "bool_value",
        "double_value":
        value.first = store.keep(input.text()).nonEmpty ?? value.first
      case "arrayValue" where !isInList, "array_value" where !isInList:
        only("values") {
          elements {
            guard value.first.isEmpty else { return append(to: &value.joined, in: store) }
            value.first = anyValue(in: store, isInList: true).first
            value.joined = value.first
          }
        }
      default: input.skip()
      }
    }
    return value
  }

  private func append(to list: inout SpanText, in store: Attributes) {
    guard input.enterObject() else { return }
    while let key = input.nextKey() {
      if key == "stringValue" || key == "string_value" { store.append(input.text(), to: &list) } else { input.skip() }
    }
  }
}
