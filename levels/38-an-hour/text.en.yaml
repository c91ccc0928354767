title: "On call: 60 minutes"
summary: >-
  You are on call on a busy Monday morning. Back up both nodes while you handle a series of increasingly
  difficult failures.
briefing:
  - >-
    Situation: It is 7:00 AM on Monday, and 400 users are catching up on their email from the weekend. You are
    on call until the day shift arrives in an hour. The two-node cluster is healthy and has redundant power
    feeds and storage paths. However, the monitoring system is unavailable. Your new colleague, Tom, has come
    in early.
  - >-
    Task: Respond to incidents as they occur. You also need to create an Automated System Recovery (ASR)
    backup of each node.
  - >-
    Constraints: All mailboxes must be available at the end of the shift. The shift lasts 60 minutes in real
    time. Failures occur at random and without warning. Users will report any problems that they notice. A
    failed node is unavailable for failover until you repair it.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Exchange Virtual Server, value: "EVS1, 10.1.0.31, disk S" }
  - { label: Free outlets, value: "PDU-A, OUT4 to OUT8" }
  - { label: On-site support, value: "Select “Call a technician” below the pager" }
objectives:
  work:
    title: Create an ASR backup set for each node
    hints:
      - A backup takes four minutes and does not affect users. Run the backup between incidents.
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
        Automatic failover restores service, but not redundancy. After each failure, identify the components
        that need repair.
      - >-
        If a node is down, go to the rack and check whether the node has power. On the server screen, check
        whether Windows is responding. If you cannot fix a fault yourself, call a technician and specify the
        type of fault and its location.
      - - If the power cables are unplugged, reconnect them and press the power button.
        - >-
          If Windows has stopped responding, press and hold the power button until the server turns off. To
          restart the server, press the button again.
        - >-
          To locate other faults, check Event Viewer and the link lights. If a switch port has failed, move
          the cable to a free port. If a drive is full, call a technician.
        - After each message from Tom, check the node states and the possible owners of Disk S.
        - >-
          If the Network Name resource does not come online after a failover, check the event log. Have a
          technician repair DNS, and then bring EVS1 online. If the Information Store is replaying logs, wait
          for it to finish.
twists:
  first-store: The Information Store crashed, and the cluster restarted it.
  first-monitor: The Resource Monitor crashed, and the cluster restarted the affected resources.
  noise-path: One of the two storage paths was unavailable for 20 seconds. No action was required.
  noise-heartbeat: >-
    A brief interruption on the private network caused a few missed heartbeats. No action was required.
  noise-router: The router was unavailable for 15 seconds. No action was required.
  second-power: The active node lost power because both power cables were unplugged.
  second-hang: Windows stopped responding on the active node.
  pauses: Tom paused NODE1, so no groups could fail over to it.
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
  fourth-power: The active node lost power because both power cables were unplugged.
  fourth-hang: Windows stopped responding on the active node.
  fourth-disk: The system disk in the active node failed.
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
    says: I saw a warning in the System log. Shouldn't we fail over, just to be safe?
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
lessons:
  - >-
    A two-node cluster handles the first node failure automatically. The cluster can survive a second failure
    only if you have repaired the first node.
  - >-
    Start repairs as soon as service is restored. The cluster remains at risk until you restore redundancy.
