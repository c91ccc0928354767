items:
  - id: 284-acceptance-test-of-store-failure
    objective: 70-284.run-clusters
    point: restart-threshold
    cites: [R-30a, R-39]
    handbook: restart
    given: { nodes: [MBX1, MBX2], evs: [{ name: EVS1, owner: MBX1, users: 50 }] }
    goal:
      - fail: IS (EVS1)
      - within: { time: 6m, expect: { group: EVS1, owner: MBX2, state: Online } }
    options:
      - { id: restarts, right: true, do: [{ run: 'cluster res "IS (EVS1)" /prop RestartThreshold=0' }] }
      - { id: action, do: [{ run: 'cluster res "IS (EVS1)" /prop RestartAction=0' }] }
      - { id: failovers, do: [{ run: 'cluster group "EVS1" /prop FailoverThreshold=0' }] }
      - { id: retry, do: [{ run: 'cluster res "IS (EVS1)" /prop RetryPeriodOnFailure=900000' }] }
    text:
      en:
        question: >-
          You are preparing the acceptance test for a new two-node Exchange Server 2003 cluster. The group
          EVS1 runs on MBX1, and all restart and failover settings have their default values. During the test,
          an auditor will select Initiate Failure once on the Information Store resource, IS (EVS1).

          You need to ensure that this single failure moves EVS1 to MBX2, without a restart attempt on MBX1.
          Which command should you run before the test?
        options:
          restarts: cluster res "IS (EVS1)" /prop RestartThreshold=0
          action: cluster res "IS (EVS1)" /prop RestartAction=0
          failovers: cluster group "EVS1" /prop FailoverThreshold=0
          retry: cluster res "IS (EVS1)" /prop RetryPeriodOnFailure=900000
        why:
          restarts: The first failure exceeds a threshold of 0. Because the resource affects the group, EVS1 fails over.
          action: This is the Do not restart option. The store stays failed on MBX1, and the group does not move.
          failovers: This limits how often the group can fail over. The store is still restarted on MBX1.
          retry:
            This schedules another attempt for a resource that has remained failed. The first failure still causes
            a local restart.
      de:
        question: >-
          Sie bereiten die Abnahme eines neuen Exchange Server 2003-Clusters mit zwei Knoten vor. Die Gruppe
          EVS1 läuft auf MBX1; alle Neustart- und Failovereinstellungen haben ihre Standardwerte. Ein Prüfer
          wird für die Informationsspeicherressource IS (EVS1) einmal „Fehler initiieren“ auswählen.

          Dieser eine Fehler soll EVS1 auf MBX2 verschieben, ohne dass auf MBX1 ein Neustart versucht wird.
          Welchen Befehl führen Sie vor dem Test aus?
        options:
          restarts: cluster res "IS (EVS1)" /prop RestartThreshold=0
          action: cluster res "IS (EVS1)" /prop RestartAction=0
          failovers: cluster group "EVS1" /prop FailoverThreshold=0
          retry: cluster res "IS (EVS1)" /prop RetryPeriodOnFailure=900000
        why:
          restarts:
            Schon der erste Fehler überschreitet den Schwellenwert 0. Da sich die Ressource auf die Gruppe
            auswirkt, folgt das Failover.
          action:
            Das entspricht „Nicht neu starten“. Der Informationsspeicher bleibt auf MBX1 fehlgeschlagen, und die
            Gruppe wechselt nicht.
          failovers:
            Das begrenzt die Zahl der Failover der Gruppe. Der Informationsspeicher wird weiterhin auf MBX1 neu
            gestartet.
          retry:
            Das plant einen weiteren Versuch für eine Ressource, die fehlgeschlagen bleibt. Auf den ersten Fehler
            folgt weiterhin ein lokaler Neustart.

  - id: 284-store-stayed-failed-overnight
    objective: 70-284.run-clusters
    point: 284-restart-action
    cites: [R-39, R-48]
    handbook: restart
    given: { nodes: [EXN1, EXN2], evs: [{ name: MAIL1, owner: EXN1, users: 600 }] }
    steps:
      - set: { resource: IS (MAIL1), affectGroup: false }
    exhibit:
      kind: command
      node: EXN1
      run:
        [
          'cluster res "IS (MAIL1)" /prop:RestartAction,RestartThreshold,RestartPeriod',
          'cluster res "IS (MAIL1)" /listowners',
        ]
    goal:
      - fail: IS (MAIL1)
      - wait: 3m
      - expect: { resource: IS (MAIL1), owner: EXN1, state: Online }
      - set: { resource: IS (MAIL1), behaviour: { onlineOn: [EXN2] } }
      - fail: IS (MAIL1)
      - within: { time: 15m, expect: { group: MAIL1, owner: EXN2, state: Online } }
    options:
      - { id: affect, right: true, do: [{ set: { resource: IS (MAIL1), affectGroup: true } }] }
      - { id: zero, do: [{ set: { resource: IS (MAIL1), threshold: 0 } }] }
      - { id: preferred, do: [{ set: { group: MAIL1, preferredOwners: [EXN1, EXN2] } }] }
      - { id: failovers, do: [{ set: { group: MAIL1, failover: { threshold: 20 } } }] }
    text:
      en:
        question: >-
          Last night, the Information Store resource of the Exchange Virtual Server MAIL1 failed several times
          within a few minutes on EXN1. It then remained failed until the morning, although EXN2 was up and
          idle. You check the resource as shown in the exhibit.

          You need to ensure that MAIL1 moves to EXN2 if this happens again. After an isolated failure, the
          store must still restart on its current node. What should you do?
        exhibit: Restart settings and possible owners of the Information Store resource
        options:
          affect: Select Affect the group for the Information Store.
          zero: Set the restart threshold of the resource to 0.
          preferred: Add both nodes to the preferred owners of MAIL1.
          failovers: Raise the failover threshold of MAIL1 to 20.
        why:
          affect: RestartAction is 1, which allows restarts but no failover. The check box sets it to 2.
          zero: This eliminates the local restarts. While RestartAction is 1, the group still does not move.
          preferred: Preferred owners determine where a group goes. They do not trigger a failover.
          failovers: The group never attempted a failover, so its failover threshold was not the obstacle.
      de:
        question: >-
          In der vergangenen Nacht ist die Informationsspeicherressource des virtuellen Exchange-Servers MAIL1
          auf EXN1 innerhalb weniger Minuten mehrmals ausgefallen. Danach blieb sie bis zum Morgen im Status
          „Fehlgeschlagen“, obwohl EXN2 bereitstand. Sie prüfen die Ressource (siehe Abbildung).

          Im Wiederholungsfall soll MAIL1 zu EXN2 wechseln. Nach einem einzelnen Fehler muss der
          Informationsspeicher weiterhin auf dem aktuellen Knoten neu starten. Was tun Sie?
        exhibit: Neustarteinstellungen und mögliche Besitzer der Informationsspeicherressource
        options:
          affect: Für den Informationsspeicher „Auf die Gruppe auswirken“ aktivieren.
          zero: Den Neustartschwellenwert der Ressource auf 0 setzen.
          preferred: Beide Knoten als bevorzugte Besitzer von MAIL1 eintragen.
          failovers: Den Failoverschwellenwert von MAIL1 auf 20 erhöhen.
        why:
          affect:
            RestartAction ist 1 und erlaubt Neustarts, aber kein Failover. Das Kontrollkästchen setzt den Wert auf
            2.
          zero: Damit entfallen die lokalen Neustarts. Solange RestartAction 1 ist, wechselt die Gruppe trotzdem nicht.
          preferred: Bevorzugte Besitzer bestimmen das Ziel eines Failovers, lösen aber keines aus.
          failovers: Die Gruppe hat gar kein Failover versucht; ihr Schwellenwert war also nicht das Hindernis.

  - id: 284-store-crashes-every-twenty-minutes
    objective: 70-284.run-clusters
    point: restart-threshold
    cites: [R-49, R-41]
    handbook: restart
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 900 }] }
    goal:
      - fault: { kind: crash, resource: IS (EVS1) }
      - wait: 20m
      - expect: { group: EVS1, owner: NODE1, state: Online }
      - fault: { kind: crash, resource: IS (EVS1) }
      - wait: 20m
      - fault: { kind: crash, resource: IS (EVS1) }
      - wait: 20m
      - fault: { kind: crash, resource: IS (EVS1) }
      - within: { time: 10m, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - { id: longer, right: true, do: [{ set: { resource: IS (EVS1), period: 7200s } }] }
      - { id: shorter, do: [{ set: { resource: IS (EVS1), period: 300s } }] }
      - { id: zero, do: [{ set: { resource: IS (EVS1), threshold: 0 } }] }
      - { id: group, do: [{ set: { group: EVS1, failover: { period: 12h } } }] }
    text:
      en:
        question: >-
          You administer a two-node Exchange Server 2003 cluster that uses the default restart and failover
          settings. Yesterday, faulty memory in NODE1 caused the Information Store to crash about every 20
          minutes. The cluster restarted the store each time but never moved EVS1 to NODE2.

          You need to ensure that this pattern of failures leads to a failover in the future. A single crash
          must not move the group. What should you do?
        options:
          longer: Increase the resource's restart period to 7,200 seconds.
          shorter: Decrease the resource's restart period to 300 seconds.
          zero: Decrease the resource's restart threshold from 3 to 0.
          group: Increase the group's failover period from 6 hours to 12 hours.
        why:
          longer:
            Crashes that are 20 minutes apart never accumulate in the default 900 seconds. In a two-hour period,
            the fourth one exceeds the threshold.
          shorter:
            The period is the window in which failures are counted. A shorter window makes a failover less
            likely.
          zero: With a threshold of 0, even a single crash moves the group.
          group: The failover period applies to failovers that have occurred. It does not count resource restarts.
      de:
        question: >-
          Sie verwalten einen Exchange Server 2003-Cluster mit zwei Knoten und den Standardeinstellungen für
          Neustart und Failover. Gestern stürzte der Informationsspeicher wegen eines defekten Speichermoduls
          in NODE1 etwa alle 20 Minuten ab. Der Cluster startete ihn jedes Mal neu, verschob EVS1 aber nie auf
          NODE2.

          Ein solches Fehlermuster soll künftig ein Failover auslösen. Ein einzelner Absturz darf die Gruppe
          nicht verschieben. Was tun Sie?
        options:
          longer: Den Neustartzeitraum der Ressource auf 7.200 Sekunden erhöhen.
          shorter: Den Neustartzeitraum der Ressource auf 300 Sekunden verkürzen.
          zero: Den Neustartschwellenwert der Ressource von 3 auf 0 senken.
          group: Den Failoverzeitraum der Gruppe von 6 auf 12 Stunden verlängern.
        why:
          longer:
            Abstürze im Abstand von 20 Minuten summieren sich in den voreingestellten 900 Sekunden nie. In zwei
            Stunden überschreitet der vierte den Schwellenwert.
          shorter:
            Der Zeitraum legt fest, wie lange Fehler gezählt werden. Je kürzer er ist, desto unwahrscheinlicher
            wird ein Failover.
          zero: Beim Schwellenwert 0 verschiebt schon ein einzelner Absturz die Gruppe.
          group: Im Failoverzeitraum werden Failover gezählt, keine Ressourcenneustarts.

  - id: 284-unstable-http-resource
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
    point: 284-restart-action
    cites: [R-48, R-40]
    handbook: restart
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 700 }] }
    goal:
      - fail: HTTP (EVS1)
      - wait: 1m
      - fail: HTTP (EVS1)
      - wait: 1m
      - fail: HTTP (EVS1)
      - wait: 1m
      - fail: HTTP (EVS1)
      - wait: 1m
      - fail: HTTP (EVS1)
      - wait: 1m
      - expect: { resource: HTTP (EVS1), owner: NODE1, state: Online }
      - fail: HTTP (EVS1)
      - always: { for: 10m, expect: { resource: IS (EVS1), owner: NODE1, state: Online } }
    options:
      - { id: five, right: true, do: [{ set: { resource: HTTP (EVS1), threshold: 5 } }] }
      - { id: affect, right: true, do: [{ set: { resource: HTTP (EVS1), affectGroup: false } }] }
      - { id: group, do: [{ set: { group: EVS1, failover: { threshold: 5 } } }] }
      - { id: store, do: [{ set: { resource: IS (EVS1), affectGroup: false } }] }
      - { id: norestart, do: [{ set: { resource: HTTP (EVS1), restart: false } }] }
    text:
      en:
        question: >-
          At a law firm, nearly everyone uses Outlook, and only a few people use Outlook Web Access. The HTTP
          resource of EVS1 has become unstable and has caused two failovers this week. All cluster settings
          have their default values.

          You need to ensure that the cluster restarts the HTTP resource up to five times in 15 minutes.
          Further failures of that resource must not disconnect Outlook users. Which two actions should you
          perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          five: Set the restart threshold of the HTTP resource to 5.
          affect: Clear Affect the group for the HTTP resource.
          group: Set the failover threshold of the EVS1 group to 5.
          store: Clear Affect the group for the Information Store.
          norestart: Select Do not restart for the HTTP resource.
        why:
          five: The resource's threshold is the number of restarts that are allowed in the restart period.
          affect: After its last restart, the resource stays failed and the rest of the group remains online.
          group: This limits failovers of the whole group. It does not allow more restarts of a resource.
          store: The option applies to the resource that fails. HTTP failures would still move the group.
          norestart: This prevents failovers, but the cluster would no longer restart the resource at all.
      de:
        question: >-
          In einer Kanzlei arbeiten fast alle mit Outlook und nur wenige mit Outlook Web Access. Die
          HTTP-Ressource von EVS1 läuft instabil und hat in dieser Woche zwei Failover verursacht. Alle
          Clustereinstellungen haben ihre Standardwerte.

          Der Cluster soll die HTTP-Ressource in 15 Minuten bis zu fünfmal neu starten. Weitere Fehler dieser
          Ressource dürfen die Verbindungen der Outlook-Benutzer nicht unterbrechen. Welche zwei Aktionen
          führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          five: Den Neustartschwellenwert der HTTP-Ressource auf 5 setzen.
          affect: „Auf die Gruppe auswirken“ für die HTTP-Ressource deaktivieren.
          group: Den Failoverschwellenwert der Gruppe EVS1 auf 5 setzen.
          store: „Auf die Gruppe auswirken“ für den Informationsspeicher deaktivieren.
          norestart: „Nicht neu starten“ für die HTTP-Ressource auswählen.
        why:
          five: Der Schwellenwert der Ressource gibt an, wie viele Neustarts im Neustartzeitraum erlaubt sind.
          affect: Nach dem letzten Neustart bleibt die Ressource fehlgeschlagen, der Rest der Gruppe aber online.
          group: Das begrenzt die Failover der ganzen Gruppe und erlaubt keine zusätzlichen Ressourcenneustarts.
          store: Die Option gilt für die Ressource, die ausfällt. HTTP-Fehler würden die Gruppe weiterhin verschieben.
          norestart: Das verhindert ein Failover, aber der Cluster würde die Ressource gar nicht mehr neu starten.

  - id: 284-search-down-all-weekend
    objective: 70-284.run-clusters
    point: retry-after-failure
    cites: [R-50, R-42]
    handbook: restart
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400 }] }
    steps:
      - set: { resource: Search (EVS1), affectGroup: false }
    goal:
      - set: { resource: Search (EVS1), behaviour: { onlineOn: [NODE2] } }
      - fail: Search (EVS1)
      - always: { for: 10m, expect: { resource: IS (EVS1), owner: NODE1, state: Online } }
      - set: { resource: Search (EVS1), behaviour: { onlineOn: [NODE1, NODE2] } }
      - within: { time: 35m, expect: { resource: Search (EVS1), owner: NODE1, state: Online } }
    options:
      - { id: retry, right: true, do: [{ set: { resource: Search (EVS1), retryPeriod: 1800000ms } }] }
      - { id: period, do: [{ set: { resource: Search (EVS1), period: 1800000ms } }] }
      - { id: poll, do: [{ set: { resource: Search (EVS1), looksAlive: 1800000ms } }] }
      - { id: action, do: [{ run: 'cluster res "Search (EVS1)" /prop RestartAction=2' }] }
    text:
      en:
        question: >-
          The MS Search resource of EVS1 is configured to restart without affecting its group. On Friday
          evening, a temporary problem caused it to exceed its restart threshold. The problem cleared within
          ten minutes, but the resource was still failed on Monday.

          You need to ensure that the cluster tries to bring the resource online again about 30 minutes after
          it gives up. Your solution must not cause EVS1 to fail over. Which property should you set on the
          resource?
        options:
          retry: RetryPeriodOnFailure=1800000
          period: RestartPeriod=1800000
          poll: LooksAlivePollInterval=1800000
          action: RestartAction=2
        why:
          retry:
            This property schedules another attempt for a failed resource. It is disabled by default in Windows
            Server 2003.
          period: This is the window in which failures are counted. Nothing is restarted when it ends.
          poll: Health checks monitor a resource that is online. They do not start a failed one.
          action: The resource would affect the group, so its failures would move EVS1.
      de:
        question: >-
          Die Ressource MS Search von EVS1 wird bei Fehlern neu gestartet, wirkt sich aber nicht auf die
          Gruppe aus. Am Freitagabend überschritt sie wegen einer vorübergehenden Störung ihren
          Neustartschwellenwert. Nach zehn Minuten war die Störung vorbei, doch am Montag hatte die Ressource
          noch immer den Status „Fehlgeschlagen“.

          Der Cluster soll etwa 30 Minuten nach dem letzten Fehlversuch erneut versuchen, die Ressource online
          zu schalten. Ein Failover von EVS1 darf dabei nicht stattfinden. Welche Eigenschaft der Ressource
          legen Sie fest?
        options:
          retry: RetryPeriodOnFailure=1800000
          period: RestartPeriod=1800000
          poll: LooksAlivePollInterval=1800000
          action: RestartAction=2
        why:
          retry:
            Diese Eigenschaft plant einen weiteren Startversuch. Unter Windows Server 2003 ist sie standardmäßig
            deaktiviert.
          period: In diesem Zeitraum werden Fehler gezählt. Sein Ablauf löst keinen Neustart aus.
          poll:
            Statusprüfungen überwachen Ressourcen, die online sind. Eine fehlgeschlagene Ressource starten sie
            nicht.
          action: Die Ressource würde sich auf die Gruppe auswirken; ihre Fehler würden EVS1 verschieben.

  - id: 284-evs-moves-back-and-forth
    objective: 70-284.run-clusters
    point: failover-threshold
    cites: [P-7, P-12]
    handbook: failover-limits
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    goal:
      - set: { resource: SA (EVS1), behaviour: { online: fails } }
      - fail: SA (EVS1)
      - within: { time: 20m, expect: { group: EVS1, owner: NODE2 } }
      - within: { time: 20m, expect: { group: EVS1, owner: NODE1 } }
      - always: { for: 1h, expect: { group: EVS1, owner: NODE1 } }
    options:
      - { id: threshold, right: true, do: [{ set: { group: EVS1, failover: { threshold: 2 } } }] }
      - { id: period, do: [{ set: { group: EVS1, failover: { period: 2h } } }] }
      - { id: restarts, do: [{ set: { resource: SA (EVS1), threshold: 2 } }] }
      - { id: affect, do: [{ set: { resource: SA (EVS1), affectGroup: false } }] }
    text:
      en:
        question: >-
          During a recent incident, the System Attendant of EVS1 could not start on either node of a two-node
          cluster. The group moved back and forth ten times, which made troubleshooting difficult. All cluster
          settings have their default values.

          You need to ensure that, in a similar incident, the group moves to the other node and back once and
          then stops moving. Your solution must not disable automatic failover. What should you do?
        options:
          threshold: Reduce the failover threshold of EVS1 to 2.
          period: Set the failover period of EVS1 to 2 hours.
          restarts: Set the restart threshold of the System Attendant to 2.
          affect: Clear Affect the group for the System Attendant.
        why:
          threshold: After two failovers within the failover period, the cluster leaves the group on its current node.
          period: The group could still fail over ten times, and the count would expire sooner.
          restarts: This reduces the attempts on each node, so the group makes the same ten moves more quickly.
          affect: A System Attendant failure would no longer cause any failover, even if the other node were healthy.
      de:
        question: >-
          Bei einer Störung ließ sich die Systemaufsicht von EVS1 auf keinem der beiden Clusterknoten starten.
          Die Gruppe wechselte zehnmal den Knoten, was die Fehlersuche erschwerte. Alle Clustereinstellungen
          haben ihre Standardwerte.

          Bei einer ähnlichen Störung soll die Gruppe einmal zum anderen Knoten und zurück wechseln und danach
          nicht mehr verschoben werden. Das automatische Failover darf nicht deaktiviert werden. Was tun Sie?
        options:
          threshold: Den Failoverschwellenwert von EVS1 auf 2 verringern.
          period: Den Failoverzeitraum der Gruppe auf 2 Stunden setzen.
          restarts: Den Neustartschwellenwert der Systemaufsicht auf 2 setzen.
          affect: „Auf die Gruppe auswirken“ für die Systemaufsicht deaktivieren.
        why:
          threshold: Nach zwei Failovern im Failoverzeitraum belässt der Cluster die Gruppe auf ihrem aktuellen Knoten.
          period: Es wären weiterhin zehn Failover möglich, und sie würden nur kürzer gezählt.
          restarts: Das verringert die Versuche pro Knoten. Die Gruppe wechselt ebenso oft, nur schneller.
          affect:
            Ein Fehler der Systemaufsicht löste dann gar kein Failover mehr aus, selbst wenn der andere Knoten
            intakt wäre.

  - id: 284-log-replay-after-planned-moves
    objective: 70-284.run-clusters
    point: pending-timeout
    cites: [E-48, E-47, R-15]
    handbook: evs-checks
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 3000 }] }
    steps:
      - set: { resource: IS (EVS1), behaviour: { offlineAfter: 5m } }
    goal:
      - move: { group: EVS1, to: NODE2 }
      - within: { time: 1m, expect: { resource: IS (EVS1), state: Offline Pending } }
      - always: { for: 290s, expect: { resource: IS (EVS1), state: Offline Pending } }
      - within: { time: 5m, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - { id: store, right: true, do: [{ set: { resource: IS (EVS1), pendingTimeout: 600s } }] }
      - { id: attendant, do: [{ set: { resource: SA (EVS1), pendingTimeout: 600s } }] }
      - { id: period, do: [{ set: { resource: IS (EVS1), period: 1800s } }] }
      - { id: poll, do: [{ set: { resource: IS (EVS1), isAlive: 600s } }] }
    text:
      en:
        question: >-
          A university hosts 3,000 mailboxes on the Exchange Virtual Server EVS1. Under load, the Information
          Store needs about five minutes to shut down. Whenever you move EVS1, the store is terminated after
          three minutes and has to replay transaction logs on the other node.

          You need to ensure that the store shuts down cleanly during a planned move, without any additional
          manual steps. What should you do?
        options:
          store: Increase the Information Store's pending timeout to 600 seconds.
          attendant: Increase the System Attendant's pending timeout to 600 seconds.
          period: Increase the Information Store's restart period to 1,800 seconds.
          poll: Set the Information Store's IsAlive interval to 600 seconds.
        why:
          store:
            The cluster terminates a resource that does not go offline within its pending timeout, which defaults
            to 180 seconds.
          attendant:
            Each resource has its own timeout. The store does not inherit one from the resource that it depends
            on.
          period: This is the window in which failures are counted. It does not give the store more time to stop.
          poll:
            This interval applies to health checks while the resource is online, not to the time that it has to
            stop.
      de:
        question: >-
          Eine Universität betreibt 3.000 Postfächer auf dem virtuellen Exchange-Server EVS1. Unter Last
          braucht der Informationsspeicher etwa fünf Minuten zum Beenden. Bei jedem Verschieben von EVS1 wird
          er nach drei Minuten zwangsweise beendet und muss auf dem anderen Knoten Transaktionsprotokolle
          wiedergeben.

          Bei einem geplanten Knotenwechsel soll der Informationsspeicher ohne zusätzliche manuelle Schritte
          ordnungsgemäß beendet werden. Was tun Sie?
        options:
          store: Beim Informationsspeicher das Zeitlimit für ausstehende Vorgänge auf 600 Sekunden setzen.
          attendant: Bei der Systemaufsicht das Zeitlimit für ausstehende Vorgänge auf 600 Sekunden setzen.
          period: Beim Informationsspeicher den Neustartzeitraum auf 1.800 Sekunden setzen.
          poll: Beim Informationsspeicher das IsAlive-Abfrageintervall auf 600 Sekunden setzen.
        why:
          store: Der Cluster bricht eine Ressource ab, die nicht innerhalb dieses Zeitlimits offline geht. Der
            Standardwert beträgt 180 Sekunden.
          attendant: Jede Ressource hat ihr eigenes Zeitlimit. Der Informationsspeicher erbt es nicht von der
            Systemaufsicht.
          period:
            In diesem Zeitraum werden Fehler gezählt. Mehr Zeit zum Beenden erhält der Informationsspeicher dadurch
            nicht.
          poll: Das Intervall gilt für Statusprüfungen im laufenden Betrieb, nicht für die Dauer des Beendens.

  - id: 284-long-replay-after-failover
    objective: 70-284.run-clusters
    point: pending-timeout
    cites: [E-47]
    handbook: evs-checks
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 1500 }] }
    steps:
      - fault: { kind: replay, evs: EVS1, takes: 10m }
      - fault: { kind: serviceCrash, node: NODE1 }
      - within: { time: 3m, expect: { resource: IS (EVS1), owner: NODE2, state: Online Pending } }
      - wait: 2m
    exhibit: { kind: command, node: NODE2, run: [cluster res] }
    options:
      - id: waits
        right: true
        holds:
          - always: { for: 7m, expect: { resource: IS (EVS1), state: Online Pending } }
          - within: { time: 5m, expect: { group: EVS1, owner: NODE2, state: Online } }
      - { id: restart, holds: [{ within: { time: 5m, expect: { event: 1069, about: IS (EVS1) } } }] }
      - { id: failover, holds: [{ within: { time: 10m, expect: { group: EVS1, owner: NODE1 } } }] }
      - { id: offline, holds: [{ within: { time: 10m, expect: { resource: IS (EVS1), state: Offline } } }] }
    text:
      en:
        question: >-
          EVS1 has just failed over from NODE1 to NODE2, and NODE1 is rejoining the cluster. For two minutes,
          the resources have been in the states shown in the exhibit. The Application log shows that the
          Information Store is replaying transaction logs, which you expect to take eight more minutes. All
          resources use the default pending timeout of 180 seconds.

          What will the cluster do when the store has been starting for 180 seconds?
        exhibit: Resource states after the failover
        options:
          waits: It will keep waiting until the transaction log replay is complete.
          restart: It will mark the store as failed and restart it on NODE2.
          failover: It will terminate the store and move the whole group to NODE1.
          offline: It will take the store offline until you bring it online manually.
        why:
          waits:
            The store's startup is exempt from the pending timeout because log replay can take any length of time.
            Let it finish.
          restart: That happens to other Exchange resources that start too slowly, but not to the Information Store.
          failover: A failover requires repeated resource failures, and log replay is not a failure.
          offline: The timeout terminates the store only if it takes too long to stop.
      de:
        question: >-
          EVS1 ist soeben per Failover von NODE1 zu NODE2 gewechselt; NODE1 tritt dem Cluster wieder bei. Seit
          zwei Minuten ist der Status der Ressourcen unverändert (siehe Abbildung). Laut Anwendungsprotokoll
          gibt der Informationsspeicher Transaktionsprotokolle wieder, was voraussichtlich noch acht Minuten
          dauert. Für alle Ressourcen gilt das Standardzeitlimit von 180 Sekunden für ausstehende Vorgänge.

          Wie reagiert der Cluster, wenn der Start des Informationsspeichers 180 Sekunden überschreitet?
        exhibit: Status der Ressourcen nach dem Failover
        options:
          waits: Er wartet weiter, bis die Protokollwiedergabe abgeschlossen ist.
          restart: Er meldet einen Fehler und startet die Ressource auf NODE2 neu.
          failover: Er bricht den Start ab und verschiebt die Gruppe auf NODE1.
          offline: Er schaltet die Ressource offline, bis Sie eingreifen.
        why:
          waits:
            Für den Start des Informationsspeichers gilt das Zeitlimit nicht, weil die Protokollwiedergabe beliebig
            lange dauern kann. Warten Sie sie ab.
          restart: Das geschieht bei anderen Exchange-Ressourcen, die zu langsam starten, aber nicht beim
            Informationsspeicher.
          failover: Ein Failover setzt wiederholte Ressourcenfehler voraus. Die Protokollwiedergabe ist kein Fehler.
          offline: Das Zeitlimit bricht den Informationsspeicher nur ab, wenn das Beenden zu lange dauert.
