import { z } from 'zod/mini';
import english from 'zod/v4/locales/en.js';
import { type Actor, err, findClosestMatch, invariant, ok, type Result } from '#kernel';
import { addNlbHost } from '../balancing/commands/add-nlb-host.ts';
import { controlNlbHost } from '../balancing/commands/control-nlb-host.ts';
import { controlNlbPort } from '../balancing/commands/control-nlb-port.ts';
import { createNlbCluster } from '../balancing/commands/create-nlb-cluster.ts';
import { deleteNlbCluster } from '../balancing/commands/delete-nlb-cluster.ts';
import { deleteNlbHost } from '../balancing/commands/delete-nlb-host.ts';
import { setNlbAddresses } from '../balancing/commands/set-nlb-addresses.ts';
import { setNlbHostPort } from '../balancing/commands/set-nlb-host-port.ts';
import { setNlbPortRules } from '../balancing/commands/set-nlb-port-rules.ts';
import { addNode } from '../cluster/commands/add-node.ts';
import { addRegistryCheckpoint } from '../cluster/commands/add-registry-checkpoint.ts';
import { backUpNode } from '../cluster/commands/back-up-node.ts';
import { cancelBackup } from '../cluster/commands/cancel-backup.ts';
import { changeResourceGroup } from '../cluster/commands/change-resource-group.ts';
import { cleanUpNode } from '../cluster/commands/clean-up-node.ts';
import { configureApplication } from '../cluster/commands/configure-application.ts';
import { createCluster } from '../cluster/commands/create-cluster.ts';
import { createGroup } from '../cluster/commands/create-group.ts';
import { createResource } from '../cluster/commands/create-resource.ts';
import { createResourceType } from '../cluster/commands/create-resource-type.ts';
import { deleteGroup } from '../cluster/commands/delete-group.ts';
import { deleteResource } from '../cluster/commands/delete-resource.ts';
import { deleteResourceType } from '../cluster/commands/delete-resource-type.ts';
import { evictNode } from '../cluster/commands/evict-node.ts';
import { failResource } from '../cluster/commands/fail-resource.ts';
import { moveGroup } from '../cluster/commands/move-group.ts';
import { offlineGroup } from '../cluster/commands/offline-group.ts';
import { offlineResource } from '../cluster/commands/offline-resource.ts';
import { onlineGroup } from '../cluster/commands/online-group.ts';
import { onlineResource } from '../cluster/commands/online-resource.ts';
import { pauseNode } from '../cluster/commands/pause-node.ts';
import { recreateRecoveryFloppy } from '../cluster/commands/recreate-recovery-floppy.ts';
import { removeRegistryCheckpoint } from '../cluster/commands/remove-registry-checkpoint.ts';
import { renameCluster } from '../cluster/commands/rename-cluster.ts';
import { renameGroup } from '../cluster/commands/rename-group.ts';
import { renameResource } from '../cluster/commands/rename-resource.ts';
import { restoreNode } from '../cluster/commands/restore-node.ts';
import { restoreSystemState } from '../cluster/commands/restore-system-state.ts';
import { resumeNode } from '../cluster/commands/resume-node.ts';
import { scriptResource } from '../cluster/commands/script-resource.ts';
import { setGroupProperties } from '../cluster/commands/set-group-properties.ts';
import { setNetworkPriority } from '../cluster/commands/set-network-priority.ts';
import { setNetworkProperties } from '../cluster/commands/set-network-properties.ts';
import { setQuorum } from '../cluster/commands/set-quorum.ts';
import { setResourceProperties } from '../cluster/commands/set-resource-properties.ts';
import { setResourceTypeProperties } from '../cluster/commands/set-resource-type-properties.ts';
import { startClusterService } from '../cluster/commands/start-cluster-service.ts';
import { stopClusterService } from '../cluster/commands/stop-cluster-service.ts';
import { storeProperties } from '../cluster/commands/store-properties.ts';
import { writeRecoveryFloppy } from '../cluster/commands/write-recovery-floppy.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import { createMailboxStore } from '../exchange/commands/create-mailbox-store.ts';
import { createPublicStore } from '../exchange/commands/create-public-store.ts';
import { createStorageGroup } from '../exchange/commands/create-storage-group.ts';
import { delegateExchange } from '../exchange/commands/delegate-exchange.ts';
import { deleteStorageGroup } from '../exchange/commands/delete-storage-group.ts';
import { deleteStore } from '../exchange/commands/delete-store.ts';
import { dismountStore } from '../exchange/commands/dismount-store.ts';
import { installCertificate } from '../exchange/commands/install-certificate.ts';
import { installExchange } from '../exchange/commands/install-exchange.ts';
import { mountStore } from '../exchange/commands/mount-store.ts';
import { moveMailboxes } from '../exchange/commands/move-mailboxes.ts';
import { moveReplicas } from '../exchange/commands/move-replicas.ts';
import { prepareDomain } from '../exchange/commands/prepare-domain.ts';
import { prepareForest } from '../exchange/commands/prepare-forest.ts';
import { recordSetup } from '../exchange/commands/record-setup.ts';
import { removeExchange } from '../exchange/commands/remove-exchange.ts';
import { removeVirtualServer } from '../exchange/commands/remove-virtual-server.ts';
import { setDefaultPublicStore } from '../exchange/commands/set-default-public-store.ts';
import { setMonitoring } from '../exchange/commands/set-monitoring.ts';
import { setProtocolProperties } from '../exchange/commands/set-protocol-properties.ts';
import { setServerRole } from '../exchange/commands/set-server-role.ts';
import { setServiceStartType } from '../exchange/commands/set-service-start-type.ts';
import { setStorageGroupPaths } from '../exchange/commands/set-storage-group-paths.ts';
import { setStorePath } from '../exchange/commands/set-store-path.ts';
import { exchangeUpdateCommands } from '../exchange/commands/update-commands.ts';
import { databaseCommands } from '../exchange/databases/commands/database-commands.ts';
import { createMaintenanceJob } from '../goexchange/commands/create-maintenance-job.ts';
import { deleteMaintenanceJob } from '../goexchange/commands/delete-maintenance-job.ts';
import { installGoExchange } from '../goexchange/commands/install-goexchange.ts';
import { licenseGoExchange } from '../goexchange/commands/license-goexchange.ts';
import { planMaintenanceJob } from '../goexchange/commands/plan-maintenance-job.ts';
import { revokeGoExchangeLicence } from '../goexchange/commands/revoke-goexchange-licence.ts';
import { runMaintenanceJob } from '../goexchange/commands/run-maintenance-job.ts';
import { stopMaintenanceJob } from '../goexchange/commands/stop-maintenance-job.ts';
import { uninstallGoExchange } from '../goexchange/commands/uninstall-goexchange.ts';
import { unplanMaintenanceJob } from '../goexchange/commands/unplan-maintenance-job.ts';
import { connectCable } from '../hardware/commands/connect-cable.ts';
import { disconnectCable } from '../hardware/commands/disconnect-cable.ts';
import { holdPowerButton } from '../hardware/commands/hold-power-button.ts';
import { setScsiId } from '../hardware/commands/set-scsi-id.ts';
import { setTermination } from '../hardware/commands/set-termination.ts';
import { setZones } from '../hardware/commands/set-zones.ts';
import { callTechnician } from '../run/commands/call-technician.ts';
import { healFault } from '../run/commands/heal-fault.ts';
import { injectFault } from '../run/commands/inject-fault.ts';
import { incidentCommands } from '../run/incident/incident-commands.ts';
import { addTargetPortal } from '../windows/commands/add-target-portal.ts';
import { addToGroup } from '../windows/commands/add-to-group.ts';
import { configureConnection } from '../windows/commands/configure-connection.ts';
import { createUser } from '../windows/commands/create-user.ts';
import { deleteUser } from '../windows/commands/delete-user.ts';
import { dissolveTeam } from '../windows/commands/dissolve-team.ts';
import { installServicePack } from '../windows/commands/install-service-pack.ts';
import { installWindows } from '../windows/commands/install-windows.ts';
import { installWindowsComponents } from '../windows/commands/install-windows-components.ts';
import { joinDomain } from '../windows/commands/join-domain.ts';
import { logOff } from '../windows/commands/log-off.ts';
import { logOffTarget } from '../windows/commands/log-off-target.ts';
import { logOn } from '../windows/commands/log-on.ts';
import { logOnTarget } from '../windows/commands/log-on-target.ts';
import { pressPowerButton } from '../windows/commands/press-power-button.ts';
import { reinstallWindows } from '../windows/commands/reinstall-windows.ts';
import { removeFromGroup } from '../windows/commands/remove-from-group.ts';
import { removePersistentTarget } from '../windows/commands/remove-persistent-target.ts';
import { removeTargetPortal } from '../windows/commands/remove-target-portal.ts';
import { replaceSystemDisk } from '../windows/commands/replace-system-disk.ts';
import { resetPassword } from '../windows/commands/reset-password.ts';
import { restartComputer } from '../windows/commands/restart-computer.ts';
import { setBindingOrder } from '../windows/commands/set-binding-order.ts';
import { setClock } from '../windows/commands/set-clock.ts';
import { setConnectionEnabled } from '../windows/commands/set-connection-enabled.ts';
import { setLunMask } from '../windows/commands/set-lun-mask.ts';
import { setPortalAddress } from '../windows/commands/set-portal-address.ts';
import { setRegistryValue } from '../windows/commands/set-registry-value.ts';
import { setUserProperties } from '../windows/commands/set-user-properties.ts';
import { setUserRight } from '../windows/commands/set-user-right.ts';
import { shutDownComputer } from '../windows/commands/shut-down-computer.ts';
import { synchronizeClock } from '../windows/commands/synchronize-clock.ts';
import { teamAdapters } from '../windows/commands/team-adapters.ts';
import { fitCard } from './commands/fit-card.ts';
import { placeDevice } from './commands/place-device.ts';
import { removeCard } from './commands/remove-card.ts';
import { removeDevice } from './commands/remove-device.ts';
import { directoryCommands } from './directory-commands.ts';
import { diskCommands } from './disk-commands.ts';
import { nameAndSoftwareCommands } from './name-and-software-commands.ts';

