# 74-patch-script, seed 13: All nodes are patched while the witness is offline.
steps:
  - { wait: 1m, do: { type: drainNode, node: NODE1 } }
  - { wait: 1m, do: { type: installUpdate, node: NODE1 } }
  - { wait: 4m, do: { type: restartComputer, node: NODE1 } }
  - { wait: 2m, patience: 15m, do: { type: resumeClusterNode, node: NODE1 } }
  - { wait: 1m, do: { type: drainNode, node: NODE2 } }
  - { wait: 1m, do: { type: installUpdate, node: NODE2 } }
  - { wait: 4m, do: { type: restartComputer, node: NODE2 } }
  - { wait: 2m, patience: 15m, do: { type: resumeClusterNode, node: NODE2 } }
  - { wait: 1m, do: { type: drainNode, node: NODE3 } }
  - { wait: 1m, do: { type: installUpdate, node: NODE3 } }
  - { wait: 4m, do: { type: restartComputer, node: NODE3 } }
  - { wait: 2m, patience: 15m, do: { type: resumeClusterNode, node: NODE3 } }
