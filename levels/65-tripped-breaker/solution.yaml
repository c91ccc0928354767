# Remove the extra load before resetting the breaker (HW-36).
steps:
  - { for: second-cords, name: shed, wait: 2m, do: { type: disconnectCable, port: TEST1/psu2 } }
  - { for: second-cords, name: shed, do: { type: connectCable, cableKind: power, from: TEST1/psu2, to: PDU-C/out2 } }
  - { for: second-cords, name: shed, wait: 10s, do: { type: disconnectCable, port: TEST2/psu2 } }
  - { for: second-cords, name: shed, do: { type: connectCable, cableKind: power, from: TEST2/psu2, to: PDU-C/out4 } }
  - { for: second-cords, name: shed, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu2 } }
  - { for: second-cords, name: shed, do: { type: connectCable, cableKind: power, from: ARRAY2/psu2, to: PDU-C/out6 } }
  - { for: one-sided, name: shed, wait: 2m, do: { type: disconnectCable, port: TEST1/psu1 } }
  - { for: one-sided, name: shed, do: { type: connectCable, cableKind: power, from: TEST1/psu1, to: PDU-C/out1 } }
  - { for: one-sided, name: shed, wait: 10s, do: { type: disconnectCable, port: TEST1/psu2 } }
  - { for: one-sided, name: shed, do: { type: connectCable, cableKind: power, from: TEST1/psu2, to: PDU-C/out2 } }
  - { for: one-sided, name: shed, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu1 } }
  - { for: one-sided, name: shed, do: { type: connectCable, cableKind: power, from: ARRAY2/psu1, to: PDU-C/out5 } }
  - { for: one-sided, name: shed, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu2 } }
  - { for: one-sided, name: shed, do: { type: connectCable, cableKind: power, from: ARRAY2/psu2, to: PDU-C/out6 } }
  - { for: chained-pdu, name: shed, wait: 2m, do: { type: disconnectCable, port: PDU-C/psu1 } }
  - { for: chained-pdu, name: shed, do: { type: connectCable, cableKind: power, from: PDU-C/psu1, to: FEED-C/out1 } }
  - { for: new-array, name: shed, wait: 2m, do: { type: disconnectCable, port: ARRAY2/psu1 } }
  - { for: new-array, name: shed, do: { type: connectCable, cableKind: power, from: ARRAY2/psu1, to: PDU-C/out5 } }
  - { for: new-array, name: shed, wait: 10s, do: { type: disconnectCable, port: ARRAY2/psu2 } }
  - { for: new-array, name: shed, do: { type: connectCable, cableKind: power, from: ARRAY2/psu2, to: PDU-C/out6 } }

  - { for: second-cords, name: reset, wait: 10s, do: { type: resetBreaker, device: PDU-B } }
  - { for: one-sided, name: reset, wait: 10s, do: { type: resetBreaker, device: PDU-A } }
  - { for: chained-pdu, name: reset, wait: 10s, do: { type: resetBreaker, device: PDU-B } }
  - { for: new-array, name: reset, wait: 10s, do: { type: resetBreaker, device: PDU-A } }

  # The array and the switch restart automatically, but the nodes do not (HW-30).
  - { name: turn-on, wait: 30s, do: { type: pressPowerButton, device: NODE1 } }
  - { name: turn-on, wait: 10s, do: { type: pressPowerButton, device: NODE2 } }

  - { for: second-cords, name: technician, wait: 1m, untilObjective: mail, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-A } } }
  - { for: one-sided, name: technician, wait: 1m, untilObjective: mail, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-B } } }
  - { for: chained-pdu, name: technician, wait: 1m, untilObjective: mail, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-A } } }
  - { for: new-array, name: technician, wait: 1m, untilObjective: mail, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-B } } }

  - { for: battery, name: other-part, wait: 1m, untilObjective: mail, do: { type: removePart, part: ARRAY1/battery } }
  - { for: battery, name: other-part, wait: 20s, do: { type: installPart, part: ARRAY1/battery } }
  - { for: controller, name: other-part, wait: 1m, untilObjective: mail, do: { type: removePart, part: ARRAY1/controllerB } }
  - { for: controller, name: other-part, wait: 20s, do: { type: installPart, part: ARRAY1/controllerB } }
