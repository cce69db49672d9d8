nodes:
  a: {do: [}
