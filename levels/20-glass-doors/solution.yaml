# Assign a static IP address to WEB2, and then create an NLB cluster with both hosts (L-58, B-15, B-20).
steps:
  - name: second
    do:
      type: configureConnection
      node: WEB2
      adapter: nic1
      name: Public
      address: 10.1.0.52
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - name: cluster
    do:
      type: createNlbCluster
      name: mail.corp.example
      address: 10.1.0.50
      mask: 255.255.0.0
      mode: unicast
      rules:
        - { from: 80, to: 80, protocol: tcp, filtering: multiple, affinity: single }
        - { from: 443, to: 443, protocol: tcp, filtering: multiple, affinity: single }
      node: WEB1
      adapter: nic1
      priority: 1
      initialState: started
  - { name: second, do: { type: addNlbHost, node: WEB2, adapter: nic1, priority: 2, initialState: started } }
