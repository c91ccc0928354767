title: "On call: 60 minutes"
summary: >-
  You are on call on a busy Monday morning. Back up both nodes while you handle a series of increasingly
  difficult failures.
briefing:
  - >-
    Situation: It is 7:00 AM on Monday, and 400 users are catching up on their email from the weekend. You are
    on call until the day shift arrives in an hour. The two-node cluster is healthy and has redundant power
    feeds and storage paths. However, the monitoring system does not report lost redundancy this morning. Your
    new colleague, Tom, has come in early.
  - >-
    Task: Respond to incidents as they occur, and repair anything that fails or reduces redundancy. You also
    need to create an Automated System Recovery (ASR) backup of each node, stored off its system disk. All
    mailboxes must be available at the end of the shift. The shift lasts 60 simulated minutes.
  - >-
    Advice: Failures occur at random and without warning. Users will report any problems that they notice. A
    failed node is unavailable for failover until you repair it.
information:
  - label: Free outlets
    value: PDU-A, OUT4 to OUT7; UPS-A, OUT2 and OUT6
  - label: Default gateway
    value: 10.1.0.1
  - label: On-site support
    value: Select “Call” > “Technician” above the pager
objectives:
  work:
    title: Create an ASR backup set for each node
    hints:
      - >-
        If users are affected, investigate that incident first. A backup takes four minutes and does not
        interrupt them, so run it between incidents.
      - >-
        An ASR backup set consists of a tape and a floppy disk. If the node fails during the backup, you must
        run the backup again.
      - - >-
          Select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then select
          “Advanced Mode”.
        - >-
          Select “Automated System Recovery Wizard”. Select “Tape” as the destination, and then complete the
          wizard.
        - >-
          When you are prompted for the floppy disk, select “OK”. To create the disk later, select “Tools” >
          “Write the ASR Floppy”.
  shift:
    title: End the shift with all mailboxes available
    hints:
      - >-
        If users are affected, check whether the cluster is already recovering before you intervene. Failover
        does not fix every fault, and it never restores redundancy.
      - >-
        If a node is down, check its power and its screen. If both nodes are running but users are affected,
        check the link lights, the default gateway and the Application log. If you or the technician move
        transaction logs, start a normal backup of the stores afterward. After each message from Tom, verify
        that NODE1 can still host EVS1.
      - - "{fixes}"
        - >-
          Check this hint again after each incident. It lists the repairs for all faults that have occurred so
          far.
twists:
  first-store: The Information Store crashed, and the cluster restarted it.
  first-monitor: >-
    The Resource Monitor on {hit:first|the active node} crashed, which caused all the resources that it
    monitored to fail.
  noise-path: One of the two storage paths was unavailable for 20 seconds. No action was required.
  noise-heartbeat: >-
    A brief interruption on the private network caused a few missed heartbeats. No action was required.
  noise-router: The router was unavailable for 15 seconds. No action was required.
  second-power: "{hit:second|The active node} lost power because both power cables were unplugged."
  second-hang: Windows stopped responding on {hit:second|the active node}.
  pauses: Tom paused NODE1, so no EVS could fail over to it.
  stops: Tom stopped the Cluster service on NODE1.
  pins: Tom removed NODE1 from the possible owners of Disk S.
  third-logs: The transaction log drive for EVS1 was full.
  third-cable: The public network cable was unplugged from NODE2.
  third-port: The switch port for NODE2 failed.
  asleep-dns: >-
    The DNS server stopped accepting registrations. The problem did not become apparent until the next
    failover.
  asleep-replay: >-
    The Information Store took seven minutes to start because it had to replay a backlog of transaction logs.
    The correct response was to wait.
  fourth-power: "{hit:fourth|The active node} lost power because both power cables were unplugged."
  fourth-hang: Windows stopped responding on {hit:fourth|the active node}.
  fourth-disk: The system disk in {hit:fourth|the active node} failed.
  worn-data-drive: >-
    The drive in bay 4 of ARRAY1, a member of the mailbox disk, predicted its own failure.
  worn-quorum-drive: The drive in bay 2 of ARRAY1, a member of the quorum disk, predicted its own failure.
  failed-hot-spare: The hot spare in bay 7 of ARRAY1 failed.
