title: { en: On call, de: Rufbereitschaft }
summary:
  en: Run a cluster for a whole shift, and decide when to act and when to wait.
  de: >-
    Betreuen Sie einen Cluster eine ganze Schicht lang, und entscheiden Sie, wann Sie eingreifen und wann Sie
    abwarten.
track: troubleshooting
labs:
  - 36-fifteen-minutes
  - 75-one-technician
  - 40-comes-and-goes
  - 37-half-an-hour
  - 38-an-hour
  - 49-on-call-shift
optionalLabs: [75-one-technician]
extraLabs: [36-fifteen-minutes, 38-an-hour]
handbook: [failover-limits, unsafe-actions, then-and-now]
practice: [failover-limits, restart, events, dns-and-wins, node-software]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: priorities
    title: { en: Priorities in an incident, de: Prioritäten bei einem Vorfall }
    idea:
      en: >-
        When the pager goes off, work in this order: restore service, restore redundancy, and then record the
        cause. Here, NODE1 has failed and EVS1 is running on NODE2. The users are working, but the cluster has
        no spare.
      de: >-
        Wenn der Pager alarmiert, gilt diese Reihenfolge: Betrieb wiederherstellen, Redundanz
        wiederherstellen, Ursache dokumentieren. Hier ist NODE1 ausgefallen, und EVS1 läuft auf NODE2. Die
        Benutzer arbeiten, aber der Cluster hat keine Reserve mehr.
    before: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
    picture:
      context: [users, nodeRoles]
      sketch:
        title: { en: Priorities, de: Prioritäten }
        connect: arrows
        rows:
          - - text: { en: 1. Restore service, de: 1. Betrieb wiederherstellen }
          - - text: { en: 2. Restore redundancy, de: 2. Redundanz wiederherstellen }
          - - text: { en: 3. Record the cause, de: 3. Ursache dokumentieren }
    question:
      cites: [P-24, F-50]
      text:
        en: What should you do to restore redundancy without another outage?
        de: Wie stellen Sie die Redundanz ohne einen weiteren Ausfall wieder her?
      goal:
        - { always: { for: 1m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } } }
        - { expect: { node: NODE1, state: Up } }
      options:
        - id: start
          right: true
          do: [{ powerOn: NODE1 }, { wait: 6m }]
          text: { en: "Start NODE1, and leave EVS1 on NODE2.", de: NODE1 starten und EVS1 auf NODE2 lassen }
        - id: back
          do: [{ powerOn: NODE1 }, { wait: 6m }, { move: { group: EVS1, to: NODE1 } }]
          text:
            en: Start NODE1, and move EVS1 back to it.
            de: NODE1 starten und EVS1 dorthin zurückverschieben
        - id: nothing
          do: [{ wait: 6m }]
          text:
            en: Wait, because the cluster restarts NODE1.
            de: Abwarten, weil der Cluster NODE1 neu startet
      explanation:
        en: Either node can be the passive one. Moving EVS1 back would interrupt users again and gain nothing.
        de: >-
          Jeder der beiden Knoten kann der passive sein. Ein Zurückverschieben würde den Betrieb erneut
          unterbrechen und nichts bringen.

  - id: alerts
    title: { en: Alerts that need no action, de: Alarme ohne Handlungsbedarf }
    idea:
      en: >-
        Windows and the cluster recover from many faults automatically. Before you act on an alert, check
        whether users are affected and whether recovery is already in progress. A fault that keeps returning
        does need your attention.
      de: >-
        Windows und der Cluster beheben viele Störungen automatisch. Prüfen Sie bei einem Alarm zuerst, ob
        Benutzer betroffen sind und ob die Wiederherstellung bereits läuft. Um eine Störung, die immer
        wiederkehrt, müssen Sie sich dagegen kümmern.
    picture:
      context: [users, clusterService, states]
      sketch:
        title: { en: Two kinds of alert, de: Zwei Arten von Alarmen }
        connect: arrows
        rows:
          - - text: { en: "Alert: a resource has restarted", de: "Alarm: Ressource neu gestartet" }
              tone: warning
            - text: { en: "Alert: users have no email", de: "Alarm: Benutzer ohne E-Mail" }
              tone: warning
          - - text: { en: No action needed, de: Kein Handlungsbedarf }
              detail:
                en: "Users are unaffected, and recovery is in progress"
                de: "Niemand ist betroffen, und die Behebung läuft"
              tone: good
            - text: { en: Action needed, de: Handlungsbedarf }
              detail:
                en: "Users are affected, or the fault returns"
                de: "Benutzer sind betroffen, oder der Fehler kehrt zurück"
              tone: alarm
    question:
      cites: [W-25, N-21]
      text:
        en: >-
          The Cluster service on the passive node crashes, and you do nothing. What is the situation four
          minutes later?
        de: >-
          Der Clusterdienst auf dem passiven Knoten stürzt ab, und Sie unternehmen nichts. Wie ist die Lage
          vier Minuten später?
      steps: [{ fault: { kind: serviceCrash, node: NODE2 } }, { wait: 4m }]
      options:
        - id: back
          right: true
          holds:
            - { expect: { node: NODE2, state: Up } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
          text: { en: NODE2 has rejoined the cluster., de: NODE2 ist dem Cluster wieder beigetreten. }
        - id: down
          holds: [{ expect: { node: NODE2, state: Down } }]
          text: { en: NODE2 is still Down., de: NODE2 ist noch immer inaktiv. }
        - id: outage
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }]
          text: { en: EVS1 has been restarted., de: EVS1 wurde neu gestartet. }
      explanation:
        en: >-
          Windows restarts the Cluster service automatically. Note the event, and investigate if it happens
          again.
        de: >-
          Windows startet den Clusterdienst automatisch neu. Notieren Sie das Ereignis, und gehen Sie ihm
          nach, wenn es sich wiederholt.

  - id: threshold
    title: { en: The failover threshold, de: Der Failoverschwellenwert }
    idea:
      en: >-
        If an application fails on every node, moving it back and forth achieves nothing. A group's failover
        threshold therefore limits its failovers, by default to ten in six hours. Files has a threshold of two
        and has already failed over twice.
      de: >-
        Fällt eine Anwendung auf jedem Knoten aus, bringt ein ständiges Hin- und Herwechseln nichts. Der
        Failoverschwellenwert einer Gruppe begrenzt deshalb ihre Failover, standardmäßig auf zehn in sechs
        Stunden. Files hat den Schwellenwert zwei und bereits zwei Failover hinter sich.
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Files
          owner: NODE1
          failover: { threshold: 2 }
          resources: [{ name: Share, threshold: 0 }]
    before: [{ fail: Share }, { wait: 30s }, { fail: Share }, { wait: 30s }]
    picture: { subject: [failoverThreshold], context: [states] }
    question:
      cites: [P-7, F-36]
      text:
        en: Files fails once more and has no restarts left. What does the cluster do?
        de: Files fällt erneut aus, und die Neustarts sind aufgebraucht. Wie reagiert der Cluster?
      steps: [{ fail: Share }, { wait: 30s }]
      options:
        - id: moves
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: It moves Files to the other node., de: Er verschiebt Files auf den anderen Knoten. }
        - id: restarts
          holds: [{ expect: { group: Files, owner: NODE1, state: Online } }]
          text: { en: It restarts Files on the same node., de: Er startet Files auf demselben Knoten neu. }
        - id: failed
          right: true
          holds: [{ expect: { group: Files, state: Failed } }]
          text: { en: It leaves Files in the Failed state., de: Er belässt Files im Status „Fehlgeschlagen“. }
      explanation:
        en: The cluster has given up. After you fix the cause, you must bring the group online yourself.
        de: >-
          Der Cluster hat aufgegeben. Nachdem Sie die Ursache behoben haben, müssen Sie die Gruppe selbst
          online schalten.

