# Restore inbound email first, because it affects all users. Then enable POP3 on both nodes (E-18, E-23, E-66)
# and install the missing certificate on NODE2 (E-75).
steps:
  - { name: smtp, do: { type: onlineResource, resource: SMTP Virtual Server Instance - (EVS1) } }
  - { name: here, do: { type: setServiceStartType, node: NODE1, service: POP3Svc, startType: manual } }
  - { name: there, do: { type: setServiceStartType, node: NODE2, service: POP3Svc, startType: manual } }
  - { name: certificate, do: { type: installCertificate, node: NODE2 } }
  - name: pop3
    do:
      type: createResource
      resource: POP3 (EVS1)
      description: ""
      resourceType: Microsoft Exchange POP3 Server Instance
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: [EVS1 System Attendant]
      parameters: {}
  - { name: pop3, do: { type: onlineResource, resource: POP3 (EVS1) } }
