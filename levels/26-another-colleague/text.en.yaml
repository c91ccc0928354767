title: Audit an undocumented cluster
summary: >-
  This cluster has five of twelve possible configuration errors. Find the errors before a component fails. The
  errors and the failing component vary from run to run.
briefing:
  - >-
    Situation: It is 8:30 AM on Monday. You have inherited another undocumented cluster. The cluster hosts 400
    mailboxes. A former administrator built the cluster under time pressure.
  - >-
    Task: Find and fix five errors in the cabling and configuration. None of the errors affects users yet, but
    each could turn a component failure into an outage.
  - >-
    Constraints: Complete your work before a component fails around midday. The errors and the failing
    component vary from run to run. To let someone else play the same variant, send them the URL of this page.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Exchange Virtual Server, value: "EVS1, 10.1.0.31, disk S" }
  - { label: Exchange program files, value: "C:\\Program Files\\Exchsrvr on each node" }
  - { label: Errors to find, value: "5" }
objectives:
  redundancy:
    title: Fix all five errors
    hints:
      - The top bar shows where redundancy is missing. Each entry can indicate one or more errors.
      - >-
        In the rack room, verify that the nodes and the array are each connected to two separate power feeds.
        Each node must also have two storage paths. In Cluster Administrator, check the node states, the
        network states and roles, and the possible owners of every EVS1 resource. Finally, verify that each
        node has the software that EVS1 requires.
      - - "{twists}"
  survive:
    title: Survive the next failure
    hints:
      - If you have fixed all five errors, no further action is required. Wait for the failure.
      - Event Viewer shows which component failed and how the cluster responded.
      - >-
        If EVS1 does not come online, identify the failed resource. Then check whether the current node meets
        that resource's requirements.
twists:
  no-exchange: Exchange was not installed on NODE2, so that node could not host EVS1.
  array-feed: ARRAY1 was connected to only one power feed.
  node1-feed: NODE1 was connected to only one power feed.
  same-feed: Both power supplies in NODE2 were connected to the same power strip.
  node2-path: NODE2 had only one storage path.
  node1-path: NODE1 had only one storage path.
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  disk-owners: NODE1 was the only possible owner of Disk S.
  name-owners: NODE1 was the only possible owner of the EVS1 Network Name resource.
  public-role: >-
    The Public network was configured for client access only, so it did not carry heartbeats.
  paused: NODE2 was paused, so no groups could fail over to it.
  stopped: The Cluster service was stopped on NODE2.
  power: The active node lost power because both power cables were unplugged.
  hang: Windows stopped responding on the active node.
  system-disk: The system disk in the active node failed.
  power-strip: Power strip PDU-A failed.
  adapter: The public network adapter in NODE1 failed.
tickets:
  power:
    from: Petra Lang, Accounting
    says: I was in the middle of sending an attachment, and now Outlook says it's trying to connect.
  hang:
    from: Petra Lang, Accounting
    says: Outlook is frozen, and I'm not getting an error message.
  system-disk:
    from: Reception
    says: Three people have asked me whether email is down. Is there an outage?
  adapter:
    from: Jan Peters, Sales
    says: I can't email a quote to my customer. Everything else on the network is working.
tempting:
  tests-before-looking: >-
    Turning off NODE1 to test failover can cause an outage if the cluster still has errors. Inspect the
    cluster before you test it.
lessons:
  - >-
    When you inherit a cluster, audit it against a standard checklist. Missing redundancy often goes unnoticed
    until a component fails.
  - >-
    A redundant cluster needs two power feeds, two storage paths, two heartbeat networks, and two nodes that
    can each host every resource.
