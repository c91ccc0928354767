import type { Severity } from '../core/domain-event.ts';
import type { CableId, PortId } from '../core/ids.ts';
import { withoutFields } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { Cable, LooseCable } from './world.ts';

export const getOtherEnd = ({ from, to }: Pick<Cable, 'from' | 'to'>, port: PortId): PortId =>
  from === port ? to : from;

/** Leaves a cable hanging from one port. Both of its ports remember it. */
export function hangCable(tx: Tx, cable: LooseCable): void {
  for (const port of [cable.hangsFrom, cable.pulledFrom]) tx.patch('port', port, { looseCable: cable });
}

/** Takes away the loose cable at a port, and returns it. */
export function takeLooseCable(tx: Tx, port: PortId): LooseCable | undefined {
  const cable = tx.get('port', port).looseCable;
  for (const end of cable === undefined ? [] : [cable.hangsFrom, cable.pulledFrom])
    tx.put('port', end, withoutFields(tx.get('port', end), 'looseCable'));
  return cable;
}

/** Connects two free ports. A loose cable at either port is used again, so reseating does not repair it (HW-28). */
export function plugCable(tx: Tx, { cableKind, from, to }: Pick<Cable, 'cableKind' | 'from' | 'to'>): void {
  const isBroken = [takeLooseCable(tx, from), takeLooseCable(tx, to)].some((loose) => loose?.broken);
  const id: CableId = `cable:${tx.nextNumber()}`;
  tx.put('cable', id, { id, cableKind, from, to, ...(isBroken ? { broken: true } : {}) });
  tx.emit('cable.connected', id, { from, to, cableKind });
}

/** Pulls one end of a cable, which frees both of its ports. */
export function unplugCable(tx: Tx, cable: Cable, port: PortId, severity?: Severity): void {
  const { id, cableKind, from, to, broken } = cable;
  tx.remove('cable', id);
  hangCable(tx, {
    cableKind,
    hangsFrom: getOtherEnd(cable, port),
    pulledFrom: port,
    ...(broken && { broken }),
  });
  tx.emit('cable.disconnected', id, { from, to, cableKind }, severity);
}
