# Follow the order in L-56. Set up Windows, networks, and domain membership with the array off. Then prepare
# the disks from NODE1, create the cluster, and add NODE2.
steps:
  - { name: power, do: { type: pressPowerButton, device: NODE1 } }
  - { name: power, do: { type: pressPowerButton, device: NODE2 } }
  - name: edition-1
    patience: 1m
    do:
      type: installWindows
      node: NODE1
      edition: enterprise
      name: NODE1
      workgroup: WORKGROUP
      password: Adm1n-room
  - name: edition-2
    patience: 1m
    do:
      type: installWindows
      node: NODE2
      edition: enterprise
      name: NODE2
      workgroup: WORKGROUP
      password: Adm1n-room
  - patience: 1h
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
  - do:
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
  - patience: 10m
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
  - do:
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
  - { name: clock, do: { type: synchronizeClock, node: NODE2, source: controller } }
  - { name: join, do: { type: joinDomain, node: NODE1, domain: corp.example } }
  - { name: join, do: { type: joinDomain, node: NODE2, domain: corp.example } }
  - { name: join, do: { type: restartComputer, node: NODE1 } }
  - { name: alone, do: { type: shutDownComputer, node: NODE2 } }

  # Turn on the array and prepare the disks from NODE1 only.
  - { name: storage, wait: 2m, do: { type: pressPowerButton, device: ARRAY1 } }
  - { patience: 10m, do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - { name: disks, patience: 20m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
  - do:
      type: createUser
      name: svc-cluster
      displayName: Cluster Service
      password: Heart-8eat
      passwordNeverExpires: true
      mustChangePassword: false
  - name: cluster
    patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Q

  - { name: second, patience: 30m, do: { type: pressPowerButton, device: NODE2 } }
  - { name: add, wait: 2m, patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }

  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { do: { type: setNetworkPriority, networks: [Private, Public] } }

  # Install the Exchange prerequisites (E-33, E-34), and then install Exchange on both nodes.
  - patience: 30m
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
  - { patience: 30m, do: { type: installWindowsComponents, node: NODE1, components: [dotNet, aspNet, www, smtp, nntp] } }
  - { patience: 30m, do: { type: installWindowsComponents, node: NODE2, components: [dotNet, aspNet, www, smtp, nntp] } }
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

  # After the failover, power-cycle the unresponsive node.
  - { name: restore, untilObjective: survive, do: { type: holdPowerButton, device: "{hit}" } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: "{hit}" } }
