title: Audit an inherited file server cluster
summary: >-
  You have inherited a Windows Server 2022 cluster that was never tested. Find and fix three weaknesses, and
  then test a failover. The weaknesses vary from run to run.
briefing:
  - >-
    Situation: It is Monday, and the FILECLUS cluster is now yours. Its role FS1 runs on NODE1 and serves
    files to 300 users. Your predecessor left no monitoring and never tested a failover.
  - >-
    Task: Find and fix three weaknesses: one in the rack, one in the quorum, and one that keeps NODE2 from
    taking over. Then move FS1 to NODE2 as a test.
  - >-
    Advice: In Failover Cluster Manager or PowerShell, review the nodes, their votes, the witness, and the
    possible owners of each resource. Validation does not interrupt users, but it cannot see power cords.
information:
  - label: Witness disk
    value: Cluster Disk 1, drive Q
objectives:
  quorum:
    title: Give both nodes and a witness a vote
    hints:
      - A two-node cluster needs three votes to survive the loss of either node. Count the votes that it has.
      - >-
        In Failover Cluster Manager, the cluster’s page shows the witness and its status, and the list of
        nodes shows their votes. In PowerShell, run `Get-ClusterQuorum`, `Get-ClusterResource` and
        `Get-ClusterNode | ft Name, State, NodeWeight`.
      - - "{fixes}"
  redundancy:
    title: Remove every single point of failure
    hints:
      - >-
        No monitoring points to the weaknesses. Ask what would happen if a power feed, a cable or NODE1
        failed.
      - >-
        In the rack, check for two power feeds, two networks and two storage paths. In Failover Cluster
        Manager, check the status of NODE2, and the possible owners in the properties of each resource of FS1.
        In PowerShell, run `Get-ClusterNode` and `Get-ClusterResource | Get-ClusterOwnerNode`.
      - - "{fixes}"
  test:
    title: Test a failover by moving FS1 to NODE2
    hints:
      - FS1 has never run on NODE2. A planned move interrupts users only briefly.
      - Move the role in Failover Cluster Manager or with `Move-ClusterGroup`, and wait until it is online.
      - Move FS1 to NODE2 in Failover Cluster Manager, or run `Move-ClusterGroup FS1 -Node NODE2`.
twists:
  same-feed: Both power cords of NODE2 were connected to PDU-A.
  one-path: NODE2 had only one storage path.
  private-cable: NODE2 was not connected to the Private network.
  no-witness: The cluster had no witness.
  witness-offline: The witness disk, Cluster Disk 1, was left offline.
  no-vote: The vote of NODE2 had been removed.
  paused: NODE2 was still paused after maintenance.
  disk-owners: NODE1 was the only possible owner of Cluster Disk 2.
  name-owners: NODE1 was the only possible owner of the network name FS1.
causes:
  same-feed:
    fix: [Move one power cord of NODE2 from PDU-A to a free outlet on UPS-A.]
    takeaway: A second power supply protects against a feed failure only if it uses a separate feed.
    question: Which devices would lose power if one of the two power feeds failed?
  one-path:
    fix: [Connect HBA2 on NODE2 to port B1 on ARRAY1.]
    takeaway: Multipathing hides the loss of one storage path from users, so check both paths regularly.
    question: How many working paths does each node have to the shared disks?
  private-cable:
    fix: [Connect NIC2 on NODE2 to LAN-SW2.]
    takeaway: With only one network for heartbeats, a single network fault removes a node from the cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  no-witness:
    fix:
      - >-
        Select Cluster Disk 1 as the disk witness in the quorum wizard, or run `Set-ClusterQuorum -DiskWitness
        "Cluster Disk 1"`.
    takeaway: Without a witness, one of the two nodes has the only vote, and its crash stops the cluster.
    question: How many votes would remain if either node crashed?
  witness-offline:
    fix:
      - >-
        Bring Cluster Disk 1 online in Failover Cluster Manager, or run `Start-ClusterResource "Cluster Disk
        1"`.
    takeaway: A witness that is configured but offline cannot make up for a lost node. Check its status too.
    question: How many votes would remain if either node crashed?
  no-vote:
    fix:
      - >-
        Give all nodes a vote in the advanced configuration of the quorum wizard, or run `(Get-ClusterNode
        NODE2).NodeWeight = 1`.
    takeaway: A node without a vote looks healthy, but cannot keep the cluster running on its own.
    question: How many votes would remain if either node crashed?
  paused:
    fix:
      - Resume NODE2 in Failover Cluster Manager, or run `Resume-ClusterNode NODE2`.
    takeaway: A node stays paused until you resume it, even after a restart. No role can move to it meanwhile.
    question: If NODE1 failed now, would NODE2 be allowed to take over FS1?
  disk-owners:
    fix:
      - >-
        Add NODE2 to the possible owners in the properties of Cluster Disk 2, or run `Set-ClusterOwnerNode
        -Resource "Cluster Disk 2" -Owners NODE1,NODE2`.
    takeaway: A node can host a role only if it is a possible owner of every resource in that role.
    question: If NODE1 failed now, would NODE2 be allowed to take over FS1?
  name-owners:
    fix:
      - >-
        Add NODE2 to the possible owners in the properties of the network name FS1, or run
        `Set-ClusterOwnerNode -Resource FS1 -Owners NODE1,NODE2`.
    takeaway: A node can host a role only if it is a possible owner of every resource in that role.
    question: If NODE1 failed now, would NODE2 be allowed to take over FS1?
tempting:
  skips-the-rack: >-
    The cluster’s tools show only some wiring mistakes. Trace the power, storage and network cables too.
  skips-the-quorum: A cluster runs normally without its third vote, until a node fails.
  skips-the-standby-node: >-
    A node that is running cannot always take over. It must be resumed, and a possible owner of every
    resource.
  tests-before-looking: >-
    Turning off the active node of a cluster that you have not inspected turns its weaknesses into an outage.
mistakes:
  skips-the-rack: A trainee checks the cluster’s settings, but not its cables.
  skips-the-quorum: A trainee does not check the witness and the votes.
  skips-the-standby-node: A trainee assumes that NODE2 can take over FS1.
  tests-before-looking: A trainee turns off NODE1 to see whether the cluster fails over.
lessons:
  - >-
    A role that is online proves nothing about the standby node. Inspect the cluster first, and then test it
    with a planned move.
