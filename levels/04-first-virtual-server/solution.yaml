# Create the EVS resources (E-24 to E-31). After the failover, power-cycle the unresponsive node.
steps:
  - name: build
    do: { type: createGroup, group: EVS1, description: First Exchange virtual server, preferredOwners: [] }
  - name: build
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
  - name: build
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
  - { name: build, do: { type: changeResourceGroup, resource: "Disk S:", group: EVS1 } }
  - { name: build, do: { type: onlineGroup, group: EVS1 } }
  - name: build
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
  - { name: restart, untilObjective: survive, do: { type: holdPowerButton, device: "{hit}" } }
  - { name: restart, wait: 10s, do: { type: pressPowerButton, device: "{hit}" } }
