title: Outlook Web Access is failing
summary: >-
  Outlook works, but Outlook Web Access users report errors. Locate the fault before you restart any servers.
  The cause varies from run to run.
briefing:
  - >-
    Situation: At 10:30 AM on Monday, the branch office calls: “Webmail is broken. Sometimes it works for my
    colleague but not for me, and sometimes it's the other way around. It might be down for everyone by now.
    It has to be the mail server. Can you please restart it?”
  - >-
    Task: Restore Outlook Web Access for the 200 users who connect to mail.corp.example through WEB1 and
    WEB2. Then make sure that the cluster is fully redundant.
  - >-
    Constraints: Do not interrupt service for the 200 Outlook users, who are currently unaffected. Any outage
    for these users also counts as downtime.
plan:
  - { label: NLB cluster, value: "mail.corp.example, 10.1.0.50, hosts WEB1 and WEB2" }
  - { label: Cluster, value: "MAILCLUS, nodes NODE1 and NODE2, EVS1 on NODE1" }
  - { label: Back-end connection, value: "HTTP on port 80 (EVS1 has no certificate)" }
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        If half the Outlook Web Access users are affected, suspect one front-end server. If all Outlook Web
        Access users are affected, suspect a component that both servers rely on.
      - >-
        Network Load Balancing (NLB) does not detect an unresponsive web service. On WEB1 and WEB2, check the
        System log for web service errors. Also verify that both hosts have converged and that the EVS1 HTTP
        resource is online.
      - - "{twists}"
        - >-
          If a web service is not responding, use Network Load Balancing Manager to stop the affected host.
          The other host takes over its traffic. Then restart the affected server.
        - >-
          Otherwise, start any stopped hosts and bring the HTTP resource online. Because EVS1 has no
          certificate, make sure that its HTTP virtual server does not require SSL.
  redundancy:
    title: Restore redundancy
    hints:
      - Check both front-end servers, both nodes, and all redundant cable connections.
      - >-
        The top bar shows where redundancy is missing. Network Load Balancing Manager shows whether both
        hosts have converged.
      - - "{twists}"
        - Fix the remaining problem, and wait until both front-end servers are back in service.
twists:
  paused: NODE2 was paused, so no groups could fail over to it.
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  node2-path: HBA2 on NODE2 was not connected to port B1 on ARRAY1.
  web1-hangs: >-
    The web service on WEB1 stopped responding, but NLB continued to direct half the clients to that host.
  web2-hangs: >-
    The web service on WEB2 stopped responding, but NLB continued to direct half the clients to that host.
  both-stopped: An administrator had stopped NLB on both hosts and had not restarted it.
  instance-offline: An administrator had taken the EVS1 HTTP resource offline.
  not-restarted: >-
    The EVS1 HTTP resource failed. The cluster did not restart the resource, because a colleague had disabled
    automatic restart.
  certificate: >-
    The HTTP virtual server on EVS1 was configured to require SSL, but no certificate was installed.
tempting:
  restarts-the-mail-server: >-
    Restarting the active node extends the outage to Outlook users, even though the fault affects only
    Outlook Web Access.
lessons:
  - >-
    To isolate a fault, trace the request path from the browser to the disk. Check which clients can reach
    each component along the path.
  - >-
    NLB detects host failures, but not application failures. A host continues to receive traffic even if its
    web service stops responding.
  - Whenever possible, avoid fixes that interrupt service for unaffected users.
