# 53-create-the-cluster, seed 11: NODE2 starts after the disks are formatted and before the cluster exists.
steps:
  - { do: { type: shutDownComputer, node: NODE2 } }
  - { wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - {
      patience: 20m,
      do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S },
    }
  - { wait: 2m, do: { type: pressPowerButton, device: NODE2 } }
  - {
      patience: 30m,
      wait: 5m,
      do:
        {
          type: createCluster,
          node: NODE1,
          cluster: MAILCLUS,
          domain: corp.example,
          address: 10.1.0.30,
          account: svc-cluster,
          password: Heart-8eat,
          quorumDisk: Q,
        },
    }
  - { patience: 30m, untilObjective: first-node, do: { type: addNode, node: NODE2, password: Heart-8eat } }
  - { untilObjective: second-node, do: { type: shutDownComputer, node: NODE1 } }
  - { untilObjective: test, wait: 2m, do: { type: pressPowerButton, device: NODE1 } }
