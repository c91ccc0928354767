title: Heartbeats fail after two changes
summary: >-
  Two change tickets are closed, but the private network is down. Combine the evidence, alone or as a team.
  The causes vary from run to run.
briefing:
  - >-
    Situation: It is 8:00 AM on Thursday. Email works for all 400 users, but the private network has carried
    no heartbeats since two teams changed it last night. Both say: “Our part is fine. Have you tried a
    restart?” At 8:45 AM, maintenance will interrupt heartbeats on the public network.
  - >-
    Task: Before the maintenance, restore the private network so that both nodes match the change tickets and
    “Names and addresses”. Both tickets reach the pager within seconds after you start the clock. In your
    report, name a node that did not match its ticket.
  - >-
    Advice: Either change may have been rolled back. In a team, agree on the target configuration before
    anyone changes anything.
information:
  - label: Heartbeat switch
    value: See ticket CHG-41
  - label: Private subnet
    value: See ticket CHG-42
  - label: Private addresses
    value: NODE1 ends in .1, NODE2 in .2, mask 255.255.255.0
objectives:
  heartbeats:
    title: Restore the private network
    hints:
      - Compare the two nodes, both in the rack and in Windows. There can be more than one difference.
      - >-
        On each node, follow the cable from NIC2 and run `ipconfig`. The tickets on the pager state which
        switch and which subnet are correct.
      - - "{fixes}"
  survive:
    title: Keep email running during the network maintenance
    hints:
      - If both nodes match the tickets and the plan, no further action is required.
      - During the maintenance, only the private network carries heartbeats.
      - Skip ahead until the maintenance is over.
  verify:
    title: Finish with both networks working
    hints:
      - After the maintenance, the nodes must reach each other over both networks.
      - On NODE1, use `ping` to test both addresses of NODE2.
      - - "{fixes}"
twists:
  node1-old-switch: CHG-41 was recorded as completed, but NODE1 was still connected to HB-SW1.
  node1-new-switch: CHG-41 was recorded as rolled back, but NODE1 was still connected to HB-SW2.
  node2-old-switch: CHG-41 was recorded as completed, but NODE2 was still connected to HB-SW1.
  node2-new-switch: CHG-41 was recorded as rolled back, but NODE2 was still connected to HB-SW2.
  node1-old-subnet: CHG-42 was recorded as completed, but NODE1 still had the address 192.168.10.1.
  node1-new-subnet: CHG-42 was recorded as rolled back, but NODE1 still had the address 192.168.20.1.
  node2-old-subnet: CHG-42 was recorded as completed, but NODE2 still had the address 192.168.10.2.
  node2-new-subnet: CHG-42 was recorded as rolled back, but NODE2 still had the address 192.168.20.2.
  filter: The maintenance blocked heartbeats on the public network for two minutes.
  repeated-filter: The maintenance blocked heartbeats on the public network three times.
causes:
  node1-old-switch:
    fix:
      - Move the NODE1 heartbeat cable from HB-SW1 to port 1 of HB-SW2. NODE2 belongs on port 2.
    takeaway: A link light confirms only the connection to the switch, and not the path to the other node.
    question: How do the nodes differ, and which one matches the change ticket?
  node1-new-switch:
    fix:
      - Move the NODE1 heartbeat cable from HB-SW2 to port 1 of HB-SW1. NODE2 belongs on port 2.
    takeaway: A link light confirms only the connection to the switch, and not the path to the other node.
    question: How do the nodes differ, and which one matches the change ticket?
  node2-old-switch:
    fix:
      - Move the NODE2 heartbeat cable from HB-SW1 to port 2 of HB-SW2. NODE1 belongs on port 1.
    takeaway: A link light confirms only the connection to the switch, and not the path to the other node.
    question: How do the nodes differ, and which one matches the change ticket?
  node2-new-switch:
    fix:
      - Move the NODE2 heartbeat cable from HB-SW2 to port 2 of HB-SW1. NODE1 belongs on port 1.
    takeaway: A link light confirms only the connection to the switch, and not the path to the other node.
    question: How do the nodes differ, and which one matches the change ticket?
  node1-old-subnet:
    fix:
      - >-
        On NODE1, open the TCP/IP properties of the Private connection and change the address to 192.168.20.1.
        NODE2 needs 192.168.20.2.
    takeaway: >-
      The cluster treats a new subnet as a new network, here Private (1). After you change subnets, review the
      network’s name, role, and priority.
    question: How do the nodes differ, and which one matches the change ticket?
  node1-new-subnet:
    fix:
      - >-
        On NODE1, open the TCP/IP properties of the Private connection and change the address to 192.168.10.1.
        NODE2 needs 192.168.10.2.
    takeaway: Heartbeats are not routed, so all adapters on a cluster network must be in the same subnet.
    question: How do the nodes differ, and which one matches the change ticket?
  node2-old-subnet:
    fix:
      - >-
        On NODE2, open the TCP/IP properties of the Private connection and change the address to 192.168.20.2.
        NODE1 needs 192.168.20.1.
    takeaway: >-
      The cluster treats a new subnet as a new network, here Private (1). After you change subnets, review the
      network’s name, role, and priority.
    question: How do the nodes differ, and which one matches the change ticket?
  node2-new-subnet:
    fix:
      - >-
        On NODE2, open the TCP/IP properties of the Private connection and change the address to 192.168.10.2.
        NODE1 needs 192.168.10.1.
    takeaway: Heartbeats are not routed, so all adapters on a cluster network must be in the same subnet.
    question: How do the nodes differ, and which one matches the change ticket?
tickets:
  switch-completed:
    from: Robin, network team
    says: CHG-41 is complete. Heartbeats must use ports 1 and 2 of HB-SW2. We are scrapping HB-SW1 tomorrow.
  switch-rolled-back:
    from: Robin, network team
    says: >-
      CHG-41 was rolled back. Heartbeats must use ports 1 and 2 of HB-SW1. The vendor has recalled HB-SW2 and
      will collect it tomorrow.
  subnet-completed:
    from: Alex, server team
    says: >-
      CHG-42 is complete. The private subnet is now 192.168.20.0, because the new branch office needs the old
      one.
  subnet-rolled-back:
    from: Alex, server team
    says: >-
      CHG-42 was rolled back. The private subnet remains 192.168.10.0, because the new one is reserved for VPN
      clients.
tempting:
  restarts-the-active-node: >-
    A restart changes neither cables nor addresses. Restarting the active node only interrupts its users.
  only-moves-the-cable: >-
    Both nodes are now on the same switch, but they are still in different subnets. Test a repair before you
    report it as complete.
lessons:
  - >-
    A difference between two nodes does not show which one is wrong. Check the change record before you copy a
    setting from one to the other.
  - >-
    A correct repair can seem to have no effect. If two faults cause the same symptom, it remains until both
    are fixed. Tell your team about each change.
