title: Design for an insurer with two sites
summary: An insurer is busiest right after a flood. Its email must not depend on any one building.
briefing:
  - >-
    Customer: Willamette Mutual is an insurer with 1,200 Outlook users. Both of its offices are near the
    river, and each one is expected to flood about once in five years. A flooded server room is out of service
    for three days.
  - >-
    Sites: Portland and Salem each have one rack and one building power feed. The only domain controller is in
    Portland. Users can reach a switch with an uplink at either site. Each cable between the sites is a leased
    line that you must pay for.
  - >-
    Task: Design a system that stays within the budget and meets the downtime target. Buy and cable the parts,
    fill in the design sheet, and then select “Build and test”. You can test as often as you like before you
    submit a design.
objectives:
  design:
    title: Submit a design that meets the brief
    hints:
      - >-
        List everything that a virtual server needs in order to run. Which of those would be missing if either
        site were lost?
      - >-
        The data and the quorum must survive at either site. If three votes are divided between two sites, one
        site always holds the majority.
      - - >-
          At each site, install a node, an array with mirroring, an uplink switch, a domain controller and a
          PDU. Connect each node to its local array and switch.
        - >-
          Run three cables between the sites: one between the switches, one between the arrays, and a
          crossover cable between the nodes.
        - >-
          On the design sheet, select a quorum disk and the second array as the mirror. Add one virtual server
          that has both nodes as owners.
designs:
  solution: One active site, without a UPS
  both-active: Two active sites, each with a UPS
lessons:
  - >-
    A cluster survives the loss of a site only if the other site has a node, a copy of the data, a domain
    controller, an uplink and the quorum. A mirrored quorum disk is available at either site, whereas a
    majority node set cannot survive the loss of the site that has more votes.
  - >-
    A complete second site also covers a failed switch, array or power feed, so you do not need two of each at
    both sites.
