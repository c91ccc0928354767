title: { en: Troubleshooting the cluster, de: Fehlersuche im Cluster }
summary:
  en: Work from a symptom to its cause before you change anything.
  de: Arbeiten Sie sich vom Symptom zur Ursache vor, bevor Sie etwas ändern.
track: troubleshooting
labs:
  - 26-another-colleague
  - 27-not-arrived
  - 28-the-red-light
  - 29-after-the-alarm
  - 30-slow-to-come-back
  - 33-all-lamps-green
  - 34-the-night-shift
  - 35-one-after-the-other
  - 62-degraded-array
  - 63-dead-storage-path
  - 64-power-failure
  - 65-tripped-breaker
  - 66-overnight-work
  - 67-unfinished-changes
optionalLabs:
  - 62-degraded-array
  - 63-dead-storage-path
  - 64-power-failure
  - 65-tripped-breaker
  - 66-overnight-work
  - 67-unfinished-changes
extraLabs: [26-another-colleague, 30-slow-to-come-back, 34-the-night-shift]
handbook: [troubleshooting, events, cluster-log]
practice:
  - troubleshooting
  - events
  - resource-states
  - network-troubleshooting
  - network-partitioned
  - node-does-not-join
  - group-does-not-come-online
  - name-and-address
  - service-account
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: evidence
    title: { en: Evidence before action, de: "Erst Belege, dann Eingriffe" }
    idea:
      en: >-
        In the next labs, the cause is hidden and varies from run to run. Find out who is affected, and then
        look for the first error in Event Viewer. Event 1069 means that a resource has failed, and event 1135
        that a node has left the cluster. Change one thing at a time, and verify the result.
      de: >-
        In den nächsten Laboraufgaben ist die Ursache verborgen und in jedem Durchlauf eine andere. Klären
        Sie, wer betroffen ist, und suchen Sie dann in der Ereignisanzeige den ersten Fehler. Ereignis 1069
        bedeutet, dass eine Ressource ausgefallen ist, Ereignis 1135, dass ein Knoten den Cluster verlassen
        hat. Ändern Sie immer nur eine Sache, und prüfen Sie das Ergebnis.
    picture:
      sketch:
        title: { en: "Evidence first, then action", de: "Erst Belege sammeln, dann eingreifen" }
        connect: arrows
        rows:
          - - text: { en: "1. Evidence: users", de: "1. Belege: Benutzer" }
              detail: { en: "Who is affected?", de: "Wer ist betroffen?" }
          - - text:
                en: "2. Evidence: the first error in Event Viewer"
                de: "2. Belege: der erste Fehler in der Ereignisanzeige"
          - - text: { en: Event 1069, de: Ereignis 1069 }
              detail: { en: A resource has failed, de: Eine Ressource ist ausgefallen }
              tone: alarm
            - text: { en: Event 1135, de: Ereignis 1135 }
              detail: { en: A node has left the cluster, de: Ein Knoten hat den Cluster verlassen }
              tone: warning
          - - text: { en: 3. Action, de: 3. Eingriff }
              detail:
                en: "Change one thing, and verify the result"
                de: Eine Sache ändern und das Ergebnis prüfen

  - id: lowest
    title: { en: The lowest failed resource, de: Die unterste fehlgeschlagene Ressource }
    idea:
      en: >-
        When a group does not come online, most of its resources are only waiting. The cause is at the lowest
        resource that has failed. Here, that is the IP address, because another computer on the network is
        using it.
      de: >-
        Geht eine Gruppe nicht online, warten die meisten ihrer Ressourcen nur. Die Ursache liegt bei der
        untersten fehlgeschlagenen Ressource. Hier ist das die IP-Adresse, weil ein anderer Computer im
        Netzwerk sie verwendet.
    before:
      - { offline: { group: EVS1 } }
      - { wait: 3m }
      - { fault: { kind: duplicateAddress, resource: IP (EVS1) } }
      - { online: { group: EVS1 } }
      - { wait: 10m }
    picture: { subject: [lowestFailure] }
    question:
      cites: [F-21]
      text:
        en: You move EVS1 to the other node and bring it online. What happens?
        de: Sie verschieben EVS1 auf den anderen Knoten und schalten die Gruppe online. Was geschieht?
      steps:
        - { offline: { group: EVS1 } }
        - { wait: 1m }
        - { move: { group: EVS1, to: best } }
        - { wait: 1m }
        - { online: { group: EVS1 } }
        - { wait: 5m }
      options:
        - id: works
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text: { en: EVS1 comes online there., de: EVS1 geht dort online. }
        - id: name
          holds:
            - { expect: { resource: IP (EVS1), state: Online } }
            - { expect: { resource: Name (EVS1), state: Failed } }
          text: { en: The name fails instead., de: Stattdessen schlägt der Name fehl. }
        - id: same
          right: true
          holds:
            - { expect: { resource: IP (EVS1), state: Failed } }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
          text: { en: The IP address fails again., de: Die IP-Adresse schlägt erneut fehl. }
      explanation:
        en: >-
          A move helps only if the cause is on one node. This cause is outside the cluster, so you must remove
          it and then bring the group online.
        de: >-
          Ein Wechsel hilft nur, wenn die Ursache auf einem Knoten liegt. Diese Ursache liegt außerhalb des
          Clusters. Sie müssen sie beseitigen und die Gruppe danach online schalten.

  - id: latent
    title: { en: Latent faults, de: Verborgene Fehler }
    idea:
      en: >-
        A service logs on only when it starts, so a running service can hide a broken logon. In this cluster,
        someone has changed the password of the Cluster service account in Active Directory, but not on the
        nodes. Everything still works.
      de: >-
        Ein Dienst meldet sich nur beim Start an. Ein laufender Dienst kann deshalb eine defekte Anmeldung
        verbergen. In diesem Cluster hat jemand das Kennwort des Clusterdienstkontos in Active Directory
        geändert, aber nicht auf den Knoten. Noch funktioniert alles.
    before: [{ account: { name: svc-cluster, do: setPassword, password: Qu0rum-Next } }, { wait: 1m }]
    picture: { subject: [passwords], context: [clusterService, states] }
    question:
      cites: [F-25, O-24]
      text: { en: "You restart NODE2. What happens?", de: "Sie starten NODE2 neu. Was geschieht?" }
      steps: [{ reboot: NODE2 }, { wait: 8m }]
      options:
        - id: joins
          holds: [{ expect: { node: NODE2, state: Up } }]
          text:
            en: NODE2 rejoins the cluster as usual.
            de: NODE2 tritt dem Cluster wie üblich wieder bei.
        - id: down
          right: true
          holds:
            - { expect: { node: NODE2, state: Down, screen: running } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text:
            en: Windows starts, but NODE2 stays Down.
            de: Windows startet, aber NODE2 bleibt inaktiv.
        - id: both
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: The Cluster service stops on both nodes.
            de: Der Clusterdienst wird auf beiden Knoten beendet.
      explanation:
        en: >-
          The restart exposed the problem but did not cause it. NODE1 has the same problem, so do not restart
          a working node until you know the cause.
        de: >-
          Der Neustart hat das Problem aufgedeckt, aber nicht verursacht. NODE1 hat dasselbe Problem. Starten
          Sie deshalb keinen funktionierenden Knoten neu, solange Sie die Ursache nicht kennen.

check:
  - id: event
    taughtBy: evidence
    question:
      cites: [V-38]
      stated: [quorumOwner]
      text:
        en: >-
          The passive node, NODE2, hosts no groups and loses power. Which of these events do you find on
          NODE1?
        de: >-
          Der passive Knoten NODE2 hostet keine Gruppen, und sein Strom fällt aus. Welches dieser Ereignisse
          finden Sie auf NODE1?
      steps: [{ fault: { kind: power, node: NODE2 } }, { wait: 1m }]
      options:
        - id: resource
          holds: [{ expect: { event: 1069, on: NODE1 } }]
          text: { en: Event 1069, de: Ereignis 1069 }
        - id: node
          right: true
          holds: [{ expect: { event: 1135, on: NODE1 } }]
          text: { en: Event 1135, de: Ereignis 1135 }
        - id: neither
          holds: [{ expect: { event: 1069, count: 0 } }, { expect: { event: 1135, count: 0 } }]
          text: { en: Neither event, de: Keines von beiden }
      explanation:
        en: >-
          Event 1135 reports that a node has left the cluster. No resource has failed, so there is no event
          1069.
        de: >-
          Ereignis 1135 meldet, dass ein Knoten den Cluster verlassen hat. Da keine Ressource ausgefallen ist,
          gibt es kein Ereignis 1069.

  - id: conflict
    taughtBy: lowest
    before:
      - { offline: { group: EVS1 } }
      - { wait: 3m }
      - { fault: { kind: duplicateAddress, resource: IP (EVS1) } }
      - { online: { group: EVS1 } }
      - { wait: 10m }
    question:
      cites: [F-21]
      text:
        en: >-
          The IP address of EVS1 has failed because another computer uses the same address. All Exchange
          resources are offline. How do you restore email?
        de: >-
          Die IP-Adresse von EVS1 ist fehlgeschlagen, weil ein anderer Computer dieselbe Adresse verwendet.
          Alle Exchange-Ressourcen sind offline. Wie stellen Sie den E-Mail-Betrieb wieder her?
      goal: [{ within: { time: 6m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } } }]
      options:
        - id: cause
          right: true
          do: [{ heal: { kind: duplicateAddress, resource: IP (EVS1) } }, { online: { group: EVS1 } }]
          text:
            en: Disconnect that computer, and bring EVS1 online.
            de: Den Computer vom Netz trennen und EVS1 online schalten
        - id: store
          do: [{ online: { resource: IS (EVS1) } }]
          text:
            en: Bring only the Information Store online.
            de: Nur den Informationsspeicher online schalten
        - id: restart
          do: [{ reboot: NODE1 }, { reboot: NODE2 }, { wait: 10m }]
          text:
            en: Restart both nodes, and let them bring EVS1 online.
            de: Beide Knoten neu starten und EVS1 online gehen lassen
      explanation:
        en: >-
          All Exchange resources depend on the IP address, and it cannot come online on any node while the
          conflict lasts.
        de: >-
          Alle Exchange-Ressourcen hängen von der IP-Adresse ab, und diese kann auf keinem Knoten online
          gehen, solange der Konflikt besteht.

  - id: disabled-account
    taughtBy: latent
    question:
      cites: [F-26]
      text:
        en: >-
          Someone disables the Cluster service account while both nodes are running. When does the first node
          drop out of the cluster?
        de: >-
          Jemand deaktiviert das Clusterdienstkonto, während beide Knoten laufen. Wann scheidet der erste
          Knoten aus dem Cluster aus?
      steps: [{ account: { name: svc-cluster, do: disable } }, { wait: 10m }]
      options:
        - id: now
          holds: [{ expect: { node: NODE2, state: Down } }]
          text: { en: Within a few minutes, de: Innerhalb weniger Minuten }
        - id: restart
          right: true
          holds:
            - { expect: { node: NODE2, state: Up } }
            - { reboot: NODE2 }
            - { wait: 8m }
            - { expect: { node: NODE2, state: Down } }
          text: { en: When it next restarts, de: Bei seinem nächsten Neustart }
        - id: never
          holds: [{ reboot: NODE2 }, { wait: 8m }, { expect: { node: NODE2, state: Up } }]
          text: { en: "Never, even after a restart", de: "Nie, auch nicht nach einem Neustart" }
      explanation:
        en: The running services have already logged on. The next logon, when a Cluster service starts, fails.
        de: >-
          Die laufenden Dienste sind bereits angemeldet. Erst die Anmeldung beim nächsten Start eines
          Clusterdienstes schlägt fehl.

today:
  same:
    en: >-
      The method has not changed, and events 1069 and 1135 mean what they do here. Changes still cause
      failures that appear only at the next restart.
    de: >-
      Die Methode ist dieselbe geblieben, und die Ereignisse 1069 und 1135 haben noch dieselbe Bedeutung.
      Änderungen führen weiterhin zu Fehlern, die erst beim nächsten Neustart auftreten.
  different:
    en: >-
      You generate the cluster log with Get-ClusterLog, and Test-Cluster automates many checks. The Cluster
      service no longer has a password that can expire.
    de: >-
      Das Clusterprotokoll erzeugen Sie mit Get-ClusterLog, und Test-Cluster automatisiert viele Prüfungen.
      Der Clusterdienst hat kein Kennwort mehr, das ablaufen könnte.
