# Use the wizard to turn the disk group into a virtual server (E-28, U-25). Create the System Attendant when
# the network name is online (E-29). Then move the quorum and add NODE2 (T-1, Q-5).
steps:
  - name: wizard
    do:
      type: configureApplication
      group: EVS1
      virtualServer:
        existingGroup: Disk Group 2
        description: First Exchange virtual server
        policy: {}
        ipAddress:
          resource: EVS1 IP Address
          description: ""
          possibleOwners: []
          parameters: { address: 10.1.0.31, mask: 255.255.0.0, network: Public, enableNetbios: true }
        networkName:
          resource: EVS1 Network Name
          description: ""
          possibleOwners: []
          parameters: { networkName: EVS1, requireDns: true, requireKerberos: true }
      application: null
  - { name: online, do: { type: onlineGroup, group: EVS1 } }
  - name: attendant
    patience: 10m
    do:
      type: configureApplication
      group: EVS1
      virtualServer: null
      application:
        resource: EVS1 System Attendant
        description: ""
        resourceType: Microsoft Exchange System Attendant
        separateMonitor: false
        possibleOwners: []
        dependsOn: [EVS1 Network Name, "Disk S:"]
        parameters:
          administrativeGroup: First Administrative Group
          routingGroup: First Routing Group
          dataDirectory: S:\Exchsrvr
  - { name: attendant, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
  - { name: quorum, untilObjective: mail, do: { type: setQuorum, resource: "Disk Q:" } }
  - { name: join, do: { type: addNode, node: NODE2, password: Heart-8eat } }
  - name: setup
    patience: 30m
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
