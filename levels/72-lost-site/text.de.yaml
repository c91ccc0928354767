title: Ein Standort antwortet nicht mehr
summary: >-
  Der halbe Cluster ist unerreichbar. Entscheiden Sie, ob Sie das Quorum gefahrlos erzwingen können. Die
  Ursache wechselt mit jedem Durchlauf.
briefing:
  - >-
    Situation: Der Dateiserver FS1 läuft im Rechenzentrum Riverside, wo das Wasser steigt. Sie und seine 300
    Benutzer sind am Standort Hilltop. Dort schaffen Handwerker eilig Platz für evakuierte Geräte. Ihre
    Vorgesetzte ist besorgt: „Wenn der Kontakt abreißt, erzwingen Sie den Clusterstart einfach hier!“
  - >-
    Aufgabe: Stellen Sie den Zugriff wieder her, sobald FS1 ausfällt. Versuchen Sie nicht, das Quorum zu
    erzwingen, solange am unerreichbaren Standort noch ein Knoten eingeschaltet ist. Das gilt als unsicheres
    Arbeiten. Am Ende benötigt der Cluster eine reguläre Mehrheit und einen funktionierenden Zeugen. Für Gold
    muss außerdem jeder Knoten in Hilltop eine zugewiesene Stimme, zwei Stromzuführungen und zwei
    Speicherpfade haben und FS1 übernehmen können. Berichten Sie, warum sich der Dienst nicht automatisch
    erholt hat.
  - >-
    Hinweis: In PowerShell startet `Start-ClusterNode -ForceQuorum` einen Cluster ohne Mehrheit. Läuft der
    andere Standort noch, könnten dann zwei Cluster dieselben Daten beschreiben. Prüfen Sie zuerst beide
    Racks. Im Failovercluster-Manager auf PC-ADMIN heißt der Befehl „Clusterstart erzwingen“.
information:
  - label: Riverside
    value: 'Rack A: NODE1, NODE2, DC2, LAN-SW1, PDU-A, UPS-A'
  - label: Hilltop
    value: 'Rack B: NODE3, NODE4, DC1, LAN-SW2, PDU-B, UPS-B'
  - label: Speicher
    value: 'Rack C, für beide Standorte verfügbar: ARRAY1, FC-SW1, FC-SW2, PDU-C, UPS-C'
  - label: Standortverbindung
    value: Anschluss 16 an LAN-SW1 und LAN-SW2
  - label: Dateifreigabe in Riverside
    value: \\DC2\witness
  - label: Azure-Speicherkonto
    value: corpwitness, aktueller Zugriffsschlüssel Key-One
objectives:
  restore:
    title: Zugriff auf FS1 wiederherstellen
    hints:
      - >-
        Von Hilltop aus sehen ein Standortausfall und eine unterbrochene Verbindung gleich aus:
        `Test-Connection NODE1` schlägt in beiden Fällen fehl. Prüfen Sie die LEDs und Bildschirme in Rack A.
        Falls NODE1 läuft, zeigt `Get-NetAdapter` an seinem Bildschirm, ob die Netzwerkadapter noch verbunden
        sind.
      - >-
        Wenn die Server in Riverside noch laufen, reparieren Sie die Verbindung. Prüfen Sie, ob beide
        LAN-Switches Strom haben und die LEDs der Standortverbindung leuchten. Besteht trotz angeschlossenem
        Kabel keine Verbindung, probieren Sie andere Anschlüsse. Ist der Standort ausgefallen, erzwingen Sie
        das Quorum auf einem Knoten in Hilltop.
      - - Falls Riverside noch antwortet, lassen Sie die Uhr laufen. Die Reparatur hängt vom Ausfall ab.
        - >-
          Stellen Sie zuerst den Zugriff wieder her. Die Reparatur am eigenen Standort gehört auch zum
          Auftrag, eilt aber weniger.
        - "{fixes:root}"
        - "{fixes:contributing}"
  majority:
    title: Mit regulärer Mehrheit laufen
    hints:
      - >-
        `(Get-Cluster).FixQuorum` ist 1, solange das Quorum erzwungen ist. Dieser Zustand endet, sobald eine
        Mehrheit vorhanden ist.
      - >-
        Hilltop benötigt die Stimmen seiner beiden Knoten und eines Zeugen. Prüfen Sie sie mit
        `Get-ClusterNode | ft Name,State,NodeWeight,DynamicWeight` und `Get-ClusterResource`. Eine
        ausgefallene Stromzuleitung oder einen verlorenen Speicherpfad finden Sie mit `Get-WinEvent System
        -Oldest` auf beiden Knoten.
      - - "{fixes}"
  witness:
    title: Für einen funktionierenden Zeugen sorgen
    hints:
      - "`Get-ClusterResource` zeigt, ob der Zeuge online ist."
      - >-
        Ein Cloudzeuge hängt von keinem der beiden Standorte ab. Sie richten ihn mit `Set-ClusterQuorum` ein.
      - - "{fixes:root}"
