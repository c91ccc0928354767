# The waits allow time to read the event logs and to work in the consoles.
steps:
  # A network name registers its address when it comes online (I-21, I-24). If DNS is already correct, the
  # correct response is to wait until the clients' caches expire (I-15).
  - { for: wrong-record, name: register, wait: 2m, do: { type: offlineResource, resource: EVS1 Network Name } }
  - { for: wrong-record, name: register, wait: 30s, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - { for: foreign-record, name: register, wait: 2m, do: { type: deleteDnsRecord, node: NODE1, name: EVS1 } }
  - { for: foreign-record, name: register, wait: 30s, do: { type: offlineResource, resource: EVS1 Network Name } }
  - { for: foreign-record, name: register, wait: 30s, patience: 5m, do: { type: onlineGroup, group: EVS1 } }

  # The MTA is stopped on the passive node by design, so that alert needs no action (F2-64).
  - { for: alarm-and-old-server, name: repair, untilFault: test, wait: 5m, do: { type: shutDownOldServer, node: NODE1, address: 10.1.0.41 } }
  - { for: alarm-and-old-server, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  - { for: service-and-wins, name: enable, untilFault: service-alarm, wait: 5m, do: { type: setServiceStartType, node: NODE2, service: MSExchangeMTA, startType: manual } }
  - { for: service-and-wins, name: repair, untilFault: test, wait: 5m, do: { type: deleteWinsMapping, node: NODE1, name: EVS1 } }
  - { for: service-and-wins, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  # The Cluster service keeps trying to start, and joins once the ports are open (K-18).
  - { for: firewall-and-mask, name: open-ports, untilFault: restart, wait: 12m, do: { type: callTechnician, fault: firewall, target: { kind: cluster } } }
  - { for: firewall-and-mask, name: repair, untilFault: mask, wait: 4m, do: { type: setResourceProperties, resource: EVS1 IP Address, parameters: { mask: 255.254.0.0 } } }
  - { for: firewall-and-mask, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
  - { for: firewall-and-mask, name: online, wait: 1m, do: { type: setResourceProperties, resource: Cluster IP Address, parameters: { mask: 255.254.0.0 } } }
  - { for: firewall-and-mask, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: Cluster Group } }

  # The driver stays loaded until the node restarts (K-2).
  - { for: scanner-and-signature, name: evacuate, untilFault: quorum-move, wait: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: scanner-and-signature, name: uninstall, wait: 3m, do: { type: controlVirusScanner, node: NODE1, action: uninstall } }
  - { for: scanner-and-signature, name: uninstall, wait: 1m, do: { type: restartComputer, node: NODE1 } }
  - { for: scanner-and-signature, name: repair, untilFault: test, wait: 5m, do: { type: writeDiskSignature, node: NODE1, disk: 2, signature: 434B9D3F } }
  - { for: scanner-and-signature, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  - { for: offloading-and-object, name: disable, untilFault: offloading, wait: 6m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: offloading-and-object, name: disable, wait: 3m, do: { type: disableOffloading, node: NODE1 } }
  - { for: offloading-and-object, name: disable, wait: 1m, do: { type: restartComputer, node: NODE1 } }
  - { for: offloading-and-object, name: repair, untilFault: test, wait: 5m, do: { type: changeComputerObject, name: EVS1, action: restore } }
  - { for: offloading-and-object, name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  # Restart the passive node first, so that the store starts there with unfragmented memory (F2-31).
  - { for: memory-and-dns, name: restart, untilFault: memory, wait: 6m, do: { type: restartComputer, node: NODE2 } }
  - { for: memory-and-dns, name: restart, wait: 8m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: memory-and-dns, name: restart, wait: 4m, do: { type: restartComputer, node: NODE1 } }
  - { for: memory-and-dns, name: repair, untilFault: test, wait: 5m, do: { type: callTechnician, fault: dnsServer, target: { kind: cluster } } }
  - { for: memory-and-dns, name: online, wait: 11m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  - { for: battery-and-drive, name: battery, untilFault: battery, wait: 6m, do: { type: callTechnician, fault: cacheBattery, target: { kind: device, device: ARRAY1 } } }
  - for: battery-and-drive
    name: repair
    untilFault: drive-full
    wait: 4m
    do: { type: moveDataFile, node: NODE2, server: EVS1, path: S:\Exchsrvr\MDBDATA\Backup.bkf, destination: \\DC1\Archive\Backup.bkf }
  - { for: battery-and-drive, name: online, wait: 1m, do: { type: mountStore, node: NODE2, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }

  # The drive affects no one, so it can wait until the urgent work is done.
  - { for: worn-data-drive, untilObjective: shift, do: { type: removePart, part: ARRAY1/bay4 } }
  - { for: worn-data-drive, do: { type: installPart, part: ARRAY1/bay4 } }
  - { for: worn-quorum-drive, untilObjective: shift, do: { type: removePart, part: ARRAY1/bay2 } }
  - { for: worn-quorum-drive, do: { type: installPart, part: ARRAY1/bay2 } }
  - { for: failed-hot-spare, untilObjective: shift, do: { type: removePart, part: ARRAY1/bay7 } }
  - { for: failed-hot-spare, do: { type: installPart, part: ARRAY1/bay7 } }
  - { wait: 1m, do: { type: postStatusUpdate, to: drive, status: resolved } }
