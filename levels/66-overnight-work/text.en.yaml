title: A link is down after overnight work
summary: >-
  Three crews worked overnight, and each blames the others for a failed link. Combine the evidence, alone or
  as a team. The cause varies from run to run.
briefing:
  - >-
    Situation: It is 7:30 AM on Tuesday. NODE1 is serving all 400 users, but NODE2 lost its public network
    link overnight. The electricians, the network team, and the server vendor all worked in the rack. Your
    manager has called them: “Each crew blames the other two. Can’t we just restart the switch?”
  - >-
    Task: Find out which part failed, and restore redundancy before the office opens at 8:30 AM. Sam from the
    night shift has paused NODE2, and it must be able to take over again. The work log appears on the pager
    when you start the clock.
  - >-
    Advice: Compare the work log with the event logs and the rack before you replace anything. In a team, tell
    the others exactly what you see. The System log in NODE2’s Event Viewer shows when the link failed. After
    the repair, right-click NODE2 in Cluster Administrator, and select Resume Node.
information:
  - label: Spares cart
    value: One cable and one network adapter
objectives:
  redundancy:
    title: Restore redundancy
    hints:
      - >-
        You need three facts: when the link failed, which switch port it uses, and what was being done there
        at that time. Once the link is back, only NODE2’s pause remains.
      - >-
        Find the time of last night’s failure in the System log on NODE2, and follow the cable from its NIC1
        to the switch. Look up that time and port in the work log on the pager. After the repair, resume the
        node.
      - - "{fixes}"
  survive:
    title: Survive the next failure
    hints:
      - If both nodes are up, no further action is required.
      - A paused node does not take over groups. Check the node states in Cluster Administrator.
      - Skip ahead until a node fails and EVS1 is online again.
twists:
  cable-10pm: >-
    The cable between NODE2 and port 3 of LAN-SW1 was damaged at about 10:30 PM, while the electricians were
    rerouting it.
  cable-1am: >-
    The cable between NODE2 and port 3 of LAN-SW1 was damaged at about 1:30 AM, while the electricians were
    rerouting it.
  cable-4am: >-
    The cable between NODE2 and port 11 of LAN-SW1 was damaged at about 4:30 AM, while the electricians were
    rerouting it.
  port-10pm: >-
    Port 11 of LAN-SW1, which NODE2 used, failed at about 10:30 PM, during the network team’s stress test.
  port-1am: >-
    Port 3 of LAN-SW1, which NODE2 used, failed at about 1:30 AM, during the network team’s stress test.
  port-4am: >-
    Port 3 of LAN-SW1, which NODE2 used, failed at about 4:30 AM, during the network team’s stress test.
  card-10pm: NIC1 in NODE2 failed at about 10:30 PM, during the vendor’s firmware update.
  card-4am: NIC1 in NODE2 failed at about 4:30 AM, during the vendor’s firmware update.
  power: "{hit:failure|The active node} lost power because both power cables were unplugged."
  hang: Windows stopped responding on {hit:failure|the active node}.
  service-crash: The Cluster service on {hit:failure|the active node} terminated unexpectedly.
causes:
  cable-10pm:
    fix:
      - Replace the cable at NIC1 on NODE2 with the new one from the spares cart.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: A damaged cable can look intact. Check every link light after work on the cabling.
    question: When did the link fail, and who was working on a part of it at that time?
  cable-1am:
    fix:
      - Replace the cable at NIC1 on NODE2 with the new one from the spares cart.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: A damaged cable can look intact. Check every link light after work on the cabling.
    question: When did the link fail, and who was working on a part of it at that time?
  cable-4am:
    fix:
      - Replace the cable at NIC1 on NODE2 with the new one from the spares cart.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: A damaged cable can look intact. Check every link light after work on the cabling.
    question: When did the link fail, and who was working on a part of it at that time?
  port-10pm:
    fix:
      - Move the cable from port 11 to a free port on LAN-SW1.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: >-
      Windows reports a failed switch port as an unplugged cable, because it detects only the loss of the
      link.
    question: When did the link fail, and who was working on a part of it at that time?
  port-1am:
    fix:
      - Move the cable from port 3 to a free port on LAN-SW1.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: >-
      Windows reports a failed switch port as an unplugged cable, because it detects only the loss of the
      link.
    question: When did the link fail, and who was working on a part of it at that time?
  port-4am:
    fix:
      - Move the cable from port 3 to a free port on LAN-SW1.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: >-
      Windows reports a failed switch port as an unplugged cable, because it detects only the loss of the
      link.
    question: When did the link fail, and who was working on a part of it at that time?
  card-10pm:
    fix:
      - Shut down NODE2, replace NIC1, and turn the server on again.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: Update firmware on one node at a time, and verify its links before you continue.
    question: When did the link fail, and who was working on a part of it at that time?
  card-4am:
    fix:
      - Shut down NODE2, replace NIC1, and turn the server on again.
      - When the link is up, resume NODE2 in Cluster Administrator.
    takeaway: Update firmware on one node at a time, and verify its links before you continue.
    question: When did the link fail, and who was working on a part of it at that time?
tickets:
  crews-first:
    from: Sam, night shift
    says: >-
      I have paused NODE2 and opened ticket INC-17. Here is the work log.

      10 to 11 PM: Cables rerouted at ports 1 to 8; switch ports 9 to 16 stress-tested.

      1 to 2 AM: Cables rerouted at ports 9 to 16; switch ports 1 to 8 stress-tested.

      4 to 5 AM: Network adapter firmware updated on both nodes.
  vendor-first:
    from: Sam, night shift
    says: >-
      I have paused NODE2 and opened ticket INC-17. Here is the work log.

      10 to 11 PM: Network adapter firmware updated on both nodes.

      1 to 2 AM: Cables rerouted at ports 1 to 8; switch ports 9 to 16 stress-tested.

      4 to 5 AM: Cables rerouted at ports 9 to 16; switch ports 1 to 8 stress-tested.
tempting:
  restarts-the-switch: >-
    Restarting LAN-SW1 does not repair a failed part. It also disconnects NODE1, which causes an outage for
    all users.
  leaves-the-node-paused: >-
    The link light is on again, but a paused node cannot take over EVS1. Check the cluster after every repair
    in the rack.
lessons:
  - >-
    A dark link light does not identify the failed part. The adapter, the cable, and the switch port all cause
    the same symptom. Compare the time and location of the failure with recent changes to decide which to test
    first.
  - >-
    Report exact observations to your team. A time or a port number that means nothing to you can be the fact
    that a colleague needs.
