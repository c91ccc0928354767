# 33-all-lamps-green, seed 2024: The private network is never repaired.
steps:
  - do: { type: callTechnician, fault: cut, target: { kind: network, network: Public } }