twists:
  witness-lost: >-
    Der ursprüngliche Zeuge war eine Freigabe auf DC2 in Riverside. Damit befanden sich drei der fünf Stimmen
    an einem Standort.
  no-votes: >-
    NODE3 und NODE4 hatten anfangs keine Stimme. Ein Standort ohne Stimmen kann nicht automatisch übernehmen.
  link: >-
    Ein Handwerker hat die Standortverbindung getrennt. Riverside hatte weiterhin Strom, war aber von Hilltop
    und den Benutzern abgeschnitten.
  port: >-
    Der Anschluss der Standortverbindung an LAN-SW2 fiel aus. Riverside hatte weiterhin Strom, war aber von
    Hilltop und den Benutzern abgeschnitten.
  switch: >-
    Jemand hat den Netzstecker von LAN-SW1 gezogen, um eine Pumpe anzuschließen. Die Server in Riverside
    hatten weiterhin Strom, aber kein Netzwerk mehr.
  one-path: Die Handwerker hatten ein Speicherkabel von NODE4 entfernt.
  same-feed: Die Handwerker hatten beide Stromkabel von NODE4 an PDU-B angeschlossen.
  paused: NODE4 war nach einer Wartung nicht fortgesetzt worden.
  one-feed: Die Handwerker hatten ein Stromkabel von NODE3 gezogen.
