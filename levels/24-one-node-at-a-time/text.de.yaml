title: Knoten nacheinander aktualisieren
summary: >-
  Aktualisieren Sie den Cluster eines Krankenhauses mit möglichst geringer Ausfallzeit von Exchange 2000 auf
  Exchange Server 2003.
briefing:
  - >-
    Situation: Es ist Samstag, 8:00 Uhr. Der Cluster des Krankenhauses wird mit Exchange 2000 auf NODE1 und
    NODE2 betrieben. EVS1 befindet sich auf NODE1 und wird von 300 Benutzern rund um die Uhr verwendet.
    Zulässig ist daher nur eine kurze Unterbrechung.
  - >-
    Aufgabe: Aktualisieren Sie beide Knoten und EVS1 auf Exchange Server 2003. Schon 70 Minuten nach der
    Aktualisierung des ersten Knotens kann der aktive Knoten ausfallen. Bis dahin muss der Cluster wieder voll
    redundant sein.
  - >-
    Hinweise: Exchange-Setup aktualisiert die Programmdateien in etwa 15 Minuten pro Knoten. Den virtuellen
    Exchange-Server aktualisieren Sie in der Clusterverwaltung. Das dauert nur einen Moment, EVS1 muss dafür
    aber offline sein. Halten Sie den Mischbetrieb der beiden Exchange-Versionen so kurz wie möglich. In
    dieser Zeit ist kein Failover möglich, weil der virtuelle Server und der Knoten dieselbe Version haben
    müssen.
  - >-
    Hinweis: Sie benötigen Exchange-Setup und die Clusterverwaltung.
information:
  - label: Zielknoten für EVS1
    value: Beliebig
objectives:
  first-node:
    title: Ersten Knoten auf Exchange Server 2003 aktualisieren
    hints:
      - Welchen Knoten können Sie außer Betrieb nehmen, ohne die Benutzer zu beeinträchtigen?
      - >-
        Exchange-Setup kann keinen Knoten aktualisieren, auf dem sich ein virtueller Server befindet. Den
        passiven Knoten können Sie aktualisieren, während EVS1 online bleibt.
      - - Wählen Sie auf NODE2 „Start“ > „Exchange-CD“ > „Setup“.
        - Stimmen Sie dem Lizenzvertrag zu und behalten Sie die Aktion „Aktualisieren“ bei.
        - Lassen Sie EVS1 online und warten Sie, bis Setup abgeschlossen ist.
  both-nodes:
    title: Zweiten Knoten auf Exchange Server 2003 aktualisieren
    hints:
      - >-
        Solange sich EVS1 auf NODE1 befindet, können Sie diesen Knoten nicht aktualisieren. Was ist
        erforderlich, damit EVS1 auf NODE2 laufen kann?
      - >-
        Schalten Sie EVS1 offline und verschieben Sie die Gruppe. Aktualisieren Sie dann den virtuellen Server
        und schalten Sie ihn sofort wieder online. Danach können Sie Setup auf NODE1 ausführen.
      - - >-
          Schalten Sie die Gruppe EVS1 in der Clusterverwaltung offline und wählen Sie dann „Gruppe
          verschieben“.
        - >-
          Klicken Sie unter „Ressourcen“ mit der rechten Maustaste auf EVS1 System Attendant und wählen Sie
          „Virtuellen Exchange-Server aktualisieren“. Bestätigen Sie mit „Ja“.
        - Schalten Sie EVS1 online.
        - Führen Sie Exchange-Setup auf NODE1 aus.
  whole:
    title: Redundanz wiederherstellen
    hints:
      - Prüfen Sie, ob EVS1 online ist und ob die obere Leiste noch Risiken anzeigt.
      - >-
        Ein virtueller Server mit Exchange 2000 kann auf einem aktualisierten Knoten nicht starten. Der
        Fehler wird im Ereignisprotokoll vermerkt. Nach der Aktualisierung kann der virtuelle Server auf
        beiden Knoten laufen.
      - - >-
          Wenn EVS1 nicht läuft, schalten Sie die gesamte Gruppe offline. Aktualisieren Sie bei Bedarf den
          virtuellen Server und schalten Sie die Gruppe wieder online.
        - Falls Setup auf NODE1 noch läuft, warten Sie, bis es abgeschlossen ist.
  survive:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - Wenn die obere Leiste keine Risiken anzeigt, sind keine weiteren Maßnahmen nötig.
      - Öffnen Sie die Clusterverwaltung auf dem passiven Knoten, um das Failover von EVS1 zu beobachten.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - Wenn EVS1 auf dem verbleibenden Knoten nicht startet, führen Sie dort Exchange-Setup aus.
lessons:
  - >-
    Bei einem Rolling Upgrade aktualisieren Sie die Knoten nacheinander im laufenden Betrieb. Ausfallzeit
    entsteht nur beim Verschieben und Aktualisieren des virtuellen Servers.
  - >-
    Die Programmdateien und der virtuelle Server werden getrennt aktualisiert. Aktualisieren Sie zuerst den
    passiven Knoten, dann den virtuellen Server und zuletzt den anderen Knoten.
  - >-
    Solange die beiden Knoten unterschiedliche Exchange-Versionen ausführen, ist kein Failover möglich.
    Beginnen Sie die Aktualisierung nur, wenn Sie genug Zeit haben, sie abzuschließen.
  - >-
    Die Aktualisierung lässt sich nicht rückgängig machen. Der virtuelle Server läuft danach nicht mehr unter
    Exchange 2000. Erstellen Sie daher vorher eine Sicherung.
