items:
  - id: recovery-metrics
    kind: match
    objective: server-plus.recovery
    point: recovery-terms
    cites: [S-10, S-11]
    handbook: recovery-objectives
    options: [{ id: rto }, { id: rpo }, { id: mttr }, { id: mtbf }]
    text:
      en:
        question: >-
          You are drafting a service level agreement for an order system. Your notes contain two targets from
          management and two measurements from last year.

          Match each statement to the metric that it describes.
        options:
          rto: The system must be back within four hours.
          rpo: At most 15 minutes of orders may be lost.
          mttr: An outage lasted 50 minutes on average.
          mtbf: The system ran for 120 days at a stretch on average.
        partners:
          rto: RTO
          rpo: RPO
          mttr: MTTR
          mtbf: MTBF
        why:
          rto: The recovery time objective limits the duration of an outage.
          rpo: The recovery point objective limits data loss, expressed as a time.
          mttr: The mean time to repair is a measured average, not a limit.
          mtbf: >-
            The mean time between failures measures how long a system runs before it fails again.
      de:
        question: >-
          Sie entwerfen ein Service Level Agreement für ein Bestellsystem. Ihre Notizen enthalten zwei
          Vorgaben der Geschäftsführung und zwei Messwerte aus dem Vorjahr.

          Ordnen Sie jeder Aussage die passende Kennzahl zu.
        options:
          rto: Das System muss binnen vier Stunden wieder laufen.
          rpo: Höchstens die Bestellungen von 15 Minuten dürfen verloren gehen.
          mttr: Ein Ausfall dauerte im Mittel 50 Minuten.
          mtbf: Das System lief im Mittel 120 Tage am Stück.
        partners:
          rto: RTO
          rpo: RPO
          mttr: MTTR
          mtbf: MTBF
        why:
          rto: Das Recovery Time Objective begrenzt die Dauer eines Ausfalls.
          rpo: Das Recovery Point Objective begrenzt den Datenverlust, angegeben als Zeitspanne.
          mttr: Die Mean Time to Repair ist ein gemessener Durchschnitt und keine Obergrenze.
          mtbf: >-
            Die Mean Time Between Failures gibt an, wie lange ein System bis zum nächsten Ausfall läuft.

  - id: meet-rpo-and-rto
    objective: server-plus.recovery
    point: recovery-terms
    cites: [S-10]
    handbook: recovery-objectives
    options: [{ id: frequent, right: true }, { id: four }, { id: faster }, { id: standby }]
    text:
      en:
        question: >-
          A database has an RPO of one hour and an RTO of four hours. It is backed up every six hours. In a
          test, the complete recovery took three hours.

          You need to meet both objectives with only one change. What should you do?
        options:
          frequent: Run an incremental backup twice an hour.
          four: Back up the changes every four hours.
          faster: Buy storage that restores in 45 minutes.
          standby: Keep a preinstalled standby server ready.
        why:
          frequent: >-
            The RTO is already met. The backup interval determines the possible data loss, and must not exceed
            the RPO.
          four: This confuses the two objectives. You could still lose four hours of data.
          faster: The outage would be shorter, but the restored data could still be six hours old.
          standby: A standby server shortens recovery, but has no newer data than the last backup.
      de:
        question: >-
          Für eine Datenbank gelten ein RPO von einer Stunde und ein RTO von vier Stunden. Sie wird alle sechs
          Stunden gesichert. Im Test dauerte die gesamte Wiederherstellung drei Stunden.

          Sie müssen beide Ziele mit einer einzigen Änderung erreichen. Was tun Sie?
        options:
          frequent: Halbstündlich eine Teilsicherung ausführen
          four: Die Änderungen alle vier Stunden sichern
          faster: Die Rücksicherung auf 45 Minuten beschleunigen
          standby: Einen vorinstallierten Ersatzserver bereithalten
        why:
          frequent: >-
            Das RTO ist bereits erfüllt. Der Sicherungsabstand bestimmt den möglichen Datenverlust und darf
            das RPO nicht überschreiten.
          four: >-
            Hier sind die Ziele verwechselt. Sie könnten weiterhin die Daten von vier Stunden verlieren.
          faster: Der Ausfall wäre kürzer, doch die Daten könnten weiterhin sechs Stunden alt sein.
          standby: >-
            Ein Ersatzserver verkürzt die Wiederherstellung, hat aber keine neueren Daten als die letzte
            Sicherung.

  - id: choose-recovery-site
    objective: server-plus.recovery
    cites: [S-12]
    handbook: recovery-objectives
    options: [{ id: warm, right: true }, { id: cold }, { id: hot }, { id: active }]
    text:
      en:
        question: >-
          After the loss of its data center, a wholesaler must resume work within two days. Delivery of new
          servers takes three weeks. Configuring existing servers and restoring the off-site backups takes one
          day.

          You need to meet the target while minimizing cost. Which type of recovery site should you choose?
        options:
          warm: A warm site
          cold: A cold site
          hot: A hot site
          active: A second active site
        why:
          warm: >-
            Equipment and connections are in place, so only the day for configuration and restores remains.
          cold: It provides space, power and cooling, but the servers would arrive weeks too late.
          hot: >-
            It meets the target, but you would pay for fully operational systems that a two-day target does
            not require.
          active: Running production in two places recovers fastest and costs the most.
      de:
        question: >-
          Ein Großhändler muss nach dem Verlust seines Rechenzentrums binnen zwei Tagen weiterarbeiten können.
          Neue Server haben drei Wochen Lieferzeit. Vorhandene Server einzurichten und die ausgelagerten
          Sicherungen einzuspielen dauert einen Tag.

          Sie müssen das Ziel möglichst günstig erreichen. Welche Art von Ausweichstandort wählen Sie?
        options:
          warm: Warm Site
          cold: Cold Site
          hot: Hot Site
          active: Zweiter aktiver Standort
        why:
          warm: >-
            Geräte und Leitungen sind vorhanden. Es bleibt nur der eine Tag für Einrichtung und Rücksicherung.
          cold: Sie bietet Räume, Strom und Kühlung, doch die Server kämen Wochen zu spät.
          hot: >-
            Sie erfüllt das Ziel, doch Sie bezahlen betriebsbereite Systeme, die bei zwei Tagen Frist unnötig
            sind.
          active: >-
            Der Produktivbetrieb an zwei Orten ist die schnellste, aber auch die teuerste Lösung.

  - id: replicate-with-zero-rpo
    objective: server-plus.recovery
    point: replication-mode
    cites: [S-13]
    handbook: backup-methods
    options: [{ id: synchronous, right: true }, { id: asynchronous }, { id: logs }, { id: cache }]
    text:
      en:
        question: >-
          A payment system has a second data center 10 km away, connected by a fast link with low latency.

          You need to ensure that no confirmed transaction is lost, even if the primary data center is
          destroyed without warning. What should you use?
        options:
          synchronous: Synchronous replication between the sites
          asynchronous: Continuous asynchronous replication
          logs: Transaction log shipping once a minute
          cache: Asynchronous replication with a battery-backed cache
        why:
          synchronous: >-
            A write is confirmed only after both sites have stored it, which allows an RPO of zero.
          asynchronous: Writes are confirmed before they reach the replica, so the latest ones can be lost.
          logs: Up to a minute of transactions would exist only at the destroyed site.
          cache: The battery protects pending writes from a power failure, but not from the loss of the site.
      de:
        question: >-
          Für ein Zahlungssystem gibt es ein zweites Rechenzentrum in 10 km Entfernung, das über eine schnelle
          Leitung mit geringer Latenz angebunden ist.

          Auch wenn das erste Rechenzentrum ohne Vorwarnung zerstört wird, darf keine bestätigte Transaktion
          verloren gehen. Was setzen Sie ein?
        options:
          synchronous: Synchrone Replikation zwischen den Standorten
          asynchronous: Fortlaufende asynchrone Replikation
          logs: Minütlicher Versand der Transaktionsprotokolle
          cache: Asynchrone Replikation mit akkugepuffertem Cache
        why:
          synchronous: >-
            Ein Schreibvorgang wird erst bestätigt, wenn beide Standorte ihn gespeichert haben. Das ermöglicht
            ein RPO von null.
          asynchronous: >-
            Schreibvorgänge werden bestätigt, bevor sie das Replikat erreichen. Die letzten können verloren
            gehen.
          logs: Die Transaktionen von bis zu einer Minute lägen nur am zerstörten Standort.
          cache: >-
            Der Akku schützt ausstehende Schreibvorgänge bei einem Stromausfall, nicht aber beim Verlust des
            Standorts.

  - id: replicate-over-distance
    objective: server-plus.recovery
    point: replication-mode
    cites: [S-13, S-10]
    handbook: backup-methods
    options:
      - { id: asynchronous, right: true }
      - { id: bandwidth }
      - { id: drives }
      - { id: snapshots }
    text:
      en:
        question: >-
          Since you began to replicate a database synchronously to a site 3,000 km away, every write takes 40
          ms longer. The link is only 10 percent utilized, and the RPO is five minutes.

          You need to restore write performance while meeting the RPO. What should you do?
        options:
          asynchronous: Replicate asynchronously, and monitor the lag.
          bandwidth: Double the bandwidth of the link.
          drives: Install faster drives at the remote site.
          snapshots: Send hourly snapshots instead.
        why:
          asynchronous: >-
            Writes no longer wait for the round trip. You meet the RPO as long as the replica is less than
            five minutes behind.
          bandwidth: The delay comes from the distance, not from a lack of bandwidth.
          drives: Each write would still wait for the round trip.
          snapshots: Writes would be fast, but you could lose an hour of data.
      de:
        question: >-
          Seit Sie eine Datenbank synchron an einen 3.000 km entfernten Standort replizieren, dauert jeder
          Schreibvorgang 40 ms länger. Die Leitung ist nur zu 10 Prozent ausgelastet, und das RPO beträgt fünf
          Minuten.

          Sie müssen die Schreibleistung wiederherstellen und das RPO einhalten. Was tun Sie?
        options:
          asynchronous: Asynchron replizieren und den Rückstand überwachen
          bandwidth: Die Bandbreite der Leitung verdoppeln
          drives: Am entfernten Standort schnellere Laufwerke einbauen
          snapshots: Stattdessen stündlich Snapshots übertragen
        why:
          asynchronous: >-
            Schreibvorgänge warten nicht mehr auf die Gegenstelle. Das RPO ist erfüllt, solange der Rückstand
            unter fünf Minuten bleibt.
          bandwidth: Die Verzögerung entsteht durch die Entfernung und nicht durch fehlende Bandbreite.
          drives: Jeder Schreibvorgang müsste weiterhin den Hin- und Rückweg abwarten.
          snapshots: Das Schreiben wäre schnell, doch Sie könnten die Daten einer Stunde verlieren.

  - id: remaining-downtime-budget
    objective: server-plus.recovery
    cites: [S-11]
    handbook: recovery-objectives
    options: [{ id: four }, { id: twenty, right: true }, { id: forty }, { id: hours }]
    text:
      en:
        question: >-
          An SLA promises 99.9 percent availability around the clock in each 30-day month, and maintenance
          counts as downtime. This month, the service has already been down for 20 minutes.

          You need to schedule maintenance without violating the SLA. Which is the longest of these windows
          that you can use?
        options:
          four: 4 minutes
          twenty: 20 minutes
          forty: 40 minutes
          hours: 400 minutes
        why:
          four: >-
            This fits, but so does a longer window. About four minutes is the monthly allowance at 99.99
            percent.
          twenty: >-
            The month has 43,200 minutes, and 0.1 percent of that is 43.2. After the outage, 23.2 minutes
            remain.
          forty: >-
            This ignores the earlier outage. The total of 60 minutes exceeds the allowance of 43.2.
          hours: This would fit an SLA of 99 percent, which allows 432 minutes.
      de:
        question: >-
          Ein SLA sagt für jeden Monat mit 30 Tagen rund um die Uhr 99,9 Prozent Verfügbarkeit zu. Wartung
          zählt als Ausfallzeit. In diesem Monat war der Dienst bereits 20 Minuten ausgefallen.

          Sie müssen eine Wartung planen, ohne das SLA zu verletzen. Welches ist das längste zulässige dieser
          Zeitfenster?
        options:
          four: 4 Minuten
          twenty: 20 Minuten
          forty: 40 Minuten
          hours: 400 Minuten
        why:
          four: >-
            Das ist zulässig, ein längeres Fenster aber auch. Etwa vier Minuten im Monat entsprechen 99,99
            Prozent.
          twenty: >-
            Der Monat hat 43.200 Minuten, 0,1 Prozent davon sind 43,2. Nach dem Ausfall bleiben 23,2 Minuten.
          forty: >-
            Hier fehlt der frühere Ausfall. Insgesamt 60 Minuten überschreiten die zulässigen 43,2.
          hours: Das wäre bei 99 Prozent möglich, denn dann sind 432 Minuten zulässig.

  - id: test-recovery-plan
    objective: server-plus.recovery
    cites: [S-14]
    handbook: backup-methods
    options: [{ id: tabletop, right: true }, { id: live }, { id: simulated }, { id: signature }]
    text:
      en:
        question: >-
          You have rewritten the disaster recovery plan, and several of the people named in it are new.

          You need to find out whether everyone understands their role and whether the teams' procedures fit
          together, without using any systems. What should you organize?
        options:
          tabletop: A tabletop exercise
          live: A live failover
          simulated: A failover in an isolated network
          signature: A sign-off by each team
        why:
          tabletop: >-
            The participants talk through a scenario, which reveals gaps in roles and procedures. It does not
            prove that the systems can be recovered.
          live: >-
            This is the most realistic test, but it uses production systems and puts them at risk.
          simulated: This spares production, but requires recovery systems.
          signature: >-
            A signature shows that a team received the plan, not that the teams can carry it out together.
      de:
        question: >-
          Sie haben den Notfallplan überarbeitet, und mehrere der darin genannten Personen sind neu.

          Sie müssen herausfinden, ob alle ihre Rolle kennen und die Abläufe der Teams zusammenpassen, ohne
          dafür Systeme zu verwenden. Was organisieren Sie?
        options:
          tabletop: Eine Planbesprechung (Tabletop-Übung)
          live: Ein echtes Failover
          simulated: Ein Failover in einem isolierten Netzwerk
          signature: Eine Freigabe durch jedes der Teams
        why:
          tabletop: >-
            Die Beteiligten sprechen ein Szenario durch und finden so Lücken in Rollen und Abläufen. Ob sich
            die Systeme wiederherstellen lassen, zeigt das nicht.
          live: Dieser Test ist am realistischsten, nutzt und gefährdet aber die Produktivsysteme.
          simulated: Das schont den Produktivbetrieb, erfordert aber Ausweichsysteme.
          signature: >-
            Eine Unterschrift belegt den Erhalt des Plans, nicht aber, dass die Teams ihn gemeinsam umsetzen
            können.

  - id: place-tie-breaking-vote
    objective: server-plus.recovery
    point: site-majority
    cites: [WS-24, Q-31]
    handbook: witnesses
    given:
      nodes: [A, B, C, D]
      quorum: mns
      computers: [E, F, G]
      sites: { East: [A, B, E], West: [C, D, F], Third: [G] }
    goal:
      - { wait: 15m }
      - { fault: { kind: site, site: East } }
      - { wait: 5m }
      - { expect: { node: C, state: Up } }
      - { heal: { kind: site, site: East } }
      - { wait: 1m }
      - { powerOn: A }
      - { powerOn: B }
      - { wait: 30m }
      - { fault: { kind: site, site: West } }
      - { wait: 5m }
      - { expect: { node: A, state: Up } }
    options:
      - { id: third, right: true, do: [{ add: G }] }
      - { id: east, do: [{ add: E }] }
      - { id: west, do: [{ add: F }] }
      - { id: each, do: [{ add: E }, { wait: 15m }, { add: F }] }
    text:
      en:
        question: >-
          A cluster that uses majority voting has two nodes at the East site and two at the West site. Each
          node has one vote.

          You need the cluster to keep running without manual action, whichever site suddenly fails. What
          should you add?
        options:
          third: One vote at a third location
          east: One vote at the East site
          west: One vote at the West site
          each: One vote at each site
        why:
          third: Either site and the additional node or witness together hold three of five votes.
          east: If East fails, West has only two of five votes.
          west: The cluster then survives the loss of East, but not the loss of West.
          each: The sites are still tied. A tie-breaking rule can favor one of them, but not both.
      de:
        question: >-
          Ein Cluster mit Mehrheitsquorum hat je zwei Knoten an den Standorten Ost und West. Jeder Knoten hat
          eine Stimme.

          Der Cluster muss ohne manuellen Eingriff weiterlaufen, gleich welcher Standort plötzlich ausfällt.
          Was ergänzen Sie?
        options:
          third: Eine Stimme an einem dritten Ort
          east: Eine Stimme am Standort Ost
          west: Eine Stimme am Standort West
          each: Eine Stimme an jedem Standort
        why:
          third: >-
            Jeder Standort hat zusammen mit dem zusätzlichen Knoten oder Zeugen drei von fünf Stimmen.
          east: Fällt Ost aus, hat West nur zwei von fünf Stimmen.
          west: Der Cluster übersteht dann den Ausfall von Ost, nicht aber den von West.
          each: >-
            Es bleibt beim Gleichstand. Eine Vorrangregel kann einen Standort begünstigen, aber nicht beide.

  - id: calculate-recovery-metrics
    kind: match
    objective: server-plus.recovery
    point: recovery-terms
    cites: [S-11, S-10]
    handbook: recovery-objectives
    options: [{ id: mttr }, { id: mtbf }, { id: rto }, { id: rpo }]
    text:
      en:
        question: >-
          During a trial of 1,000 hours, a service had four outages, which lasted 1, 2, 3 and 14 hours. Its
          data is backed up three times a day at equal intervals. You are preparing a service level review.

          Match each metric to its value.
        options:
          mttr: The measured MTTR
          mtbf: The measured MTBF
          rto: The strictest RTO that was always met
          rpo: The strictest RPO that you can promise
        partners:
          mttr: 5 hours
          mtbf: 245 hours
          rto: 14 hours
          rpo: 8 hours
        why:
          mttr: The mean time to repair, or to recover, is 20 hours of downtime divided by four outages.
          mtbf: The service ran for 980 hours and failed four times.
          rto: An RTO applies to each outage, so the longest one decides.
          rpo: A failure just before a backup loses the changes of one whole interval.
      de:
        question: >-
          In einem Probebetrieb von 1.000 Stunden fiel ein Dienst viermal aus, und zwar für 1, 2, 3 und 14
          Stunden. Seine Daten werden dreimal täglich in gleichen Abständen gesichert. Sie bereiten einen
          Service-Level-Bericht vor.

          Ordnen Sie jeder Kennzahl ihren Wert zu.
        options:
          mttr: Die gemessene MTTR
          mtbf: Die gemessene MTBF
          rto: Der strengste stets eingehaltene RTO-Wert
          rpo: Der strengste RPO-Wert, den Sie zusagen können
        partners:
          mttr: 5 Stunden
          mtbf: 245 Stunden
          rto: 14 Stunden
          rpo: 8 Stunden
        why:
          mttr: >-
            Die mittlere Wiederherstellungszeit ergibt sich aus 20 Stunden Ausfallzeit bei vier Ausfällen.
          mtbf: Der Dienst lief 980 Stunden und fiel viermal aus.
          rto: Der RTO-Wert gilt für jeden einzelnen Ausfall. Daher entscheidet der längste.
          rpo: >-
            Bei einem Ausfall kurz vor der Sicherung gehen die Änderungen eines ganzen Intervalls verloren.