/** All engine commands, in the order in which a trainee first encounters them. */
export const commandSpecs = {
  connectCable,
  disconnectCable,
  placeDevice,
  removeDevice,
  fitCard,
  removeCard,
  setScsiId,
  setTermination,
  setZones,
  setLunMask,
  setPortalAddress,
  pressPowerButton,
  holdPowerButton,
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
  ...diskCommands,
  ...nameAndSoftwareCommands,
  setRegistryValue,
  shutDownComputer,
  restartComputer,
  installWindows,
  setClock,
  synchronizeClock,
  joinDomain,
  backUpNode,
  cancelBackup,
  writeRecoveryFloppy,
  recreateRecoveryFloppy,
  replaceSystemDisk,
  restoreNode,
  reinstallWindows,
  restoreSystemState,
  createUser,
  setUserProperties,
  resetPassword,
  deleteUser,
  logOn,
  logOff,
  addToGroup,
  removeFromGroup,
  setUserRight,
  delegateExchange,
  createCluster,
  addNode,
  pauseNode,
  resumeNode,
  startClusterService,
  stopClusterService,
  evictNode,
  cleanUpNode,
  renameCluster,
  setQuorum,
  ...directoryCommands,
  createGroup,
  deleteGroup,
  renameGroup,
  setGroupProperties,
  onlineGroup,
  offlineGroup,
  moveGroup,
  createResource,
  deleteResource,
  renameResource,
  changeResourceGroup,
  setResourceProperties,
  addRegistryCheckpoint,
  removeRegistryCheckpoint,
  createResourceType,
  deleteResourceType,
  setResourceTypeProperties,
  storeProperties,
  onlineResource,
  offlineResource,
  failResource,
  setNetworkProperties,
  setNetworkPriority,
  installExchange,
  installWindowsComponents,
  installServicePack,
  prepareForest,
  prepareDomain,
  recordSetup,
  removeExchange,
  removeVirtualServer,
  ...exchangeUpdateCommands,
  createStorageGroup,
  createMailboxStore,
  mountStore,
  dismountStore,
  ...databaseCommands,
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
  installGoExchange,
  licenseGoExchange,
  uninstallGoExchange,
  revokeGoExchangeLicence,
  createMaintenanceJob,
  deleteMaintenanceJob,
  planMaintenanceJob,
  unplanMaintenanceJob,
  runMaintenanceJob,
  stopMaintenanceJob,
  setServiceStartType,
  createNlbCluster,
  addNlbHost,
  deleteNlbHost,
  deleteNlbCluster,
  setNlbAddresses,
  controlNlbHost,
  setNlbPortRules,
  setNlbHostPort,
  controlNlbPort,
  injectFault,
  healFault,
  callTechnician,
  ...incidentCommands,
  scriptResource,
  configureApplication,
};

