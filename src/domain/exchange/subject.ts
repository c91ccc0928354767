import type { EvsId } from '../core/ids.ts';
import type { Subject } from '../core/subject.ts';
import { createMailboxStore } from './commands/create-mailbox-store.ts';
import { createPublicStore } from './commands/create-public-store.ts';
import { createStorageGroup } from './commands/create-storage-group.ts';
import { delegateExchange } from './commands/delegate-exchange.ts';
import { deleteStorageGroup } from './commands/delete-storage-group.ts';
import { deleteStore } from './commands/delete-store.ts';
import { dismountStore } from './commands/dismount-store.ts';
import { installCertificate } from './commands/install-certificate.ts';
import { finishInstallExchange, installExchange } from './commands/install-exchange.ts';
import {
  cancelExchangeServicePack,
  finishInstallExchangeServicePack,
  installExchangeServicePack,
} from './commands/install-exchange-service-pack.ts';
import { mountStore } from './commands/mount-store.ts';
import { moveMailboxes } from './commands/move-mailboxes.ts';
import { moveReplicas } from './commands/move-replicas.ts';
import { finishPrepareDomain, prepareDomain } from './commands/prepare-domain.ts';
import { finishPrepareForest, prepareForest } from './commands/prepare-forest.ts';
import { recordSetup } from './commands/record-setup.ts';
import { finishRemoveExchange, removeExchange } from './commands/remove-exchange.ts';
import { removeVirtualServer } from './commands/remove-virtual-server.ts';
import { restartIis } from './commands/restart-iis.ts';
import { setDefaultPublicStore } from './commands/set-default-public-store.ts';
import { setDirectoryAccess } from './commands/set-directory-access.ts';
import { setIisHostHeaders } from './commands/set-iis-host-headers.ts';
import { setMonitoring } from './commands/set-monitoring.ts';
import { setProtocolProperties } from './commands/set-protocol-properties.ts';
import { setServerRole } from './commands/set-server-role.ts';
import { setServiceStartType } from './commands/set-service-start-type.ts';
import { setStorageGroupPaths } from './commands/set-storage-group-paths.ts';
import { setStorePath } from './commands/set-store-path.ts';
import {
  cancelVirtualServerUpgrade,
  settleBlockedUpgrades,
  upgradeVirtualServer,
} from './commands/upgrade-virtual-server.ts';
import { finishMoveDatabase } from './database-moves.ts';
import { tickDirectoryOutage, trackDirectoryOutages } from './directory-outage.ts';
import { discardIisHostHeaders } from './host-headers.ts';
import { finishMoveMailboxes } from './mailbox-moves.ts';
import { runRecipientUpdateService } from './recipient-updates.ts';
import { finishMoveReplicas } from './role-changes.ts';

/** Exchange Setup, virtual servers, stores and protocols. */
export const exchangeSubject = {
  commands: {
    setIisHostHeaders,
    restartIis,
    delegateExchange,
    setDirectoryAccess,
    installExchange,
    prepareForest,
    prepareDomain,
    recordSetup,
    removeExchange,
    removeVirtualServer,
    upgradeVirtualServer,
    cancelVirtualServerUpgrade,
    installExchangeServicePack,
    cancelExchangeServicePack,
    createStorageGroup,
    createMailboxStore,
    mountStore,
    dismountStore,
    setStorageGroupPaths,
    setStorePath,
    moveMailboxes,
    deleteStore,
    deleteStorageGroup,
    createPublicStore,
    moveReplicas,
    setServerRole,
    setDefaultPublicStore,
    setProtocolProperties,
    installCertificate,
    setMonitoring,
    setServiceStartType,
  },
  jobs: {
    installExchange: finishInstallExchange,
    installExchangeServicePack: finishInstallExchangeServicePack,
    prepareForest: finishPrepareForest,
    prepareDomain: finishPrepareDomain,
    removeExchange: finishRemoveExchange,
    moveMailboxes: finishMoveMailboxes,
    moveDatabase: finishMoveDatabase,
    moveReplicas: finishMoveReplicas,
  },
  handlers: {
    directory: tickDirectoryOutage,
    iis: (tx, event) => discardIisHostHeaders(tx, event.evs as EvsId),
  },
  settle: [trackDirectoryOutages, runRecipientUpdateService, settleBlockedUpgrades],
} satisfies Subject;