causes:
  first-store:
    fix:
      - Do not restart or move anything. The cluster restarts the Information Store automatically.
    takeaway: >-
      By default, the cluster restarts a failed resource on the same node up to three times in 15 minutes. A
      local restart is usually faster than a failover.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  first-monitor:
    fix:
      - >-
        Do not restart or move anything. The Cluster service starts a new Resource Monitor and brings the
        resources back online.
    takeaway: >-
      When a Resource Monitor crashes, all of its resources fail together. Look for event 1146 before you
      investigate each resource.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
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
  pauses:
    fix:
      - In Cluster Administrator, right-click NODE1 and select “Resume Node”.
    takeaway: >-
      A paused node remains a cluster member but cannot take over an EVS, even after a restart. Resume the
      node as soon as maintenance is complete.
    question: If the active node failed now, would the other node be able and allowed to take over?
  stops:
    fix:
      - Start the Cluster service on NODE1. For example, run `net start clussvc` on that node.
    takeaway: >-
      A running server is not necessarily a running cluster node. Windows does not restart a Cluster service
      that an administrator has stopped.
    question: If the active node failed now, would the other node be able and allowed to take over?
  pins:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Disk S resource and add NODE1 to the possible
        owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  third-logs:
    fix:
      - >-
        Move the oldest committed logs to another drive, and mount the stores. Alternatively, select “Call” >
        “Technician”, and then select “The transaction log drive is full”, which takes 10 minutes.
      - In either case, start a normal backup. The last one cannot be rolled forward without those logs.
    takeaway: >-
      A group uses the same disks on every node, so moving the group does not free disk space. Monitor the
      free space on transaction log drives.
    question: Does an online resource prove that users can reach their mailboxes?
  third-cable:
    fix:
      - Connect NIC1 on NODE2 to a free port on LAN-SW1.
    takeaway: >-
      Check the physical layer first. A dark link light takes seconds to spot and can explain many errors in
      the logs.
    question: Which link lights do you expect to be on, and are they?
  third-port:
    fix:
      - Move the NIC1 cable of NODE2 from port 3 on LAN-SW1 to a free port.
    takeaway: >-
      If a connected cable has no link, try a different switch port. This test takes seconds and distinguishes
      a failed port from a failed adapter.
    question: Which link lights do you expect to be on, and are they?
  asleep-dns:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “DNS registration is failing”. The repair takes 10
        minutes.
      - After the repair, bring the EVS1 group online if it has failed.
    takeaway: >-
      A Network Name resource registers in DNS when it comes online, so a DNS problem can stay hidden until
      the next failover.
    question: Which resource failed first, and what was logged just before it failed?
  asleep-replay:
    fix:
      - >-
        Do not restart or move anything. The Information Store comes online after it has replayed its logs,
        which takes about 7 minutes.
    takeaway: >-
      After a dirty shutdown, the Information Store stays in the Online Pending state while it replays its
      transaction logs. If you interrupt the replay, it starts over.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  fourth-power:
    fix:
      - On {hit:fourth|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
    takeaway: >-
      After a power loss, reconnect both power supplies. One cable is enough to start a server, but it leaves
      a single point of failure.
    question: What do the LEDs and the screen of the unavailable node tell you?
  fourth-hang:
    fix:
      - >-
        Press and hold the power button on {hit:fourth|the failed node} until the server turns off. Then press
        the button again to start it.
    takeaway: >-
      A server that has stopped responding still has power, and its link lights stay on. Check its screen or
      ping it before you rule it out.
    question: What do the LEDs and the screen of the unavailable node tell you?
  fourth-disk:
    fix:
      - >-
        Confirm that EVS1 is online on the other node. Replacing the system disk in {hit:fourth|the failed
        node} and restoring Windows can wait until after your shift.
    takeaway: >-
      A node with a failed system disk must be restored or reinstalled. Keep a current ASR backup set for
      every node.
    question: What do the LEDs and the screen of the unavailable node tell you?
  worn-data-drive:
    fix:
      - Replace the drive in bay 4 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A drive that predicts its failure is not an emergency. Restore service first, and replace the drive
      while its mirror is healthy.
    question: What do the LEDs on the front of the array show?
  worn-quorum-drive:
    fix:
      - Replace the drive in bay 2 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A drive that predicts its failure is not an emergency. Restore service first, and replace the drive
      while its mirror is healthy.
    question: What do the LEDs on the front of the array show?
  failed-hot-spare:
    fix:
      - Replace the drive in bay 7 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A failed hot spare degrades no RAID set, but the next failed drive would have to wait for someone to
      replace it.
    question: What do the LEDs on the front of the array show?
tickets:
  first-store:
    from: Petra Lang, Accounting
    says: Outlook just lost its connection.
  first-monitor:
    from: Petra Lang, Accounting
    says: My message is stuck in the Outbox.
  noise-path:
    from: Storage team
    says: Just so you know, the array reported a port error, but it has already cleared.
  noise-heartbeat:
    from: Tom, your colleague
    says: I saw a warning in the System log. I'm tempted to fail over, just to be safe. What's the status?
  noise-router:
    from: Jan Peters, Sales
    says: I briefly lost access to everything, even the internet. Was that your mail server?
  second-power:
    from: Jan Peters, Sales
    says: Outlook says it's trying to connect.
  second-hang:
    from: Jan Peters, Sales
    says: Outlook is frozen, and I'm not getting an error message.
  pauses:
    from: Tom, your colleague
    says: I was in Cluster Administrator and thought NODE1 could use a break. I'm off to get something to eat!
  stops:
    from: Tom, your colleague
    says: A service on NODE1 kept logging warnings, so I took care of it.
  pins:
    from: Tom, your colleague
    says: I made sure the Exchange disk stays where it is. You're welcome!
  third-logs:
    from: Reception
    says: Outlook starts, but it says it can’t open my mailbox.
  third-cable:
    from: Reception
    says: I just saw someone carry a ladder out of the server room. Is email still working?
  third-port:
    from: Reception
    says: Is something wrong with email? The file server is working fine.
  fourth-power:
    from: Ines Wolff, Executive Office
    says: Outlook says it's trying to connect.
  fourth-hang:
    from: Ines Wolff, Executive Office
    says: Outlook is frozen, and I'm not getting an error message.
  fourth-disk:
    from: Ines Wolff, Executive Office
    says: Is it just me, or is email down?
  drive:
    from: Facilities
    says: >-
      I just walked past your rack and saw an amber light on one of the boxes. Is that normal?
lessons:
  - >-
    A two-node cluster handles the first node failure automatically. The cluster can survive a second failure
    only if you have repaired the first node.
  - >-
    Start repairs as soon as service is restored. The cluster remains at risk until you restore redundancy.
