title: Schedule database maintenance
summary: >-
  Two Exchange Virtual Servers are due for database maintenance tonight, but you have only one GOexchange
  license.
briefing:
  - >-
    Situation: It is 8:00 PM on Saturday. EVS1 runs on NODE1, and EVS2 runs on NODE2. Their databases have
    never been checked. Management has purchased GOexchange, a tool that checks, repairs, and defragments
    Exchange stores. An electrician is working behind the rack near NODE1 tonight.
  - >-
    Task: EVS1 needs monthly maintenance at 10:00 PM. The first run must start on NODE1 tonight, even if
    something fails before then. EVS2 needs a one-time run by 10:00 AM tomorrow. Users expect only one run per
    virtual server. When you finish, each virtual server must be on its original node, and next month's job
    must be able to run for EVS1.
  - >-
    Advice: You have only one license. The license is tied to the first node on which you install GOexchange.
    Stores are dismounted for several hours during maintenance. This planned downtime does not affect your
    medal, but downtime from additional runs does.
  - >-
    Tools: You need GOexchange Setup, the GOexchange Console, and Cluster Administrator.
information:
  - label: EVS1
    value: 200 users, on NODE1
  - label: EVS2
    value: 120 users, on NODE2
  - label: License
    value: One server, 250 mailboxes, intended for NODE1
objectives:
  planned:
    title: Schedule recurring maintenance for EVS1
    hints:
      - >-
        GOexchange accesses the database files directly, so it must run on the node that owns the EVS1 disk.
      - >-
        Install GOexchange on NODE1 and create a job. Set up a recurring schedule that allows enough time
        for the job to finish.
      - - >-
          On NODE1, select “Start” > “All Programs” > “GOexchange” > “GOexchange Setup”. EVS1 is the only
          virtual server that you can select.
        - >-
          In the “GOexchange Console”, select NODE1, and then select “Action” > “New Job”. Accept the default
          settings.
        - >-
          Select the job, and then select “Action” > “Schedule”. Enter 22:00 as the start time and select
          “Every 30 days”.
  survive:
    title: Survive the failure of NODE1
    hints:
      - No action is required before the failure.
      - Watch where EVS1 comes online, and consider what that means for the job.
      - Select “Skip to the next alert” in the top bar.
  back:
    title: Make sure that tonight’s job can reach EVS1
    hints:
      - The job and its license stay on NODE1. Where is EVS1 now?
      - Both power cables were unplugged from NODE1. Repair the node, and return EVS1 to it before 10:00 PM.
      - - On NODE1, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
        - >-
          Wait until NODE1 is up. In Cluster Administrator, right-click the EVS1 group and select “Move
          Group”.
  first:
    title: Complete maintenance on the EVS1 stores
    hints:
      - The job starts automatically if EVS1 is on NODE1 at the scheduled time.
      - >-
        The job takes three hours. Do not move EVS1 during that time.
      - - >-
          If it was already past 10:00 PM when you created the schedule, select the job, and then select “Run
          Now”.
        - Skip ahead until the job is complete.
  second:
    title: Complete maintenance on the EVS2 stores
    hints:
      - >-
        A job for “All stores” does not always cover every store on the node. Under “History”, open the job
        report to see which stores were actually processed.
      - >-
        GOexchange processes only the virtual server for which it is licensed. You can reassign the license
        to any virtual server on the same node.
      - - If EVS2 is not on NODE1, move it there.
        - >-
          In the GOexchange Console, select NODE1, and then select “Action” > “License Wizard”. Assign the
          license to EVS2.
        - >-
          Under “Jobs”, select a job that is configured for “All stores”, and then select “Run Now”. Wait for
          the job to finish.
  home:
    title: Move EVS2 back to NODE2
    hints:
      - NODE1 is hosting both virtual servers.
      - Do not move EVS2 while its maintenance job is running.
      - In Cluster Administrator, right-click the EVS2 group and select “Move Group”.
  next-month:
    title: Make sure that next month's job covers EVS1
    hints:
      - The job is still scheduled. Which virtual server will the job try to process?
      - >-
        The license is still assigned to EVS2, which is no longer on NODE1. The monthly job would stop after
        a minute without processing any stores.
      - - >-
          In the GOexchange Console, select NODE1, and then select “Action” > “License Wizard”. Assign the
          license to EVS1.
        - Under “Schedule”, verify that the job has a recurring schedule and shows no warning.
lessons:
  - >-
    Each GOexchange installation maintains one virtual server on the local node. The job skips any other
    virtual server on the node, but still reports success.
  - >-
    Jobs and schedules do not fail over. Because you have only one license, EVS2 receives no scheduled
    maintenance. EVS1 is also skipped if it is running on NODE2 at the scheduled time.
  - >-
    The node failure caused a few minutes of downtime, whereas maintenance caused several hours. Exchange
    defragments its stores online every night, so a healthy store does not normally need regular offline
    maintenance.