check:
  - id: can-it-wait
    taughtBy: priorities
    before: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
    question:
      cites: [F-7, P-20]
      text:
        en: >-
          NODE1 failed on Friday, and you postponed the repair because email was working. On Saturday, you
          restart NODE2 to install an update. What do users notice?
        de: >-
          NODE1 ist am Freitag ausgefallen, und Sie haben die Reparatur verschoben, weil E-Mail funktionierte.
          Am Samstag starten Sie NODE2 für ein Update neu. Was bemerken die Benutzer?
      steps: [{ reboot: NODE2 }, { wait: 20m }]
      options:
        - id: nothing
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1500 } }
          text:
            en: Nothing, because the restart is planned
            de: Nichts, weil der Neustart geplant ist
        - id: repair
          holds:
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
          text:
            en: An outage until NODE1 is repaired
            de: Einen Ausfall, bis NODE1 repariert ist
        - id: down
          right: true
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1501 } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text:
            en: An outage until NODE2 is running again
            de: Einen Ausfall, bis NODE2 wieder läuft
      explanation:
        en: >-
          A failover uses up the spare, so even a planned restart now causes an outage. An incident is not
          over until you have restored redundancy.
        de: >-
          Ein Failover braucht die Reserve auf, daher führt nun selbst ein geplanter Neustart zum Ausfall. Ein
          Vorfall ist erst erledigt, wenn Sie die Redundanz wiederhergestellt haben.

  - id: in-progress
    taughtBy: alerts
    before: [{ fault: { kind: power, node: NODE1 } }, { wait: 1m }]
    question:
      cites: [F-7, E-49]
      text:
        en: >-
          NODE1 failed a minute ago. EVS1 has moved to NODE2, and its Information Store is starting. Which
          action restores email soonest?
        de: >-
          NODE1 ist vor einer Minute ausgefallen. EVS1 ist auf NODE2 gewechselt, und der Informationsspeicher
          startet gerade. Womit ist E-Mail am schnellsten wieder verfügbar?
      goal: [{ at: 150s }, { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
      options:
        - id: wait
          right: true
          do: [{ wait: 1s }]
          text: { en: Let Exchange finish starting., de: Den Start von Exchange abwarten }
        - id: reboot
          do: [{ reboot: NODE2 }]
          text: { en: Restart Windows on NODE2., de: Windows auf NODE2 neu starten }
        - id: service
          do: [{ stopService: NODE2 }, { wait: 1m }, { startService: NODE2 }]
          text: { en: Restart the Cluster service on NODE2., de: Den Clusterdienst auf NODE2 neu starten }
      explanation:
        en: Recovery is already in progress. Any restart makes Exchange begin again.
        de: Die Wiederherstellung läuft bereits. Nach jedem Neustart muss Exchange von vorn beginnen.

  - id: after-threshold
    taughtBy: threshold
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Files
          owner: NODE1
          failover: { threshold: 2 }
          resources: [{ name: Share, threshold: 0 }]
    before: [{ fail: Share }, { wait: 30s }, { fail: Share }, { wait: 30s }, { fail: Share }, { wait: 30s }]
    question:
      cites: [P-7, R-50]
      text:
        en: >-
          Files has exceeded its failover threshold and is in the Failed state. You have fixed the cause. How
          do you restore service?
        de: >-
          Files hat den Failoverschwellenwert überschritten und ist fehlgeschlagen. Sie haben die Ursache
          behoben. Wie stellen Sie den Betrieb wieder her?
      goal: [{ within: { time: 2m, expect: { group: Files, state: Online } } }]
      options:
        - id: online
          right: true
          do: [{ online: { group: Files } }]
          text: { en: Bring the group online., de: Die Gruppe online schalten }
        - id: wait
          do: [{ wait: 10m }]
          text: { en: Wait for the cluster to retry., de: Auf einen neuen Versuch des Clusters warten }
        - id: raise
          do: [{ set: { group: Files, failover: { threshold: 10 } } }]
          text: { en: Raise the failover threshold., de: Den Failoverschwellenwert erhöhen }
      explanation:
        en: The cluster does not try again by default, and a higher threshold applies only to future failures.
        de: >-
          Standardmäßig unternimmt der Cluster keinen weiteren Versuch, und ein höherer Schwellenwert gilt
          erst für künftige Fehler.

today:
  same:
    en: >-
      The priorities are the same on every platform, including the cloud: restore service, restore redundancy,
      and learn from the incident. Automatic recovery still has limits.
    de: >-
      Die Prioritäten sind auf jeder Plattform dieselben, auch in der Cloud: Betrieb wiederherstellen,
      Redundanz wiederherstellen, aus dem Vorfall lernen. Auch heute hat die automatische Wiederherstellung
      Grenzen.
  different:
    en: >-
      A failed role is retried automatically after a while. With Exchange Online, Microsoft operates the
      servers, and your on-call work shifts to identities, networks and clients.
    de: >-
      Eine fehlgeschlagene Rolle wird nach einiger Zeit automatisch erneut gestartet. Bei Exchange Online
      betreibt Microsoft die Server, und Ihre Rufbereitschaft verlagert sich auf Identitäten, Netzwerke und
      Clients.
