title: Create an Exchange Virtual Server
summary: >-
  Create an Exchange Virtual Server on an existing cluster, and then return an unresponsive node to service.
briefing:
  - >-
    Situation: It is 9:00 AM on Monday. The cluster is healthy, and Exchange is installed on both nodes.
    However, no Exchange Virtual Server has been created yet.
  - >-
    Concept: Users connect to a virtual server, not to a node. It is a group with its own IP address, name,
    and disk. When the group moves to another node, Outlook finds the same server there.
  - >-
    Task: Put EVS1 into service as specified in “Names and addresses”. Later, one node will fail. EVS1 must
    fail over automatically, and you must restore full redundancy.
  - >-
    Advice: In Cluster Administrator, create a group. Add an IP address, a network name, the data disk, and
    the System Attendant, in that order. Once the virtual server is online, any interruption counts as
    downtime.
information:
  - label: Exchange groups
    value: First Administrative Group, First Routing Group
objectives:
  mail:
    title: Create EVS1 and bring it online
    steps:
      name: Bring the IP address and network name online
      attendant: Bring the System Attendant online
      store: Bring the Information Store online
    hints:
      - You need to add four resources to the group. Start with a resource that has no dependencies.
      - >-
        Create the EVS1 group with an IP Address resource and a Network Name resource. Move Disk S into the
        group and bring the group online. Then create the System Attendant resource with dependencies on the
        network name and the disk.
      - - In Cluster Administrator, select “File” > “New” > “Group” and name the group EVS1.
        - >-
          Select “New” > “Resource” and create an IP Address resource named EVS1 IP Address. Do not add any
          dependencies. Use the address 10.1.0.31, the subnet mask 255.255.0.0, and the Public network.
        - >-
          Create a Network Name resource named EVS1 Network Name. Add the IP address as a dependency, and
          enter EVS1 as the network name.
        - Right-click Disk S and select “Change Group” > EVS1. Both groups must be on the same node.
        - Bring the EVS1 group online.
        - Create a Microsoft Exchange System Attendant resource named EVS1 System Attendant.
        - >-
          Add the network name and Disk S as dependencies. Select First Administrative Group and First Routing
          Group. For the data directory, enter S:\Exchsrvr.
        - To start the new Exchange resources, bring the group online again.
  survive:
    title: Watch the failover when {hit:node-hangs|a node} stops responding
    hints:
      - >-
        When heartbeats from the active node stop, the passive node takes over. Watch the EVS1 group during
        the failover.
      - >-
        In the System log on {taker:node-hangs|the surviving node}, review event 1135 and the events that
        follow it.
      - - If both nodes can host EVS1, the group fails over automatically.
        - >-
          If EVS1 does not come online, find the failed resource. Verify that both nodes are possible owners
          of every resource in the group, including Disk S.
  redundancy:
    title: Restore redundancy
    why: >-
      The users have service again, but the cluster depends on one node. Look at the other node in the rack
      and on its screen, and decide how to restart it.
    hints:
      - When Windows stops responding, you cannot shut it down normally.
      - To force a server to turn off, press and hold its power button for four seconds.
      - - >-
          On {hit:node-hangs|the unresponsive node}, press and hold the power button until the server turns
          off. To restart the server, press the button again.
        - Wait for Windows to start. The node rejoins the cluster automatically.
        - Leave EVS1 on its current node. Moving the group would cause more downtime.
lessons:
  - >-
    Dependencies determine both the order in which you create resources and the order in which they come
    online.
  - >-
    Heartbeats reveal an unresponsive node within seconds, even though it appears to be running. Such a node
    cannot shut down cleanly, so force it off once its groups run elsewhere.
  - >-
    When you create the System Attendant, Exchange adds the Information Store and protocol resources
    automatically. These resources have the same dependencies in every Exchange Virtual Server.
