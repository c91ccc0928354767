# Active Directory procedures. The names in `tests` are defined in tests.yaml.
- procedure: Prestage a computer object
  steps:
    - do: Create the object
      where: Users and Computers ▸ Computers ▸ New ▸ Computer
      commands: [createComputerObject]
      tests: [directory-procedures, directory-browser]
    - do: Grant the Cluster service account its permissions
      where: Computer ▸ Properties ▸ Security
      commands: [changeComputerObject]
      tests: [directory-browser]
    - do: Remove the quota
      where: Computers ▸ Properties ▸ Security
      commands: [allowObjectCreation]
      tests: [directory-browser]
- procedure: Repair a computer object
  steps:
    - do: Enable a disabled object
      where: Users and Computers ▸ Computers ▸ computer ▸ Enable Account
      commands: [changeComputerObject]
      tests: [directory-browser]
    - do: Restore a deleted object
      where: adrestore at the prompt
      commands: [changeComputerObject]
      tests: [directory-procedures]
    - do: Bring the group online
      where: Group ▸ Bring Online
      commands: [onlineGroup]
      tests: [directory-procedures]
- procedure: Change or repair the Cluster service account
  steps:
    - do: Change the password
      where: cluster /changepassword at the prompt
      commands: [changeServicePassword]
      tests: [directory-procedures]
    - do: Enter the password on a node that was down
      where: Services ▸ Cluster Service ▸ Properties ▸ Log On
      commands: [setServicePassword]
      tests: [directory-procedures]
    - do: Enable or unlock the account
      where: Users and Computers ▸ user ▸ Properties ▸ Account
      commands: [setUserProperties]
      tests: [directory-procedures, directory-browser]
    - do: Start the Cluster service
      where: Services ▸ Cluster Service ▸ Start
      commands: [startClusterService]
      tests: [directory-procedures]
- procedure: Assign a user right with Group Policy
  steps:
    - do: Open the policy for the nodes
      where: Group Policy ▸ Cluster Nodes Policy ▸ User Rights Assignment
      tests: [directory-browser]
    - do: Add the account to the right
      where: User right ▸ Properties ▸ Add
      commands: [setPolicyUserRight]
      tests: [directory-procedures, directory-browser]
    - do: Apply the policy
      where: gpupdate /force at the prompt
      commands: [refreshGroupPolicy]
      tests: [directory-procedures]
- procedure: Stop storing LAN Manager hashes
  steps:
    - do: Open the domain policy
      where: Group Policy ▸ Default Domain Policy ▸ Security Options
      tests: [directory-browser]
    - do: Enable the setting
      where: Setting ▸ Properties
      commands: [setDomainPolicy]
      tests: [directory-browser]
- procedure: Restore directory access for Exchange
  steps:
    - do: Add the node to Exchange Domain Servers, and restart it
      where: Users and Computers ▸ Users ▸ group ▸ Properties ▸ Members
      commands: [setExchangeGroupMembership]
      tests: [directory-procedures, directory-browser]
    - do: Grant the auditing right
      where: Group Policy ▸ Default Domain Controllers Policy ▸ User Rights Assignment
      commands: [setPolicyUserRight]
      tests: [directory-procedures, directory-browser]
    - do: Correct the list of domain controllers
      where: Exchange System Manager ▸ server ▸ Properties ▸ Directory Access
      commands: [setDirectoryAccess]
      tests: [directory-procedures]
- procedure: Create a user with a mailbox
  steps:
    - do: Create the user and the mailbox
      where: Users and Computers ▸ Users ▸ New ▸ User ▸ Exchange mailbox page
      commands: [createUser]
      tests: [directory-procedures, directory-browser]
    - do: Verify the e-mail address
      where: User ▸ Properties ▸ General
      tests: [directory-procedures, directory-browser]
