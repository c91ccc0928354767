title: Zwei Knoten und ein Zeuge
summary: >-
  Erleben Sie, warum zwei Knoten nur jeden zweiten Absturz überstehen, und ergänzen Sie die Stimme, die beide
  absichert.
briefing:
  - >-
    Situation: Der Dateiserver FS1 versorgt 300 Benutzer aus einem Cluster mit zwei Knoten. Ein Kollege hat
    den Zeugen entfernt: „Wir haben zwei Server, also darf einer ausfallen.“ Die heutige Notfallübung prüft
    das. Der Clusterdienst stürzt um 9:03 Uhr auf NODE1 und um 9:08 Uhr auf NODE2 ab und startet jeweils eine
    Minute später neu.
  - >-
    Konzept: Ein Cluster läuft nur mit Quorum, also mit mehr als der Hälfte seiner Stimmen. Bei zwei Stimmen
    droht ein Patt, deshalb entzieht der Cluster einem Knoten die Stimme. `NodeWeight` zeigt die zugewiesene
    Stimme eines Knotens, `DynamicWeight` zeigt, ob sie gerade zählt. Ein Zeuge, also ein Datenträger, eine
    Dateifreigabe oder ein Cloudspeicherkonto, liefert stattdessen eine dritte Stimme.
  - >-
    Aufgabe: Lassen Sie die Übung ablaufen. Die beiden Abstürze werden Ihnen nicht angelastet. Der Cluster
    benötigt einen funktionierenden Zeugen, damit er den Verlust jedes der beiden Knoten übersteht. Danach
    fällt ein Knoten wirklich aus, und Sie müssen die volle Redundanz wiederherstellen.
  - >-
    Hinweise: Prüfen Sie die Stimmen, etwa mit `Get-ClusterNode | ft Name,State,NodeWeight,DynamicWeight`, und
    sagen Sie voraus, welcher Absturz den Cluster stoppt. Beobachten Sie beide Abstürze. Fügen Sie dann mit
    dem Quorum-Assistenten oder `Set-ClusterQuorum` einen Zeugen hinzu.
  - >-
    Hinweis: Wählen Sie den Bildschirm eines Servers, um PowerShell zu verwenden. Die Tabulatortaste
    vervollständigt Namen, und `Get-Help` erklärt jedes Cmdlet. Auch der Failovercluster-Manager auf PC-ADMIN
    zeigt unter „Knoten“ die Stimmen und hat einen Quorum-Assistenten.
information:
  - label: Zeugenfreigabe
    value: \\DC1\witness
  - label: Azure-Speicherkonto
    value: corpwitness, aktueller Zugriffsschlüssel Key-One
objectives:
  observe:
    title: Beide Abstürze beobachten
    why: >-
      Ohne Zeugen hat nur einer der beiden Knoten eine Stimme, wie die Clusteransicht zeigt. Stürzt dieser
      ab, muss auch der andere anhalten.
    hints:
      - Die Stimme eines Knotens zählt nur, solange `DynamicWeight` den Wert 1 hat.
      - >-
        Ohne Zeugen hat NODE2 die einzige Stimme. Stürzt er ab, muss auch der intakte NODE1 den Betrieb
        einstellen.
      - >-
        Öffnen Sie die Clusteransicht und spulen Sie vor, bis beide Abstürze vorbei und beide Knoten
        aktiv sind.
  witness:
    title: Einen Zeugen hinzufügen
    hints:
      - Bei drei Stimmen bilden zwei beliebige die Mehrheit.
      - >-
        `Set-ClusterQuorum` fügt im laufenden Betrieb einen Zeugen hinzu. Sie können die Freigabe, das
        Speicherkonto oder den freien Clusterdatenträger verwenden.
      - Führen Sie `Set-ClusterQuorum -FileShareWitness \\DC1\witness` aus.
  survive:
    title: Den Ausfall von NODE2 überstehen
    hints:
      - Prüfen Sie die Stimmen erneut. Jetzt haben beide Knoten eine.
      - "`(Get-Cluster).WitnessDynamicWeight` zeigt die dritte Stimme."
      - Spulen Sie vor, bis ein Knoten ausfällt und FS1 wieder online ist.
  redundancy:
    title: NODE2 wieder in Betrieb nehmen
    why: NODE2 reagiert nicht mehr. Solange er fehlt, darf der Cluster keine weitere Stimme verlieren.
    hints:
      - >-
        Solange NODE2 fehlt, darf der Cluster keine weitere Stimme verlieren. Sehen Sie sich den Bildschirm
        des Servers an.
      - >-
        Windows reagiert nicht mehr. Setzen Sie den Server im Rack zurück. Er tritt dem Cluster dann
        automatisch wieder bei.
      - Halten Sie den Netzschalter des Servers gedrückt, bis er ausgeht, und schalten Sie ihn wieder ein.
tempting:
  moves-the-vote: >-
    Wenn Sie NODE2 die Stimme entziehen, verlagern Sie das Risiko nur auf NODE1. Der Cluster benötigt eine
    dritte Stimme.
  restarts-the-cluster: Ein neuer Zeuge wirkt sofort. Das Beenden des Clusters unterbricht nur die Benutzer.
  shortens-the-heartbeat-threshold: >-
    Mit einem niedrigeren SameSubnetThreshold fällt ein Absturz früher auf, doch schon ein kurzer
    Netzwerkaussetzer entfernt dann einen intakten Knoten.
mistakes:
  restarts-the-cluster: Teilnehmende starten den Cluster nach dem Hinzufügen des Zeugen neu.
  moves-the-vote: Teilnehmende entziehen NODE2 die Stimme, statt einen Zeugen hinzuzufügen.
  shortens-the-heartbeat-threshold: >-
    Teilnehmende senken SameSubnetThreshold, um das Failover zu beschleunigen.
lessons:
  - >-
    Ohne Zeugen führt der erste Absturz zu einem normalen Failover, der zweite aber zum Quorumverlust. NODE2
    hält die einzige Stimme und läuft ohne NODE1 weiter, doch NODE1 muss ohne NODE2 den Betrieb einstellen.
  - >-
    Geben Sie jedem Cluster einen Zeugen. Der Cluster entscheidet selbst, wann dessen Stimme zählt, damit die
    Summe ungerade bleibt.
