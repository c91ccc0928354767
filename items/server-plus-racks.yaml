items:
  - id: size-redundant-pdus
    objective: server-plus.racks
    point: pdu-headroom
    cites: [HW-34, HW-31, HW-35]
    handbook: hardware-repair
    options: [{ id: four }, { id: eight, right: true }, { id: twelve }, { id: sixteen }]
    text:
      en:
        question: >-
          You are planning a rack with two PDUs on separate circuits. Each PDU may carry 3,600 W continuously.
          Every server draws up to 450 W and has one power supply on each PDU.

          You need to install as many servers as possible without risking an overload when one circuit fails.
          How many servers should you install?
        options:
          four: 4 servers
          eight: 8 servers
          twelve: 12 servers
          sixteen: 16 servers
        why:
          four: >-
            This is safe but leaves capacity unused. Two power supplies share a server's 450 W and do not
            double it.
          eight: >-
            One PDU must be able to carry the whole rack: 8 × 450 W is 3,600 W. Normally, each PDU carries
            half of that.
          twelve: >-
            Each PDU would normally show a harmless 2,700 W, but the remaining one would have to carry 5,400 W.
          sixteen: This adds the capacities of both PDUs, which leaves no reserve for a failure.
      de:
        question: >-
          Sie planen ein Rack mit zwei PDUs an getrennten Stromkreisen. Jede PDU ist dauerhaft mit 3.600 W
          belastbar. Jeder Server nimmt bis zu 450 W auf und ist mit je einem Netzteil an beide PDUs
          angeschlossen.

          Sie möchten möglichst viele Server einbauen, ohne dass beim Ausfall eines Stromkreises eine Überlast
          droht. Wie viele Server bauen Sie ein?
        options:
          four: 4 Server
          eight: 8 Server
          twelve: 12 Server
          sixteen: 16 Server
        why:
          four: >-
            Das ist sicher, lässt aber Kapazität ungenutzt. Zwei Netzteile teilen sich die 450 W eines Servers
            und verdoppeln sie nicht.
          eight: >-
            Eine PDU muss das ganze Rack versorgen können: 8 × 450 W ergeben 3.600 W. Im Normalbetrieb trägt
            jede PDU die Hälfte.
          twelve: >-
            Im Normalbetrieb zeigt jede PDU unauffällige 2.700 W. Nach einem Ausfall müsste die verbleibende
            aber 5.400 W liefern.
          sixteen: >-
            Hier sind die Kapazitäten beider PDUs addiert. Für einen Ausfall bleibt keine Reserve.

  - id: feed-maintenance-overload
    objective: server-plus.racks
    point: pdu-headroom
    cites: [HW-34, HW-31]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      computers: [TEST1, TEST2]
      power:
        FEED1: { model: building-feed, outlets: [PDU1] }
        FEED2: { model: building-feed, outlets: [PDU2] }
        PDU1: { model: pdu-12, rating: 1500, outlets: [A, B, ARRAY, TEST1, TEST2] }
        PDU2: { model: pdu-12, rating: 1500, outlets: [A, B, ARRAY, TEST1, TEST2] }
    goal:
      - { wait: 5m }
      - { fault: { kind: part, part: FEED1 } }
      - { wait: 20m }
      - { expect: { part: PDU2, state: Ok } }
      - { expect: { group: Files, state: Online } }
    options:
      - { id: both, right: true, do: [{ shutdown: TEST1 }, { shutdown: TEST2 }] }
      - { id: passive, do: [{ shutdown: B }] }
      - { id: cords, do: [{ takeOut: TEST1/psu1/cable }, { takeOut: TEST2/psu1/cable }] }
      - { id: supplies, do: [{ takeOut: A/psu1 }, { takeOut: B/psu1 }] }
    text:
      en:
        question: >-
          Two PDUs on separate feeds are each rated for 1,500 W. Two cluster nodes, two test servers and a
          storage array each have one cord in each PDU. Each server draws 400 W, and the array draws 500 W. An
          electrician will turn off the feed of PDU1.

          You need to keep the cluster running without overloading PDU2. What should you do first?
        options:
          both: Power off both of the test systems.
          passive: Shut down the passive cluster node.
          cords: Unplug the test servers from PDU1.
          supplies: Remove one power supply from each node.
        why:
          both: PDU2 then carries 1,300 W on its own, which is within its rating.
          passive: The remaining equipment draws 1,700 W, which still overloads PDU2.
          cords: The test servers then draw all their power from PDU2, so the total stays at 2,100 W.
          supplies: A server needs about the same power from one supply as from two.
      de:
        question: >-
          Zwei PDUs an getrennten Einspeisungen sind für je 1.500 W ausgelegt. Zwei Clusterknoten, zwei
          Testserver und ein Speichersystem sind jeweils an beide angeschlossen. Jeder Server nimmt 400 W auf,
          das Speichersystem 500 W. Die Einspeisung von PDU1 wird demnächst abgeschaltet.

          Der Cluster muss weiterlaufen, ohne dass PDU2 überlastet wird. Was tun Sie vorher?
        options:
          both: Beide Testrechner vorher ausschalten
          passive: Den passiven Clusterknoten herunterfahren
          cords: Die Testserver von PDU1 trennen
          supplies: Aus jedem Knoten ein Netzteil ausbauen
        why:
          both: PDU2 liefert dann allein 1.300 W und bleibt unter ihrer Nennleistung.
          passive: Die übrigen Geräte nehmen 1.700 W auf und überlasten PDU2 weiterhin.
          cords: >-
            Die Testserver beziehen dann ihre gesamte Leistung von PDU2. Die Summe bleibt bei 2.100 W.
          supplies: Ein Server benötigt mit einem Netzteil etwa dieselbe Leistung wie mit zweien.

  - id: trace-power-to-the-feed
    objective: server-plus.racks
    point: shared-feed
    cites: [L-65, HW-31]
    handbook: hardware-repair
    given:
      nodes: [A, B, C, D]
      power:
        FEED1: { model: building-feed, outlets: [PDU1, PDU2] }
        FEED2: { model: building-feed, outlets: [PDU3] }
        PDU1: { model: pdu-12, outlets: [A, PDU4] }
        PDU2: { model: pdu-12, outlets: [A, B, D] }
        PDU3: { model: pdu-12, outlets: [B, C, C] }
        PDU4: { model: pdu-12, outlets: [D] }
    steps:
      - { fault: { kind: part, part: FEED1 } }
      - { wait: 1m }
      - { heal: { kind: part, part: FEED1 } }
      - { wait: 1m }
      - { fault: { kind: part, part: FEED2 } }
      - { wait: 1m }
    options:
      - { id: same-feed, holds: [{ expect: { node: A, screen: running } }] }
      - { id: separate, right: true, holds: [{ expect: { node: B, screen: running } }] }
      - { id: same-pdu, holds: [{ expect: { node: C, screen: running } }] }
      - { id: chained, holds: [{ expect: { node: D, screen: running } }] }
    text:
      en:
        question: >-
          In a rack, PDU1 and PDU2 are connected to building feed 1, and PDU3 is connected to feed 2. PDU4 is
          plugged into PDU1.

          You need to connect a server with two power supplies so that it keeps running even if either feed
          fails. Where should you plug in its cords?
        options:
          same-feed: PDU1 and PDU2
          separate: PDU2 and PDU3
          same-pdu: Two outlets of PDU3
          chained: PDU2 and PDU4
        why:
          same-feed: This protects against the failure of a PDU, but both PDUs depend on feed 1.
          separate: >-
            The two paths share neither a PDU nor a feed, and either supply can power the server alone.
          same-pdu: >-
            This protects only against a failed power supply or cord. The server stops when feed 2 fails.
          chained: PDU4 is powered through PDU1, so both cords lead to feed 1.
      de:
        question: >-
          In einem Rack sind PDU1 und PDU2 an Einspeisung 1 angeschlossen, PDU3 an Einspeisung 2. PDU4 ist in
          PDU1 eingesteckt.

          Ein Server mit zwei Netzteilen muss weiterlaufen, gleich welche Einspeisung ausfällt. Wo schließen
          Sie seine Netzkabel an?
        options:
          same-feed: PDU1 und PDU2
          separate: PDU2 und PDU3
          same-pdu: Zwei Steckdosen von PDU3
          chained: PDU2 und PDU4
        why:
          same-feed: Das schützt vor dem Ausfall einer PDU, doch beide PDUs hängen von Einspeisung 1 ab.
          separate: >-
            Die beiden Wege teilen sich weder eine PDU noch eine Einspeisung, und jedes Netzteil kann den
            Server allein versorgen.
          same-pdu: >-
            Das schützt nur vor einem defekten Netzteil oder Kabel. Mit Einspeisung 2 fällt auch der Server
            aus.
          chained: PDU4 wird über PDU1 versorgt. Beide Kabel führen also zu Einspeisung 1.

  - id: shed-ups-load
    objective: server-plus.racks
    cites: [HW-37]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      power:
        FEED: { model: building-feed, outlets: [UPS1] }
        UPS1: { model: ups-large, outlets: [A, A, B, B, ARRAY] }
    steps: [{ fault: { kind: part, part: FEED } }, { wait: 10s }]
    exhibit: { kind: events, node: A, ids: [3130], date: weekday }
    goal:
      - { always: { for: 5m, expect: { group: Files, state: Online } } }
      - { expect: { part: UPS1, watts: { atMost: 1200 } } }
    options:
      - { id: passive, right: true, do: [{ shutdown: B }] }
      - { id: active, do: [{ shutdown: A }] }
      - { id: pause, do: [{ pause: B }] }
      - { id: cords, do: [{ takeOut: A/psu2/cable }, { takeOut: B/psu2/cable }] }
    text:
      en:
        question: >-
          Node A of a two-node cluster hosts a file service on a storage array. One UPS powers both nodes and
          the array. The event in the exhibit has just been logged.

          You need to extend the battery runtime as far as possible without interrupting the service. What
          should you do?
        exhibit: Entries from the system log of server A
        options:
          passive: Shut down node B.
          active: Shut down node A.
          pause: Pause node B.
          cords: Unplug one power cord from each node.
        why:
          passive: >-
            Runtime rises as the load falls, and the service does not need the passive node. You give up
            failover until power returns.
          active: This saves power, but the service is interrupted while it moves to node B.
          pause: A paused node accepts no workloads, but it keeps running and drawing power.
          cords: >-
            The other power supply takes over the whole load, so the UPS delivers about as much as before.
      de:
        question: >-
          Knoten A eines Clusters mit zwei Knoten stellt einen Dateidienst bereit, dessen Daten auf einem
          Speichersystem liegen. Eine USV versorgt alle drei Geräte. Soeben wurde das abgebildete Ereignis
          protokolliert.

          Sie müssen die Akkulaufzeit so weit wie möglich verlängern, ohne den Dienst zu unterbrechen. Was tun
          Sie?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          passive: Knoten B herunterfahren
          active: Knoten A herunterfahren
          pause: Knoten B anhalten
          cords: An jedem Knoten ein Netzkabel abziehen
        why:
          passive: >-
            Mit sinkender Last steigt die Laufzeit, und der Dienst benötigt den passiven Knoten nicht. Bis der
            Strom zurückkehrt, ist allerdings kein Failover möglich.
          active: Das spart Strom, doch beim Wechsel auf Knoten B wird der Dienst unterbrochen.
          pause: >-
            Ein angehaltener Knoten übernimmt keine Dienste, läuft aber weiter und verbraucht Strom.
          cords: >-
            Das andere Netzteil übernimmt die gesamte Last. Die USV liefert also etwa so viel wie zuvor.

  - id: recover-from-tripped-breaker
    objective: server-plus.racks
    cites: [HW-33, HW-36]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      computers: [TEST]
      power:
        FEED: { model: building-feed, outlets: [PDU1] }
        PDU1: { model: pdu-12, rating: 500, outlets: [B, TEST] }
    steps: [{ wait: 10m }]
    exhibit: { kind: events, node: A, ids: [3132, 3133], date: weekday }
    goal: [{ wait: 30m }, { expect: { part: PDU1, state: Ok } }, { expect: { node: B, state: Up } }]
    options:
      - id: unplug
        right: true
        do: [{ takeOut: TEST/psu1/cable }, { powerOn: PDU1 }, { powerOn: B }]
      - { id: stagger, do: [{ powerOn: PDU1 }, { powerOn: B }, { wait: 5m }, { powerOn: TEST }] }
      - id: supply
        do:
          - { takeOut: B/psu1 }
          - { fit: { part: B/psu1 } }
          - { wait: 1m }
          - { powerOn: PDU1 }
          - { powerOn: B }
          - { powerOn: TEST }
      - { id: wait, do: [{ takeOut: TEST/psu1/cable }, { wait: 10m }, { powerOn: B }] }
    text:
      en:
        question: >-
          Node B has a single power cord. Shortly after a colleague plugged a test server into the same PDU,
          both servers turned off. Node A logged the events in the exhibit.

          You need to return node B to service without causing another outage. What should you do?
        exhibit: Entries from the system log of server A
        options:
          unplug: Disconnect the added load, reset the breaker, and start B.
          stagger: Reset the breaker, and start the two servers five minutes apart.
          supply: Replace B's power supply, reset the breaker, and start both servers.
          wait: Disconnect the test server, let the PDU cool down, and start B.
        why:
          unplug: The breaker tripped because of an overload. Remove the cause before you reset it.
          stagger: >-
            Staggered starts limit inrush current, but the log shows a sustained overload, which would return.
          supply: Nothing indicates a faulty supply. The same load trips the breaker again.
          wait: A tripped breaker stays open until someone resets it.
      de:
        question: >-
          Knoten B hat nur ein Netzkabel. Kurz nachdem ein Testserver an dieselbe PDU angeschlossen wurde,
          gingen beide Server aus. Knoten A hat die abgebildeten Ereignisse protokolliert.

          Sie müssen Knoten B wieder in Betrieb nehmen, ohne einen weiteren Ausfall zu verursachen. Was tun
          Sie?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          unplug: Die neue Last trennen, den Schutzschalter zurücksetzen und B starten
          stagger: Den Schutzschalter zurücksetzen und beide Server im Abstand von fünf Minuten starten
          supply: >-
            Das Netzteil von B tauschen, den Schutzschalter zurücksetzen und beide Server starten
          wait: Den Testserver vom Strom trennen, die PDU abkühlen lassen und danach B starten
        why:
          unplug: >-
            Der Schutzschalter hat wegen Überlast ausgelöst. Beseitigen Sie die Ursache, bevor Sie ihn
            zurücksetzen.
          stagger: >-
            Ein gestaffelter Start begrenzt den Einschaltstrom. Das Protokoll zeigt aber eine anhaltende
            Überlast, die erneut aufträte.
          supply: >-
            Nichts deutet auf ein defektes Netzteil hin. Dieselbe Last löst den Schutzschalter erneut aus.
          wait: Ein ausgelöster Schutzschalter bleibt offen, bis ihn jemand zurücksetzt.

  - id: overloaded-ups
    objective: server-plus.racks
    cites: [HW-40, HW-39]
    handbook: hardware-repair
    options: [{ id: split, right: true }, { id: upstream }, { id: downstream }, { id: battery }]
    text:
      en:
        question: >-
          A rack draws 2,600 W from a UPS that is rated for 2,000 W, and the UPS reports an overload. You have
          a second UPS of the same model and a free circuit.

          You need to keep all the equipment running even when utility power fails briefly. What should you
          do?
        options:
          split: Run the two units on separate circuits, each with half the load.
          upstream: Connect the second UPS to the free circuit, and plug the first UPS into it.
          downstream: Plug the second UPS into the first, and move half the load to it.
          battery: Add an external battery pack to the first UPS.
        why:
          split: Each UPS then supplies 1,300 W, which is within its rating.
          upstream: The full 2,600 W then flows through both units and overloads each of them.
          downstream: The first UPS still has to supply everything, including the second UPS.
          battery: More batteries extend the runtime but do not raise the power rating.
      de:
        question: >-
          Ein Rack bezieht 2.600 W aus einer USV mit 2.000 W Nennleistung, die deshalb Überlast meldet. Sie
          haben eine zweite, baugleiche USV und einen freien Stromkreis.

          Alle Geräte müssen auch bei einem kurzen Stromausfall weiterlaufen. Was tun Sie?
        options:
          split: Beide Geräte an getrennten Stromkreisen mit je 1.300 W betreiben
          upstream: >-
            Die zweite USV an den freien Stromkreis anschließen und die erste USV über sie versorgen
          downstream: Die zweite USV in die erste einstecken und die halbe Last auf sie umstecken
          battery: Die erste USV um ein externes Akkumodul erweitern
        why:
          split: Jede USV liefert dann 1.300 W und bleibt unter ihrer Nennleistung.
          upstream: Die vollen 2.600 W fließen dann durch beide Geräte und überlasten jedes davon.
          downstream: Die erste USV muss weiterhin alles versorgen, auch die zweite USV.
          battery: Zusätzliche Akkus verlängern die Laufzeit, erhöhen aber nicht die Nennleistung.

  - id: stop-hot-air-recirculation
    objective: server-plus.racks
    cites: [S-2]
    handbook: racks
    options: [{ id: blanking, right: true }, { id: spread }, { id: setpoint }, { id: open }]
    text:
      en:
        question: >-
          After several servers were removed from a rack, the remaining ones report higher inlet temperatures.
          The air in the cold aisle is as cool as before, and the rack now has several open gaps.

          You need to correct the cause without using more energy. What should you do?
        options:
          blanking: Install blanking panels.
          spread: Space the servers evenly.
          setpoint: Lower the cooling set point.
          open: Remove the front door.
        why:
          blanking: >-
            Hot exhaust air flows forward through open rack units. Blanking panels make the servers draw from
            the cold aisle again.
          spread: >-
            Servers are cooled from front to rear and need no space between them. Each gap lets hot air return.
          setpoint: Colder supply air takes more energy, and the exhaust air still returns through the gaps.
          open: The cold air is not being blocked. Exhaust air would still flow forward through the gaps.
      de:
        question: >-
          Nach dem Ausbau mehrerer Server melden die übrigen Server im Rack höhere Ansaugtemperaturen. Die
          Luft im Kaltgang ist unverändert kühl, und im Rack sind nun mehrere Höheneinheiten offen.

          Sie müssen die Ursache beheben, ohne mehr Energie zu verbrauchen. Was tun Sie?
        options:
          blanking: Blindblenden einsetzen
          spread: Die Server gleichmäßig verteilen
          setpoint: Die Zuluft stärker kühlen
          open: Die Fronttür aushängen
        why:
          blanking: >-
            Durch offene Höheneinheiten strömt warme Abluft nach vorn. Mit Blindblenden saugen die Server
            wieder Luft aus dem Kaltgang an.
          spread: >-
            Server werden von vorn nach hinten gekühlt und brauchen keinen Abstand. Durch jede Lücke strömt
            warme Luft zurück.
          setpoint: >-
            Kältere Zuluft kostet mehr Energie, und die Abluft strömt weiterhin durch die Lücken zurück.
          open: >-
            Die Kaltluft wird nicht behindert. Die Abluft würde weiterhin durch die Lücken nach vorn strömen.

  - id: keep-rack-from-tipping
    kind: multiple
    objective: server-plus.racks
    cites: [S-1]
    handbook: racks
    options:
      - { id: stabilize, right: true }
      - { id: single, right: true }
      - { id: brakes }
      - { id: halfway }
      - { id: helper }
    text:
      en:
        question: >-
          You plan to add memory to three heavy servers that are mounted on sliding rails in a freestanding
          rack. The rack stands on its casters, and a UPS is installed at the bottom.

          The rack must not tip while you work. Which two precautions should you take? (Choose two.)
        options:
          stabilize: Lower the leveling feet and attach the stabilizers.
          single: Extend one server at a time.
          brakes: Lock the brakes on the front casters.
          halfway: Extend the three servers no more than halfway.
          helper: Have a colleague steady the rack from behind.
        why:
          stabilize: >-
            The feet keep the rack from rolling, and the stabilizers support it when weight moves forward.
          single: Each extended server moves the center of gravity toward the front edge.
          brakes: Brakes stop the rack from rolling, but not from tipping over its front casters.
          halfway: Three partly extended servers can move more weight forward than one that is fully extended.
          helper: A loaded rack is too heavy for a person to hold, and anyone who tries can be injured.
      de:
        question: >-
          Sie möchten den Arbeitsspeicher von drei schweren Servern erweitern, die auf Auszugsschienen in
          einem frei stehenden Rack montiert sind. Das Rack steht auf seinen Rollen, und ganz unten ist eine
          USV eingebaut.

          Das Rack darf bei der Arbeit nicht kippen. Welche zwei Vorkehrungen treffen Sie? (Wählen Sie zwei
          Antworten.)
        options:
          stabilize: Die Stellfüße absenken und den Kippschutz montieren
          single: Jeweils einen einzigen Server herausziehen
          brakes: Die Bremsen der vorderen Rollen feststellen
          halfway: Die drei Server höchstens zur Hälfte herausziehen
          helper: Das Rack von einer zweiten Person festhalten lassen
        why:
          stabilize: >-
            Die Füße verhindern das Wegrollen, und der Kippschutz stützt das Rack, wenn sich Gewicht nach vorn
            verlagert.
          single: Jeder ausgezogene Server verlagert den Schwerpunkt zur Vorderkante.
          brakes: Die Bremsen verhindern das Wegrollen, nicht aber das Kippen über die vorderen Rollen.
          halfway: >-
            Drei halb ausgezogene Server können mehr Gewicht nach vorn verlagern als ein ganz ausgezogener.
          helper: Ein bestücktes Rack kann niemand halten, und schon der Versuch ist gefährlich.

  - id: postpone-power-work
    kind: multiple
    objective: server-plus.racks
    cites: [HW-31, HW-29, HW-30]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      power:
        FEED1: { model: building-feed, outlets: [PDU1] }
        FEED2: { model: building-feed, outlets: [PDU2] }
        PDU1: { model: pdu-12, outlets: [A, B, ARRAY] }
        PDU2: { model: pdu-12, outlets: [A, B, ARRAY] }
    steps: [{ fault: { kind: part, part: ARRAY/psu1 } }, { wait: 1m }]
    exhibit: { kind: events, node: A, ids: [3120], date: weekday }
    options:
      - id: second-feed
        right: true
        holds:
          - { fault: { kind: part, part: FEED2 } }
          - { wait: 5m }
          - { expect: { group: Files, stateNot: Online } }
      - id: second-cord
        right: true
        holds:
          - { takeOut: ARRAY/psu2/cable }
          - { wait: 5m }
          - { expect: { group: Files, stateNot: Online } }
      - id: first-feed
        holds:
          - { fault: { kind: part, part: FEED1 } }
          - { wait: 5m }
          - { expect: { group: Files, stateNot: Online } }
      - id: first-cord
        holds:
          - { takeOut: ARRAY/psu1/cable }
          - { wait: 5m }
          - { expect: { group: Files, stateNot: Online } }
      - id: node-cord
        holds:
          - { takeOut: A/psu2/cable }
          - { wait: 5m }
          - { expect: { group: Files, stateNot: Online } }
    text:
      en:
        question: >-
          Two cluster nodes and their storage array each have power supply 1 on feed 1 and power supply 2 on
          feed 2. Five jobs are planned for tonight, one at a time. You find the event in the exhibit and have
          no spare parts.

          You need to complete as much as possible without an outage. Which two jobs should you postpone?
          (Choose two.)
        exhibit: Entries from the system log of server A
        options:
          second-feed: Turn off feed 2 for an inspection.
          second-cord: Replace the array's cord to feed 2.
          first-feed: Turn off feed 1 for an inspection.
          first-cord: Replace the array's cord to feed 1.
          node-cord: Replace the active node's cord to feed 2.
        why:
          second-feed: >-
            This feed powers the array's only working supply. Without the array, neither node can run the
            service.
          second-cord: The array has no other working supply, so even a brief disconnection turns it off.
          first-feed: Every device has a working supply on feed 2.
          first-cord: This cord leads to the failed supply, which carries no load.
          node-cord: >-
            The node logged the event, but the fault is in the array. Both of the node's supplies work.
      de:
        question: >-
          Bei zwei Clusterknoten und ihrem Speichersystem ist jeweils Netzteil 1 an Einspeisung 1 und Netzteil
          2 an Einspeisung 2 angeschlossen. Heute Nacht sind nacheinander fünf Arbeiten geplant. Sie finden
          das abgebildete Ereignis und haben keine Ersatzteile.

          Sie müssen möglichst viel ohne Ausfall erledigen. Welche zwei Arbeiten verschieben Sie? (Wählen Sie
          zwei Antworten.)
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          second-feed: Einspeisung 2 für eine Prüfung abschalten
          second-cord: Das Kabel des Speichersystems zu Einspeisung 2 tauschen
          first-feed: Einspeisung 1 für eine Prüfung abschalten
          first-cord: Das Kabel des Speichersystems zu Einspeisung 1 tauschen
          node-cord: Das Kabel des aktiven Knotens zu Einspeisung 2 tauschen
        why:
          second-feed: >-
            Sie versorgt das einzige intakte Netzteil des Speichersystems. Ohne Speicher kann kein Knoten den
            Dienst ausführen.
          second-cord: >-
            Da kein anderes Netzteil funktioniert, schaltet schon eine kurze Trennung das Speichersystem aus.
          first-feed: Jedes Gerät hat ein intaktes Netzteil an Einspeisung 2.
          first-cord: Dieses Kabel führt zum defekten Netzteil, das keine Last trägt.
          node-cord: >-
            Der Knoten meldet einen Fehler des Speichersystems. Seine eigenen Netzteile sind intakt.
