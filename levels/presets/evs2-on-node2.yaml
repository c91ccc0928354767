# Creates EVS2 with disk T on NODE2 of a four-node cluster (E-24 to E-31). Apply after first-evs.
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
