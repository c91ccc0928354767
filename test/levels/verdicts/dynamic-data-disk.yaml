# 53-create-the-cluster, seed 11: Drive S is on a dynamic disk, which the cluster cannot manage.
steps:
  - { do: { type: shutDownComputer, node: NODE2 } }
  - { wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { do: { type: convertDisk, node: NODE1, disk: 2, to: dynamic } }
  - { do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - {
      patience: 20m,
      do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S },
    }
  - {
      patience: 30m,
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
  - { wait: 10m, do: { type: pressPowerButton, device: NODE2 } }
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }
  - { untilObjective: second-node, do: { type: shutDownComputer, node: NODE1 } }
  - { untilObjective: test, wait: 2m, do: { type: pressPowerButton, device: NODE1 } }
