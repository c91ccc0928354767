title: Configure failover pairs
summary: >-
  A four-node cluster is divided into two pairs, each with its own storage array. Restrict each virtual server
  to the nodes that can access its disks.
briefing:
  - >-
    Situation: It is 9:00 AM on Thursday. Two clusters were merged into one four-node cluster. The new cluster
    uses a majority node set instead of a shared quorum disk. NODE1 and NODE2 can access only ARRAY1, and
    NODE3 and NODE4 can access only ARRAY2. However, every node is a possible owner of every disk. As a
    result, a group can fail over to a node that cannot access the group's data. The top bar reports this risk
    as a missing storage path.
  - >-
    Task: By 10:00 AM, restrict each group to the pair of nodes that can access its disks. After that, three
    nodes will fail, about two hours apart. Each failover must be automatic, and you must restore redundancy
    before the next failure.
  - >-
    Advice: One node in the first pair will fail, followed by one in the second pair. Finally, the other node
    in the first pair will fail.
  - >-
    Tools: You need Cluster Administrator.
information:
  - label: First pair
    value: 'NODE1 and NODE2: EVS1 (300 users, Disk S), MSDTC (Disk T)'
  - label: Second pair
    value: 'NODE3 and NODE4: EVS2 (250 users, Disk U)'
objectives:
  pairs:
    title: Restrict each group to its failover pair
    hints:
      - >-
        The cabling is correct, but the top bar reports a missing storage path. Which nodes are possible
        owners of a disk that they cannot access?
      - >-
        The “Preferred owners” list sets only the failover order. Which list prevents a group from running on
        a node?
      - - >-
          In Cluster Administrator, open the Disk S properties. On the “General” tab, select “Modify” and
          limit “Possible owners” to NODE1 and NODE2.
        - Repeat the previous step for Disk T.
        - >-
          Limit the possible owners of Disk U to NODE3 and NODE4. You need to change only one resource in each
          group.
  first:
    title: Survive the failure of NODE1
    hints:
      - When NODE1 fails, NODE2 is the only node that can take over EVS1.
      - >-
        Watch EVS1 in Cluster Administrator. Verify that the cluster does not try to start the group on NODE3
        or NODE4.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          If EVS1 has failed on a node that cannot access Disk S, move the group to NODE2 and bring it online.
          Then correct the possible owners.
  pair-again:
    title: Restore redundancy in the first pair
    hints:
      - What would happen to EVS1 if NODE2 failed now?
      - Both power cables on NODE1 are unplugged. The correct outlets are listed under “Names and addresses”.
      - - On NODE1, connect PSU1 to PDU-A (OUT1) and PSU2 to UPS-A (OUT3). Then press the power button.
        - Leave EVS1 on NODE2.
  other:
    title: Survive a node failure in the second pair
    hints:
      - Failover within a pair works the same way as in a two-node cluster.
      - Check which node takes over EVS2, and verify that EVS1 is unaffected.
      - - Select “Skip to the next alert” in the top bar.
        - If NODE3 and NODE4 are the only possible owners of Disk U, no action is required.
  both-again:
    title: Restore redundancy in the second pair
    hints:
      - One server still has power but has stopped responding to the other nodes.
      - When Windows stops responding, you cannot shut it down normally.
      - - >-
          On the unresponsive node, press and hold the power button until the server turns off. Wait a few
          seconds, and then press the button again.
        - Wait for Windows to start. The node rejoins the cluster automatically.
  partner:
    title: Survive another failure in the first pair
    hints:
      - After this failure, only one of the three remaining nodes can host EVS1.
      - EVS1 fails over to the node that you repaired first.
      - >-
        If both nodes in the first pair are down, EVS1 cannot run. Restore power to either node and turn it
        on.
lessons:
  - >-
    The possible owners list restricts where a group can run, whereas the preferred owners list sets only the
    failover order. Use possible owners to define failover pairs.
  - >-
    A group can run only on nodes that are possible owners of all its resources. Restricting the possible
    owners of one disk therefore affects the entire group.
  - >-
    With failover pairs, you can predict where each group will run and how much capacity each node needs.
    However, if both nodes in a pair fail, the other nodes cannot take over, even if they are idle. In this
    cluster, they would also stop, because a four-node majority node set needs three nodes for quorum.
