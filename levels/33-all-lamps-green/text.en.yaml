title: The nodes cannot communicate
summary: >-
  The switch ports are up and email is working, but the nodes cannot communicate over either network. The
  cause varies from run to run.
briefing:
  - >-
    Situation: At 11:15 AM on Wednesday, the network team writes: “We rolled out the new switch configuration
    at 10:30. Nothing went down and all ports are green, so if you see any problems, it isn't us.” However,
    the status display at reception has shown NODE2 as down ever since. A colleague suggests, “Just restart
    NODE1, and they'll find each other again.”
  - >-
    Task: Find out why NODE2 left the cluster, return the node to service, and restore both heartbeat paths.
    Finish by 11:55 AM. After that, the cluster must be able to survive another failure.
  - >-
    Advice: All 400 users can access their mailboxes, so you have time to investigate. If you find a fault
    that you cannot repair yourself, call a technician.
information:
  - label: Exchange Virtual Server
    value: EVS1, on NODE1
  - label: Cabling
    value: Public through LAN-SW1, Private through a crossover cable between the NIC2 ports
objectives:
  both:
    title: Restore communication between the nodes
    hints:
      - >-
        NODE2 is running. Its Cluster service tries once a minute to join the cluster. Which computers can
        NODE2 reach on each network?
      - >-
        From NODE2, ping the domain controller and both addresses of NODE1. One working heartbeat path would
        be enough, so examine each network. Compare its role and cabling with the values under “Names and
        addresses”. Then check the connection settings on both nodes.
      - - "{fixes:root}"
        - Wait for NODE2 to rejoin the cluster, which takes a minute or two.
        - "{fixes:trigger}"
  survive:
    title: Survive the next failure
    hints:
      - If both nodes are up, no further action is required. Wait for the failure.
      - On the surviving node, open Event Viewer to see how the cluster responded.
      - >-
        If EVS1 stays offline, make sure that the node that did not fail is up, and then bring the group
        online on that node.
twists:
  unused: The Private network was not enabled for cluster use.
  clients-only: >-
    The Private network was configured for client access only, so it did not carry heartbeats.
  no-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  connection-off: The Private network connection was disabled on NODE2.
  other-subnet: >-
    The Private connection on NODE2 used 192.168.11.2, which put it on a different subnet from NODE1.
  power: "{hit:failure|The active node} lost power because both power cables were unplugged."
  hang: Windows stopped responding on {hit:failure|the active node}.
  system-disk: The system disk in {hit:failure|the active node} failed.
  service-crash: The Cluster service on {hit:failure|the active node} terminated unexpectedly.
  adapter: The public network adapter in NODE1 failed.
causes:
  unused:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Private network. Select “Enable this network for
        cluster use” and “Internal cluster communications only (private network)”.
    takeaway: >-
      The cluster sends heartbeats only over networks whose role includes internal communication. A successful
      ping does not prove that the cluster uses a network.
    question: Over which networks can the nodes exchange heartbeats right now?
  clients-only:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Private network and select “Internal cluster
        communications only (private network)”.
    takeaway: >-
      The cluster sends heartbeats only over networks whose role includes internal communication. A successful
      ping does not prove that the cluster uses a network.
    question: Over which networks can the nodes exchange heartbeats right now?
  no-cable:
    fix:
      - Connect the NIC2 ports on NODE1 and NODE2 with a crossover cable.
    takeaway: >-
      Heartbeats need two independent networks. With only one, a single network fault forces a node out of the
      cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  connection-off:
    fix:
      - On NODE2, open Network Connections. Right-click the Private connection and select “Enable”.
    takeaway: >-
      The output of `ipconfig` omits disabled connections. Compare the output on both nodes to find a missing
      one.
    question: Over which networks can the nodes exchange heartbeats right now?
  other-subnet:
    fix:
      - >-
        On NODE2, open the TCP/IP properties of the Private connection and change the IP address to
        192.168.10.2.
    takeaway: >-
      The cluster identifies a network by its subnet. Adapters on different subnets cannot exchange
      heartbeats, even over a direct cable.
    question: Over which networks can the nodes exchange heartbeats right now?
  partition:
    summary: LAN-SW1 stopped forwarding traffic between the nodes, which partitioned the Public network.
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network link between the nodes is down”. Specify the
        Public network. The repair takes 20 minutes.
    takeaway: >-
      A switch can block traffic between two ports while both links stay up and other computers remain
      reachable.
    question: Which computers can each node reach on the Public network?
tempting:
  restarts-the-one-that-works: >-
    Restarting the nodes one at a time only changes which node runs the cluster. A restart does not restore
    network connectivity between the nodes.
lessons:
  - >-
    A green link light indicates only a physical connection. To verify connectivity, ping each node from
    every other node.
  - >-
    When the nodes cannot communicate, they arbitrate for the quorum disk. The node that loses arbitration
    leaves the cluster. Restarting the surviving node causes an outage and merely changes which node is
    excluded.
  - >-
    Two networks provide redundancy only if each can carry heartbeats on its own. Test each network
    separately.