type CommandSpecs = typeof commandSpecs;

export type CommandType = keyof CommandSpecs;

/** The command object for a given command type. */
export type CommandOf<T extends CommandType> = T extends CommandType
  ? Parameters<CommandSpecs[T]['execute']>[1]
  : never;

/** Any command that a trainee, script or replay can submit to a session. */
export type Command = CommandOf<CommandType>;

// Zod Mini loads no locale by default. Without one, validation errors do not say what is wrong.
z.config(english());

/** Returns the spec for a command type that is known only at run time. */
export function getCommandSpec(type: CommandType): CommandSpec<never> {
  const spec = commandSpecs[type];
  invariant(spec !== undefined, `unknown command ${type}`);
  return spec as unknown as CommandSpec<never>;
}

const schemas = new Map<CommandType, ReturnType<CommandSpec<never>['schema']>>();

/** Returns a command's schema. Schemas are cached because a replay parses thousands of commands. */
function getCommandSchema(type: CommandType): ReturnType<CommandSpec<never>['schema']> {
  const known = schemas.get(type);
  if (known !== undefined) return known;
  const created = getCommandSpec(type).schema();
  schemas.set(type, created);
  return created;
}

/** Whether the actor is allowed to issue commands of this type. */
export function isCommandAllowedForActor(actor: Actor, type: CommandType): boolean {
  const { by } = getCommandSpec(type);
  return by === undefined || by.some((one) => one === actor);
}

