# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Create an EVS with the Cluster Application Wizard
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [application-wizard-browser]
    - do: Select the cluster
      where: Console tree root (U-8)
      tests: [application-wizard-browser, application-wizard]
    - do: Click Configure Application
      where: File or context menu
      tests: [application-wizard-browser, application-wizard]
    - do: Wait for the wizard to open
      where: Cluster Application Wizard (U-25)
      tests: [application-wizard-browser, application-wizard]
    - do: Click Next
      where: Welcome page
      tests: [application-wizard-browser, application-wizard]
    - do: Select the option to create a virtual server
      where: Select or Create a Virtual Server page
      tests: [application-wizard-browser, application-wizard]
    - do: Select the option to create a resource group
      where: Resource Group for the Virtual Server page
      tests: [application-wizard-browser, application-wizard]
    - do: Enter the group name
      where: Resource Group Name page
      tests: [application-wizard-browser, application-wizard]
    - do: Enter the group description
      where: Resource Group Name page
      tests: [application-wizard-browser, application-wizard]
    - do: Enter the IP address and network name
      where: Virtual Server Access Information page
      tests: [application-wizard-browser, application-wizard]
    - do: Set the group, IP Address and Network Name properties
      where: Advanced Properties for the Virtual Server page
      tests: [application-wizard-browser, application-wizard]
    - do: Select the option not to create an application resource
      where: Create Application Cluster Resource page
      commands: [configureApplication]
      tests: [application-wizard]
    - do: Select the possible owners
      where: Resource ▸ Properties ▸ General
      commands: [setResourceProperties]
      tests: [application-wizard]
    - do: Skip creating the Network Name resource. The wizard created it, and a duplicate is rejected
      where: New ▸ Resource, Network Name Parameters page
      tests: [application-wizard]
    - do: Set the Network Name resource's DNS options, Kerberos options and dependency
      where: Resource ▸ Properties ▸ Parameters, Dependencies
      commands: [setResourceProperties]
      tests: [application-wizard]
    - do: Bring the group online
      where: Context menu ▸ Bring Online
      commands: [onlineGroup]
      tests: [application-wizard]
    - do: Move the disk into the group
      where: Resource ▸ Change Group (E-28)
      commands: [changeResourceGroup]
      tests: [application-wizard]
    - do: Add the System Attendant resource
      where: New ▸ Resource (U-26)
      tests: [application-wizard]
    - do: Select the resource type
      where: New Resource page
      tests: [application-wizard]
    - do: Add dependencies on the network name and the disk
      where: Dependencies page (E-11)
      tests: [application-wizard]
    - do: Select the administrative group and routing group
      where: Administrative group and routing group pages
      tests: [application-wizard]
    - do: Enter the data directory
      where: Data Directory (E-32) and Summary pages
      commands: [createResource]
      tests: [application-wizard]
- procedure: Create the EVS group
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Add a group
      where: Groups ▸ New ▸ Group (U-23)
      tests: [level-01]
    - do: Wait for the wizard to open
      where: New Group
      tests: [level-01]
    - do: Enter a name
      where: New Group page
      tests: [level-01, by-hand]
    - do: Enter a description
      where: New Group page
      tests: [by-hand]
    - do: Select the preferred owners
      where: Preferred Owners page (P-5)
      tests: [by-hand]
    - do: Click Finish
      where: Last page
      commands: [createGroup]
      tests: [level-01, by-hand]
    - do: Verify that the group appears. It is not yet a virtual server (G-9)
      where: Console tree
      tests: [level-01, by-hand]
