nodes:
  a: {do: *steps}
