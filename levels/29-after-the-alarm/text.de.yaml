title: Cluster nach Stromausfall offline
summary: >-
  Bei einem Feueralarm wurde der Strom im Serverraum abgeschaltet. Beide Knoten laufen wieder, aber keiner
  kann den Cluster bilden. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Am Mittwoch um 6:50 Uhr ruft der Nachtpförtner an: „Um sechs hatten wir einen Fehlalarm der
    Brandmeldeanlage. Dabei wird im Serverraum automatisch der Strom abgeschaltet. Ich glaube, ich habe
    alles wieder eingeschaltet. Soll ich die Geräte noch einmal aus- und einschalten?“ Sie können sich an
    beiden Knoten anmelden, aber der Cluster läuft nicht.
  - >-
    Aufgabe: Ermitteln Sie, warum der Cluster nicht startet. Stellen Sie zuerst den Postfachzugriff wieder
    her. Sorgen Sie danach wieder für Redundanz.
  - "Vorgaben: Arbeiten Sie zügig, denn die 300 Benutzer der Frühschicht warten bereits auf ihre E-Mails."
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Quorumdatenträger, value: "Datenträger 1, Laufwerk Q" }
  - label: Ersatzdatenträger für das Quorum
    value: "Datenträger 3, Laufwerk R (Ressource Disk R: in der Gruppe Spare)"
  - { label: Virtueller Exchange-Server, value: "EVS1, zuletzt auf NODE1" }
  - { label: Domänencontroller und DNS, value: "DC1, 10.1.0.10" }
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Bei jedem fehlgeschlagenen Start des Clusterdienstes wird die Ursache im Systemprotokoll
        aufgezeichnet. An welchem Schritt scheitert der Start?
      - >-
        Der Clusterdienst meldet sich an der Domäne an, übernimmt den Quorumdatenträger, liest das
        Quorumprotokoll und bildet den Cluster. Ermitteln Sie, welcher Schritt auf NODE1 fehlschlägt. Die
        Ursache ist entweder ein ausgeschaltetes Gerät oder ein Problem auf dem Quorumdatenträger.
      - - "{twists}"
        - >-
          Schalten Sie alle Geräte ein, die noch nicht in Betrieb sind. Wenn der Clusterdienst danach nicht automatisch gestartet wird, starten Sie ihn auf beiden Knoten manuell.
        - >-
          Wenn das Quorumprotokoll beschädigt ist oder fehlt, starten Sie den Clusterdienst auf NODE1 mit
          /resetquorumlog. Verwenden Sie diesen Parameter nicht auf NODE2.
        - >-
          Wenn der Quorumdatenträger voll ist, starten Sie den Dienst mit /fixquorum. Schalten Sie Disk R
          online und legen Sie diesen Datenträger in den Clustereigenschaften als Quorumressource fest.
          Starten Sie den Dienst dann ohne Parameter neu.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Die obere Leiste zeigt, wo Redundanz fehlt.
      - >-
        Prüfen Sie die Verkabelung von NODE1, NODE2 und ARRAY1. Kontrollieren Sie dann in der
        Clusterverwaltung den Status beider Knoten.
      - - "{twists}"
        - >-
          Schließen Sie abgezogene Kabel wieder an. Wenn ein Knoten angehalten ist, wählen Sie „Knoten
          fortsetzen“.
twists:
  heartbeat-cable: >-
    Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  array-feed: >-
    ARRAY1 wurde nur über einen Stromkreis versorgt, weil PSU2 nicht an UPS-A angeschlossen war.
  node2-path: HBA2 von NODE2 war nicht mit Anschluss B1 von ARRAY1 verbunden.
  node2-feed: >-
    NODE2 wurde nur über einen Stromkreis versorgt, weil PSU1 nicht an PDU-A angeschlossen war.
  paused: NODE2 war angehalten und konnte daher keine Gruppen übernehmen.
  log-corrupt: Das Quorumprotokoll wurde beim Stromausfall beschädigt.
  log-missing: Nach dem Stromausfall fehlte das Quorumprotokoll.
  disk-full: >-
    Der Quorumdatenträger war voll. Der Cluster war ohne Fehlermeldung weitergelaufen, konnte nach dem
    Stromausfall aber nicht neu gebildet werden.
  controller: >-
    Der Domänencontroller DC1 war noch ausgeschaltet, sodass sich der Clusterdienst nicht anmelden konnte.
  array: ARRAY1 war noch ausgeschaltet, sodass der Quorumdatenträger nicht verfügbar war.
tempting:
  restarts-everything: >-
    Wiederholtes Aus- und Einschalten der Knoten verlängert den Ausfall nur. Da die Ursache außerhalb der
    Knoten liegt, scheitert jeder Start an derselben Stelle.
lessons:
  - >-
    Starten Sie nach einem Stromausfall zuerst die Netzwerkgeräte und den Domänencontroller. Schalten Sie dann
    das Speichersystem ein. Starten Sie zuletzt die Knoten nacheinander.
  - >-
    Um einen Cluster zu bilden, muss sich der Clusterdienst anmelden, den Quorumdatenträger übernehmen und
    das Quorumprotokoll lesen. Ermitteln Sie anhand der Protokolle den ersten Schritt, der fehlschlägt.
  - >-
    Mit /resetquorumlog wird ein neues Quorumprotokoll erstellt. Mit /fixquorum startet der Dienst dagegen
    ohne Quorumdatenträger. Die beiden Parameter sind nicht austauschbar.