- procedure: Create the IP Address resource
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Expand Groups
      where: Console tree
      tests: [level-01]
    - do: Add a resource to the group
      where: Context menu ▸ New ▸ Resource
      tests: [level-01]
    - do: Wait for the wizard to open
      where: New Resource (U-24)
      tests: [level-01, by-hand]
    - do: Enter a name
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Enter a description
      where: New Resource page
      tests: [by-hand]
    - do: Select the resource type
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Verify that the correct group is selected
      where: New Resource page
      tests: [by-hand]
    - do: Select the possible owners
      where: Possible Owners page
      tests: [by-hand]
    - do: Leave the dependency list empty
      where: Dependencies page
      tests: [level-01, by-hand]
    - do: Enter the IP address
      where: TCP/IP Address Parameters page (E-26)
      tests: [level-01, by-hand]
    - do: Enter the subnet mask
      where: TCP/IP Address Parameters page
      tests: [level-01, by-hand]
    - do: Select the public network
      where: TCP/IP Address Parameters page
      tests: [level-01, by-hand]
    - do: Click Finish
      where: Last page
      commands: [createResource]
      tests: [level-01, by-hand]
- procedure: Create the Network Name resource
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Expand Groups
      where: Console tree
      tests: [level-01]
    - do: Add a resource to the group
      where: Context menu ▸ New ▸ Resource
      tests: [level-01]
    - do: Wait for the wizard to open
      where: New Resource
      tests: [level-01, by-hand]
    - do: Enter a name
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Enter a description
      where: New Resource page
      tests: [by-hand]
    - do: Select the resource type
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Verify that the correct group is selected
      where: New Resource page
      tests: [by-hand]
    - do: Select the possible owners
      where: Possible Owners page
      tests: [by-hand]
    - do: Add a dependency on the IP address
      where: Dependencies page (E-9)
      tests: [level-01, by-hand]
    - do: Click Next
      where: Dependencies page
      tests: [level-01, by-hand]
    - do: Enter the network name
      where: Network Name Parameters page (E-27)
      tests: [level-01, by-hand]
    - do: Click Finish
      where: Last page
      commands: [createResource]
      tests: [level-01, by-hand]
- procedure: Create the Physical Disk resource
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Expand Groups
      where: Console tree
      tests: [level-01]
    - do: Add a resource to the group
      where: Context menu ▸ New ▸ Resource
      tests: [screens]
    - do: Wait for the wizard to open
      where: New Resource
      tests: [resource-wizards, by-hand]
    - do: Enter a name
      where: New Resource page
      tests: [resource-wizards, by-hand]
    - do: Enter a description
      where: New Resource page
      tests: [by-hand]
    - do: Select the resource type
      where: New Resource page
      tests: [resource-wizards, by-hand]
    - do: Verify that the correct group is selected
      where: New Resource page
      tests: [by-hand]
    - do: Select the possible owners
      where: Possible Owners page
      tests: [by-hand]
    - do: Leave the dependency list empty
      where: Dependencies page
      tests: [by-hand]
    - do: Select the disk
      where: Disk Parameters page (E-28)
      tests: [by-hand, resource-wizards]
    - do: Click Finish
      where: Last page
      commands: [createResource]
      tests: [by-hand]
- procedure: Create the System Attendant resource
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Expand Groups
      where: Console tree
      tests: [level-01]
    - do: Add a resource to the group
      where: Context menu ▸ New ▸ Resource
      tests: [level-01]
    - do: Wait for the wizard to open
      where: New Resource (U-26)
      tests: [level-01, by-hand]
    - do: Enter a name
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Enter a description
      where: New Resource page
      tests: [by-hand]
    - do: Select the resource type
      where: New Resource page
      tests: [level-01, by-hand]
    - do: Verify that the correct group is selected
      where: New Resource page
      tests: [by-hand]
    - do: Select the possible owners
      where: Possible Owners page
      tests: [by-hand]
    - do: Add dependencies on the network name and the disk
      where: Dependencies page (E-11)
      tests: [level-01, by-hand]
    - do: Click Next
      where: Administrative group and routing group pages
      tests: [level-01, by-hand]
    - do: Enter the data directory
      where: Data Directory page (E-32)
      tests: [level-01, by-hand]
    - do: Click Finish
      where: Summary page
      commands: [createResource]
      tests: [level-01, by-hand]
