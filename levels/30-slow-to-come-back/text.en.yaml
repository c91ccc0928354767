title: Exchange is slow to recover
summary: >-
  Email becomes unavailable in the middle of the workday. Six possible causes produce similar symptoms. Decide
  whether to intervene or let the cluster recover.
briefing:
  - >-
    Situation: It is 1:55 PM on Thursday. EVS1 hosts 400 mailboxes and has run without interruption for three
    weeks. The CEO calls: “I'm about to send our biggest proposal of the year, so I need email to work. If
    anything goes wrong, restart that server immediately. Is that clear?”
  - >-
    Task: Keep any outage as short as possible, and make sure that the cluster can survive another failure.
  - >-
    Constraints: Before you intervene, check whether automatic recovery is already in progress. If recovery
    has started, decide how long you can wait for it to finish.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Exchange Virtual Server, value: "EVS1, on NODE1, disk S" }
objectives:
  mail:
    title: Recover from the first outage
    hints:
      - >-
        Wait for a pager alert. Then, in Cluster Administrator, check the EVS1 group without making any
        changes.
      - >-
        The “Online Pending” state is not an error. After a dirty shutdown, the Information Store replays its
        transaction logs. The replay is recorded in the Application log. The cluster automatically restarts a
        failed resource up to three times in 15 minutes.
      - - Do not intervene. The cluster recovers from this failure automatically.
        - Allow up to 13 minutes for recovery. If you restart the server, recovery starts over.
  redundancy:
    title: Restore redundancy
    hints:
      - Could EVS1 have failed over to NODE2 during the outage?
      - >-
        In Cluster Administrator, check the state of NODE2 and the possible owners of every EVS1 resource.
      - - "{twists}"
        - Use Cluster Administrator to fix this problem. The change does not affect users.
  again:
    title: Survive a second failure
    hints:
      - No further action is required. Wait for the next failure.
      - In the System log on NODE2, look for event 1135, followed by the group failover events.
      - If EVS1 does not come back online, check which resource has failed and which node owns it.
twists:
  store-hangs: >-
    The Information Store stopped responding. After three minutes, the cluster marked it as failed and
    restarted it.
  store-ends: The Information Store crashed and was restarted immediately.
  store-replays: >-
    The Information Store crashed and then spent 12 minutes replaying transaction logs before it came online.
  attendant-sick: >-
    The System Attendant failed a health check, so the cluster restarted all Exchange resources.
  monitor-ends: >-
    The Resource Monitor on the active node crashed, which caused all the resources that it monitored to
    fail.
  service-hangs: >-
    The Cluster service on the active node stopped responding. The service was eventually terminated and
    restarted.
  paused: NODE2 was paused, so no groups could fail over to it.
  stopped: The Cluster service was stopped on NODE2.
  disk-owners: NODE1 was the only possible owner of Disk S.
  name-owners: NODE1 was the only possible owner of the EVS1 Network Name resource.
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
    If users ask for a restart during recovery, give them an estimated recovery time instead. For example,
    explain that the server is replaying its logs and will be available in 13 minutes.
