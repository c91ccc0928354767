# Creates a second Exchange Virtual Server with two dedicated disks on NODE2 (E-24 to E-31, E-65).
steps:
  - { do: { type: initialiseDisk, node: NODE2, disk: 3 } }
  - { do: { type: initialiseDisk, node: NODE2, disk: 4 } }
  - { do: { type: formatVolume, node: NODE2, disk: 3, fileSystem: NTFS, label: Exchange, letter: T } }
  - { patience: 20m, do: { type: formatVolume, node: NODE2, disk: 4, fileSystem: NTFS, label: Logs, letter: U } }
  - { do: { type: createGroup, group: EVS2, description: Second Exchange virtual server, preferredOwners: [] } }
  - { patience: 5m, wait: 1m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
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
  - do:
      type: createResource
      resource: "Disk T:"
      description: ""
      resourceType: Physical Disk
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: T }
  - do:
      type: createResource
      resource: "Disk U:"
      description: ""
      resourceType: Physical Disk
      group: EVS2
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: U }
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
      dependsOn: [EVS2 Network Name, "Disk T:", "Disk U:"]
      parameters:
        administrativeGroup: First Administrative Group
        routingGroup: First Routing Group
        dataDirectory: T:\Exchsrvr
  - { patience: 10m, do: { type: onlineGroup, group: EVS2 } }
