title: Design for a law firm
summary: >-
  A law firm with 600 users needs reliable email on a fixed budget. Find out which failures matter most.
briefing:
  - >-
    Customer: Hale & Moreno is a law firm with 600 Outlook users in one building. Last year, an email outage
    made the firm miss a court deadline, and the partners have now approved a budget for a new Exchange
    system.
  - >-
    Site: The server room has one rack, one domain controller and one building power feed, and nothing is
    cabled yet. The power fails about four times a year, for half an hour each time. Users can reach the room
    only through a switch that has an uplink.
  - >-
    Task: Design a system that stays within the budget and meets the downtime target. Buy and cable the parts,
    add one virtual server on the design sheet, and then select “Build and test”. The sheet’s other settings
    can keep their defaults. You can test as often as you like before you submit a design.
  - >-
    Advice: Start with two servers, a switch, a storage array and a PDU, because the feed has only four
    outlets. Licenses count toward the cost.
objectives:
  design:
    title: Submit a design that meets the brief
    hints:
      - >-
        Start with the cheapest design that works, and test it. Then spend your money on the first row of the
        failure table.
      - >-
        A second node protects only against a server failure. What else do both nodes depend on? Also compare
        the runtime of each UPS at its load with the length of a power outage.
      - - >-
          Buy two servers with expansion slots, and install a network card and an HBA in each. Connect both
          HBAs to one storage array, and join the network cards with a crossover cable.
        - >-
          Buy two uplink switches and a second domain controller. Connect the switches to each other, and
          connect one node and one domain controller to each.
        - >-
          Connect a large UPS and a PDU to the feed. Power each node and the array from both. Put one switch
          and its domain controller on the UPS, and the other two on the PDU.
        - On the design sheet, add one virtual server with an active node and a standby node.
designs:
  solution: Two switches and a large UPS
  two-feeds: Two switches and two building feeds
  core-switch: One core switch and a large UPS
lessons:
  - >-
    A cluster removes only the server as a single point of failure. Power, the client network and Active
    Directory can together cause as much downtime as the server did.
  - >-
    Expected downtime is the failure rate multiplied by the length of the outage. Rank the risks by that
    product, and accept those that cost more to remove than they are worth.
