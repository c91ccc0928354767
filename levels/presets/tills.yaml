# Creates another generic virtual server on NODE3 (G-23). Apply after plain-groups.
steps:
  - { do: { type: createGroup, group: TILLS, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: TILLS IP Address
      description: ""
      resourceType: IP Address
      group: TILLS
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.44, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: TILLS Network Name
      description: ""
      resourceType: Network Name
      group: TILLS
      separateMonitor: false
      possibleOwners: []
      dependsOn: [TILLS IP Address]
      parameters: { networkName: TILLS, requireDns: true, requireKerberos: true }
  - do:
      type: createResource
      resource: TILLS Service
      description: ""
      resourceType: Generic Service
      group: TILLS
      separateMonitor: false
      possibleOwners: []
      dependsOn: [TILLS Network Name]
      parameters: { serviceName: TILLS }
  - { do: { type: moveGroup, group: TILLS, to: NODE3 } }
  - { patience: 10m, do: { type: onlineGroup, group: TILLS } }
