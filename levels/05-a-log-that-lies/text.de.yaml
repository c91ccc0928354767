title: Der Cluster startet nicht
summary: >-
  Nach einer nächtlichen Stromabschaltung kann kein Knoten den Cluster bilden. Ermitteln Sie, warum der
  Clusterdienst beendet wird, und stellen Sie den Postfachzugriff wieder her.
briefing:
  - >-
    Situation: Es ist Samstag, 7:00 Uhr. Die geplante nächtliche Stromabschaltung ist beendet, beide Knoten
    sind aber noch ausgeschaltet. Es genügt nicht, die Knoten einzuschalten. Eine Sicherung des
    Quorumdatenträgers gibt es nicht.
  - >-
    Aufgabe: Stellen Sie den Postfachzugriff und die volle Redundanz wieder her. Es darf keine Behelfslösung
    zurückbleiben.
  - >-
    Hinweise: Arbeiten Sie zügig, denn die 300 Benutzer der Frühschicht warten bereits. Die Ausfallzeit wird
    ab Beginn des Levels erfasst. Ereignisanzeige und Dienste finden Sie auf jedem Knoten unter „Start“ >
    „Verwaltung“. Startparameter geben Sie in den Eigenschaften eines Dienstes ein.
objectives:
  mail:
    title: Postfachzugriff wiederherstellen
    hints:
      - >-
        Ein laufender Knoten genügt, um den Cluster zu bilden. Welchen Fehler meldet ClusSvc in dessen
        Systemprotokoll, kurz bevor der Dienst beendet wird?
      - >-
        Um einen Cluster zu bilden, muss sich der Clusterdienst anmelden, seine Konfiguration laden und die
        Quorumressource online schalten. Ermitteln Sie, welcher Schritt fehlschlägt, und schlagen Sie das
        Ereignis im Handbuch nach.
      - - "{fixes}"
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Der zweite Knoten kann erst beitreten, wenn der Cluster läuft.
      - >-
        Auf dem zweiten Knoten ist kein Startparameter nötig. Beim Beitritt wird die Clusterdatenbank vom
        laufenden Knoten übertragen.
      - Schalten Sie NODE2 ein und warten Sie, bis er den Status „Bereit“ hat.
causes:
  quorum-log:
    summary: Das Quorumprotokoll war beschädigt. Das fiel erst auf, als ein Knoten den Cluster bilden musste.
    fix:
      - Schalten Sie NODE1 ein und warten Sie, bis Windows läuft und der Clusterdienst wieder beendet ist.
      - >-
        Führen Sie auf NODE1 an der Eingabeaufforderung `net start clussvc /resetquorumlog` aus. Verwenden Sie
        diesen Parameter nicht auf NODE2.
      - Schalten Sie NODE2 ein, sobald der Cluster läuft.
    question: Wie weit kommt der Clusterdienst beim Start, bevor er beendet wird?
lessons:
  - >-
    Das Quorumprotokoll enthält die Konfigurationsänderungen seit dem letzten Prüfpunkt. Wenn dieses Protokoll
    nicht lesbar ist, wird der Clusterdienst beendet.
  - >-
    Mit `/resetquorumlog` wird das Protokoll aus der lokalen Clusterdatenbank neu erstellt. Verwenden Sie
    diesen Parameter nur auf dem Knoten, der zuletzt in Betrieb war.
  - >-
    Wenn der Dienststeuerungs-Manager einen Dienst wiederholt neu startet, erzeugt jeder Versuch weitere
    Ereignisse. Beginnen Sie die Analyse beim ersten Fehler des Ausfalls.
