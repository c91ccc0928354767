items:
  - id: pausing-moves-nothing
    objective: 70-223.cluster-service
    point: pause-keeps-groups
    cites: [N-6]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { pause: A }
    options:
      - {
          id: stays,
          right: true,
          holds: [{ always: { for: 5m, expect: { group: G1, owner: A, state: Online } } }],
        }
      - { id: moves, holds: [{ within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }] }
      - { id: offline, holds: [{ within: { time: 1m, expect: { group: G1, state: Offline } } }] }
    text:
      en:
        question: "An administrator pauses a node on which a group is online. What happens to the group?"
        options:
          stays: "It stays online there."
          moves: "It moves to the other node."
          offline: "It goes offline."
        why:
          stays: "A pause keeps new groups away and moves none."
          moves: "Groups have to be moved by hand."
          offline: "The node goes on with what it has."
      de:
        question: "Ein Administrator hält einen Knoten an, auf dem eine Gruppe online ist. Was geschieht mit der Gruppe?"
        options:
          stays: "Sie bleibt dort online."
          moves: "Sie geht auf den anderen Knoten."
          offline: "Sie geht offline."
        why:
          stays: "Anhalten hält neue Gruppen fern und verschiebt keine."
          moves: "Gruppen muss man von Hand verschieben."
          offline: "Der Knoten macht mit dem weiter, was er hat."
  - id: offline-on-a-paused-node
    objective: 70-223.cluster-service
    cites: [N-8]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A] }] }] }
    steps:
      - { pause: A }
      - { offline: { resource: R1 } }
      - { wait: 10s }
    goal:
      - { within: { time: 30s, expect: { resource: R1, state: Online, owner: A } } }
    options:
      - { id: resume, right: true, do: [{ resume: A }, { online: { resource: R1 } }] }
      - { id: group, do: [{ online: { group: G1 } }] }
      - { id: restart, do: [{ reboot: A }, { wait: 10m }, { online: { resource: R1 } }] }
    text:
      en:
        question: "On a paused node somebody has taken a resource offline. Bring Online is refused. How does the resource come online there again?"
        options:
          resume: "Resume the node first."
          group: "Bring the whole group online."
          restart: "Restart the node first."
        why:
          resume: "A paused node may keep resources online, but not start any."
          group: "That is refused for the same reason."
          restart: "It comes back paused."
      de:
        question: "Auf einem angehaltenen Knoten hat jemand eine Ressource offline geschaltet. „Online schalten“ wird abgelehnt. Wie kommt die Ressource dort wieder online?"
        options:
          resume: "Zuerst den Knoten fortsetzen."
          group: "Die ganze Gruppe online schalten."
          restart: "Zuerst den Knoten neu starten."
        why:
          resume: "Ein angehaltener Knoten darf Ressourcen online behalten, aber keine starten."
          group: "Das wird aus demselben Grund abgelehnt."
          restart: "Er kommt angehalten zurück."
  - id: restart-of-a-paused-node
    objective: 70-223.cluster-service
    cites: [N-9]
    given: { nodes: [A, { name: B, state: paused }] }
    steps:
      - { reboot: B }
    options:
      - { id: paused, right: true, holds: [{ wait: 10m }, { expect: { node: B, state: Paused } }] }
      - { id: up, holds: [{ wait: 10m }, { expect: { node: B, state: Up } }] }
      - { id: down, holds: [{ wait: 10m }, { expect: { node: B, state: Down } }] }
    text:
      en:
        question: "A paused node has been restarted after an update. In which state is it ten minutes later?"
        options:
          paused: "Paused"
          up: "Up"
          down: "Down"
        why:
          paused: "Only Resume Node ends a pause."
          up: "The cluster remembers the pause."
          down: "The service starts with Windows, paused or not."
      de:
        question: "Ein angehaltener Knoten wurde nach einem Update neu gestartet. In welchem Zustand ist er zehn Minuten später?"
        options:
          paused: "Angehalten"
          up: "Bereit"
          down: "Inaktiv"
        why:
          paused: "Nur „Knoten fortsetzen“ beendet das Anhalten."
          up: "Der Cluster merkt sich, dass der Knoten angehalten war."
          down: "Der Dienst startet mit Windows, angehalten oder nicht."
  - id: update-a-node-quietly
    objective: 70-284.run-clusters
    cites: [N-11, E-76]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    goal:
      - { expect: { group: EVS1, state: Online } }
      - { expect: { lostUserMinutes: { evs: EVS1 }, atMost: 300 } }
    options:
      - {
          id: move,
          right: true,
          do:
            [
              { move: { group: EVS1, to: B } },
              { within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } } },
              { pause: A },
              { reboot: A },
              { wait: 10m },
              { reboot: A },
              { wait: 10m },
              { resume: A },
            ],
        }
      - {
          id: pause,
          do:
            [
              { pause: A },
              { offline: { group: EVS1 } },
              { wait: 3m },
              { reboot: A },
              { wait: 10m },
              { reboot: A },
              { wait: 10m },
              { resume: A },
              { online: { group: EVS1 } },
              { wait: 5m },
            ],
        }
      - {
          id: back,
          do:
            [
              { move: { group: EVS1, to: B } },
              { within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } } },
              { reboot: A },
              { wait: 10m },
              { move: { group: EVS1, to: A } },
              { within: { time: 5m, expect: { group: EVS1, owner: A, state: Online } } },
              { move: { group: EVS1, to: B } },
              { within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } } },
              { reboot: A },
              { wait: 10m },
            ],
        }
    text:
      en:
        question: "The node with the only virtual server needs an update and two restarts, all by day. Which order costs the users least?"
        options:
          move: "Move the group, pause the node, restart it twice, resume it."
          pause: "Take the group offline, restart the node twice, bring the group online."
          back: "Move the group away before each restart and back after it."
        why:
          move: "One planned move is all that users notice."
          pause: "Users are without mail all the while."
          back: "Each move costs a short break, and these are three."
      de:
        question: "Der Knoten mit dem einzigen virtuellen Server braucht tagsüber ein Update und zwei Neustarts. Welche Reihenfolge kostet die Benutzer am wenigsten?"
        options:
          move: "Gruppe verschieben, Knoten anhalten, zweimal neu starten, fortsetzen."
          pause: "Gruppe offline schalten, Knoten zweimal neu starten, Gruppe online schalten."
          back: "Gruppe vor jedem Neustart wegschieben und danach zurückholen."
        why:
          move: "Ein geplantes Verschieben ist alles, was die Benutzer merken."
          pause: "Die Benutzer sind die ganze Zeit ohne Mail."
          back: "Jedes Verschieben kostet eine kurze Unterbrechung, und das sind drei."
  - id: evict-refused
    objective: 70-293.recover-nodes
    cites: [N-22, N-29]
    given: { nodes: [A, B, C] }
    goal:
      - { evict: C }
      - { expect: { node: C, state: Evicted } }
    options:
      - { id: stop, right: true, do: [{ stopService: C }, { wait: 1m }] }
      - { id: pause, do: [{ pause: C }] }
      - { id: quorum, do: [{ move: { group: Cluster Group, to: B } }, { wait: 30s }] }
    text:
      en:
        question: "An old server is to leave the cluster for good. Evict Node is refused. What has to be done first?"
        options:
          stop: "Stop its Cluster service."
          pause: "Pause it."
          quorum: "Move the Cluster Group to another node."
        why:
          stop: "Cluster Administrator evicts a node only if it is down."
          pause: "A paused node is still a member."
          quorum: "What runs on other nodes does not matter."
      de:
        question: "Ein alter Server soll den Cluster endgültig verlassen. „Knoten entfernen“ wird abgelehnt. Was muss vorher geschehen?"
        options:
          stop: "Seinen Clusterdienst beenden."
          pause: "Ihn anhalten."
          quorum: "Die Clustergruppe auf einen anderen Knoten verschieben."
        why:
          stop: "Die Clusterverwaltung entfernt nur inaktive Knoten."
          pause: "Ein angehaltener Knoten ist noch Mitglied."
          quorum: "Was auf anderen Knoten läuft, spielt keine Rolle."
  - id: hung-cluster-service
    objective: 70-223.cluster-service
    cites: [N-34]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { fault: { kind: serviceHang, node: A } }
    options:
      - {
          id: minute,
          right: true,
          holds:
            [
              { always: { for: 59s, expect: { group: G1, owner: A } } },
              { within: { time: 35s, expect: { group: G1, owner: B, state: Online } } },
            ],
        }
      - { id: seconds, holds: [{ within: { time: 25s, expect: { group: G1, owner: B, state: Online } } }] }
      - { id: never, holds: [{ always: { for: 10m, expect: { group: G1, owner: A } } }] }
    text:
      en:
        question: "The Cluster service of a node hangs; Windows and the applications run on. After what time does the other node take the groups over?"
        options:
          minute: "After a good minute"
          seconds: "After about 20 seconds"
          never: "Not at all"
        why:
          minute: "A driver watches the service and ends it after 60 seconds of silence."
          seconds: "So soon it reacts when the whole computer is gone."
          never: "A service that never answers is not left running."
      de:
        question: "Der Clusterdienst eines Knotens reagiert nicht mehr; Windows und die Anwendungen laufen weiter. Nach welcher Zeit übernimmt der andere Knoten die Gruppen?"
        options:
          minute: "Nach einer guten Minute"
          seconds: "Nach etwa 20 Sekunden"
          never: "Gar nicht"
        why:
          minute: "Ein Treiber überwacht den Dienst und beendet ihn nach 60 Sekunden ohne Lebenszeichen."
          seconds: "So schnell geht es, wenn der ganze Computer ausfällt."
          never: "Ein Dienst, der nie antwortet, bleibt nicht in Betrieb."
  - id: crashed-cluster-service
    objective: 70-223.cluster-service
    cites: [W-25]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { fault: { kind: serviceCrash, node: B } }
    options:
      - { id: up, right: true, holds: [{ wait: 3m }, { expect: { node: B, state: Up } }] }
      - { id: down, holds: [{ wait: 3m }, { expect: { node: B, state: Down } }] }
      - { id: paused, holds: [{ wait: 3m }, { expect: { node: B, state: Paused } }] }
    text:
      en:
        question: "The Cluster service of a node crashes once. Nobody does anything. In which state is the node three minutes later?"
        options:
          up: "Up"
          down: "Down, until somebody starts the service"
          paused: "Paused, until somebody resumes it"
        why:
          up: "Windows restarts the service after a minute, and the node joins again."
          down: "That is so when somebody has stopped it."
          paused: "A crash pauses nothing."
      de:
        question: "Der Clusterdienst eines Knotens stürzt einmal ab. Niemand unternimmt etwas. In welchem Zustand ist der Knoten drei Minuten später?"
        options:
          up: "Bereit"
          down: "Inaktiv, bis jemand den Dienst startet"
          paused: "Angehalten, bis ihn jemand fortsetzt"
        why:
          up: "Windows startet den Dienst nach einer Minute neu, und der Knoten tritt wieder bei."
          down: "So ist es, wenn jemand den Dienst beendet hat."
          paused: "Ein Absturz hält keinen Knoten an."
  - id: only-event-after-a-shutdown
    objective: 70-223.cluster-service
    cites: [N-20, Q-21]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    options:
      - {
          id: none,
          right: true,
          holds: [{ shutdown: A }, { wait: 3m }, { expect: { event: 1135, on: B, count: 0 } }],
        }
      - { id: there, holds: [{ shutdown: A }, { wait: 3m }, { expect: { event: 1135, on: B } }] }
      - { id: resource, holds: [{ shutdown: A }, { wait: 3m }, { expect: { event: 1069, on: B } }] }
    text:
      en:
        question: "A group has moved from A to B in the night. How can you tell from the System log of B that A was shut down in good order and did not crash?"
        options:
          none: "Event 1135 is missing."
          there: "Event 1135 is there."
          resource: "Event 1069 is there."
        why:
          none: "1135 says that a node was removed because nobody heard it any more."
          there: "It comes after a crash."
          resource: "That tells of a resource that has failed."
      de:
        question: "Eine Gruppe ist nachts von A zu B gegangen. Woran erkennen Sie im Systemprotokoll von B, dass A ordentlich heruntergefahren wurde und nicht ausgefallen ist?"
        options:
          none: "Ereignis 1135 fehlt."
          there: "Ereignis 1135 ist da."
          resource: "Ereignis 1069 ist da."
        why:
          none: "1135 meldet, dass ein Knoten ausgeschlossen wurde, weil ihn niemand mehr hörte."
          there: "Es kommt nach einem Absturz."
          resource: "Das meldet den Ausfall einer Ressource."
