# Give each group its own preferred owners list (T-8): its current node, a unique first failover target, and a
# second target with spare capacity (P-13, P-14).
steps:
  - { name: of-node1, do: { type: setGroupProperties, group: EVS1, preferredOwners: [NODE1, NODE3, NODE4, NODE2] } }
  - { name: of-node1, do: { type: setGroupProperties, group: STOCK, preferredOwners: [NODE1, NODE4, NODE2, NODE3] } }
  - { name: of-node1, do: { type: setGroupProperties, group: ORDERS, preferredOwners: [NODE1, NODE2, NODE4, NODE3] } }
  - { name: of-others, do: { type: setGroupProperties, group: TILLS, preferredOwners: [NODE3, NODE2, NODE4, NODE1] } }
