title: Hauptknotensatz für zwei Standorte
summary: >-
  Stellen Sie einen Cluster mit zwei Standorten auf einen Hauptknotensatz um. Nehmen Sie ihn nach dem Ausfall
  beider Knoten am Hauptstandort wieder in Betrieb.
briefing:
  - >-
    Situation: Es ist Mittwoch, 8:00 Uhr. NODE1 und NODE2 stehen im Hauptgebäude, NODE3 und das Speichersystem
    im Nebengebäude. NODE3 stellt Postfächer für 300 Benutzer bereit. Das öffentliche und das private Netzwerk
    nutzen dieselbe Leitung zwischen den Gebäuden. Das Speichersystem ist separat angebunden. Der
    Quorumdatenträger macht ungewöhnliche Geräusche. Beim Ausfall dieses Datenträgers würde der Clusterdienst
    auf allen drei Knoten beendet.
  - >-
    Aufgabe: Ab 9:00 Uhr muss das Quorum ohne gemeinsamen Datenträger auskommen, und der fehlerhafte
    Datenträger darf nicht mehr zum Cluster gehören. Später ziehen Handwerker die Leitung zwischen den
    Gebäuden ab. Danach müssen wieder alle drei Knoten im Cluster laufen. Am frühen Nachmittag fallen beide
    Knoten im Hauptgebäude dauerhaft aus, und das Nebengebäude muss die Postfächer allein bereitstellen.
    Halten Sie jede Unterbrechung so kurz wie möglich.
  - >-
    Hinweise: Stellen Sie das Quorummodell um, bevor der Quorumdatenträger ausfällt. Die Leitung müssen Sie
    selbst wieder anschließen.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung und die Eingabeaufforderung.
information:
  - label: Hauptgebäude
    value: 'Rack A: NODE1, NODE2 und Domänencontroller'
  - label: Nebengebäude
    value: 'Rack B: ARRAY1 und NODE3 (Besitzer von EVS1 und Cluster Group)'
  - label: Standortverbindung
    value: Zwischen LAN-SW1 und LAN-SW2, jeweils Anschluss 16
  - label: Erforderliche Mehrheit
    value: Zwei von drei Knoten
objectives:
  disk:
    title: Ausfall des Quorumdatenträgers überstehen
    steps:
      quorum: Quorum auf einen Hauptknotensatz umstellen
    hints:
      - Der Ausfall der Quorumressource legt den gesamten Cluster still, selbst wenn alle Knoten intakt sind.
      - >-
        Sie können die Quorumressource im laufenden Betrieb wechseln. Erstellen Sie die neue Ressource und
        schalten Sie sie online. Legen Sie die Ressource dann als Quorum fest.
      - - >-
          Wählen Sie in der Clusterverwaltung „Datei“ > „Neu“ > „Ressource“. Erstellen Sie in der Cluster
          Group eine Ressource vom Typ Hauptknotensatz und schalten Sie sie online.
        - Wählen Sie in den Clustereigenschaften auf der Registerkarte „Quorum“ die neue Ressource aus.
        - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  calm:
    title: Cluster Group ohne Disk Q online halten
    hints:
      - >-
        Der frühere Quorumdatenträger ist weiterhin eine Ressource der Cluster Group. Wie wirkt sich sein
        Ausfall auf die Gruppe aus?
      - >-
        Von Disk Q hängt keine Ressource ab. Entfernen Sie den Datenträger aus der Gruppe, damit er nicht
        wiederholt ein Failover auslöst.
      - - Schalten Sie Disk Q gegebenenfalls offline und löschen Sie die Ressource.
        - Falls sich die Cluster Group im Fehlerzustand befindet, schalten Sie sie wieder online.
  cut:
    title: Ausfall der Standortverbindung überstehen
    hints:
      - >-
        Beim Ausfall der Leitung wird NODE3 von den beiden anderen Knoten getrennt. Welche Partition hat die
        Mehrheit?
      - >-
        Prüfen Sie das Systemprotokoll von NODE3. Der Clusterdienst wird dort beendet, obwohl der Server
        intakt ist. Die Partition mit der Mehrheit übernimmt EVS1.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - Wenn der Cluster einen Hauptknotensatz verwendet, müssen Sie nicht eingreifen.
        - >-
          Falls der Cluster noch den Quorumdatenträger verwendet, stellen Sie die Verbindung sofort wieder
          her.
  whole:
    title: NODE3 wieder mit dem Cluster verbinden
    hints:
      - Prüfen Sie, ob NODE3 mit den anderen Knoten kommunizieren kann.
      - >-
        Die Kabelverbindung zwischen den beiden Switches ist getrennt. Nach dem Verlust des Quorums versucht
        der Clusterdienst jede Minute, dem Cluster wieder beizutreten.
      - - Verbinden Sie Anschluss 16 von LAN-SW1 über ein Netzwerkkabel mit Anschluss 16 von LAN-SW2.
        - Warten Sie, bis NODE3 dem Cluster wieder beigetreten ist.
        - >-
          Belassen Sie EVS1 auf dem aktuellen Knoten. Das Verschieben der Gruppe würde zusätzliche Ausfallzeit
          verursachen.
  site:
    title: Betrieb nach dem Ausfall zweier Knoten wiederherstellen
    hints:
      - >-
        Nach dem ersten Ausfall laufen noch zwei von drei Knoten. Bleibt das Quorum erhalten, wenn ein
        weiterer Knoten ausfällt?
      - >-
        NODE3 hat allein keine Mehrheit, und die anderen Knoten sind dauerhaft ausgefallen. Mit einem
        Startparameter können Sie den Clusterdienst auch ohne Mehrheit ausführen.
      - - Warten Sie, bis der Clusterdienst auf NODE3 beendet wurde.
        - >-
          Führen Sie auf NODE3 an der Eingabeaufforderung `net start clussvc /forcequorum NODE3` aus.
          Alternativ können Sie den Clusterdienst unter „Dienste“ mit dem Startparameter `/forcequorum NODE3`
          starten.
        - Warten Sie, bis die Gruppen online sind.
lessons:
  - >-
    Ein Cluster mit Quorumdatenträger läuft auch mit nur einem Knoten weiter. Der Datenträger ist jedoch ein
    Single Point of Failure. Ein Hauptknotensatz benötigt keinen Quorumdatenträger. Allerdings muss mehr als
    die Hälfte der Knoten in Betrieb sein.
  - >-
    Mit `/forcequorum` kann auch eine Minderheit den Cluster betreiben. Erzwingen Sie das Quorum nur, wenn die
    anderen Knoten nachweislich außer Betrieb sind und bleiben. Ein nicht erreichbarer Knoten ist
    möglicherweise noch in Betrieb.
  - >-
    In einer Partition ohne Mehrheit wird der Clusterdienst auch auf intakten Knoten beendet. So wird
    verhindert, dass zwei Partitionen auf denselben Datenträger schreiben (Split-Brain).
  - >-
    Ein Hauptknotensatz mit drei oder vier Knoten toleriert den Ausfall eines Knotens. Mit fünf Knoten
    übersteht der Cluster zwei Knotenausfälle. Mit nur zwei Knoten verliert er schon beim ersten Ausfall das
    Quorum. Sind die Knoten gleichmäßig auf zwei Standorte verteilt, hat kein Standort allein die Mehrheit.
