items:
  - id: never-starts-again
    objective: 70-223.cluster-service
    cites: [P-1, P-12]
    given:
      {
        nodes: [A, B],
        groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { online: fails } }] }],
      }
    steps:
      - { fail: R1 }
    options:
      - {
          id: failed,
          right: true,
          holds:
            [
              { wait: 8h },
              { expect: { group: G1, state: Failed } },
              { expect: { event: 1153, about: G1, count: 10 } },
            ],
        }
      - { id: pingpong, holds: [{ wait: 8h }, { within: { time: 10m, expect: { group: G1, owner: B } } }] }
      - { id: one, holds: [{ wait: 8h }, { expect: { event: 1153, about: G1, count: 1 } }] }
    text:
      en:
        question: "An update has broken an application: it starts on neither of two nodes. Group and resource have default settings. What does the administrator find the next morning?"
        options:
          failed: "A failed group, after ten failovers"
          pingpong: "A group that still goes to and fro"
          one: "A failed group, after one failover"
        why:
          failed: "Ten failovers in six hours are allowed; then the group is left alone."
          pingpong: "The failover threshold ends that."
          one: "One fewer than nodes is the default of later versions."
      de:
        question: "Ein Update hat eine Anwendung beschädigt: Sie startet auf keinem der beiden Knoten. Gruppe und Ressource haben Standardeinstellungen. Was findet der Administrator am nächsten Morgen vor?"
        options:
          failed: "Eine fehlgeschlagene Gruppe nach zehn Failovern"
          pingpong: "Eine Gruppe, die noch immer hin- und herwandert"
          one: "Eine fehlgeschlagene Gruppe nach einem Failover"
        why:
          failed: "Zehn Failover in sechs Stunden sind erlaubt; danach bleibt die Gruppe liegen."
          pingpong: "Der Failoverschwellenwert beendet das."
          one: "Einer weniger als Knoten ist der Standard späterer Versionen."
  - id: moves-by-hand-do-not-count
    objective: 70-223.cluster-service
    cites: [P-10]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              failover: { threshold: 1, period: 1h },
              resources: [{ name: R1, threshold: 0 }],
            },
          ],
      }
    steps:
      - { move: { group: G1, to: B } }
      - { wait: 20s }
      - { move: { group: G1, to: A } }
      - { wait: 20s }
      - { fail: R1 }
    options:
      - {
          id: moves,
          right: true,
          holds: [{ within: { time: 20s, expect: { group: G1, owner: B, state: Online } } }],
        }
      - { id: failed, holds: [{ wait: 20s }, { expect: { group: G1, state: Failed } }] }
      - { id: restart, holds: [{ within: { time: 20s, expect: { group: G1, owner: A, state: Online } } }] }
    text:
      en:
        question: "A group may fail over once an hour; its resource is never restarted where it is. Before noon a colleague has moved the group twice by hand, and it is on A again. Now the resource fails. What happens?"
        options:
          moves: "The group comes online on B."
          failed: "The group is left failed on A."
          restart: "The resource is restarted on A."
        why:
          moves: "Moves by hand are no failovers."
          failed: "That comes only after another failover within the hour."
          restart: "A threshold of 0 means no restart on the same node."
      de:
        question: "Eine Gruppe darf einmal in der Stunde ein Failover ausführen; ihre Ressource wird nie an Ort und Stelle neu gestartet. Ein Kollege hat die Gruppe am Vormittag zweimal von Hand verschoben, und sie ist wieder auf A. Jetzt fällt die Ressource aus. Was geschieht?"
        options:
          moves: "Die Gruppe kommt auf B online."
          failed: "Die Gruppe bleibt fehlgeschlagen auf A."
          restart: "Die Ressource wird auf A neu gestartet."
        why:
          moves: "Von Hand verschieben ist kein Failover."
          failed: "Das kommt erst nach einem weiteren Failover in derselben Stunde."
          restart: "Ein Schwellenwert von 0 bedeutet: kein Neustart auf demselben Knoten."
  - id: after-the-period
    objective: 70-223.cluster-service
    cites: [P-8]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              failover: { threshold: 1, period: 1h },
              resources: [{ name: R1, threshold: 0 }],
            },
          ],
      }
    steps:
      - { fail: R1 }
      - { at: 65m }
      - { fail: R1 }
    options:
      - { id: "a", right: true, holds: [{ wait: 5m }, { expect: { group: G1, owner: A, state: Online } }] }
      - { id: "b", holds: [{ wait: 5m }, { expect: { group: G1, owner: B, state: Failed } }] }
      - { id: bon, holds: [{ wait: 5m }, { expect: { group: G1, owner: B, state: Online } }] }
    text:
      en:
        question: "A group may fail over once an hour; its resource is never restarted where it is. The resource fails at 9:00 on A, and at 10:05 on B. Where is the group at 10:10?"
        options:
          a: "Online on A"
          b: "Failed on B"
          bon: "Online on B"
        why:
          a: "The failover of 9:00 is older than an hour and no longer counts."
          b: "So it would be at 9:55."
          bon: "That would need a threshold above 0 on the resource."
      de:
        question: "Eine Gruppe darf einmal in der Stunde ein Failover ausführen; ihre Ressource wird nie an Ort und Stelle neu gestartet. Die Ressource fällt um 9:00 Uhr auf A aus und um 10:05 Uhr auf B. Wo ist die Gruppe um 10:10 Uhr?"
        options:
          a: "Online auf A"
          b: "Fehlgeschlagen auf B"
          bon: "Online auf B"
        why:
          a: "Das Failover von 9:00 Uhr ist älter als eine Stunde und zählt nicht mehr."
          b: "So wäre es um 9:55 Uhr."
          bon: "Dafür müsste der Schwellenwert der Ressource größer als 0 sein."
  - id: online-after-giving-up
    objective: 70-223.cluster-service
    point: failovers-used-up
    cites: [P-7]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              failover: { threshold: 1, period: 1h },
              resources: [{ name: R1, threshold: 0 }],
            },
          ],
      }
    steps:
      - { fail: R1 }
      - { wait: 1m }
      - { fail: R1 }
      - { wait: 10m }
      - { online: { group: G1 } }
      - { wait: 20s }
      - { fail: R1 }
    options:
      - { id: failed, right: true, holds: [{ wait: 1m }, { expect: { group: G1, owner: B, state: Failed } }] }
      - { id: moves, holds: [{ within: { time: 1m, expect: { group: G1, owner: A, state: Online } } }] }
      - { id: restarts, holds: [{ within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }] }
    text:
      en:
        question: "A group may fail over once an hour; its resource is never restarted where it is. The group has moved to B and failed there too. Ten minutes later the administrator brings it online on B, but the resource fails once more. What now?"
        options:
          failed: "The group is failed again, on the same node."
          moves: "The group moves back to A."
          restarts: "The resource is restarted where it is."
        why:
          failed: "Bringing it online does not clear the count of this period."
          moves: "No failover is left in this hour."
          restarts: "With a threshold of 0 a resource is not restarted, whoever brought it online."
      de:
        question: "Eine Gruppe darf einmal in der Stunde ein Failover ausführen; ihre Ressource wird nie an Ort und Stelle neu gestartet. Die Gruppe ist zu B gegangen und auch dort fehlgeschlagen. Zehn Minuten später schaltet der Administrator sie auf B online, aber die Ressource fällt wieder aus. Was geschieht?"
        options:
          failed: "Die Gruppe ist wieder fehlgeschlagen, auf demselben Knoten."
          moves: "Die Gruppe geht zurück zu A."
          restarts: "Die Ressource wird an Ort und Stelle neu gestartet."
        why:
          failed: "Das Onlineschalten löscht die Zählung dieses Zeitraums nicht."
          moves: "In dieser Stunde ist kein Failover mehr übrig."
          restarts: "Bei einem Schwellenwert von 0 wird eine Ressource nicht neu gestartet, wer auch immer sie online geschaltet hat."
  - id: no-other-owner
    objective: 70-293.plan-clusters
    cites: [P-22, R-52]
    given:
      { nodes: [A, B, C], groups: [{ name: G1, owner: B, resources: [{ name: R1, possibleOwners: [B] }] }] }
    steps:
      - { fault: { kind: power, node: B } }
      - { wait: 1m }
    goal:
      - { move: { group: G1, to: A } }
      - { wait: 10s }
      - { online: { group: G1 } }
      - { within: { time: 1m, expect: { group: G1, owner: A, state: Online } } }
    options:
      - { id: possible, right: true, do: [{ set: { resource: R1, possibleOwners: [A, B, C] } }] }
      - { id: preferred, do: [{ set: { group: G1, preferredOwners: [A, C] } }] }
      - { id: failback, do: [{ set: { group: G1, failback: immediate } }] }
    text:
      en:
        question: "In a cluster of three a group does not come online after its node B has died. A and C are up. What is the usual reason?"
        options:
          possible: "B is the only possible owner of one of its resources."
          preferred: "A and C are not among its preferred owners."
          failback: "Failback is prevented."
        why:
          possible: "A group runs only where each of its resources may run."
          preferred: "Preferred owners are an order, no restriction."
          failback: "That is about the way back to a node that has returned."
      de:
        question: "In einem Cluster aus drei Knoten kommt eine Gruppe nicht online, nachdem ihr Knoten B ausgefallen ist. A und C sind aktiv. Was ist der übliche Grund?"
        options:
          possible: "B ist der einzige mögliche Besitzer einer ihrer Ressourcen."
          preferred: "A und C sind keine bevorzugten Besitzer."
          failback: "Failback ist nicht zugelassen."
        why:
          possible: "Eine Gruppe läuft nur dort, wo jede ihrer Ressourcen laufen darf."
          preferred: "Bevorzugte Besitzer sind eine Reihenfolge, keine Einschränkung."
          failback: "Dabei geht es um den Rückweg auf einen Knoten, der wieder da ist."
  - id: each-group-for-itself
    objective: 70-223.cluster-service
    cites: [P-8]
    given:
      {
        nodes: [A, B],
        groups:
          [
            { name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1, threshold: 0 }] },
            { name: G2, owner: A, failover: { threshold: 1 }, resources: [{ name: R2, threshold: 0 }] },
          ],
      }
    steps:
      - { fail: R1 }
      - { wait: 20s }
      - { fail: R1 }
      - { wait: 20s }
      - { fail: R2 }
    options:
      - {
          id: moves,
          right: true,
          holds: [{ within: { time: 1m, expect: { group: G2, owner: B, state: Online } } }],
        }
      - { id: failed, holds: [{ wait: 1m }, { expect: { group: G2, state: Failed } }] }
    text:
      en:
        question: "Two groups on A may fail over once each. The first has used that up and is failed. Now the resource of the second fails for good on A. What happens to the second group?"
        options:
          moves: "It moves and comes online."
          failed: "It is left failed as well."
        why:
          moves: "Each group counts its own failovers."
          failed: "The cluster has no common count."
      de:
        question: "Zwei Gruppen auf A dürfen je ein Failover ausführen. Die erste hat es verbraucht und ist fehlgeschlagen. Jetzt fällt die Ressource der zweiten auf A endgültig aus. Was geschieht mit der zweiten Gruppe?"
        options:
          moves: "Sie geht auf den anderen Knoten und kommt online."
          failed: "Sie bleibt ebenfalls fehlgeschlagen."
        why:
          moves: "Jede Gruppe zählt ihre eigenen Failover."
          failed: "Der Cluster zählt nicht gemeinsam."
  - id: several-quiet-failures
    objective: 70-223.cluster-service
    cites: [P-9, R-48]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources: [{ name: Spooler, threshold: 0, affectGroup: false }, { name: Files }],
            },
          ],
      }
    steps:
      - { fail: Spooler }
      - { wait: 1m }
    goal:
      - { wait: 20s }
      - { expect: { resource: Spooler, state: Online, owner: B } }
    options:
      - { id: move, right: true, do: [{ move: { group: G1, to: B } }] }
      - { id: online, do: [{ online: { resource: Spooler } }] }
      - { id: wait, do: [{ wait: 1h }] }
    text:
      en:
        question: "A group has a print spooler that does not affect the group, and files that everybody needs. The spooler fails for good. How do you get it working on the other node, where its driver is sound?"
        options:
          move: "Move the group."
          online: "Bring the spooler online."
          wait: "Wait: it moves by itself."
        why:
          move: "All of it goes along, and the failed resource is started again there."
          online: "That starts it on the same node again."
          wait: "It does not affect the group, so nothing moves."
      de:
        question: "Eine Gruppe hat eine Druckwarteschlange, die sich nicht auf die Gruppe auswirkt, und Dateien, die alle brauchen. Die Warteschlange fällt endgültig aus. Wie bekommen Sie sie auf dem anderen Knoten zum Laufen, wo ihr Treiber in Ordnung ist?"
        options:
          move: "Die Gruppe verschieben."
          online: "Die Warteschlange online schalten."
          wait: "Warten: Sie geht von selbst hinüber."
        why:
          move: "Alles geht mit, und die fehlgeschlagene Ressource wird dort wieder gestartet."
          online: "Das startet sie wieder auf demselben Knoten."
          wait: "Sie wirkt sich nicht auf die Gruppe aus, also bewegt sich nichts."
