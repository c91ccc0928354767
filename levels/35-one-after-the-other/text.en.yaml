title: Handle consecutive failures
summary: >-
  A node fails on a Friday afternoon, and failover restores email in two minutes. Can the repair wait until
  Monday? The failures vary from run to run.
briefing:
  - >-
    Situation: It is 1:30 PM on Friday, and 400 users need email until late in the evening for the quarter-end
    close. The cluster has been running for three weeks without an alert. On the way to the elevator, your
    manager says, “If anything breaks, the cluster takes care of it, right? That's why we have two servers.”
  - >-
    Task: Keep EVS1 available this afternoon. At least one component will fail without warning. Restore full
    redundancy without delay, because another failure can follow within half an hour.
information:
  - label: Exchange Virtual Server
    value: EVS1, on NODE1
  - label: NODE1 cabling
    value: NIC1 to port 2 on LAN-SW1, HBA1 to A0, HBA2 to B0, PSU1 to PDU-A, PSU2 to UPS-A
objectives:
  first:
    title: Survive the first failure
    hints:
      - Wait for a pager alert. Then, in Cluster Administrator on NODE2, watch the EVS1 group.
      - Failover is automatic and takes about two minutes.
      - Wait until EVS1 is online on NODE2.
  redundancy:
    title: Restore redundancy
    hints:
      - >-
        A two-node cluster can tolerate only one failed node. Until you repair NODE1, NODE2 is a single
        point of failure.
      - >-
        Check whether NODE1 has power, is responding, and can reach the LAN and the shared disks. Inspect the
        cables and LEDs on NODE1. Then, in the System log on NODE2, look for the earliest warning.
      - - "{fixes}"
  second:
    title: Survive a second failure
    hints:
      - If you repaired NODE1 in time, no further action is required.
      - On the surviving node, open Event Viewer to see how the cluster responded.
      - If EVS1 stays offline, repair NODE1 first and NODE2 second. Then bring the group online.
twists:
  first-hangs: First, Windows stopped responding on NODE1.
  first-dark: First, NODE1 lost power because both power cables were unplugged.
  first-plug: First, the network cable was unplugged from NIC1 on NODE1.
  first-disks: First, NODE1 lost both storage paths, one after the other.
  first-adapter: First, the public network adapter in NODE1 failed.
  then-hangs: Later, Windows stopped responding on {hit:second|the active node}.
  then-dark: Later, {hit:second|the active node} lost power because both power cables were unplugged.
  then-adapter: Later, the public network adapter in NODE2 failed.
  then-service: Later, the Cluster service on {hit:second|the active node} terminated unexpectedly.
  then-system-disk: Later, the system disk in {hit:second|the active node} failed.
causes:
  first-hangs:
    fix:
      - >-
        Press and hold the power button on NODE1 until the server turns off. Then press the button again to
        start it.
    takeaway: >-
      A server that has stopped responding still has power, and its link lights stay on. Check its screen or
      ping it before you rule it out.
    question: What do the LEDs and the screen of the unavailable node tell you?
  first-dark:
    fix:
      - On NODE1, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
    takeaway: >-
      After a power loss, reconnect both power supplies. One cable is enough to start a server, but it leaves
      a single point of failure.
    question: What do the LEDs and the screen of the unavailable node tell you?
  first-plug:
    fix:
      - Connect NIC1 on NODE1 to a free port on LAN-SW1.
    takeaway: >-
      Check the physical layer first. A dark link light takes seconds to spot and can explain many errors in
      the logs.
    question: Which link lights do you expect to be on, and are they?
  first-disks:
    fix:
      - Connect HBA1 on NODE1 to port A0 on ARRAY1.
      - Connect HBA2 on NODE1 to port B0 on ARRAY1.
    takeaway: >-
      Multipathing hides the loss of one storage path from users. Check both paths regularly, because a node
      that loses its last path also loses its disks.
    question: How many working paths does each node have to the shared disks?
  first-adapter:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network adapter, HBA or port has failed”. Specify
        NIC1 on NODE1. The repair takes 20 minutes.
    takeaway: >-
      If the link light stays off with a known good cable and switch port, the adapter has failed. Request the
      repair immediately, because you have no redundancy until it is complete.
    question: Which link lights do you expect to be on, and are they?
tempting:
  leaves-it-for-monday: >-
    Postponing the repair until Monday leaves the cluster without redundancy. When the second failure
    occurs, no node is available to take over.
lessons:
  - >-
    Failover restores service, but it leaves you with only one working node. The incident is not resolved
    until both nodes are available again.
  - >-
    Restore redundancy before you investigate the root cause. Before you restart the node, take a screenshot
    and copy the logs for later analysis.
  - >-
    When both nodes are healthy, it does not matter which one hosts EVS1. Failback interrupts service for
    about a minute, so either schedule failback overnight or leave the group on its current node.
