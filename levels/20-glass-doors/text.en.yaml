title: Load-balance Outlook Web Access
summary: >-
  Configure two front-end servers to share one IP address so that Outlook Web Access stays available if either
  server fails.
briefing:
  - >-
    Situation: It is 1:00 PM on Thursday. EVS1 is running on the cluster, and Outlook users can access their
    mailboxes. Another 100 users need Outlook Web Access at mail.corp.example, but no server responds at
    that address yet.
  - >-
    Task: Create a Network Load Balancing (NLB) cluster with WEB1 and WEB2 as its hosts. Load-balance only
    HTTP and HTTPS traffic. Outlook Web Access must stay available without your help when one host fails.
  - >-
    Advice: Do not use a server cluster for WEB1 and WEB2. These front-end servers forward requests to EVS1
    and do not store mailboxes. Do not rely on WEB1 alone. This older server has stopped responding in the
    past.
  - >-
    Tools: You need Network Connections and Network Load Balancing Manager.
information:
  - label: NLB adapter
    value: NIC1 on each host
objectives:
  doors:
    title: Create the NLB cluster with the planned settings
    hints:
      - >-
        NLB requires a static IP address on each host. One of the two servers does not have a static address
        yet.
      - >-
        In Network Load Balancing Manager, create the cluster. The wizard prompts you for the cluster IP
        address and then for the first host. To add the second host, select “Add Host”.
      - - On WEB2, open Network Connections and assign the static IP address to NIC1.
        - >-
          On WEB1, open Network Load Balancing Manager and select “Cluster” > “New”. Enter the cluster's IP
          address and fully qualified domain name. On the “Port Rules” page, replace the default rule with one
          rule for TCP port 80 and one for TCP port 443.
        - >-
          On the “Connect” page, enter WEB1 and select its network connection. Then set the priority to 1 and
          select “Finish”.
        - Select “Cluster” > “Add Host”, and add WEB2 with priority 2.
  survive:
    title: Survive the failure of a front-end server
    hints:
      - NLB hosts exchange heartbeats once per second.
      - If a host misses five heartbeats, the remaining hosts converge without it.
      - >-
        Select “Skip to the next alert”, and then watch the Client access
        panel.
  again:
    title: Keep Outlook Web Access available on the remaining host
    hints:
      - Does the NLB cluster have a second host?
      - In Network Load Balancing Manager, check which hosts have the status “Converged”.
      - - Make sure that WEB2 is turned on and has a static IP address.
        - Select “Cluster” > “Add Host”, and add WEB2 with a unique priority.
lessons:
  - >-
    Use NLB for front-end servers and a server cluster for mailbox servers. Never run NLB and the Cluster
    service on the same computer.
  - >-
    Every host must have the same port rules and a unique priority. Network Load Balancing Manager enforces
    both requirements.
  - >-
    A host failure interrupts service for about 8 seconds and affects only the users on that host. If a host
    is running but its web service stops responding, NLB does not detect the failure.
