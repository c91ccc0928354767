# Adds NODE3 to the two-node cluster.
steps:
  - { patience: 30m, do: { type: addNode, node: NODE3, password: Heart-8eat } }
