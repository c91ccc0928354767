title: The cluster does not start
summary: >-
  After an overnight power outage, neither node can form the cluster. Find out why the Cluster service stops,
  and restore mailbox access.
briefing:
  - >-
    Situation: It is 7:00 AM on Saturday. Power has been restored after a planned overnight outage, but both
    nodes are still off. Turning on the nodes will not be enough to start the cluster. There is no backup of
    the quorum disk.
  - >-
    Task: Restore mailbox access and full redundancy. Leave no temporary workaround in place.
  - >-
    Advice: Work quickly, because the 300 users on the early shift are already waiting. Downtime is counted
    from the start of the level. On each node, Event Viewer and Services are under “Start” > “Administrative
    Tools”. You can enter start parameters in a service's properties.
objectives:
  mail:
    title: Restore mailbox access
    hints:
      - >-
        One running node is enough to form the cluster. In its System log, which error does ClusSvc report
        just before the service stops?
      - >-
        To form a cluster, the Cluster service must log on, load its configuration, and bring the quorum
        resource online. Find the step that fails, and look up the event in the handbook.
      - - "{fixes}"
  redundancy:
    title: Restore redundancy
    hints:
      - The cluster must be running before the second node can join it.
      - >-
        The second node does not need a start parameter. When the node joins, it receives the cluster database
        from the running node.
      - Turn on NODE2 and wait until its state is Up.
causes:
  quorum-log:
    summary: The quorum log was corrupt, which became apparent only when a node had to form the cluster.
    fix:
      - Turn on NODE1, and wait until Windows has started and the Cluster service has stopped again.
      - >-
        At a command prompt on NODE1, run `net start clussvc /resetquorumlog`. Do not use this parameter on
        NODE2.
      - When the cluster is running, turn on NODE2.
    question: How far does the Cluster service get before it stops?
lessons:
  - >-
    The quorum log records configuration changes made since the last checkpoint. The Cluster service stops if
    it cannot read this log.
  - >-
    The `/resetquorumlog` parameter rebuilds the log from the local cluster database. Use this parameter only
    on the node that was running most recently.
  - >-
    When the Service Control Manager repeatedly restarts a service, each attempt adds events to the log. Start
    troubleshooting with the first error of the outage.
