import { minutes } from '#kernel';
import { findNodeByName, rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { installExchangeServicePack } from '../exchange/commands/install-exchange-service-pack.ts';
import { hasExchangeServicePack } from '../exchange/versions.ts';
import { findClusterServiceAccount } from '../windows/accounts.ts';
import { restartComputer } from '../windows/commands/restart-computer.ts';
import { listClusterNodes } from '../windows/computers.ts';
import { getMaintenanceWindow, getYearTime } from './calendar.ts';
import type { ChangeKind } from './event-kinds.ts';
import { toDeviceFailure } from './hardware-failures.ts';
import { beginIncident, selectFeed, toFeedFailure } from './incidents.ts';
import { findMainArray } from './threats.ts';
import type { AnnouncedChange } from './world.ts';
import { getYear, updateYear, withItemChanged } from './year-state.ts';

/** The time for which the electrician turns off a power feed [SIM]. */
export const POWER_WORK_MS = minutes(25);
/** The time that the vendor needs to update the firmware of the array's drives [SIM]. */
export const FIRMWARE_MS = minutes(40);
/** The Exchange service pack that the trainee must install. */
export const YEAR_SERVICE_PACK = 2;

interface Progress {
  readonly target: string;
  /** The nodes that have just started. */
  readonly started: readonly string[];
}

interface ChangeSpec {
  /** The day and hour at which the change is due, counted from the Monday before its last window. */
  readonly due: readonly [day: number, hour: number];
  readonly selectTarget?: (world: World, roll: number) => string | undefined;
  /** Whether a node still needs the trainee's work. Absent if the work is not done node by node. */
  readonly isPending?: (world: World, node: string, progress: Progress) => boolean;
  /** Present if someone else does all the work, so that the deadline cannot be missed. */
  readonly isExternal?: true;
  /** What happens when the change is due and still open. */
  readonly enforce: (tx: Tx, change: AnnouncedChange) => void;
}

const lacksServicePack = (world: World, name: string): boolean => {
  const node = findNodeByName(world, name);
  return node?.exchange != null && !hasExchangeServicePack(node, YEAR_SERVICE_PACK);
};

const getServicePassword = (world: World): string => findClusterServiceAccount(world)?.password ?? '';

/** Restarts the running ones among these nodes at the same time. */
export function restartNodes(tx: Tx, nodes: readonly string[]): void {
  for (const node of nodes) {
    const command = { type: 'restartComputer', node } as const;
    if (restartComputer.query(tx.world, command).ok) restartComputer.execute(tx, command);
  }
}

const changeSpecs: Readonly<Record<ChangeKind, ChangeSpec>> = {
  // Automatic Updates restarts all remaining nodes at the same time.
  windowsUpdates: {
    due: [7, 10],
    isPending: (_world, node, { started }) => !started.includes(node),
    enforce: (tx, { pendingNodes }) => restartNodes(tx, pendingNodes),
  },
  // A colleague runs Setup on the first node that allows it, and does not continue (F2-27).
  servicePack: {
    due: [7, 10],
    isPending: lacksServicePack,
    enforce(tx, { pendingNodes }) {
      const node = pendingNodes.findLast(
        (name) =>
          installExchangeServicePack.query(tx.world, {
            type: 'installExchangeServicePack',
            node: name,
            pack: YEAR_SERVICE_PACK,
          }).ok,
      );
      if (node !== undefined)
        beginIncident(tx, { fault: 'partialUpdate', target: { kind: 'node', node } }, { source: 'change' });
    },
  },
  powerWork: {
    due: [6, 7],
    isExternal: true,
    selectTarget: selectFeed,
    enforce: (tx, { target }) =>
      beginIncident(tx, toFeedFailure(target), { source: 'change' }, POWER_WORK_MS),
  },
  // The vendor shuts down the array under the running cluster.
  firmware: {
    due: [7, 10],
    enforce(tx) {
      const array = findMainArray(tx.world);
      tx.cancel('year', 'firmware');
      beginIncident(tx, array && toDeviceFailure(array), { source: 'change' }, FIRMWARE_MS);
    },
  },
  // The auditors reset the password in Active Directory only (F-25).
  newPassword: {
    due: [7, 10],
    selectTarget: getServicePassword,
    isPending: (world, node, { target }) =>
      getServicePassword(world) === target || findNodeByName(world, node)?.servicePasswordStale === true,
    enforce: (tx) =>
      beginIncident(tx, { fault: 'passwordChanged', target: { kind: 'cluster' } }, { source: 'change' }),
  },
};

const updateChange = (tx: Tx, id: string, fields: Partial<AnnouncedChange>): void =>
  updateYear(tx, ({ changes }) => ({ changes: withItemChanged(changes, id, fields) }));

export const findOpenChange = (world: World): AnnouncedChange | undefined =>
  getYear(world).changes.find(({ state }) => state === 'open');

/** Announces a change whose last maintenance window is in this week of the year. */
export function announceChange(tx: Tx, kind: ChangeKind, week: number, roll: number): void {
  const { now } = tx.world;
  const { due, selectTarget, isPending } = changeSpecs[kind];
  const id = `change:${getYear(tx.world).quarter}`;
  const dueAt = getYearTime(week, ...due);
  const target = selectTarget?.(tx.world, roll) ?? '';
  const pendingNodes = listClusterNodes(tx.world)
    .map(({ name }) => name)
    .filter((name) => isPending?.(tx.world, name, { target, started: [] }));
  const change = { id, kind, announcedAt: now, dueAt, target, pendingNodes, state: 'open' } as const;
  updateYear(tx, ({ changes }) => ({ changes: [...changes, change] }));
  tx.schedule('year', { type: 'LAST_WINDOW' }, getMaintenanceWindow(week).from - now);
  tx.scheduleInjection('year', { type: 'CHANGE_DUE' }, dueAt - now, { kind: 'fault', fault: id });
}

export const isChangeReminderAhead = ({ queue }: World): boolean =>
  queue.some(({ to, event }) => to === 'year' && event.type === 'LAST_WINDOW');

export function remindOfChange(tx: Tx): void {
  const change = findOpenChange(tx.world);
  if (change !== undefined) tx.emit('year.lastWindow', change.id, { change: change.kind });
}

export function enforceChange(tx: Tx): void {
  const change = findOpenChange(tx.world);
  if (change === undefined) return;
  const { isExternal, enforce } = changeSpecs[change.kind];
  updateChange(tx, change.id, { state: isExternal ? 'done' : 'missed' });
  if (!isExternal) tx.emit('year.changeMissed', change.id, { change: change.kind }, 'warning');
  enforce(tx, change);
}

export function completeChange(tx: Tx): void {
  const change = findOpenChange(tx.world);
  if (change === undefined) return;
  updateChange(tx, change.id, { state: 'done' });
  tx.emit('year.changeDone', change.id, { change: change.kind });
}

const areAllServersUpgraded = (world: World): boolean =>
  rows(world, 'evs').every(({ servicePack = 0 }) => servicePack >= YEAR_SERVICE_PACK);

/** Records the trainee's progress on the open change. */
export function settleChange(tx: Tx): void {
  const { world } = tx;
  const change = findOpenChange(world);
  const isPending = change && changeSpecs[change.kind].isPending;
  if (change === undefined || isPending === undefined) return;
  const started = tx
    .listEmittedEvents()
    .flatMap(({ type, data }) => (type === 'computer.started' ? data.node : []));
  const pendingNodes = change.pendingNodes.filter((node) =>
    isPending(world, node, { target: change.target, started }),
  );
  const isDone = pendingNodes.length === 0 && (change.kind !== 'servicePack' || areAllServersUpgraded(world));
  if (pendingNodes.length < change.pendingNodes.length) updateChange(tx, change.id, { pendingNodes });
  if (isDone) completeChange(tx);
}
