# Creates another generic virtual server on NODE1 (G-23). Apply after plain-groups.
steps:
  - { do: { type: createGroup, group: ROTA, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: ROTA IP Address
      description: ""
      resourceType: IP Address
      group: ROTA
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.45, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: ROTA Network Name
      description: ""
      resourceType: Network Name
      group: ROTA
      separateMonitor: false
      possibleOwners: []
      dependsOn: [ROTA IP Address]
      parameters: { networkName: ROTA, requireDns: true, requireKerberos: true }
  - do:
      type: createResource
      resource: ROTA Service
      description: ""
      resourceType: Generic Service
      group: ROTA
      separateMonitor: false
      possibleOwners: []
      dependsOn: [ROTA Network Name]
      parameters: { serviceName: ROTA }
  - { patience: 10m, do: { type: onlineGroup, group: ROTA } }
