# Observe three occurrences of the fault, and then call a technician for the affected component. Do not move
# EVS1.
steps:
  - { for: active-adapter, name: call, untilFault: cause, wait: 9m, do: { type: callTechnician, fault: nic, target: { kind: port, port: NODE1/nic1 } } }
  - { for: passive-adapter, name: call, untilFault: cause, wait: 9m, do: { type: callTechnician, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
  - { for: private-frames, name: call, untilFault: cause, wait: 9m, do: { type: callTechnician, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
  - { for: public-frames, name: call, untilFault: cause, wait: 9m, do: { type: callTechnician, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
