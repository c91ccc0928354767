# Creates MSDTC in the Cluster Group on dedicated disk T (E-34), so the quorum disk holds only the quorum
# (Q-6).
steps:
  - { patience: 30m, do: { type: initialiseDisk, node: NODE1, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 3, fileSystem: NTFS, label: Transactions, letter: T } }
  - patience: 20m
    do:
      type: createResource
      resource: "Disk T:"
      description: ""
      resourceType: Physical Disk
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: T }
  - { do: { type: onlineResource, resource: "Disk T:" } }
  - patience: 1m
    do:
      type: createResource
      resource: MSDTC
      description: ""
      resourceType: Distributed Transaction Coordinator
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: [Cluster Name, "Disk T:"]
      parameters: {}
  - { patience: 1m, do: { type: onlineResource, resource: MSDTC } }
