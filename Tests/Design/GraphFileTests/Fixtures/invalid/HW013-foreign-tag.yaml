nodes:
  a: {do: !steps []}
