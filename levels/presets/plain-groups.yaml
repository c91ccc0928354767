# Creates three generic virtual servers on NODE2 to NODE4. Exchange limits do not apply to them (G-23).
steps:
  - { do: { type: createGroup, group: STOCK, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: STOCK IP Address
      description: ""
      resourceType: IP Address
      group: STOCK
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.41, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: STOCK Network Name
      description: ""
      resourceType: Network Name
      group: STOCK
      separateMonitor: false
      possibleOwners: []
      dependsOn: [STOCK IP Address]
      parameters: { networkName: STOCK, requireDns: true, requireKerberos: true }
  - do:
      type: createResource
      resource: STOCK Service
      description: ""
      resourceType: Generic Service
      group: STOCK
      separateMonitor: false
      possibleOwners: []
      dependsOn: [STOCK Network Name]
      parameters: { serviceName: STOCK }
  - { do: { type: moveGroup, group: STOCK, to: NODE2 } }
  - { patience: 10m, do: { type: onlineGroup, group: STOCK } }
  - { do: { type: createGroup, group: ORDERS, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: ORDERS IP Address
      description: ""
      resourceType: IP Address
      group: ORDERS
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.42, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: ORDERS Network Name
      description: ""
      resourceType: Network Name
      group: ORDERS
      separateMonitor: false
      possibleOwners: []
      dependsOn: [ORDERS IP Address]
      parameters: { networkName: ORDERS, requireDns: true, requireKerberos: true }
  - do:
      type: createResource
      resource: ORDERS Service
      description: ""
      resourceType: Generic Service
      group: ORDERS
      separateMonitor: false
      possibleOwners: []
      dependsOn: [ORDERS Network Name]
      parameters: { serviceName: ORDERS }
  - { do: { type: moveGroup, group: ORDERS, to: NODE3 } }
  - { patience: 10m, do: { type: onlineGroup, group: ORDERS } }
  - { do: { type: createGroup, group: PAYROLL, description: "", preferredOwners: [] } }
  - do:
      type: createResource
      resource: PAYROLL IP Address
      description: ""
      resourceType: IP Address
      group: PAYROLL
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { address: 10.1.0.43, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - do:
      type: createResource
      resource: PAYROLL Network Name
      description: ""
      resourceType: Network Name
      group: PAYROLL
      separateMonitor: false
      possibleOwners: []
      dependsOn: [PAYROLL IP Address]
      parameters: { networkName: PAYROLL, requireDns: true, requireKerberos: true }
  - do:
      type: createResource
      resource: PAYROLL Service
      description: ""
      resourceType: Generic Service
      group: PAYROLL
      separateMonitor: false
      possibleOwners: []
      dependsOn: [PAYROLL Network Name]
      parameters: { serviceName: PAYROLL }
  - { do: { type: moveGroup, group: PAYROLL, to: NODE4 } }
  - { patience: 10m, do: { type: onlineGroup, group: PAYROLL } }
