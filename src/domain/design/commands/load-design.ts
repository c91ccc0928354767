import { z } from 'zod/mini';
import type { BaseCommand, CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { acceptedResult, type CommandResult } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import { Tx } from '../../core/tx.ts';
import { connectCable } from '../../hardware/commands/connect-cable.ts';
import { checkPlugsFit } from '../../hardware/wiring.ts';
import { fitCard } from '../../shelf/commands/fit-card.ts';
import { placeDevice } from '../../shelf/commands/place-device.ts';
import { removeCard } from '../../shelf/commands/remove-card.ts';
import { removeDevice } from '../../shelf/commands/remove-device.ts';
import { designSchema } from '../design-schema.ts';
import type { Design } from '../world.ts';
import { checkIsChallenge, updateChallenge } from './challenge-support.ts';

export interface LoadDesign {
  readonly type: 'loadDesign';
  readonly design: Design;
}

/** Removes every cable, card and purchased device. */
function clearRacks(tx: Tx): void {
  for (const { id } of rows(tx.world, 'cable')) tx.remove('cable', id);
  for (const { name: device, fromShelf, cards = [] } of rows(tx.world, 'device'))
    if (fromShelf === true) removeDevice.execute(tx, { type: 'removeDevice', device });
    else for (const { slot } of cards) removeCard.execute(tx, { type: 'removeCard', device, slot });
}

/** Executes commands until one is rejected. Returns the rejection, or null. */
function executeAll<C extends BaseCommand>(
  tx: Tx,
  spec: CommandSpec<C>,
  commands: readonly NoInfer<C>[],
): CommandResult | null {
  for (const command of commands) {
    const result = spec.query(tx.world, command);
    if (!result.ok) return result;
    spec.execute(tx, command);
  }
  return null;
}

/** A stored design can have a power cord between two sites. It still loads, and the build reports the cord. */
const restoreCable: typeof connectCable = {
  ...connectCable,
  query: (world, { from, to, cableKind }) => checkPlugsFit(world, from, to, cableKind),
};

function replaceHardware(tx: Tx, { devices, cards, cables }: Design): CommandResult | null {
  clearRacks(tx);
  const placements = devices.map((device) => ({ type: 'placeDevice' as const, ...device }));
  const fittings = cards.map((card) => ({ type: 'fitCard' as const, ...card }));
  const connections = cables.map(({ kind, from, to }) => ({
    type: 'connectCable' as const,
    cableKind: kind,
    from: from as PortId,
    to: to as PortId,
  }));
  return (
    executeAll(tx, placeDevice, placements) ??
    executeAll(tx, fitCard, fittings) ??
    executeAll(tx, restoreCable, connections)
  );
}

/** Replaces the current design with a design document, if each of its parts can be installed. */
export const loadDesign: CommandSpec<LoadDesign> = {
  type: 'loadDesign',
  schema: () => z.strictObject({ design: designSchema() }),
  query: (world, { design }) =>
    checkIsChallenge(world) ?? replaceHardware(new Tx(world, { kind: 'start' }), design) ?? acceptedResult,
  execute(tx, { design }) {
    replaceHardware(tx, design);
    updateChallenge(tx, { sheet: design.sheet });
  },
};
