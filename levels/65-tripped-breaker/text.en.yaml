title: The mail rack has gone dark
summary: >-
  Every device has two power feeds, yet the whole rack is down. The cause varies from run to run.
briefing:
  - >-
    Situation: It is 10:20 AM on Friday, and 400 users have no email. Your manager meets you at the door of
    the server room: “Facilities says that they lost only one feed. We paid for two of everything! Just turn
    it all back on.”
  - >-
    Task: Restore email, and then restore redundancy with the power cabling specified in “Names and
    addresses”. No faulty part may remain in the mail system. Facilities will then test your work by turning
    off a feed.
  - >-
    Advice: Only a technician can repair a feed, which takes 20 minutes. Nobody needs the test lab today. When
    the power is back, check the LEDs at the front and the rear.
information:
  - label: Mail system
    value: NODE1, NODE2, DC1, ARRAY1, LAN-SW1
  - label: PDU-A, PDU-B
    value: 2,000 W each, on FEED-A and FEED-B
  - label: PDU-C
    value: 3,600 W, on FEED-C
  - label: Power draw
    value: Array 500 W, node or test server 400 W, DC1 200 W, switch 50 W
  - label: Test lab
    value: TEST1, TEST2, ARRAY2. It can stay off.
objectives:
  mail:
    title: Restore email
    hints:
      - >-
        Follow the power from each feed to the devices, and read the displays. Find out why each side of the
        rack is dead.
      - >-
        A breaker trips again if the reason remains. Add up the watts that a PDU would have to deliver before
        you reset it. DC1 and ARRAY1 start automatically when power returns, but you must turn on the nodes.
      - - "{fixes:root}"
  redundancy:
    title: Restore redundancy
    hints:
      - Both nodes must be up, and each one needs two live feeds and two storage paths.
      - >-
        Power is redundant only if either PDU can carry the whole load alone. Use the pager to call a
        technician for a failed feed.
      - - "{fixes}"
  survive:
    title: Keep email running during the feed test
    hints:
      - No further action is required. Facilities turns off one feed for three minutes.
      - Watch the display on the other PDU. Its load doubles during the test.
      - Skip ahead until both feeds are live again.
twists:
  second-cords: >-
    Three lab devices had their second cords in PDU-B. When FEED-A failed, PDU-B had to deliver 2,200 W, and
    its breaker tripped.
  chained-pdu: >-
    PDU-C was plugged into PDU-B instead of FEED-C. When FEED-A failed, PDU-B had to deliver 2,450 W, and its
    breaker tripped.
  one-sided: >-
    TEST1 and ARRAY2 had both of their cords in PDU-A. When FEED-B failed, PDU-A had to deliver 2,450 W, and
    its breaker tripped.
  new-array: >-
    ARRAY2 was connected to PDU-A and PDU-B. When FEED-B failed, PDU-A had to deliver 2,050 W, and its breaker
    tripped.
  controller: Controller B of ARRAY1 had failed, so each node had only one storage path.
  battery: The cache battery of ARRAY1 had failed, so the array was not caching writes.
  noise-heartbeat: The private network link of NODE2 dropped for a few seconds.
  noise-router: The router did not respond for 15 seconds.
  noise-dns: The DNS server rejected registrations for a few seconds.
causes:
  second-cords:
    fix:
      - Move the second cords of TEST1, TEST2, and ARRAY2 from PDU-B to PDU-C.
      - Reset the breaker of PDU-B, and turn on NODE1 and NODE2.
    takeaway: >-
      A second cord is not a standby. Two power supplies share the load, so each cord uses part of its PDU’s
      capacity.
    question: >-
      How many watts would each PDU deliver if it had to supply everything that is connected to it?
  chained-pdu:
    fix:
      - Move the cord of PDU-C from PDU-B to FEED-C.
      - Reset the breaker of PDU-B, and turn on NODE1 and NODE2.
    takeaway: >-
      Plugging one PDU into another adds outlets but no capacity. The first PDU carries the load of both.
    question: >-
      How many watts would each PDU deliver if it had to supply everything that is connected to it?
  new-array:
    fix:
      - Move both cords of ARRAY2 to PDU-C.
      - Reset the breaker of PDU-A, and turn on NODE1 and NODE2.
    takeaway: >-
      Each PDU showed only 51 percent on a normal day. Above 50 percent, two feeds are no longer redundant.
    question: >-
      How many watts would each PDU deliver if it had to supply everything that is connected to it?
  one-sided:
    fix:
      - Move all cords of TEST1 and ARRAY2 from PDU-A to PDU-C.
      - Reset the breaker of PDU-A, and turn on NODE1 and NODE2.
    takeaway: >-
      A free outlet is not free capacity. Each PDU must keep enough in reserve to take over the other one’s
      load.
    question: >-
      How many watts would each PDU deliver if it had to supply everything that is connected to it?
  one-sided-feed:
    summary: FEED-B failed, and its load moved to the other PDU.
    fix:
      - Call a technician to repair FEED-B, and make sure that PDU-B is connected to it.
    question: Does each PDU have the feed that the plan gives it, and is that feed live?
  second-cords-feed:
    summary: FEED-A failed, and its load moved to the other PDU.
    fix:
      - Call a technician to repair FEED-A, and make sure that PDU-A is connected to it.
    question: Does each PDU have the feed that the plan gives it, and is that feed live?
  chained-pdu-feed:
    summary: FEED-A failed, and its load moved to the other PDU.
    fix:
      - Call a technician to repair FEED-A, and make sure that PDU-A is connected to it.
    question: Does each PDU have the feed that the plan gives it, and is that feed live?
  new-array-feed:
    summary: FEED-B failed, and its load moved to the other PDU.
    fix:
      - Call a technician to repair FEED-B, and make sure that PDU-B is connected to it.
    question: Does each PDU have the feed that the plan gives it, and is that feed live?
  feed-test:
    summary: Facilities turned off {hit:feed-test|a feed} for three minutes to test the repair.
  controller:
    fix:
      - Replace controller B of ARRAY1, whose LED is amber.
    takeaway: >-
      Multipathing hides a failed controller. Check the whole array, and not only the part that was reported.
    question: Which other LEDs in the rack are not green?
  battery:
    fix:
      - Replace the cache battery of ARRAY1. You do not need to wait for it to charge.
    takeaway: >-
      Without a charged cache battery, an array writes slowly. A new battery takes about two hours to charge.
    question: Which other LEDs in the rack are not green?
tickets:
  feed-test:
    from: Facilities
    says: We have turned off the other feed for the test. Is your rack still running?
tempting:
  resets-first: >-
    Resetting the breaker does not remove the overload. It trips again a minute after the nodes are turned on,
    and cuts their power while they start.
  waits-for-the-feed: >-
    One feed can supply the mail system. If you wait for the technician before you restore service, users wait
    too.
lessons:
  - >-
    Two feeds are redundant only if each one can carry the whole load. Keep each PDU at or below 40 percent of
    its rating, so that it stays within 80 percent when the other feed fails.
  - >-
    A tripped breaker is a symptom. Find the overload and remove it before you reset the breaker.
