title: "On call: 15 minutes"
summary: >-
  You are on call late on Friday afternoon. Make one planned change and handle two failures before your shift
  ends.
briefing:
  - >-
    Situation: It is 4:40 PM on Friday. Your colleagues are leaving for the weekend, and you are on call until
    4:55 PM. The two-node cluster is healthy and has redundant power feeds and storage paths.
  - >-
    Task: Respond to incidents as they occur, and repair what fails. You also need to allow EVS1 to fail back
    to its preferred owner, ideally with a window from 2:00 to 4:00 AM, when an automatic move disturbs
    nobody. All mailboxes must be available at the end of the shift. The shift lasts 15 simulated minutes.
  - >-
    Advice: Failures occur at random and without warning. Users will report any problems that they notice. A
    failed node is unavailable for failover until you repair it. Failback is set in the group’s properties in
    Cluster Administrator.
information:
  - label: Free outlets
    value: PDU-A, OUT4 to OUT7; UPS-A, OUT2 and OUT6
  - label: Default gateway
    value: 10.1.0.1
objectives:
  work:
    title: Allow failback for EVS1
    hints:
      - Failback is a group setting. Each failback interrupts mailbox access for about a minute.
      - In Cluster Administrator, open the properties of the EVS1 group and select the “Failback” tab.
      - - Select “Allow failback”. For the failback window, enter 2 as the start hour and 4 as the end hour.
  shift:
    title: End the shift with all mailboxes available
    hints:
      - >-
        Automatic failover restores service, but not redundancy. After each failure, identify the components
        that need repair.
      - >-
        If a node is down, go to the rack and check whether the node has power. On the server screen, check
        whether Windows is responding. If both nodes are up, check the link lights and ping the default
        gateway before you move EVS1.
      - - "{fixes}"
        - >-
          Check this hint again after each incident. It lists the repairs for all faults that have occurred so
          far.
twists:
  noise-path: One of the two storage paths was unavailable for 20 seconds. No action was required.
  noise-heartbeat: >-
    A brief interruption on the private network caused a few missed heartbeats. No action was required.
  noise-router: The router was unavailable for 15 seconds. No action was required.
  first-power: "{hit:first|The active node} lost power because both power cables were unplugged."
  first-hang: Windows stopped responding on {hit:first|the active node}.
  first-cable: The public network cable was unplugged from NODE1.
  first-port: The switch port for NODE1 failed.
  second-power: "{hit:second|The active node} lost power because both power cables were unplugged."
  second-hang: Windows stopped responding on {hit:second|the active node}.
  second-disk: The system disk in {hit:second|the active node} failed.
causes:
  first-power:
    fix:
      - On {hit:first|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
    takeaway: >-
      After a power loss, reconnect both power supplies. One cable is enough to start a server, but it leaves
      a single point of failure.
    question: What do the LEDs and the screen of the unavailable node tell you?
  first-hang:
    fix:
      - >-
        Press and hold the power button on {hit:first|the failed node} until the server turns off. Then press
        the button again to start it.
    takeaway: >-
      A server that has stopped responding still has power, and its link lights stay on. Check its screen or
      ping it before you rule it out.
    question: What do the LEDs and the screen of the unavailable node tell you?
  first-cable:
    fix:
      - Connect NIC1 on NODE1 to a free port on LAN-SW1.
    takeaway: >-
      Check the physical layer first. A dark link light takes seconds to spot and can explain many errors in
      the logs.
    question: Which link lights do you expect to be on, and are they?
  first-port:
    fix:
      - Move the NIC1 cable of NODE1 from port 2 on LAN-SW1 to a free port.
    takeaway: >-
      If a connected cable has no link, try a different switch port. This test takes seconds and distinguishes
      a failed port from a failed adapter.
    question: Which link lights do you expect to be on, and are they?
  second-power:
    fix:
      - On {hit:second|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
    takeaway: >-
      After a power loss, reconnect both power supplies. One cable is enough to start a server, but it leaves
      a single point of failure.
    question: What do the LEDs and the screen of the unavailable node tell you?
  second-hang:
    fix:
      - >-
        Press and hold the power button on {hit:second|the failed node} until the server turns off. Then press
        the button again to start it.
    takeaway: >-
      A server that has stopped responding still has power, and its link lights stay on. Check its screen or
      ping it before you rule it out.
    question: What do the LEDs and the screen of the unavailable node tell you?
  second-disk:
    fix:
      - >-
        Confirm that EVS1 is online on the other node. Replacing the system disk in {hit:second|the failed
        node} and restoring Windows can wait until after your shift.
    takeaway: >-
      A node with a failed system disk must be restored or reinstalled. Keep a current ASR backup set for
      every node.
    question: What do the LEDs and the screen of the unavailable node tell you?
tickets:
  noise-path:
    from: Storage team
    says: Just so you know, the array reported a port error, but it has already cleared.
  noise-heartbeat:
    from: Tom, your colleague
    says: I saw a warning in the System log. I'm tempted to fail over, just to be safe. What's the status?
  noise-router:
    from: Jan Peters, Sales
    says: I briefly lost access to everything, even the internet. Was that your mail server?
  first-power:
    from: Petra Lang, Accounting
    says: Outlook says it's trying to connect.
  first-hang:
    from: Petra Lang, Accounting
    says: Outlook is frozen, and I'm not getting an error message.
  first-cable:
    from: Petra Lang, Accounting
    says: I just saw someone carry a ladder out of the server room. Is email still working?
  first-port:
    from: Petra Lang, Accounting
    says: Is something wrong with email? The file server is working fine.
  second-power:
    from: Ines Wolff, Executive Office
    says: Outlook says it's trying to connect.
  second-hang:
    from: Ines Wolff, Executive Office
    says: Outlook is frozen, and I'm not getting an error message.
  second-disk:
    from: Ines Wolff, Executive Office
    says: Is it just me, or is email down?
lessons:
  - >-
    A two-node cluster handles the first node failure automatically. The cluster can survive a second failure
    only if you have repaired the first node.
  - >-
    Start repairs as soon as service is restored. The cluster remains at risk until you restore redundancy.
