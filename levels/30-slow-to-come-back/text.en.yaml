title: Exchange is slow to recover
summary: >-
  Email becomes unavailable in the middle of the workday. Eight possible causes produce similar symptoms.
  Decide whether to intervene or let the cluster recover.
briefing:
  - >-
    Situation: It is 1:55 PM on Thursday. EVS1 hosts 400 mailboxes and has run without interruption for three
    weeks. The CEO calls: “I'm about to send our biggest proposal of the year, so I need email to work. If
    anything goes wrong, restart that server immediately. Is that clear?”
  - >-
    Task: Keep any outage as short as possible, and make sure that by 2:45 PM, the cluster is fully redundant
    and can survive another failure. In the incident report, name the cause of the first outage.
information:
  - label: Exchange Virtual Server
    value: EVS1, on NODE1, disk S
objectives:
  mail:
    title: Recover from the first outage
    hints:
      - >-
        As soon as users report an outage, check the EVS1 group in Cluster Administrator without making any
        changes.
      - >-
        A pending state is not an error, but a resource that stays in the Failed state needs you. By default,
        the cluster restarts a failed resource up to three times in 15 minutes. Check the event logs on the
        active node to see whether recovery is already in progress.
      - - "{fixes:root}"
        - Let the simulation run, and watch the EVS1 group in Cluster Administrator.
  redundancy:
    title: Restore redundancy
    hints:
      - Could EVS1 have failed over to NODE2 during the outage?
      - >-
        In Cluster Administrator, check the state of NODE2 and the possible owners of every EVS1 resource.
      - - "{fixes:contributing}"
  again:
    title: Survive a second failure
    hints:
      - >-
        No further repair is required. Find the cause of the first outage before the next failure, because you
        cannot read the event logs on a node that is down.
      - >-
        In the System log on {taker:second|the surviving node}, look for event 1135, followed by the group
        failover events.
      - If EVS1 does not come back online, check which resource has failed and which node owns it.
twists:
  store-stays: The Information Store failed and stayed down, because its resource was set to “Do not restart”.
  attendant-stays: >-
    The System Attendant failed and stayed down, because its resource was set to “Do not restart”.
  store-hangs: >-
    The Information Store stopped responding. In this case, the cluster waits three minutes before it marks
    the resource as failed and restarts it.
  store-ends: The Information Store crashed and was restarted immediately.
  store-replays: >-
    The Information Store crashed and then spent 12 minutes replaying transaction logs before it came online.
  attendant-sick: >-
    The System Attendant failed its IsAlive check, so the cluster restarted all Exchange resources.
  monitor-ends: >-
    The Resource Monitor on {hit:first|the active node} crashed, which caused all the resources that it
    monitored to fail.
  service-hangs: The Cluster service on {hit:silence|the active node} stopped responding.
  paused: NODE2 was paused, so no EVS could fail over to it.
  stopped: The Cluster service was stopped on NODE2.
  disk-owners: NODE1 was the only possible owner of Disk S.
  name-owners: NODE1 was the only possible owner of the EVS1 Network Name resource.
causes:
  store-stays:
    fix:
      - Bring the EVS1 group online.
      - >-
        In the properties of the Information Store resource, select “Restart” and “Affect the group” on the
        “Advanced” tab.
    takeaway: >-
      A resource that stays in the Failed state is not recovering. Bring it online, and then correct its
      restart policy.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  attendant-stays:
    fix:
      - Bring the EVS1 group online.
      - >-
        In the properties of the System Attendant resource, select “Restart” and “Affect the group” on the
        “Advanced” tab.
    takeaway: >-
      A resource that stays in the Failed state is not recovering. Bring it online, and then correct its
      restart policy.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  store-hangs:
    fix:
      - >-
        Do not restart or move anything. After about three minutes, the cluster marks the Information Store as
        failed and restarts it.
    takeaway: >-
      The cluster needs longer to detect a process that has stopped responding than one that has crashed,
      because it must wait for a timeout.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  store-ends:
    fix:
      - Do not restart or move anything. The cluster restarts the Information Store automatically.
    takeaway: >-
      By default, the cluster restarts a failed resource on the same node up to three times in 15 minutes. A
      local restart is usually faster than a failover.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  store-replays:
    fix:
      - >-
        Do not restart or move anything. The Information Store comes online after it has replayed its logs,
        which takes about 12 minutes.
    takeaway: >-
      After a dirty shutdown, the Information Store stays in the Online Pending state while it replays its
      transaction logs. If you interrupt the replay, it starts over.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  attendant-sick:
    fix:
      - >-
        Do not restart or move anything. The cluster restarts the System Attendant and the resources that
        depend on it.
    takeaway: The other Exchange resources depend on the System Attendant, so they restart whenever it does.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  monitor-ends:
    fix:
      - >-
        Do not restart or move anything. The Cluster service starts a new Resource Monitor and brings the
        resources back online.
    takeaway: >-
      When a Resource Monitor crashes, all of its resources fail together. Look for event 1146 before you
      investigate each resource.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  service-hangs:
    fix:
      - >-
        Do not restart or move anything. The unresponsive Cluster service is terminated and restarted
        automatically.
    takeaway: >-
      If the Cluster service terminates unexpectedly, the Service Control Manager restarts it. You do not need
      to restart Windows.
    question: Is the cluster stuck, or is it already recovering? How can you tell?
  paused:
    fix:
      - In Cluster Administrator, right-click NODE2 and select “Resume Node”.
    takeaway: >-
      A paused node remains a cluster member but cannot take over an EVS, even after a restart. Resume the
      node as soon as maintenance is complete.
    question: If the active node failed now, would the other node be able and allowed to take over?
  stopped:
    fix:
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      A running server is not necessarily a running cluster node. Windows does not restart a Cluster service
      that an administrator has stopped.
    question: If the active node failed now, would the other node be able and allowed to take over?
  disk-owners:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Disk S resource and add NODE2 to the possible
        owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  name-owners:
    fix:
      - >-
        In Cluster Administrator, open the properties of the EVS1 Network Name resource and add NODE2 to the
        possible owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  second:
    summary: Windows stopped responding on {hit:second|the active node}.
tempting:
  does-not-wait: >-
    Restarting NODE1 during recovery prolongs the outage. Because NODE2 cannot take over, users must wait
    while Information Store recovery starts over on NODE1.
lessons:
  - >-
    Before you intervene, check whether the cluster is already recovering. Pending states are temporary. If
    you interrupt recovery, it starts over.
  - >-
    Even if the cluster recovers automatically, check afterward whether the passive node could have taken
    over.
  - >-
    If users ask for a restart during recovery, explain what the cluster is doing and give them an estimated
    recovery time instead.
