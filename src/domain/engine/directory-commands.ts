import { changeServicePassword, setServicePassword } from '../cluster/commands/change-service-password.ts';
import {
  allowObjectCreation,
  changeComputerObject,
  createComputerObject,
} from '../cluster/commands/computer-objects.ts';
import { setDirectoryAccess } from '../exchange/commands/set-directory-access.ts';
import { setExchangeGroupMembership } from '../windows/directory/commands/exchange-groups.ts';
import {
  refreshGroupPolicy,
  setDomainPolicy,
  setPolicyUserRight,
} from '../windows/directory/commands/group-policy.ts';

/** The commands for the Active Directory objects and policies that the cluster depends on. */
export const directoryCommands = {
  changeServicePassword,
  setServicePassword,
  createComputerObject,
  changeComputerObject,
  allowObjectCreation,
  setExchangeGroupMembership,
  setPolicyUserRight,
  setDomainPolicy,
  refreshGroupPolicy,
  setDirectoryAccess,
};
