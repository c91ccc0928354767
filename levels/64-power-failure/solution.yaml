# Restore service, shed load, and correct the cabling while the lab is off.
steps:
  - { for: switch, name: protect, untilFault: blackout, wait: 20s, do: { type: disconnectCable, port: LAN-SW1/psu1 } }
  - { for: switch, name: protect, do: { type: connectCable, cableKind: power, from: LAN-SW1/psu1, to: UPS-A/out1 } }

  - { for: test-servers, name: shed, untilFault: blackout, wait: 30s, do: { type: pressPowerButton, device: TEST1 } }
  - { for: test-servers, name: shed, wait: 5s, do: { type: pressPowerButton, device: TEST2 } }
  - { for: test-servers, name: shed, wait: 5s, do: { type: pressPowerButton, device: TEST3 } }
  - { for: test-array, name: shed, untilFault: blackout, wait: 30s, do: { type: pressPowerButton, device: TEST1 } }
  - { for: test-array, name: shed, wait: 5s, do: { type: pressPowerButton, device: TEST3 } }
  - { for: test-array, name: shed, wait: 5s, do: { type: pressPowerButton, device: ARRAY2 } }
  - { for: whole-rack, name: shed, untilFault: blackout, wait: 30s, do: { type: pressPowerButton, device: TEST1 } }
  - { for: whole-rack, name: shed, wait: 5s, do: { type: pressPowerButton, device: TEST2 } }
  - { for: whole-rack, name: shed, wait: 5s, do: { type: pressPowerButton, device: TEST3 } }
  - { for: whole-rack, name: shed, wait: 5s, do: { type: pressPowerButton, device: ARRAY2 } }

  # The passive node is not needed to deliver mail.
  - { for: switch, name: passive, wait: 10s, do: { type: pressPowerButton, device: NODE2 } }
  - { for: domain-controller, name: passive, wait: 10s, do: { type: pressPowerButton, device: NODE1 } }

  # Users lose access only gradually without a domain controller. The wait allows time to notice that (O-33).
  - { for: domain-controller, name: protect, untilFault: blackout, wait: 13m, do: { type: disconnectCable, port: DC1/psu1 } }
  - { for: domain-controller, name: protect, do: { type: connectCable, cableKind: power, from: DC1/psu1, to: UPS-A/out4 } }

  - { for: test-servers, name: recable, wait: 2m, do: { type: disconnectCable, port: TEST1/psu2 } }
  - { for: test-servers, name: recable, do: { type: connectCable, cableKind: power, from: TEST1/psu2, to: PDU-C/out2 } }
  - { for: test-servers, name: recable, wait: 10s, do: { type: disconnectCable, port: TEST2/psu2 } }
  - { for: test-servers, name: recable, do: { type: connectCable, cableKind: power, from: TEST2/psu2, to: PDU-C/out4 } }
  - { for: test-servers, name: recable, wait: 10s, do: { type: disconnectCable, port: TEST3/psu2 } }
  - { for: test-servers, name: recable, do: { type: connectCable, cableKind: power, from: TEST3/psu2, to: PDU-C/out6 } }
  - { for: test-array, name: recable, wait: 2m, do: { type: disconnectCable, port: TEST1/psu2 } }
  - { for: test-array, name: recable, do: { type: connectCable, cableKind: power, from: TEST1/psu2, to: PDU-C/out2 } }
  - { for: test-array, name: recable, wait: 10s, do: { type: disconnectCable, port: TEST3/psu2 } }
  - { for: test-array, name: recable, do: { type: connectCable, cableKind: power, from: TEST3/psu2, to: PDU-C/out6 } }
  - { for: test-array, name: recable, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu2 } }
  - { for: test-array, name: recable, do: { type: connectCable, cableKind: power, from: ARRAY2/psu2, to: PDU-C/out8 } }
  - { for: test-array, name: recable, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu1 } }
  - { for: test-array, name: recable, do: { type: connectCable, cableKind: power, from: ARRAY2/psu1, to: PDU-C/out7 } }
  - { for: whole-rack, name: recable, wait: 2m, do: { type: disconnectCable, port: PDU-C/psu1 } }
  - { for: whole-rack, name: recable, do: { type: connectCable, cableKind: power, from: PDU-C/psu1, to: FEED-B/out2 } }
  - { for: passive-node, name: protect, wait: 1m, do: { type: disconnectCable, port: NODE2/psu1 } }
  - { for: passive-node, name: protect, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: UPS-A/out3 } }

  - { for: node1-supply, name: other-part, wait: 1m, do: { type: removePart, part: NODE1/psu2 } }
  - { for: node1-supply, name: other-part, wait: 20s, do: { type: installPart, part: NODE1/psu2 } }
  - { for: node2-supply, name: other-part, wait: 1m, do: { type: removePart, part: NODE2/psu2 } }
  - { for: node2-supply, name: other-part, wait: 20s, do: { type: installPart, part: NODE2/psu2 } }
  - { for: array-supply, name: other-part, wait: 1m, do: { type: removePart, part: ARRAY1/psu2 } }
  - { for: array-supply, name: other-part, wait: 20s, do: { type: installPart, part: ARRAY1/psu2 } }

  - { for: switch, name: restart, untilFault: blackout, wait: 41m, do: { type: pressPowerButton, device: NODE2 } }
  - { for: domain-controller, name: restart, untilFault: blackout, wait: 41m, do: { type: pressPowerButton, device: NODE1 } }
  - { for: passive-node, name: restart, untilFault: blackout, wait: 41m, do: { type: pressPowerButton, device: NODE2 } }
