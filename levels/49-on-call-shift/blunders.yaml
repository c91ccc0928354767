# Common mistakes and their expected results.
blunders:
  # Deletes a record that is already correct, so the name cannot be resolved until it registers again (I-21).
  - id: deletes-correct-record
    for: cached-address
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 4m, do: { type: deleteDnsRecord, node: NODE1, name: EVS1 } }
    expect: { outcome: won }

  - id: waits-for-caches
    for: wrong-record
    tempting: true
    leaveOut: [register]
    insert:
      - after: start
        steps:
          - { wait: 22m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - { wait: 1m, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # The update is still refused, so the name now fails (F2-38).
  - id: requires-dns
    for: foreign-record
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - { wait: 1m, patience: 5m, do: { type: setResourceProperties, resource: EVS1 Network Name, parameters: { requireDns: true } } }
          - { wait: 30s, do: { type: onlineGroup, group: EVS1 } }
      - after: register
        steps: [{ wait: 3m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }]
    expect: { outcome: won }

  # Restarts healthy nodes because of a false alarm (F2-64).
  - id: restarts-both-nodes
    for: alarm-and-old-server
    tempting: true
    insert:
      - after: register
        steps:
          - { untilFault: false-alarm, wait: 4m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 10s, do: { type: restartComputer, node: NODE1 } }
    expect: { outcome: won }

  # The old server also uses the name, so a different address does not help (F2-40).
  - id: changes-address
    for: alarm-and-old-server
    tempting: true
    leaveOut: [repair, online]
    insert:
      - after: register
        steps:
          - { untilFault: test, wait: 12m, do: { type: setResourceProperties, resource: EVS1 IP Address, parameters: { address: 10.1.0.42 } } }
          - { wait: 1m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: shutDownOldServer, node: NODE1, address: 10.1.0.41 } }
          - { wait: 1m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Takes the alert for a false alarm, so the MTA cannot start on NODE2 (F2-30).
  - id: dismisses-alert
    for: service-and-wins
    tempting: true
    leaveOut: [enable]
    insert:
      - after: online
        steps:
          - { wait: 8m, do: { type: setServiceStartType, node: NODE2, service: MSExchangeMTA, startType: manual } }
          - { wait: 1m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Looks for the conflict in DNS instead of WINS (F2-39).
  - id: deletes-dns-record
    for: service-and-wins
    tempting: true
    leaveOut: [repair, online]
    insert:
      - after: enable
        steps:
          - { untilFault: test, wait: 10m, do: { type: deleteDnsRecord, node: NODE1, name: EVS1 } }
          - { wait: 1m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: deleteWinsMapping, node: NODE1, name: EVS1 } }
          - { wait: 1m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Restarts the only node that is still in the cluster (F2-43).
  - id: restarts-active-node
    for: firewall-and-mask
    tempting: true
    insert:
      - after: register
        steps:
          - { untilFault: restart, wait: 10m, do: { type: restartComputer, node: NODE1 } }
    expect: { outcome: won }

  # Starts to rebuild the cluster, although only one field is wrong (F2-36).
  - id: evicts-node
    for: firewall-and-mask
    tempting: true
    leaveOut: [repair, online]
    insert:
      - after: open-ports
        steps:
          - { untilFault: mask, wait: 9m, do: { type: stopClusterService, node: NODE2 } }
          - { wait: 2m, patience: 5m, do: { type: evictNode, node: NODE2 } }
    expect: { outcome: lost, unmet: [shift] }

  # The driver is still loaded, so the next move halts the node that now hosts EVS1 (F2-25).
  - id: stops-scanner
    for: scanner-and-signature
    tempting: true
    insert:
      - after: evacuate
        steps:
          - { wait: 3m, do: { type: controlVirusScanner, node: NODE1, action: stop } }
          - { wait: 1m, do: { type: moveGroup, group: Cluster Group, to: NODE2 } }
          - { wait: 10m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won }

  # Formats a disk whose data is intact (F2-50).
  - id: formats-disk
    for: scanner-and-signature
    tempting: true
    insert:
      - after: uninstall
        steps:
          - { untilFault: test, wait: 8m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
    expect: { outcome: lost, unmet: [shift] }

  # Installs the same service pack on the healthy node, which spreads the problem (F2-26).
  - id: updates-other-node
    for: offloading-and-object
    tempting: true
    leaveOut: [disable]
    insert:
      - after: register
        steps:
          - { untilFault: offloading, wait: 8m, do: { type: installServicePack, node: NODE2, pack: 2 } }
          - { wait: 25m, patience: 15m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 6m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: lost }

  # Deleting the name also deletes the Exchange resources that depend on it (F2-15).
  - id: deletes-network-name
    for: offloading-and-object
    tempting: true
    leaveOut: [repair, online]
    insert:
      - after: disable
        steps:
          - { untilFault: test, wait: 12m, do: { type: deleteResource, resource: EVS1 Network Name } }
    expect: { outcome: lost, unmet: [shift] }

  # The memory is also fragmented on the passive node, so a storage group does not mount (F2-31).
  - id: moves-without-restart
    for: memory-and-dns
    tempting: true
    leaveOut: [restart]
    insert:
      - after: register
        steps:
          - { untilFault: memory, wait: 6m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 8m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 8m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 4m, do: { type: restartComputer, node: NODE2 } }
    expect: { outcome: won }

  # Every node needs DNS to find a domain controller (I-27).
  - id: restarts-node
    for: memory-and-dns
    tempting: true
    leaveOut: [repair]
    insert:
      - after: restart
        steps:
          - { untilFault: test, wait: 10m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 8m, do: { type: callTechnician, fault: dnsServer, target: { kind: cluster } } }
    expect: { outcome: won }

  # Both nodes use the same array (F2-52).
  - id: fails-over
    for: battery-and-drive
    tempting: true
    insert:
      - after: battery
        steps:
          - { wait: 1m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won }

  # The full disk moves with the group (D-70).
  - id: moves-full-disk
    for: battery-and-drive
    tempting: true
    insert:
      - after: battery
        steps:
          - { untilFault: drive-full, wait: 4m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 4m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won }
