import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { MAX_KERBEROS_SKEW_MS } from '../clock.ts';
import { setClockOffset } from '../clock-changes.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

export interface SetClock {
  readonly type: 'setClock';
  readonly node: string;
  readonly aheadSeconds: number;
}

/** The largest clock offset. It is 12 hours, because only the time of day can be set. */
const MAX_OFFSET_SECONDS = 43_200;

/** Sets a computer's clock to `aheadSeconds` ahead of domain time, or behind it if negative (F-31). */
export const setClock: CommandSpec<SetClock> = {
  type: 'setClock',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), aheadSeconds: z.int() }),
  prompt: 'time <hh:mm:ss>',
  query(world, { node, aheadSeconds }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(Math.abs(aheadSeconds) > MAX_OFFSET_SECONDS, 'clock.outOfRange'),
    ]);
    const tooFar = Math.abs(aheadSeconds) * 1000 > MAX_KERBEROS_SKEW_MS;
    const minutes = Math.trunc(Math.abs(aheadSeconds) / 60);
    if (!result.ok || !tooFar) return result;
    return { ...result, warnings: [{ reason: 'clock.farOff', params: { node, minutes } }] };
  },
  execute: (tx, { node, aheadSeconds }) =>
    setClockOffset(tx, getNodeByName(tx.world, node).id, aheadSeconds * 1000),
};
