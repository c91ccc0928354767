title: Improve a charity's cluster
summary: A charity's cluster fails as often as a single server. Get the most out of a small budget.
briefing:
  - >-
    Customer: Harbor Relief is a charity with 800 Outlook users. A former volunteer built its cluster from
    donated hardware, but email still fails for several hours a year. The board has approved a small budget
    for improvements.
  - >-
    Site: The charity owns everything in the rack, and the licenses for two nodes. You can change any cable at
    no cost. The power fails about four times a year, for half an hour each time.
  - >-
    Task: Design a system that stays within the budget and meets the downtime target. Buy and cable the parts,
    fill in the design sheet, and then select “Build and test”. You can test as often as you like before you
    submit a design.
objectives:
  design:
    title: Submit a design that meets the brief
    hints:
      - Test the cluster as it is. The largest risk costs nothing to remove.
      - >-
        You cannot afford to remove every risk. Look for purchases that help with more than one row of the
        failure table.
      - - On the design sheet, make NODE2 the standby node of EVS1.
        - >-
          Buy a second uplink switch, and connect it to the first. Move NODE2 to the new switch, and connect
          DC1 to both switches.
        - >-
          Buy a large UPS, and connect both it and the PDU to the feed. Power each node and the array from
          both. Put DC1 and the first switch on the UPS, and the second switch on the PDU.
designs:
  solution: A second switch and a large UPS
  second-controller: A second switch, domain controller and small UPS
lessons:
  - >-
    Test an inherited cluster before you buy anything. Correcting its owners and cables is free and can
    achieve more than new hardware.
  - >-
    When the budget cannot cover every risk, document the ones that you accept. The design report tells the
    customer what the next dollar should buy.
