nodes:
  web: {kind: teapot}