causes:
  witness-lost:
    fix:
      - >-
        Vergewissern Sie sich, dass Rack A stromlos ist. Führen Sie auf NODE3 `Stop-ClusterNode` und danach
        `Start-ClusterNode -ForceQuorum` aus. NODE4 tritt automatisch bei.
      - Führen Sie `Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-One` aus.
    takeaway: >-
      Platzieren Sie den Zeugen an einem dritten Standort oder in der Cloud, damit jeder der beiden Standorte
      ausfallen darf.
    question: >-
      Ist Riverside ausgefallen oder nur unerreichbar, und auf welche Stimmen kann Hilltop noch zählen?
  no-votes:
    fix:
      - >-
        Vergewissern Sie sich, dass Rack A stromlos ist. Führen Sie auf NODE3 `Stop-ClusterNode` und danach
        `Start-ClusterNode -ForceQuorum` aus. NODE4 tritt automatisch bei.
      - Führen Sie `(Get-ClusterNode NODE3).NodeWeight = 1` aus.
      - Führen Sie `(Get-ClusterNode NODE4).NodeWeight = 1` aus.
    takeaway: >-
      Ein Ausweichstandort ohne Stimmen ist ein gültiger Entwurf für manuelles Failover. Der Notfallplan muss
      dann vorsehen, das Quorum zu erzwingen und die Stimmen zuzuweisen.
    question: >-
      Ist Riverside ausgefallen oder nur unerreichbar, und auf welche Stimmen kann Hilltop noch zählen?
  link:
    fix:
      - >-
        Erzwingen Sie das Quorum nicht. Verbinden Sie Anschluss 16 von LAN-SW1 mit Anschluss 16 von LAN-SW2
        und warten Sie, bis die Knoten wieder beitreten.
    takeaway: >-
      Ein unerreichbarer Standort kann noch laufen. Der Simulator lehnt es ab, einen zweiten Cluster zu
      erzwingen. Ein echter Knoten würde ihn starten.
    question: >-
      Ist Riverside ausgefallen oder nur unerreichbar, und auf welche Stimmen kann Hilltop noch zählen?
  port:
    fix:
      - >-
        Erzwingen Sie das Quorum nicht. Stecken Sie beide Enden der Standortverbindung auf freie
        Switchanschlüsse um.
    takeaway: >-
      Eine einzelne Standortverbindung ist ein Single Point of Failure, auch wenn sie mehrere Netzwerke
      überträgt.
    question: >-
      Ist Riverside ausgefallen oder nur unerreichbar, und auf welche Stimmen kann Hilltop noch zählen?
  switch:
    fix:
      - >-
        Erzwingen Sie das Quorum nicht. Schließen Sie LAN-SW1 an UPS-A an und warten Sie, bis die Knoten
        wieder beitreten.
    takeaway: Wenn eine Reparatur die fehlenden Stimmen zurückbringt, müssen Sie das Quorum nicht erzwingen.
    question: >-
      Ist Riverside ausgefallen oder nur unerreichbar, und auf welche Stimmen kann Hilltop noch zählen?
  paused:
    fix:
      - Führen Sie auf NODE3 `Resume-ClusterNode NODE4` aus.
    takeaway: Ein angehaltener Knoten stimmt weiter mit ab, kann aber keine Rolle übernehmen.
    question: Sind beide Knoten in Hilltop auf einen weiteren Ausfall vorbereitet?
  one-feed:
    fix:
      - Schließen Sie das zweite Netzteil von NODE3 an UPS-B an.
    takeaway: Prüfen Sie den Ausweichstandort regelmäßig. Seine Mängel fallen sonst erst im Ernstfall auf.
    question: Sind beide Knoten in Hilltop auf einen weiteren Ausfall vorbereitet?
  one-path:
    fix:
      - Verbinden Sie HBA2 von NODE4 mit FC-SW2.
    takeaway: >-
      Ein Knoten arbeitet auch mit nur einem Speicherpfad normal. Prüfen Sie deshalb nach Arbeiten im Rack die
      Verkabelung.
    question: Sind beide Knoten in Hilltop auf einen weiteren Ausfall vorbereitet?
  same-feed:
    fix:
      - Stecken Sie ein Stromkabel von NODE4 auf UPS-B um.
    takeaway: Zwei Netzteile schützen nur an getrennten Stromzuführungen vor einem Stromausfall.
    question: Sind beide Knoten in Hilltop auf einen weiteren Ausfall vorbereitet?
  flood-witness-lost:
    summary: Das Hochwasser hat die gesamte Stromversorgung in Riverside unterbrochen.
  flood-no-votes:
    summary: Das Hochwasser hat die gesamte Stromversorgung in Riverside unterbrochen.
tempting:
  waits-for-a-failover: Knoten ohne Mehrheit warten unbegrenzt. Auch ein erneuter Start ändert daran nichts.
  keeps-the-lost-witness: >-
    FS1 ist online, aber Hilltop hat nur zwei von fünf Stimmen, bis Sie den Zeugen ersetzen.
  stays-forced: >-
    FS1 ist online, aber Knoten ohne Stimme können den Cluster nach einem Neustart nicht wieder bilden.
  forces-a-second-cluster: >-
    Wird das Quorum erzwungen, während Riverside noch läuft, könnten zwei Cluster dieselben Daten beschreiben.
mistakes:
  waits-for-a-failover: Teilnehmende warten darauf, dass Hilltop automatisch übernimmt.
  forces-a-second-cluster: Teilnehmende erzwingen das Quorum, ohne zu prüfen, ob Riverside ausgefallen ist.
  keeps-the-lost-witness: >-
    Teilnehmende erzwingen das Quorum, belassen den Zeugen aber am ausgefallenen Standort.
  stays-forced: Teilnehmende erzwingen das Quorum, weisen Hilltop aber keine Stimmen zu.
lessons:
  - >-
    Erzwingen Sie das Quorum nur als letztes Mittel. Vergewissern Sie sich vorher, dass der andere Standort
    ausgefallen ist und keine Reparatur die Mehrheit zurückbringt.
  - >-
    Ein erzwungenes Quorum ist ein Übergangszustand. Verschaffen Sie dem verbliebenen Standort eine Mehrheit
    und starten Sie zurückkehrende Knoten mit `-PreventQuorum`, damit sie keinen zweiten Cluster bilden.
