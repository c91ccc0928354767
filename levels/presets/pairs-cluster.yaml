# Creates a four-node majority node set with MSDTC and Exchange. Each node pair has its own disks (T-3, T-4).
steps:
  - { do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Transactions, letter: T } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: EVS1, letter: S } }
  - { do: { type: initialiseDisk, node: NODE3, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE3, disk: 3, fileSystem: NTFS, label: EVS2, letter: U } }
  - patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Majority Node Set
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }
  - { patience: 30m, do: { type: addNode, node: NODE3, password: Heart-8eat } }
  - { patience: 30m, do: { type: addNode, node: NODE4, password: Heart-8eat } }
  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { do: { type: setNetworkPriority, networks: [Private, Public] } }
  - { do: { type: createGroup, group: MSDTC, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: MSDTC IP Address
      description: ""
      resourceType: IP Address
      group: MSDTC
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.35, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: MSDTC Network Name
      description: ""
      resourceType: Network Name
      group: MSDTC
      separateMonitor: false
      possibleOwners: []
      dependsOn: [MSDTC IP Address]
      parameters: { networkName: MSDTC, requireDns: true, requireKerberos: true }
  - { patience: 10m, do: { type: changeResourceGroup, resource: "Disk T:", group: MSDTC } }
  - { patience: 10m, do: { type: onlineGroup, group: MSDTC } }
  - patience: 1m
    do:
      type: createResource
      resource: Transactions
      description: ""
      resourceType: Distributed Transaction Coordinator
      group: MSDTC
      separateMonitor: false
      possibleOwners: []
      dependsOn: [MSDTC Network Name, "Disk T:"]
      parameters: {}
  - { do: { type: onlineResource, resource: Transactions } }
  - patience: 1h
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE3
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE4
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
