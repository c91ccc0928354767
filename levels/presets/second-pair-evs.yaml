# Creates the second pair's virtual server on NODE3, using a disk that only this pair can access.
steps:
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
  - { do: { type: moveGroup, group: EVS2, to: NODE3 } }
  - patience: 1m
    do:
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
      dependsOn: [EVS2 Network Name, "Disk U:"]
      parameters:
        administrativeGroup: First Administrative Group
        routingGroup: First Routing Group
        dataDirectory: U:\Exchsrvr
  - { patience: 10m, do: { type: onlineGroup, group: EVS2 } }
