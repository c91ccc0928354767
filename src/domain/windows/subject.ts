import type { DeviceId } from '../core/ids.ts';
import type { Subject } from '../core/subject.ts';
import { addTargetPortal } from './commands/add-target-portal.ts';
import { addToGroup } from './commands/add-to-group.ts';
import { configureConnection } from './commands/configure-connection.ts';
import { createUser } from './commands/create-user.ts';
import { deleteUser } from './commands/delete-user.ts';
import { dissolveTeam } from './commands/dissolve-team.ts';
import { finishInstallServicePack, installServicePack } from './commands/install-service-pack.ts';
import { finishInstallWindows, installWindows } from './commands/install-windows.ts';
import {
  finishInstallWindowsComponents,
  installWindowsComponents,
} from './commands/install-windows-components.ts';
import { joinDomain } from './commands/join-domain.ts';
import { logOff } from './commands/log-off.ts';
import { logOffTarget } from './commands/log-off-target.ts';
import { logOn } from './commands/log-on.ts';
import { logOnTarget } from './commands/log-on-target.ts';
import { controlVirusScanner, disableOffloading } from './commands/node-software.ts';
import { pressPowerButton } from './commands/press-power-button.ts';
import { finishReinstallWindows, reinstallWindows } from './commands/reinstall-windows.ts';
import { removeFromGroup } from './commands/remove-from-group.ts';
import { removePersistentTarget } from './commands/remove-persistent-target.ts';
import { removeTargetPortal } from './commands/remove-target-portal.ts';
import { replaceSystemDisk } from './commands/replace-system-disk.ts';
import { resetPassword } from './commands/reset-password.ts';
import { restartComputer } from './commands/restart-computer.ts';
import { restoreUser } from './commands/restore-user.ts';
import { setBindingOrder } from './commands/set-binding-order.ts';
import { setClock } from './commands/set-clock.ts';
import { setConnectionEnabled } from './commands/set-connection-enabled.ts';
import { setLunMask } from './commands/set-lun-mask.ts';
import { setPortalAddress } from './commands/set-portal-address.ts';
import { setUserProperties } from './commands/set-user-properties.ts';
import { setUserRight } from './commands/set-user-right.ts';
import { shutDownComputer } from './commands/shut-down-computer.ts';
import { shutDownOldServer } from './commands/shut-down-old-server.ts';
import { synchronizeClock } from './commands/synchronize-clock.ts';
import { teamAdapters } from './commands/team-adapters.ts';
import { computerMachineSpec, linkMachineSpec, powerMachineSpec } from './computer-actions.ts';
import { setExchangeGroupMembership } from './directory/commands/exchange-groups.ts';
import {
  refreshGroupPolicy,
  setDomainPolicy,
  setPolicyUserRight,
} from './directory/commands/group-policy.ts';
import { finishControllerRestart } from './directory/controllers.ts';
import { handlePolicyTimer } from './directory/group-policy.ts';
import { settleReleasedDisks } from './released-disks.ts';
import { settleHardware } from './settle-hardware.ts';

/** Computers, their networks and accounts, and Active Directory. */
export const windowsSubject = {
  commands: {
    setLunMask,
    setPortalAddress,
    pressPowerButton,
    configureConnection,
    setConnectionEnabled,
    setBindingOrder,
    addTargetPortal,
    removeTargetPortal,
    logOnTarget,
    logOffTarget,
    removePersistentTarget,
    teamAdapters,
    dissolveTeam,
    shutDownOldServer,
    controlVirusScanner,
    disableOffloading,
    shutDownComputer,
    restartComputer,
    installWindows,
    setClock,
    synchronizeClock,
    joinDomain,
    replaceSystemDisk,
    reinstallWindows,
    createUser,
    setUserProperties,
    resetPassword,
    deleteUser,
    restoreUser,
    logOn,
    logOff,
    addToGroup,
    removeFromGroup,
    setUserRight,
    setExchangeGroupMembership,
    setPolicyUserRight,
    setDomainPolicy,
    refreshGroupPolicy,
    installWindowsComponents,
    installServicePack,
  },
  jobs: {
    installWindows: finishInstallWindows,
    installWindowsComponents: finishInstallWindowsComponents,
    installServicePack: finishInstallServicePack,
    reinstallWindows: finishReinstallWindows,
  },
  machines: { computer: computerMachineSpec, link: linkMachineSpec, power: powerMachineSpec },
  handlers: {
    controllers: (tx, event) => finishControllerRestart(tx, event.device as DeviceId),
    policy: handlePolicyTimer,
  },
  settle: [settleHardware, settleReleasedDisks],
} satisfies Subject;
