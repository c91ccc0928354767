# Creates three virtual servers on NODE1 to NODE3 and leaves NODE4 passive (E-24 to E-31, E-61).
steps:
  - { do: { type: createGroup, group: EVS1, description: "", preferredOwners: [] } }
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
  - { patience: 10m, do: { type: onlineGroup, group: EVS1 } }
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
  - { patience: 10m, do: { type: onlineGroup, group: EVS1 } }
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
  - { do: { type: changeResourceGroup, resource: "Disk T:", group: EVS2 } }
  - { do: { type: moveGroup, group: EVS2, to: NODE2 } }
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
  - { do: { type: createGroup, group: EVS3, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: EVS3 IP Address
      description: ""
      resourceType: IP Address
      group: EVS3
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.33, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: EVS3 Network Name
      description: ""
      resourceType: Network Name
      group: EVS3
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS3 IP Address]
      parameters: { networkName: EVS3, requireDns: true, requireKerberos: true }
  - { do: { type: changeResourceGroup, resource: "Disk U:", group: EVS3 } }
  - { do: { type: moveGroup, group: EVS3, to: NODE3 } }
  - { patience: 10m, do: { type: onlineGroup, group: EVS3 } }
  - patience: 1h
    do:
      type: createResource
      resource: EVS3 System Attendant
      description: ""
      resourceType: Microsoft Exchange System Attendant
      group: EVS3
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS3 Network Name, "Disk U:"]
      parameters:
        administrativeGroup: First Administrative Group
        routingGroup: First Routing Group
        dataDirectory: U:\Exchsrvr
  - { patience: 10m, do: { type: onlineGroup, group: EVS3 } }
