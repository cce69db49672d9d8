nodes:
  web: {kind: client, do: [{send: uploads}]}
  resize: {kind: function, trigger: uploads, timeout: 30s, do: [{compute: 2m}, {write: thumbnail}]}
expect: {once: [thumbnail]}
