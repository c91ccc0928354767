import type { PortId } from '../../core/ids.ts';
import { withoutFields } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getWorldWideName } from '../../hardware/storage-reachability.ts';
import type { Port } from '../../hardware/world.ts';
import type { Part } from '../slots.ts';
import { cancelInstallTimer, type PartBehavior, type PartState, startInstallTimer } from './part-behavior.ts';

function setPorts(tx: Tx, part: Part, fields: Pick<Port, 'broken' | 'service' | 'wwn'>): void {
  cancelInstallTimer(tx, part);
  for (const id of part.ports)
    tx.put('port', id, { ...withoutFields(tx.get('port', id), 'service'), ...fields });
}

function getState(world: World, part: Part): PartState {
  const ports = part.ports.flatMap((id) => world.entities.port[id] ?? []);
  const service = ports[0]?.service;
  if (service !== undefined) return service === 'removed' ? 'Absent' : 'Starting';
  return ports.some(({ broken }) => broken) ? 'Failed' : 'Ok';
}

const heal = (tx: Tx, part: Part): void => setPorts(tx, part, { broken: false });

/** Supplies, controllers and cards. Their ports stay in the world, so their cables and settings are kept (HW-27). */
export const portPartBehavior: PartBehavior = {
  getState,
  remove(tx, part) {
    const condition = getState(tx.world, part) === 'Failed' ? 'failed' : 'healthy';
    const port = tx.get('port', part.ports[0] as PortId);
    setPorts(tx, part, { broken: true, service: 'removed' });
    return { kind: part.kind, condition, ...(part.kind === 'hba' && { wwn: getWorldWideName(port) }) };
  },
  install(tx, part, { condition, wwn }) {
    const identity = part.kind === 'hba' && { wwn: wwn ?? `card:${tx.nextNumber()}` }; // HW-26
    const isWorking = condition !== 'failed';
    setPorts(tx, part, { broken: true, ...identity, ...(isWorking && { service: 'starting' }) });
    if (isWorking) startInstallTimer(tx, part);
  },
  finishInstalling: heal,
  fail: (tx, part) => setPorts(tx, part, { broken: true }),
  heal,
};
