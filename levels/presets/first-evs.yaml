# Creates the first Exchange Virtual Server and brings it online (E-24 to E-31).
steps:
  - do: { type: createGroup, group: EVS1, description: First Exchange virtual server, preferredOwners: [] }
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
  - { patience: 10m, do: { type: onlineGroup, group: EVS1 } }