/** Describes why a value could not be parsed as a command. */
export interface CommandParseError {
  /**
   * The dotted path of the invalid field, such as `parameters.address`. Empty if the whole value is invalid.
   */
  readonly path: string;
  readonly message: string;
  /** A suggested correction, such as the closest known name. Empty if there is no close match. */
  readonly expected: string;
}

function toCommandError(type: CommandType, issue: z.core.$ZodIssue): CommandParseError {
  const path = issue.path.map(String).join('.');
  if (issue.code !== 'unrecognized_keys') return { path, message: issue.message, expected: '' };
  const [key = ''] = issue.keys;
  const schema = getCommandSchema(type);
  const known = schema instanceof z.ZodMiniObject ? Object.keys(schema.shape) : [];
  return {
    path: path === '' ? key : `${path}.${key}`,
    message: `unknown key ${key}`,
    expected: findClosestMatch(key, known) ?? '',
  };
}

/** An unknown command type is truncated to this length before it is matched or quoted in an error. */
const MAX_TYPE_LENGTH = 80;

/** Parses and validates a command from a level, save or script. */
export function parseCommand(value: unknown): Result<Command, CommandParseError> {
  if (typeof value !== 'object' || value === null || !('type' in value))
    return err({ path: 'type', message: 'a command must have a type', expected: '' });
  const { type, ...fields } = value as { type: unknown };
  const known = Object.keys(commandSpecs);
  if (typeof type !== 'string')
    return err({ path: 'type', message: 'the command type must be a string', expected: '' });
  if (!known.includes(type)) {
    const truncated = type.slice(0, MAX_TYPE_LENGTH);
    return err({
      path: 'type',
      message: `unknown command ${truncated}`,
      expected: findClosestMatch(truncated, known) ?? '',
    });
  }
  const parsed = getCommandSchema(type as CommandType).safeParse(fields);
  if (parsed.success) return ok({ type, ...(parsed.data as object) } as Command);
  const [issue] = parsed.error.issues;
  return err(
    issue === undefined
      ? { path: '', message: 'malformed', expected: '' }
      : toCommandError(type as CommandType, issue),
  );
}
