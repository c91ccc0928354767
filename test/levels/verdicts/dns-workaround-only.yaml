# 27-not-arrived, seed 104: DNS registration is no longer required, but the DNS server is never repaired.
steps:
  - { wait: 4m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
  - do:
      type: setResourceProperties
      resource: EVS1 Network Name
      parameters: { networkName: EVS1, requireDns: false, requireKerberos: true }
  - { patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - { do: { type: holdPowerButton, device: NODE1 } }
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
