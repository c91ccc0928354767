# Creates a single-node cluster with a local quorum (T-1, Q-1) and configures its networks. MSDTC has its own
# disk, because a disk with dependents cannot become the quorum disk (CM-68).
steps:
  - { do: { type: initialiseDisk, node: NODE1, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 3, fileSystem: NTFS, label: MSDTC, letter: X } }
  - patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Local Quorum
  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { do: { type: setNetworkPriority, networks: [Private, Public] } }
  - { patience: 1m, do: { type: changeResourceGroup, resource: "Disk Q:", group: Cluster Group } }
  - { patience: 1m, do: { type: changeResourceGroup, resource: "Disk X:", group: Cluster Group } }
  - { do: { type: deleteGroup, group: Disk Group 3 } }
  - patience: 1m
    do:
      type: createResource
      resource: MSDTC
      description: ""
      resourceType: Distributed Transaction Coordinator
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: [Cluster Name, "Disk X:"]
      parameters: {}
  - { patience: 1m, do: { type: onlineGroup, group: Cluster Group } }
