# `{hit}` is the target of the most recent fault, and `{survivor}` is the other node.
steps:
  # Connect each node to both power feeds, both networks, and both array controllers.
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out2 } }
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out2 } }
  - { do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out3 } }
  - { do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out3 } }
  - { do: { type: connectCable, cableKind: power, from: ARRAY1/psu1, to: PDU-A/out4 } }
  - { do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out4 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
  - { name: heartbeat, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: ARRAY1/a0 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
  - { do: { type: pressPowerButton, device: NODE1 } }

  # Configure the IP addresses (W-28 to W-39), shared disks, and service account.
  - name: addresses
    patience: 20m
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

  # Create the cluster.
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
  # Starting NODE2 before the cluster exists could corrupt the shared disks.
  - { patience: 30m, do: { type: pressPowerButton, device: NODE2 } }
  - name: addresses
    patience: 20m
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
  - name: addresses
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
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }

  # Create MSDTC in the Cluster Group, on the quorum disk (E-34).
  - name: msdtc
    untilObjective: cluster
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
  - { name: msdtc, do: { type: onlineResource, resource: MSDTC } }

  # Install Exchange on one node at a time (E-39a).
  - name: exchange
    untilObjective: msdtc
    patience: 30m
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - { name: components, patience: 30m, do: { type: installWindowsComponents, node: NODE2, components: [smtp, nntp] } }
  - name: exchange
    patience: 1h
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr

  # Build the EVS. Creating the System Attendant adds the other Exchange resources (E-24 to E-31).
  - name: evs
    untilObjective: exchange
    patience: 1h
    do: { type: createGroup, group: EVS1, description: First Exchange virtual server, preferredOwners: [] }
  - name: evs
    do:
      type: createResource
      resource: EVS1 IP Address
      description: ""
      resourceType: IP Address
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.31, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - name: evs
    do:
      type: createResource
      resource: EVS1 Network Name
      description: ""
      resourceType: Network Name
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS1 IP Address]
      parameters: { networkName: EVS1, requireDns: true, requireKerberos: true }
  - { name: evs, do: { type: changeResourceGroup, resource: "Disk S:", group: EVS1 } }
  - { name: evs, do: { type: onlineGroup, group: EVS1 } }
  - name: evs
    patience: 10m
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
  - name: restore
    untilObjective: survive
    do: { type: connectCable, cableKind: power, from: "{hit}/psu1", to: PDU-A/out5 }
  - { name: second-feed, wait: 20s, do: { type: connectCable, cableKind: power, from: "{hit}/psu2", to: UPS-A/out5 } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: "{hit}" } }
