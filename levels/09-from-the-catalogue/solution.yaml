# With the power off, install identical cards in matching slots. Use SCSI IDs 7 and 6, and leave the array
# unterminated in the middle of the bus (L-50 to L-53, T-15).
steps:
  - { name: cards, do: { type: fitCard, device: NODE1, slot: 1, card: network } }
  - { name: cards, do: { type: fitCard, device: NODE1, slot: 2, card: scsi } }
  - { name: server, do: { type: placeDevice, model: server-2u-pci, name: NODE2, rack: A, unit: 9 } }
  - { name: server, do: { type: fitCard, device: NODE2, slot: 1, card: network } }
  - { name: server, do: { type: fitCard, device: NODE2, slot: 2, card: scsi } }
  - { name: id, do: { type: setScsiId, port: NODE2/scsi1, id: 6 } }
  - { name: array, do: { type: placeDevice, model: storage-array-scsi, name: ARRAY1, rack: A, unit: 5 } }
  - { name: between, do: { type: setTermination, port: ARRAY1/a0, terminated: false } }

  # Connect both power feeds, both networks, and the SCSI bus.
  - { do: { type: connectCable, cableKind: power, from: PDU-A/out1, to: NODE1/psu1 } }
  - { do: { type: connectCable, cableKind: power, from: UPS-A/out3, to: NODE1/psu2 } }
  - { do: { type: connectCable, cableKind: power, from: PDU-A/out2, to: NODE2/psu1 } }
  - { do: { type: connectCable, cableKind: power, from: UPS-A/out4, to: NODE2/psu2 } }
  - { do: { type: connectCable, cableKind: power, from: PDU-A/out3, to: ARRAY1/psu1 } }
  - { do: { type: connectCable, cableKind: power, from: UPS-A/out5, to: ARRAY1/psu2 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
  - { do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { name: bus, do: { type: connectCable, cableKind: scsi, from: NODE1/scsi1, to: ARRAY1/a0 } }
  - { name: bus, do: { type: connectCable, cableKind: scsi, from: NODE2/scsi1, to: ARRAY1/b0 } }
  - { do: { type: pressPowerButton, device: ARRAY1 } }
  - { do: { type: pressPowerButton, device: NODE1 } }

  # Configure NODE1 and create the cluster while NODE2 is off (L-56).
  - patience: 20m
    do:
      type: configureConnection
      node: NODE1
      adapter: nic1
      name: Public
      address: 10.1.0.21
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - name: addresses
    do:
      type: configureConnection
      node: NODE1
      adapter: nic2
      name: Private
      address: 192.168.10.1
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - { do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
  - do:
      type: createUser
      name: svc-cluster
      displayName: Cluster Service
      password: Heart-8eat
      passwordNeverExpires: true
      mustChangePassword: false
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

  # Join NODE2 to the domain, restart it, and add it to the cluster (L-46).
  - { patience: 30m, do: { type: pressPowerButton, device: NODE2 } }
  - patience: 20m
    do:
      type: configureConnection
      node: NODE2
      adapter: nic1
      name: Public
      address: 10.1.0.22
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - name: other-addresses
    do:
      type: configureConnection
      node: NODE2
      adapter: nic2
      name: Private
      address: 192.168.10.2
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - { name: join, do: { type: joinDomain, node: NODE2, domain: corp.example } }
  - { name: join, do: { type: restartComputer, node: NODE2 } }
  - { name: add, wait: 1m, patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }

  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { name: priority, do: { type: setNetworkPriority, networks: [Private, Public] } }

  # Create MSDTC and install Exchange on both nodes.
  - untilObjective: cluster
    patience: 30m
    do:
      type: createResource
      resource: MSDTC
      description: ""
      resourceType: Distributed Transaction Coordinator
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: [Cluster Name, "Disk Q:"]
      parameters: {}
  - { do: { type: onlineResource, resource: MSDTC } }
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

  # Create the EVS.
  - untilObjective: exchange
    do: { type: createGroup, group: EVS1, description: First Exchange virtual server, preferredOwners: [] }
  - do:
      type: createResource
      resource: EVS1 IP Address
      description: ""
      resourceType: IP Address
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.31, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: EVS1 Network Name
      description: ""
      resourceType: Network Name
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS1 IP Address]
      parameters: { networkName: EVS1, requireDns: true, requireKerberos: true }
  - { do: { type: changeResourceGroup, resource: "Disk S:", group: EVS1 } }
  - { do: { type: onlineGroup, group: EVS1 } }
  - patience: 1h
    do:
      type: createResource
      resource: EVS1 System Attendant
      description: ""
      resourceType: Microsoft Exchange System Attendant
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS1 Network Name, "Disk S:"]
      parameters:
        administrativeGroup: First Administrative Group
        routingGroup: First Routing Group
        dataDirectory: S:\Exchsrvr
  - { name: online, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  # After the failover, reconnect the failed node to both power feeds and turn it on.
  - { name: restore, untilObjective: survive, do: { type: connectCable, cableKind: power, from: "{hit}/psu1", to: PDU-A/out6 } }
  - { name: restore, wait: 20s, do: { type: connectCable, cableKind: power, from: "{hit}/psu2", to: UPS-A/out6 } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: "{hit}" } }
