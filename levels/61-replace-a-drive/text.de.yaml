title: Eine Festplatte austauschen
summary: Finden Sie eine ausgefallene Festplatte anhand ihrer LED und tauschen Sie sie aus, während 120 Benutzer weiterarbeiten.
briefing:
  - >-
    Situation: Im Speichersystem ARRAY1 ist in der Nacht eine Festplatte ausgefallen. Dort sind die Postfächer
    von 120 Benutzern gespeichert, doch niemand hat etwas bemerkt.
  - >-
    Konzept: Ein RAID-Verbund verteilt einen gemeinsamen Datenträger, im Speichersystem LUN genannt, auf
    mehrere Festplatten. RAID 5 übersteht den Ausfall einer Festplatte, der Verbund gilt dann als
    beeinträchtigt. Fehlt eine zweite, fällt der Datenträger aus. Sobald Sie Ersatz einsetzen, berechnet das
    Speichersystem die fehlenden Daten aus den übrigen Festplatten. Dieser Vorgang heißt Rebuild.
  - >-
    Aufgabe: Ersetzen Sie die ausgefallene Festplatte durch eine vom Ersatzteilwagen. Speichersystem und
    Server bleiben eingeschaltet. Der Auftrag ist erledigt, wenn der RAID-Verbund wieder voll redundant ist.
information:
  - label: Schächte 1 und 2
    value: LUN 1 (Q:, Quorum), RAID 1, Festplatten mit 36 GB
  - label: Schächte 3 bis 6
    value: LUN 2 (S:, Postfächer), RAID 5, Festplatten mit 72 GB
  - label: Festplatten-LEDs
    value: 'Grün: online. Gelb: ausgefallen. Grün blinkend: Rebuild.'
objectives:
  remove:
    title: Ausgefallene Festplatte ausbauen
    why: >-
      Wählen Sie „Vorderseite“ und ziehen Sie das defekte Laufwerk aus ARRAY1 auf den Ersatzteilwagen. Prüfen
      Sie zuvor die LEDs, denn der Verbund verkraftet keinen weiteren Ausfall.
    hints:
      - Die Festplatten befinden sich an der Vorderseite von ARRAY1. Jede hat eine LED.
      - Nur eine LED leuchtet gelb. Lassen Sie alle Festplatten mit grüner LED eingebaut.
      - - Wählen Sie unter dem Rack „Vorderseite“.
        - Ziehen Sie die Festplatte aus Schacht 5 von ARRAY1 auf den Ersatzteilwagen.
  install:
    title: Ersatzfestplatte einsetzen
    why: >-
      Wählen Sie ein Laufwerk auf dem Ersatzteilwagen und ziehen Sie es in den leeren Schacht von ARRAY1. Es
      muss mindestens so groß sein wie die übrigen Laufwerke des Verbunds.
    hints:
      - Auf dem Ersatzteilwagen liegen zwei neue Festplatten unterschiedlicher Größe.
      - >-
        Die anderen Festplatten dieses Verbunds fassen je 72 GB. Leuchtet die LED einer neuen Festplatte gelb,
        ist sie zu klein.
      - - Ziehen Sie die Festplatte mit 72 GB vom Ersatzteilwagen in Schacht 5.
        - Lassen Sie die Simulation 30 Sekunden laufen, bis die Festplatte angelaufen ist.
  rebuild:
    title: Rebuild abwarten
    why: Während des Rebuilds blinkt die LED grün. Erst danach ist der Verbund wieder redundant.
    hints:
      - Der Rebuild dauert etwa zweieinhalb Stunden. Bauen Sie in dieser Zeit keine weitere Festplatte aus.
      - >-
        Falls Sie eine funktionierende Festplatte gezogen haben und der Datenträger ausgefallen ist, setzen
        Sie sie wieder in ihren Schacht ein. Aktivieren Sie dann die LUN auf ARRAY1 wieder und schalten Sie
        die Gruppe EVS1 in der Clusterverwaltung online.
      - Spulen Sie vor, bis die LED in Schacht 5 nicht mehr blinkt.
tempting:
  pulls-the-wrong-drive: >-
    Wird aus einem beeinträchtigten RAID-5-Verbund eine funktionierende Festplatte gezogen, fällt der
    Datenträger aus. Ein Failover hilft nicht, weil beide Knoten denselben Datenträger verwenden.
lessons:
  - >-
    RAID verbirgt eine ausgefallene Festplatte vor Windows und dem Cluster. Nur die LED und die Warnungen des
    Speichersystems melden den Ausfall, deshalb muss jemand sie überwachen.
  - >-
    Ein beeinträchtigter Verbund ist bis zum Ende des Rebuilds nicht redundant. Tauschen Sie eine ausgefallene
    Festplatte zügig aus.
  - Ein Rebuild liest alle übrigen Festplatten des Verbunds. Bis er endet, ist Outlook deshalb langsamer.
