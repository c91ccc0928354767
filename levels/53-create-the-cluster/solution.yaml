steps:
  # Until the cluster exists, only one running server can safely access the shared disks (L-41).
  - { name: one-server, do: { type: shutDownComputer, node: NODE2 } }
  - { wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
  - patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Q

  - { name: one-server, untilObjective: first-node, do: { type: pressPowerButton, device: NODE2 } }
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }

  # Test failover by shutting down the node that owns the quorum disk.
  - { name: test, untilObjective: second-node, do: { type: shutDownComputer, node: NODE1 } }
  - { name: restore, untilObjective: test, wait: 2m, do: { type: pressPowerButton, device: NODE1 } }
