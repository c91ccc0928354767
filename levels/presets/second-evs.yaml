# Creates a second Exchange Virtual Server with disk T on NODE2 (E-24 to E-31, E-65).
steps:
  - { patience: 30m, do: { type: initialiseDisk, node: NODE1, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 3, fileSystem: NTFS, label: EVS2, letter: T } }
  - { do: { type: createGroup, group: EVS2, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: EVS2 IP Address
      description: ""
      resourceType: IP Address
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.32, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: EVS2 Network Name
      description: ""
      resourceType: Network Name
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS2 IP Address]
      parameters: { networkName: EVS2, requireDns: true, requireKerberos: true }
  - { patience: 20m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
  - patience: 1m
    do:
      type: createResource
      resource: "Disk T:"
      description: ""
      resourceType: Physical Disk
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: T }
  - { patience: 10m, do: { type: onlineGroup, group: EVS2 } }
  - patience: 1h
    do:
      type: createResource
      resource: EVS2 System Attendant
      description: ""
      resourceType: Microsoft Exchange System Attendant
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS2 Network Name, "Disk T:"]
      parameters:
        administrativeGroup: First Administrative Group
        routingGroup: First Routing Group
        dataDirectory: T:\Exchsrvr
  - { patience: 10m, do: { type: onlineGroup, group: EVS2 } }
