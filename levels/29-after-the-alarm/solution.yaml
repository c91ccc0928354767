# Allow four minutes to read the logs. Restore mailbox access first, and then redundancy.
steps:
  - { for: log-corrupt, name: form, wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }
  - { for: log-missing, name: form, wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }

  # Move the quorum to the spare disk. No other node can join until the service is restarted (Q-41).
  - { for: disk-full, name: form, wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /fixquorum } }
  - { for: disk-full, name: form, patience: 5m, do: { type: onlineResource, resource: "Disk R:" } }
  - { for: disk-full, name: form, patience: 5m, do: { type: setQuorum, resource: "Disk R:" } }
  - { for: disk-full, name: form, do: { type: stopClusterService, node: NODE1 } }
  - { for: disk-full, name: form, patience: 5m, do: { type: startClusterService, node: NODE1 } }

  - { for: controller, name: form, wait: 4m, do: { type: pressPowerButton, device: DC1 } }
  - { for: controller, name: form, wait: 10s, patience: 5m, do: { type: startClusterService, node: NODE1 } }
  - { for: controller, name: form, patience: 5m, do: { type: startClusterService, node: NODE2 } }
  - { for: array, name: form, wait: 4m, do: { type: pressPowerButton, device: ARRAY1 } }

  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { for: node2-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
  - { for: node2-feed, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { for: paused, patience: 20m, do: { type: resumeNode, node: NODE2 } }
