items:
  - id: second-node-after-the-upgrade
    objective: 70-285.upgrade
    point: old-node-after-upgrade
    cites: [E-77, Y-13]
    given: { profile: exchange2000, nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - { setup: B }
      - { wait: 20m }
      - { offline: { group: EVS1 } }
      - { wait: 3m }
      - { move: { group: EVS1, to: B } }
      - { wait: 30s }
      - { upgradeEvs: EVS1 }
      - { online: { group: EVS1 } }
      - { wait: 5m }
    goal:
      - { fault: { kind: power, node: B } }
      - { within: { time: 10m, expect: { group: EVS1, owner: A, state: Online } } }
    options:
      - { id: setup, right: true, do: [{ setup: A }, { wait: 20m }] }
      - { id: reboot, do: [{ reboot: A }, { wait: 20m }] }
      - { id: nothing, do: [{ wait: 20m }] }
    text:
      en:
        question: "The virtual server was upgraded and runs on B. What still has to be done, so that it can fail over to A?"
        options:
          setup: "Setup of Exchange 2003 on A"
          reboot: "A restart of A"
          nothing: "Nothing"
        why:
          setup: "It needs the same program files on each node."
          reboot: "A still has the files of Exchange 2000."
          nothing: "The server is too new for the files on A."
      de:
        question: "Der virtuelle Server wurde aktualisiert und läuft auf B. Was fehlt noch, damit er ein Failover zu A machen kann?"
        options:
          setup: "Das Setup von Exchange 2003 auf A"
          reboot: "Ein Neustart von A"
          nothing: "Nichts"
        why:
          setup: "Er braucht auf jedem Knoten dieselben Programmdateien."
          reboot: "A hat noch immer die Dateien von Exchange 2000."
          nothing: "Der Server ist zu neu für die Dateien auf A."
  - id: spare-host-for-a-port
    objective: 70-293.plan-balancing
    cites: [B-14]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ port: 443 }] } }
    goal:
      - { wait: 15s }
      - { expect: { nlbHost: H1, port: 443, share: { atLeast: 1 } } }
      - { fault: { kind: power, node: H1 } }
      - { within: { time: 15s, expect: { nlbHost: H2, port: 443, share: { atLeast: 1 } } } }
    options:
      - {
          id: single,
          right: true,
          do:
            [
              {
                nlb:
                  {
                    do: setPortRules,
                    portRules: [{ port: 443, mode: single, handlingPriority: { H1: 1, H2: 2 } }],
                  },
              },
            ],
        }
      - { id: weight, do: [{ nlb: { do: setHostPort, host: H2, port: 443, load: 0 } }] }
      - { id: disable, do: [{ run: { line: nlb disable 443, on: H2 } }] }
    text:
      en:
        question: "H2 shall answer port 443 only when H1 is down. How do you set the rule for this port?"
        options:
          single: "Single host, H1 with handling priority 1"
          weight: "Multiple host, H2 with load weight 0"
          disable: "Multiple host, the port disabled on H2"
        why:
          single: "The next in order takes over when the first is gone."
          weight: "Then H2 takes nothing even when it is alone."
          disable: "Then somebody has to enable it after a failure."
      de:
        question: "H2 soll Port 443 nur beantworten, wenn H1 ausgefallen ist. Wie stellen Sie die Regel für diesen Port ein?"
        options:
          single: "Einzelner Host, H1 mit Behandlungspriorität 1"
          weight: "Mehrere Hosts, H2 mit Lastgewichtung 0"
          disable: "Mehrere Hosts, der Port auf H2 deaktiviert"
        why:
          single: "Fällt der Erste aus, übernimmt der Nächste."
          weight: "Dann nimmt H2 auch allein nichts an."
          disable: "Dann muss ihn nach einem Ausfall jemand aktivieren."
  - id: rules-that-overlap
    objective: 70-293.plan-balancing
    cites: [B-13]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ port: 80 }] } }
    options:
      - {
          id: refused,
          right: true,
          holds:
            [
              {
                refused:
                  {
                    step:
                      {
                        nlb:
                          {
                            do: setPortRules,
                            portRules: [{ port: 80 }, { from: 0, to: 1023, affinity: classC }],
                          },
                      },
                    code: nlb.rulesOverlap,
                  },
              },
            ],
        }
      - {
          id: first,
          holds:
            [
              {
                nlb: { do: setPortRules, portRules: [{ port: 80 }, { from: 0, to: 1023, affinity: classC }] },
              },
            ],
        }
    text:
      en:
        question: "There is a port rule for port 80. You want another one for ports 0 to 1023, with a different affinity. What happens?"
        options:
          refused: "It is refused."
          first: "The narrower rule wins for port 80."
        why:
          refused: "A port may be in one rule only."
          first: "There is no order among rules."
      de:
        question: "Es gibt eine Portregel für Port 80. Sie wollen eine weitere für die Ports 0 bis 1023 mit anderer Affinität. Was geschieht?"
        options:
          refused: "Sie wird abgelehnt."
          first: "Für Port 80 gilt die engere Regel."
        why:
          refused: "Ein Port darf nur in einer Regel stehen."
          first: "Unter Regeln gibt es keine Rangfolge."
  - id: target-dies-while-mailboxes-move
    objective: 70-284.storage
    cites: [E-68]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 300 }, { name: EVS2, owner: B, users: 0 }] }
    steps:
      - { systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, skipCorrupt: 10 } }
      - { wait: 10m }
      - { fault: { kind: power, node: B } }
    options:
      - {
          id: part,
          right: true,
          holds:
            [
              { wait: 2h },
              { expect: { store: { evs: EVS1 }, mailboxes: 270 } },
              { expect: { store: { evs: EVS2 }, mailboxes: 30 } },
            ],
        }
      - { id: all, holds: [{ wait: 2h }, { expect: { store: { evs: EVS2 }, mailboxes: 300 } }] }
      - { id: back, holds: [{ wait: 2h }, { expect: { store: { evs: EVS1 }, mailboxes: 300 } }] }
    text:
      en:
        question: "Three hundred mailboxes are being moved to EVS2 when its node dies. EVS2 comes online elsewhere some minutes later. What of the mailboxes?"
        options:
          part: "Some are on EVS2, the rest is on EVS1."
          all: "All are on EVS2: the move went on."
          back: "All are on EVS1: the move was undone."
        why:
          part: "The move broke off. Start it anew for the rest."
          all: "It does not resume by itself."
          back: "What had arrived stays there."
      de:
        question: "Dreihundert Postfächer werden auf EVS2 verschoben, als dessen Knoten ausfällt. EVS2 kommt Minuten später anderswo online. Was ist mit den Postfächern?"
        options:
          part: "Einige sind auf EVS2, der Rest ist auf EVS1."
          all: "Alle sind auf EVS2: Das Verschieben ging weiter."
          back: "Alle sind auf EVS1: Das Verschieben wurde rückgängig gemacht."
        why:
          part: "Das Verschieben brach ab. Starten Sie es für den Rest neu."
          all: "Von selbst geht es nicht weiter."
          back: "Was angekommen war, bleibt dort."
  - id: new-password-for-the-service
    objective: 70-284.directory
    point: service-password
    cites: [O-20]
    given: { nodes: [A, B] }
    goal:
      - { reboot: B }
      - { wait: 1m }
      - { within: { time: 10m, expect: { node: B, state: Up } } }
      - { expect: { event: 7000, count: 0 } }
    options:
      - {
          id: cluster,
          right: true,
          do: [{ run: "cluster /cluster:CLUSTER /changepass:N3w-pass!,Heart-8eat" }],
        }
      - { id: directory, do: [{ fault: { kind: passwordChanged, inDirectoryOnly: true } }] }
    text:
      en:
        question: "The account of the Cluster service needs a new password, without a restart of any node. How?"
        options:
          cluster: "With cluster /changepassword at the prompt"
          directory: "In Active Directory Users and Computers"
        why:
          cluster: "It changes the password in the domain and on all nodes."
          directory: "The nodes would keep the old one and fail at the next start."
      de:
        question: "Das Konto des Clusterdiensts braucht ein neues Kennwort, ohne dass ein Knoten neu startet. Wie?"
        options:
          cluster: "Mit „cluster /changepassword“ an der Eingabeaufforderung"
          directory: "In Active Directory-Benutzer und -Computer"
        why:
          cluster: "Das ändert das Kennwort in der Domäne und auf allen Knoten."
          directory: "Die Knoten behielten das alte und scheiterten beim nächsten Start."
  - id: paused-node-votes
    objective: 70-293.plan-clusters
    cites: [N-12]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - { pause: B }
      - { fault: { kind: power, node: C } }
    options:
      - { id: runs, right: true, holds: [{ always: { for: 5m, expect: { node: A, service: Running } } }] }
      - { id: stops, holds: [{ within: { time: 1m, expect: { node: A, service: Stopped } } }] }
    text:
      en:
        question: "In a majority node set of three, B is paused for an update. C loses its power. What does the cluster do?"
        options:
          runs: "It goes on."
          stops: "It stops."
        why:
          runs: "A paused node still has its voice."
          stops: "Two of three are there."
      de:
        question: "In einem Hauptknotensatz aus drei Knoten ist B für ein Update angehalten. C verliert den Strom. Was tut der Cluster?"
        options:
          runs: "Er macht weiter."
          stops: "Er hält an."
        why:
          runs: "Ein angehaltener Knoten hat weiterhin seine Stimme."
          stops: "Zwei von dreien sind da."
  - id: resumed-after-a-failure
    objective: 70-223.cluster-service
    cites: [N-7, R-50, P-22]
    given:
      {
        nodes: [A, { name: B, state: paused }],
        groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }],
      }
    steps:
      - { fail: R1 }
      - { wait: 1m }
      - { resume: B }
    goal:
      - { within: { time: 20s, expect: { group: G1, owner: B, state: Online } } }
    options:
      - { id: move, right: true, do: [{ move: { group: G1, to: B } }] }
      - { id: wait, do: [{ wait: 10m }] }
    text:
      en:
        question: "The resource of a group failed on A while B was paused, so the group stayed failed. Now B is resumed. What brings the group online on B?"
        options:
          move: "To move it there"
          wait: "To wait for the next check"
        why:
          move: "The cluster has given up and waits for somebody."
          wait: "Failed resources are not checked."
      de:
        question: "Die Ressource einer Gruppe fiel auf A aus, während B angehalten war; darum blieb die Gruppe fehlgeschlagen. Jetzt ist B fortgesetzt. Was bringt die Gruppe auf B online?"
        options:
          move: "Sie dorthin verschieben"
          wait: "Auf die nächste Prüfung warten"
        why:
          move: "Der Cluster hat aufgegeben und wartet auf jemanden."
          wait: "Fehlgeschlagene Ressourcen werden nicht geprüft."
  - id: share-without-its-folder
    objective: 70-223.cluster-service
    cites: [V-20]
    given:
      {
        nodes: [A, B],
        groups: [{ name: G1, owner: A, resources: [{ name: Docs, type: File Share, restart: false }] }],
      }
    steps:
      - { offline: { resource: Docs } }
      - { wait: 10s }
      - { run: "cluster res Docs /priv Path=\"X:\\Public\"" }
      - { online: { resource: Docs } }
      - { wait: 20s }
    goal:
      - { online: { resource: Docs } }
      - { within: { time: 20s, expect: { resource: Docs, state: Online } } }
    options:
      - { id: folder, right: true, do: [{ run: "cluster res Docs /priv Path=\"C:\\Public\"" }] }
      - { id: limit, do: [{ run: "cluster res Docs /priv MaxUsers=20" }] }
      - { id: node, do: [{ move: { group: G1, to: B } }, { wait: 20s }] }
    text:
      en:
        question: "A file share was pointed to X:\\Public and fails with event 1053. What is the reason?"
        options:
          folder: "The folder is not there."
          limit: "Too many users are allowed."
          node: "The node lacks a right."
        why:
          folder: "The cluster shares folders, but creates none."
          limit: "The number is no reason for 1053."
          node: "It fails on the other node too."
      de:
        question: "Eine Dateifreigabe wurde auf X:\\Public gesetzt und schlägt mit Ereignis 1053 fehl. Was ist der Grund?"
        options:
          folder: "Den Ordner gibt es nicht."
          limit: "Es sind zu viele Benutzer zugelassen."
          node: "Dem Knoten fehlt ein Recht."
        why:
          folder: "Der Cluster gibt Ordner frei, legt aber keine an."
          limit: "Die Zahl ist kein Grund für 1053."
          node: "Auf dem anderen Knoten schlägt sie auch fehl."
