title: Replace a drive
summary: Find a failed drive by its LED, and replace it while 120 users keep working.
briefing:
  - >-
    Situation: A drive in the storage array, ARRAY1, failed last night. The mailboxes of 120 users are stored
    on that array, but nobody has noticed a problem.
  - >-
    Concept: A RAID set spreads one shared disk, which the array calls a LUN, over several drives. A RAID 5
    set survives the loss of one drive, and is then called degraded. If it loses a second drive, the disk
    stops. When you insert a replacement, the array rebuilds the missing data from the other drives.
  - >-
    Task: Replace the failed drive with one from the spares cart. Leave the array and the servers running. The
    job is done when the RAID set is fully redundant again.
information:
  - label: Bays 1 and 2
    value: LUN 1 (Q:, quorum), RAID 1, 36 GB drives
  - label: Bays 3 to 6
    value: LUN 2 (S:, mailboxes), RAID 5, 72 GB drives
  - label: Drive LEDs
    value: 'Green: online. Amber: failed. Flashing green: rebuilding.'
objectives:
  remove:
    title: Remove the failed drive
    why: >-
      Select “Front”, and drag the failed drive from ARRAY1 to the spares cart. Check the LEDs first, because
      the set cannot lose another drive.
    hints:
      - The drives are on the front of ARRAY1. Each one has an LED.
      - Only one drive has an amber LED. Leave every drive with a green LED in place.
      - - Select “Front” below the rack.
        - Drag the drive in bay 5 of ARRAY1 to the spares cart.
  install:
    title: Install a replacement
    why: >-
      Choose a drive on the spares cart, and drag it into the empty bay of ARRAY1. It must be at least as
      large as the other drives in its set.
    hints:
      - The spares cart has two new drives of different sizes.
      - The other drives in this set hold 72 GB each. An amber LED on a new drive means that it is too small.
      - - Drag the 72 GB drive from the spares cart into bay 5.
        - Let the simulation run for 30 seconds while the drive spins up.
  rebuild:
    title: Wait for the rebuild
    why: >-
      The LED flashes green while the array rebuilds the drive. The set is not redundant until the rebuild has
      finished.
    hints:
      - The rebuild takes about two and a half hours. Do not remove another drive during that time.
      - >-
        If you removed a working drive and the disk has stopped, put that drive back into its bay. Then
        re-enable the LUN on ARRAY1, and bring the EVS1 group online in Cluster Administrator.
      - Skip ahead until the LED in bay 5 stops flashing.
tempting:
  pulls-the-wrong-drive: >-
    Removing a working drive from a degraded RAID 5 set stops the disk. A failover cannot help, because both
    nodes use the same disk.
lessons:
  - >-
    RAID hides a failed drive from Windows and from the cluster. Only the LED and the array’s alerts report
    it, so someone must watch them.
  - A degraded set has no redundancy until its rebuild has finished. Replace a failed drive promptly.
  - A rebuild reads every other drive in the set, so users notice that Outlook is slower until it ends.
