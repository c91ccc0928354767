# 47-failover-test, seed 101: Every fix of every variant, blind, with no diagnosis.
steps:
  - { do: { type: changeComputerObject, name: EVS1, action: restore } }
  - { do: { type: onlineGroup, group: EVS1 } }
  - { do: { type: changeComputerObject, name: EVS1, action: enable } }
  - {
      do:
        {
          type: setPolicyUserRight,
          policy: domainControllers,
          right: manageAuditing,
          account: Exchange Enterprise Servers,
          granted: true,
        },
    }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { wait: 30s, patience: 2m, do: { type: onlineGroup, group: EVS1 } }
