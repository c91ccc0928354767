title: Verbindungsausfall nach Nachtarbeiten
summary: >-
  Nach Nachtarbeiten ist eine Verbindung gestört, und niemand will es gewesen sein. Kombinieren Sie die
  Hinweise, allein oder im Team. Die Ursache wechselt von Durchlauf zu Durchlauf.
briefing:
  - >-
    Situation: Es ist Dienstag, 7:30 Uhr. NODE1 bedient alle 400 Benutzer, doch NODE2 hat nachts die
    Verbindung zum öffentlichen Netzwerk verloren. Am Rack haben die Elektriker, das Netzwerkteam und der
    Serverhersteller gearbeitet. Ihre Vorgesetzte hat nachgefragt: „Jeder schiebt es auf die anderen. Können
    wir nicht einfach den Switch neu starten?“
  - >-
    Aufgabe: Ermitteln Sie die defekte Komponente und stellen Sie die Redundanz wieder her, bevor das Büro um
    8:30 Uhr öffnet. Sam von der Nachtschicht hat NODE2 angehalten. Der Knoten muss wieder übernehmen können.
    Das Arbeitsprotokoll erscheint auf dem Pager, sobald Sie die Uhr starten.
  - >-
    Hinweis: Vergleichen Sie das Arbeitsprotokoll mit den Ereignisprotokollen und dem Rack, bevor Sie etwas
    austauschen. Sagen Sie im Team den anderen genau, was Sie sehen. Wann die Verbindung ausfiel, zeigt das
    Systemprotokoll in der Ereignisanzeige von NODE2. Setzen Sie den Knoten nach der Reparatur in der
    Clusterverwaltung fort.
information:
  - label: Ersatzteilwagen
    value: Ein Kabel und ein Netzwerkadapter
objectives:
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Sie benötigen drei Angaben: wann die Verbindung ausfiel, welchen Switchanschluss sie nutzt und was zu
        dieser Zeit dort geschah. Steht die Verbindung wieder, ist NODE2 nur noch angehalten.
      - >-
        Suchen Sie im Systemprotokoll von NODE2 die Uhrzeit des nächtlichen Ausfalls und verfolgen Sie das
        Kabel von NIC1 zum Switch. Schlagen Sie beides im Arbeitsprotokoll auf dem Pager nach. Setzen Sie den
        Knoten nach der Reparatur fort.
      - - "{fixes}"
  survive:
    title: Den nächsten Ausfall überstehen
    hints:
      - Sind beide Knoten aktiv, müssen Sie nichts weiter tun.
      - Ein angehaltener Knoten übernimmt keine Gruppen. Prüfen Sie den Status in der Clusterverwaltung.
      - Spulen Sie vor, bis ein Knoten ausfällt und EVS1 wieder online ist.
twists:
  cable-10pm: >-
    Das Kabel zwischen NODE2 und Anschluss 3 von LAN-SW1 wurde gegen 22:30 Uhr beschädigt, als die Elektriker
    es neu verlegten.
  cable-1am: >-
    Das Kabel zwischen NODE2 und Anschluss 3 von LAN-SW1 wurde gegen 1:30 Uhr beschädigt, als die Elektriker
    es neu verlegten.
  cable-4am: >-
    Das Kabel zwischen NODE2 und Anschluss 11 von LAN-SW1 wurde gegen 4:30 Uhr beschädigt, als die Elektriker
    es neu verlegten.
  port-10pm: >-
    Anschluss 11 von LAN-SW1, den NODE2 nutzte, fiel gegen 22:30 Uhr beim Lasttest des Netzwerkteams aus.
  port-1am: >-
    Anschluss 3 von LAN-SW1, den NODE2 nutzte, fiel gegen 1:30 Uhr beim Lasttest des Netzwerkteams aus.
  port-4am: >-
    Anschluss 3 von LAN-SW1, den NODE2 nutzte, fiel gegen 4:30 Uhr beim Lasttest des Netzwerkteams aus.
  card-10pm: NIC1 in NODE2 fiel gegen 22:30 Uhr aus, als der Hersteller die Firmware aktualisierte.
  card-4am: NIC1 in NODE2 fiel gegen 4:30 Uhr aus, als der Hersteller die Firmware aktualisierte.
  power: "{hit:failure|Der aktive Knoten} fiel aus, weil beide Netzkabel gezogen wurden."
  hang: Windows auf {hit:failure|dem aktiven Knoten} reagierte nicht mehr.
  service-crash: Der Clusterdienst auf {hit:failure|dem aktiven Knoten} wurde unerwartet beendet.
