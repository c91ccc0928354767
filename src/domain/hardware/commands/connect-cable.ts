import { z } from 'zod/mini';
import { portIdSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { plugCable } from '../cabling.ts';
import { checkCableFits } from '../devices.ts';
import type { CableKind } from '../world.ts';

export interface ConnectCable {
  readonly type: 'connectCable';
  readonly cableKind: CableKind;
  readonly from: PortId;
  readonly to: PortId;
}

/** Connects two ports. Any cable that fits is accepted, even if the link will not work (L-60 to L-65). */
export const connectCable: CommandSpec<ConnectCable> = {
  type: 'connectCable',
  schema: () =>
    z.strictObject({
      cableKind: z.enum(['lan', 'crossover', 'fc', 'scsi', 'power']),
      from: portIdSchema,
      to: portIdSchema,
    }),
  query: (world, { from, to, cableKind }) => checkCableFits(world, from, to, cableKind),
  execute: plugCable,
};
