cases:
  - id: 293-ferry-line
    objective: 70-293.plan-clusters
    given:
      nodes: [APP1, APP2]
      groups:
        - {
            name: BOOKING,
            owner: APP1,
            resources:
              [{ name: Tickets }, { name: Fares, type: Generic Script, behaviour: { onlineAfter: 5m } }],
          }
        - { name: PORT, owner: APP2, resources: [{ name: Manifest }, { name: Customs, affectGroup: false }] }
    text:
      en:
        title: Skerry Ferries
        parts:
          - heading: Company overview
            lines:
              - Skerry Ferries operates nine ships and sells tickets around the clock. Its data center is
                staffed only during the day. Four in-house applications, none of them cluster-aware, are
                moving to a server cluster.
          - heading: Existing environment
            lines:
              - The Windows Server 2003 cluster has two nodes, APP1 and APP2. Fares is a Generic Script
                resource, and the other applications are Generic Application resources.
              - The BOOKING group runs on APP1 and contains Tickets and Fares. Tickets saves its settings
                under HKLM\Software\Skerry\Tickets, and operators change them several times a week while it is
                running.
              - The Fares script needs about five minutes to bring the application online and reports no
                progress during that time.
              - The PORT group runs on APP2 and contains Manifest and Customs. Customs exits whenever the
                customs authority's gateway is down, which can last for hours.
          - heading: Business requirements
            lines:
              - After a node failure, every application must resume with its current settings and without
                operator action.
              - A Customs failure must never interrupt Manifest, which is needed for boarding.
              - Customs must be running again within 30 minutes after the gateway returns, even at night.
          - heading: Technical requirements
            lines:
              - The applications cannot be modified, and scheduled tasks are not permitted on the nodes.
              - An application that hangs during startup must be reported as failed within 10 minutes.
      de:
        title: Skerry Fähren
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Skerry Fähren betreibt neun Schiffe und verkauft rund um die Uhr Fahrkarten. Das Rechenzentrum
                ist nur tagsüber besetzt. Vier selbst entwickelte, nicht clusterfähige Anwendungen ziehen auf
                einen Servercluster um.
          - heading: Vorhandene Umgebung
            lines:
              - Der Windows Server 2003-Cluster hat die Knoten APP1 und APP2. Fares ist als allgemeines Skript
                eingerichtet, die übrigen Anwendungen als allgemeine Anwendungen.
              - Die Gruppe BOOKING läuft auf APP1 und enthält Tickets und Fares. Tickets speichert seine
                Einstellungen unter HKLM\Software\Skerry\Tickets. Die Einstellungen werden mehrmals pro Woche im laufenden
                Betrieb geändert.
              - Das Skript von Fares braucht für den Start der Anwendung etwa fünf Minuten und meldet
                währenddessen keinen Fortschritt.
              - Die Gruppe PORT läuft auf APP2 und enthält Manifest und Customs. Customs beendet sich, wenn
                das Gateway der Zollbehörde ausfällt, was Stunden dauern kann.
          - heading: Geschäftliche Anforderungen
            lines:
              - Nach einem Knotenausfall muss jede Anwendung ohne Eingriff mit ihren aktuellen Einstellungen
                weiterlaufen.
              - Ein Ausfall von Customs darf niemals Manifest unterbrechen, das für das Boarding benötigt wird.
              - Ist das Gateway wieder erreichbar, muss Customs auch nachts binnen 30 Minuten wieder laufen.
          - heading: Technische Anforderungen
            lines:
              - Die Anwendungen lassen sich nicht ändern, und geplante Tasks sind auf den Knoten nicht erlaubt.
              - Eine Anwendung, die beim Start hängt, muss binnen 10 Minuten als fehlgeschlagen gemeldet
                werden.
    items:
      - id: 293-ferry-outdated-settings
        point: 223-registry-checkpoints
        cites: [R-59]
        handbook: resource
        steps:
          - { run: { line: 'reg add HKLM\Software\Skerry\Tickets /v Port /d 8080', on: APP1 } }
          - { run: { line: 'reg add HKLM\Software\Skerry\Tickets /v Port /d 8000', on: APP2 } }
        goal:
          - { run: { line: 'reg add HKLM\Software\Skerry\Tickets /v Season /d Winter', on: APP1 } }
          - { fault: { kind: power, node: APP1 } }
          - { within: { time: 2m, expect: { resource: Tickets, owner: APP2, state: Online } } }
          - { run: { line: 'reg query HKLM\Software\Skerry\Tickets /v Season', on: APP2 } }
        options:
          - {
              id: checkpoint,
              right: true,
              do: [{ run: 'cluster resource Tickets /addcheckpoints:"Software\Skerry\Tickets"' }],
            }
          - {
              id: copy,
              do: [{ run: { line: 'reg add HKLM\Software\Skerry\Tickets /v Port /d 8080 /f', on: APP2 } }],
            }
          - { id: failback, do: [{ set: { group: BOOKING, preferredOwners: [APP1], failback: immediate } }] }
          - { id: private, do: [{ run: "cluster resource Tickets /priv Port=8080" }] }
        text:
          en:
            question: >-
              In a failover test, Tickets starts on APP2 but uses settings that are several weeks old.

              You need to change the design so that this cannot happen again. Your solution must meet the
              business and technical requirements. What should you do?
            options:
              checkpoint: Set up registry replication for the Tickets resource.
              copy: Copy the current registry values to APP2.
              failback: Make APP1 the preferred owner of BOOKING, and allow failback.
              private: Store the current values as private properties of the Tickets resource.
            why:
              checkpoint: The cluster saves changes to the key while Tickets is online and restores them on the next owner.
              copy: The copy is outdated as soon as an operator changes a setting on APP1.
              failback: Tickets still runs on APP2 with outdated settings for as long as APP1 is down.
              private: These are stored in the cluster database, which an application that is not cluster-aware never reads.
          de:
            question: >-
              Bei einem Failovertest startet Tickets auf APP2, verwendet aber mehrere Wochen alte
              Einstellungen.

              Sie müssen den Entwurf gemäß den geschäftlichen und technischen Anforderungen so ändern, dass
              sich das nicht wiederholt. Was tun Sie?
            options:
              checkpoint: Die Registrierungsreplikation für die Ressource Tickets einrichten.
              copy: Die aktuellen Registrierungswerte auf APP2 kopieren.
              failback: APP1 als bevorzugten Besitzer von BOOKING festlegen und Failback zulassen.
              private: Die aktuellen Werte als private Eigenschaften der Ressource Tickets speichern.
            why:
              checkpoint:
                Der Cluster sichert Änderungen am Schlüssel, solange Tickets online ist, und stellt sie beim
                nächsten Besitzer wieder her.
              copy: Die Kopie ist veraltet, sobald auf APP1 eine Einstellung geändert wird.
              failback: Solange APP1 ausgefallen ist, läuft Tickets weiterhin mit veralteten Einstellungen auf APP2.
              private: Diese liegen in der Clusterdatenbank, die eine nicht clusterfähige Anwendung nie liest.
      - id: 293-ferry-fares-startup
        point: pending-timeout
        cites: [R-43, R-47]
        handbook: resource-states
        exhibit:
          {
            kind: command,
            node: APP1,
            run:
              [
                "cluster resource Fares
                /prop:PendingTimeout,RestartThreshold,RestartPeriod,IsAlivePollInterval",
              ],
          }
        goal:
          - { fault: { kind: power, node: APP1 } }
          - { within: { time: 8m, expect: { resource: Fares, owner: APP2, state: Online } } }
          - {
              refused:
                {
                  step:
                    {
                      run: { line: 'cluster resource Fares /prop:PendingTimeout | find "1200000"', on: APP2 },
                    },
                },
            }
        options:
          - { id: eight, right: true, do: [{ run: "cluster resource Fares /prop PendingTimeout=480000" }] }
          - { id: twenty, do: [{ run: "cluster resource Fares /prop PendingTimeout=1200000" }] }
          - { id: alive, do: [{ run: "cluster resource Fares /prop IsAlivePollInterval=480000" }] }
          - { id: period, do: [{ run: "cluster resource Fares /prop RestartPeriod=1200000" }] }
        text:
          en:
            question: >-
              When BOOKING moves to the other node, the cluster marks Fares as failed before it has finished
              starting. The settings of the resource are shown in the exhibit.

              You need to ensure that Fares can fail over. Your solution must meet the technical requirements.
              What should you do?
            exhibit: Properties of the Fares resource
            options:
              eight: Set PendingTimeout to 480000.
              twenty: Set PendingTimeout to 1200000.
              alive: Set IsAlivePollInterval to 480000.
              period: Set RestartPeriod to 1200000.
            why:
              eight: Eight minutes is enough for a normal start, and a hang is still detected within 10 minutes.
              twenty: Fares would start, but a hang would go unreported for 20 minutes.
              alive: Health checks begin only after the resource is online. The start still times out after three minutes.
              period: This changes how failures are counted. Every attempt still times out after three minutes.
          de:
            question: >-
              Wenn BOOKING den Knoten wechselt, wertet der Cluster Fares als fehlgeschlagen, bevor der Start
              abgeschlossen ist. Sie prüfen die Einstellungen der Ressource (siehe Abbildung).

              Sie müssen ein Failover von Fares ermöglichen und dabei die technischen Anforderungen erfüllen.
              Was tun Sie?
            exhibit: Eigenschaften der Ressource Fares
            options:
              eight: PendingTimeout auf 480000 setzen.
              twenty: PendingTimeout auf 1200000 setzen.
              alive: IsAlivePollInterval auf 480000 setzen.
              period: RestartPeriod auf 1200000 setzen.
            why:
              eight: Acht Minuten reichen für einen normalen Start, und ein Hängen wird noch binnen 10 Minuten erkannt.
              twenty: Fares würde starten, aber ein Hängen bliebe 20 Minuten unbemerkt.
              alive:
                Die Zustandsprüfungen beginnen erst, wenn die Ressource online ist. Der Start scheitert weiter nach
                drei Minuten.
              period: Das ändert die Zählung der Ausfälle. Jeder Versuch scheitert weiter nach drei Minuten.
      - id: 293-ferry-gateway-outage
        point: retry-after-failure
        cites: [R-42, R-50, R-48]
        handbook: restart
        exhibit:
          {
            kind: command,
            node: APP2,
            run:
              [
                "cluster resource Customs
                /prop:RestartAction,RestartThreshold,RestartPeriod,RetryPeriodOnFailure",
              ],
          }
        goal:
          - { fail: Customs }
          - { wait: 10s }
          - { fail: Customs }
          - { wait: 10s }
          - { fail: Customs }
          - { wait: 10s }
          - { fail: Customs }
          - { always: { for: 30m, expect: { resource: Manifest, owner: APP2, state: Online } } }
          - { expect: { resource: Customs, state: Online } }
        options:
          - {
              id: retry,
              right: true,
              do: [{ run: "cluster resource Customs /prop RetryPeriodOnFailure=900000" }],
            }
          - { id: hourly, do: [{ run: "cluster resource Customs /prop RetryPeriodOnFailure=3600000" }] }
          - { id: action, do: [{ run: "cluster resource Customs /prop RestartAction=2" }] }
          - { id: period, do: [{ run: "cluster resource Customs /prop RestartPeriod=1800000" }] }
        text:
          en:
            question: >-
              Last night, Customs failed four times within a minute. The gateway returned soon afterward, but
              the resource remained in the Failed state until the morning. Its settings are shown in the
              exhibit.

              You need to change the restart policy for Customs. Your solution must meet the business requirements.
              What should you do?
            exhibit: Restart policy of the Customs resource
            options:
              retry: Set RetryPeriodOnFailure to 900000.
              hourly: Set RetryPeriodOnFailure to 3600000.
              action: Set RestartAction to 2.
              period: Set RestartPeriod to 1800000.
            why:
              retry: The cluster tries the failed resource again every 15 minutes without moving the group.
              hourly: The value is in milliseconds, so Customs can stay down for an hour after the gateway returns.
              action: Customs failures would then fail over the group, which interrupts Manifest.
              period: This is the period in which restarts are counted. Its end does not trigger another attempt.
          de:
            question: >-
              Letzte Nacht fiel Customs binnen einer Minute viermal aus. Das Gateway war bald wieder
              erreichbar, doch die Ressource blieb bis zum Morgen im Status „Fehlgeschlagen“. Sie prüfen ihre
              Einstellungen (siehe Abbildung).

              Sie müssen die Neustartrichtlinie für Customs gemäß den geschäftlichen Anforderungen ändern. Was tun
              Sie?
            exhibit: Neustartrichtlinie der Ressource Customs
            options:
              retry: RetryPeriodOnFailure auf 900000 setzen.
              hourly: RetryPeriodOnFailure auf 3600000 setzen.
              action: RestartAction auf 2 setzen.
              period: RestartPeriod auf 1800000 setzen.
            why:
              retry: Der Cluster versucht alle 15 Minuten einen neuen Start, ohne die Gruppe zu verschieben.
              hourly: Der Wert wird in Millisekunden angegeben. Customs kann also noch eine Stunde nach
                Rückkehr des Gateways
                ausfallen.
              action: Ausfälle von Customs würden dann ein Failover auslösen und Manifest unterbrechen.
              period: In diesem Zeitraum werden Neustarts gezählt. Sein Ablauf löst keinen weiteren Versuch aus.