causes:
  cable-10pm:
    fix:
      - Ersetzen Sie das Kabel an NIC1 von NODE2 durch das neue vom Ersatzteilwagen.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: Ein defektes Kabel kann intakt aussehen. Prüfen Sie nach Kabelarbeiten jede Link-LED.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  cable-1am:
    fix:
      - Ersetzen Sie das Kabel an NIC1 von NODE2 durch das neue vom Ersatzteilwagen.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: Ein defektes Kabel kann intakt aussehen. Prüfen Sie nach Kabelarbeiten jede Link-LED.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  cable-4am:
    fix:
      - Ersetzen Sie das Kabel an NIC1 von NODE2 durch das neue vom Ersatzteilwagen.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: Ein defektes Kabel kann intakt aussehen. Prüfen Sie nach Kabelarbeiten jede Link-LED.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  port-10pm:
    fix:
      - Stecken Sie das Kabel von Anschluss 11 an einen freien Anschluss von LAN-SW1 um.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: >-
      Windows meldet einen defekten Switchanschluss als entferntes Kabel, weil es nur den Verlust der
      Verbindung erkennt.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  port-1am:
    fix:
      - Stecken Sie das Kabel von Anschluss 3 an einen freien Anschluss von LAN-SW1 um.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: >-
      Windows meldet einen defekten Switchanschluss als entferntes Kabel, weil es nur den Verlust der
      Verbindung erkennt.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  port-4am:
    fix:
      - Stecken Sie das Kabel von Anschluss 3 an einen freien Anschluss von LAN-SW1 um.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: >-
      Windows meldet einen defekten Switchanschluss als entferntes Kabel, weil es nur den Verlust der
      Verbindung erkennt.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  card-10pm:
    fix:
      - Fahren Sie NODE2 herunter, tauschen Sie NIC1 aus und schalten Sie den Server wieder ein.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: Aktualisieren Sie Firmware Knoten für Knoten und prüfen Sie jedes Mal die Verbindungen.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
  card-4am:
    fix:
      - Fahren Sie NODE2 herunter, tauschen Sie NIC1 aus und schalten Sie den Server wieder ein.
      - Sobald die Verbindung steht, setzen Sie NODE2 in der Clusterverwaltung fort.
    takeaway: Aktualisieren Sie Firmware Knoten für Knoten und prüfen Sie jedes Mal die Verbindungen.
    question: Wann fiel die Verbindung aus, und wer arbeitete gerade an einer ihrer Komponenten?
tickets:
  crews-first:
    from: Sam, Nachtschicht
    says: >-
      Ich habe NODE2 angehalten und Ticket INC-17 eröffnet. Hier ist das Arbeitsprotokoll.

      22 bis 23 Uhr: Kabel an Anschluss 1 bis 8 neu verlegt; Lasttest der Switchanschlüsse 9 bis 16.

      1 bis 2 Uhr: Kabel an Anschluss 9 bis 16 neu verlegt; Lasttest der Switchanschlüsse 1 bis 8.

      4 bis 5 Uhr: Firmware der Netzwerkadapter beider Knoten aktualisiert.
  vendor-first:
    from: Sam, Nachtschicht
    says: >-
      Ich habe NODE2 angehalten und Ticket INC-17 eröffnet. Hier ist das Arbeitsprotokoll.

      22 bis 23 Uhr: Firmware der Netzwerkadapter beider Knoten aktualisiert.

      1 bis 2 Uhr: Kabel an Anschluss 1 bis 8 neu verlegt; Lasttest der Switchanschlüsse 9 bis 16.

      4 bis 5 Uhr: Kabel an Anschluss 9 bis 16 neu verlegt; Lasttest der Switchanschlüsse 1 bis 8.
tempting:
  restarts-the-switch: >-
    Ein Neustart von LAN-SW1 repariert kein defektes Bauteil. Er trennt aber auch NODE1 vom Netzwerk, sodass
    E-Mail für alle ausfällt.
  leaves-the-node-paused: >-
    Die Link-LED leuchtet wieder, doch ein angehaltener Knoten kann EVS1 nicht übernehmen. Prüfen Sie nach
    jeder Reparatur im Rack den Cluster.
lessons:
  - >-
    Eine dunkle Link-LED verrät nicht, welches Bauteil defekt ist. Adapter, Kabel und Switchanschluss
    verursachen dasselbe Symptom. Gleichen Sie Zeit und Ort des Ausfalls mit den letzten Änderungen ab, um zu
    entscheiden, was Sie zuerst prüfen.
  - >-
    Melden Sie Ihrem Team genaue Beobachtungen. Eine Uhrzeit oder Anschlussnummer, die Ihnen nichts sagt, kann
    genau die Angabe sein, die den anderen fehlt.
