items:
  - id: first-failure-moves
    objective: 70-223.cluster-service
    cites: [R-30a]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    goal:
      - { fail: R1 }
      - { within: { time: 20s, expect: { group: G1, owner: B, state: Online } } }
    options:
      - { id: zero, right: true, do: [{ set: { resource: R1, threshold: 0 } }] }
      - { id: one, do: [{ set: { resource: R1, threshold: 1 } }] }
      - { id: norestart, do: [{ set: { resource: R1, restart: false } }] }
    text:
      en:
        question: "A group has to go to the other node as soon as its resource fails for the first time. Which setting of the resource does that?"
        options:
          zero: "Threshold 0"
          one: "Threshold 1"
          norestart: "Do not restart"
        why:
          zero: "No restart in place is allowed, so the first failure moves the group."
          one: "One restart on the same node comes first."
          norestart: "Then the resource stays failed where it is."
      de:
        question: "Eine Gruppe soll auf den anderen Knoten gehen, sobald ihre Ressource zum ersten Mal ausfällt. Welche Einstellung der Ressource bewirkt das?"
        options:
          zero: "Schwellenwert 0"
          one: "Schwellenwert 1"
          norestart: "Nicht neu starten"
        why:
          zero: "Es ist kein Neustart an Ort und Stelle erlaubt, also verschiebt schon der erste Ausfall die Gruppe."
          one: "Davor kommt ein Neustart auf demselben Knoten."
          norestart: "Dann bleibt die Ressource fehlgeschlagen, wo sie ist."
  - id: do-not-restart
    objective: 70-223.cluster-service
    cites: [R-39]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }] }] }
    steps:
      - { fail: R1 }
    options:
      - {
          id: failed,
          right: true,
          holds: [{ wait: 8h }, { expect: { resource: R1, state: Failed, owner: A } }],
        }
      - { id: moved, holds: [{ wait: 8h }, { expect: { resource: R1, state: Online, owner: B } }] }
      - { id: offline, holds: [{ wait: 8h }, { expect: { resource: R1, state: Offline } }] }
    text:
      en:
        question: "A resource is set to Do not restart. It fails at night. What does the administrator find in the morning?"
        options:
          failed: "The resource failed, on the same node"
          moved: "The resource online on the other node"
          offline: "The resource offline"
        why:
          failed: "Nothing restarts it and nothing moves the group."
          moved: "Only a resource that affects the group moves it."
          offline: "Offline is what somebody has asked for; this is a failure."
      de:
        question: "Eine Ressource steht auf „Nicht neu starten“. Nachts fällt sie aus. Was findet der Administrator am Morgen vor?"
        options:
          failed: "Die Ressource fehlgeschlagen, auf demselben Knoten"
          moved: "Die Ressource online auf dem anderen Knoten"
          offline: "Die Ressource offline"
        why:
          failed: "Nichts startet sie neu, und nichts verschiebt die Gruppe."
          moved: "Nur eine Ressource, die sich auf die Gruppe auswirkt, verschiebt sie."
          offline: "Offline ist, was jemand verlangt hat; dies ist ein Ausfall."
  - id: dependent-of-a-failure
    objective: 70-223.cluster-service
    cites: [R-22]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources: [{ name: Disk, restart: false }, { name: Database, dependsOn: [Disk] }],
            },
          ],
      }
    steps:
      - { fail: Disk }
    options:
      - {
          id: offline,
          right: true,
          holds: [{ wait: 1m }, { expect: { resource: Database, state: Offline } }],
        }
      - { id: failed, holds: [{ wait: 1m }, { expect: { resource: Database, state: Failed } }] }
      - { id: online, holds: [{ wait: 1m }, { expect: { resource: Database, state: Online } }] }
    text:
      en:
        question: "A database depends on a disk that is not restarted when it fails. The disk fails. Which state does the database show?"
        options:
          offline: "Offline"
          failed: "Failed"
          online: "Online"
        why:
          offline: "It was stopped in good order, because what it needs is gone."
          failed: "Only the disk itself has failed."
          online: "Nothing stays online without what it depends on."
      de:
        question: "Eine Datenbank hängt von einem Datenträger ab, der nach einem Ausfall nicht neu gestartet wird. Der Datenträger fällt aus. Welchen Status zeigt die Datenbank?"
        options:
          offline: "Offline"
          failed: "Fehlgeschlagen"
          online: "Online"
        why:
          offline: "Sie wurde ordentlich beendet, weil ihr die Grundlage fehlt."
          failed: "Fehlgeschlagen ist nur der Datenträger selbst."
          online: "Nichts bleibt ohne das online, wovon es abhängt."
  - id: three-quick-failures
    objective: 70-223.cluster-service
    point: three-restarts
    cites: [Z-3, R-40]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { fail: R1 }
      - { wait: 1m }
      - { fail: R1 }
      - { wait: 1m }
      - { fail: R1 }
    options:
      - {
          id: same,
          right: true,
          holds: [{ wait: 20s }, { expect: { resource: R1, state: Online, owner: A } }],
        }
      - { id: other, holds: [{ wait: 20s }, { expect: { resource: R1, state: Online, owner: B } }] }
      - { id: failed, holds: [{ wait: 20s }, { expect: { resource: R1, state: Failed } }] }
    text:
      en:
        question: "A resource with default settings has failed three times within two minutes. Where is it after the third failure?"
        options:
          same: "Online on the same node"
          other: "Online on the other node"
          failed: "Failed, until somebody acts"
        why:
          same: "Three restarts in 15 minutes are allowed; the fourth failure moves the group."
          other: "That takes a fourth failure."
          failed: "It is still being restarted."
      de:
        question: "Eine Ressource mit Standardeinstellungen ist binnen zwei Minuten dreimal ausgefallen. Wo ist sie nach dem dritten Ausfall?"
        options:
          same: "Online auf demselben Knoten"
          other: "Online auf dem anderen Knoten"
          failed: "Fehlgeschlagen, bis jemand eingreift"
        why:
          same: "Drei Neustarts in 15 Minuten sind erlaubt; erst der vierte Ausfall verschiebt die Gruppe."
          other: "Dazu gehört ein vierter Ausfall."
          failed: "Noch wird sie neu gestartet."
  - id: tried-again-later
    objective: 70-223.cluster-service
    cites: [Z-4, R-42, R-50]
    given:
      {
        nodes: [A, B],
        groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0, affectGroup: false }] }],
      }
    steps:
      - { fail: R1 }
      - { wait: 1m }
    options:
      - { id: never, right: true, holds: [{ always: { for: 6h, expect: { resource: R1, state: Failed } } }] }
      - { id: hour, holds: [{ within: { time: 61m, expect: { resource: R1, state: Online } } }] }
      - { id: quarter, holds: [{ within: { time: 16m, expect: { resource: R1, state: Online } } }] }
    text:
      en:
        question: "A resource has used up its restarts and does not affect the group. When does Windows Server 2003 try it again, with default settings?"
        options:
          never: "Not by itself"
          hour: "After an hour"
          quarter: "After 15 minutes"
        why:
          never: "The retry period is off by default: somebody has to bring it online."
          hour: "So do later versions of Windows."
          quarter: "In that period failures are counted; it starts nothing."
      de:
        question: "Eine Ressource hat ihre Neustarts verbraucht und wirkt sich nicht auf die Gruppe aus. Wann versucht es Windows Server 2003 mit Standardeinstellungen wieder?"
        options:
          never: "Von selbst gar nicht"
          hour: "Nach einer Stunde"
          quarter: "Nach 15 Minuten"
        why:
          never: "Der Wiederholungszeitraum ist standardmäßig aus: Jemand muss sie online schalten."
          hour: "So halten es erst spätere Versionen von Windows."
          quarter: "In diesem Zeitraum werden Ausfälle gezählt; gestartet wird nichts."
  - id: retry-at-the-prompt
    objective: 70-223.cluster-service
    cites: [R-19, R-42]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources: [{ name: R1, threshold: 0, affectGroup: false, retryPeriod: 20m }],
            },
          ],
      }
    steps:
      - { fail: R1 }
    options:
      - {
          id: twenty,
          right: true,
          holds:
            [
              { always: { for: 19m, expect: { resource: R1, state: Failed } } },
              { within: { time: 2m, expect: { resource: R1, state: Online } } },
            ],
        }
      - { id: poll, holds: [{ within: { time: 2m, expect: { resource: R1, state: Online } } }] }
      - { id: move, holds: [{ within: { time: 25m, expect: { resource: R1, state: Online, owner: B } } }] }
    text:
      en:
        question: "A resource that does not affect its group has used up its restarts and fails again. Its RetryPeriodOnFailure is 20 minutes. A minute later nothing is wrong any more. What does the cluster do?"
        options:
          twenty: "It starts the resource 20 minutes after the failure."
          poll: "It starts the resource at the next check."
          move: "It moves the group after 20 minutes."
        why:
          twenty: "It tries once more when the period is over."
          poll: "Failed resources are not checked."
          move: "The resource does not affect the group."
      de:
        question: "Eine Ressource, die sich nicht auf ihre Gruppe auswirkt, hat ihre Neustarts verbraucht und fällt wieder aus. Ihr RetryPeriodOnFailure beträgt 20 Minuten. Eine Minute später ist alles wieder in Ordnung. Was tut der Cluster?"
        options:
          twenty: "Er startet die Ressource 20 Minuten nach dem Ausfall."
          poll: "Er startet die Ressource bei der nächsten Prüfung."
          move: "Er verschiebt die Gruppe nach 20 Minuten."
        why:
          twenty: "Nach Ablauf des Zeitraums versucht er es noch einmal."
          poll: "Fehlgeschlagene Ressourcen werden nicht geprüft."
          move: "Die Ressource wirkt sich nicht auf die Gruppe aus."
  - id: offline-is-no-failure
    objective: 70-223.cluster-service
    cites: [R-29]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }] }
    steps:
      - { offline: { resource: R1 } }
      - { wait: 10s }
    options:
      - {
          id: stays,
          right: true,
          holds: [{ always: { for: 10m, expect: { group: G1, owner: A, state: Offline } } }],
        }
      - { id: moves, holds: [{ within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }] }
      - { id: restarts, holds: [{ within: { time: 1m, expect: { group: G1, owner: A, state: Online } } }] }
    text:
      en:
        question: "The threshold of a resource is 0. An administrator takes it offline in Cluster Administrator. What does the group do?"
        options:
          stays: "It stays, and the resource stays offline."
          moves: "It moves to the other node."
          restarts: "It stays, and the resource is restarted."
        why:
          stays: "What somebody asks for is no failure."
          moves: "Only a failure would move it."
          restarts: "The cluster keeps to the state that was asked for."
      de:
        question: "Der Schwellenwert einer Ressource ist 0. Ein Administrator schaltet sie in der Clusterverwaltung offline. Was tut die Gruppe?"
        options:
          stays: "Sie bleibt, und die Ressource bleibt offline."
          moves: "Sie geht auf den anderen Knoten."
          restarts: "Sie bleibt, und die Ressource wird neu gestartet."
        why:
          stays: "Was jemand verlangt, ist kein Ausfall."
          moves: "Nur ein Ausfall würde sie verschieben."
          restarts: "Der Cluster hält sich an den verlangten Zustand."
  - id: failed-and-taken-offline
    objective: 70-223.cluster-service
    cites: [G-12, R-29]
    given:
      {
        nodes: [A, B],
        groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }, { name: R2 }] }],
      }
    steps:
      - { fail: R1 }
      - { offline: { group: G1 } }
      - { wait: 10s }
      - { move: { group: G1, to: B } }
    options:
      - {
          id: offline,
          right: true,
          holds: [{ wait: 1m }, { expect: { resource: R1, state: Offline, owner: B } }],
        }
      - { id: online, holds: [{ wait: 1m }, { expect: { resource: R1, state: Online, owner: B } }] }
      - { id: failed, holds: [{ wait: 1m }, { expect: { resource: R1, state: Failed, owner: B } }] }
    text:
      en:
        question: "R1 has failed. A colleague takes its group offline, and then moves the group to the other node. What is the state of R1 there?"
        options:
          offline: "Offline"
          online: "Online"
          failed: "Failed"
        why:
          offline: "Offline was the last thing that somebody asked for."
          online: "So it would be if the failed resource had been moved as it was."
          failed: "Taking the group offline cleared the Failed state."
      de:
        question: "R1 ist fehlgeschlagen. Eine Kollegin schaltet die Gruppe offline und verschiebt sie dann auf den anderen Knoten. Welchen Status hat R1 dort?"
        options:
          offline: "Offline"
          online: "Online"
          failed: "Fehlgeschlagen"
        why:
          offline: "Offline war das Letzte, was jemand verlangt hat."
          online: "So wäre es, wenn die fehlgeschlagene Ressource unverändert mitgegangen wäre."
          failed: "Das Offlineschalten hat diesen Status beendet."
