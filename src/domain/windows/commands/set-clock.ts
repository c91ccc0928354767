import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { kerberosSkewMs } from '../clock.ts';
import { setClockOf } from '../clock-changes.ts';
import { runningNode, theNode } from './computer-checks.ts';

export interface SetClock {
  readonly type: 'setClock';
  readonly node: string;
  readonly aheadSeconds: number;
}

/** Only the time of day can be set, so the offset cannot exceed 12 hours. */
const furthest = 43_200;

/** Sets a computer's clock to `aheadSeconds` ahead of domain time, or behind it if negative (F-31). */
export const setClock: CommandSpec<SetClock> = {
  type: 'setClock',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), aheadSeconds: z.int() }),
  place: 'Control Panel ▸ Date and Time',
  prompt: 'time <hh:mm:ss>',
  query(world, { node, aheadSeconds }) {
    const verdict = judge([
      () => runningNode(world, node),
      () => refuseIf(Math.abs(aheadSeconds) > furthest, 'clock.outOfRange'),
    ]);
    const tooFar = Math.abs(aheadSeconds) * 1000 > kerberosSkewMs;
    const minutes = Math.trunc(Math.abs(aheadSeconds) / 60);
    if (!verdict.ok || !tooFar) return verdict;
    return { ...verdict, warnings: [{ reason: 'clock.farOff', params: { node, minutes } }] };
  },
  execute: (tx, { node, aheadSeconds }) => setClockOf(tx, theNode(tx.world, node).id, aheadSeconds * 1000),
};
