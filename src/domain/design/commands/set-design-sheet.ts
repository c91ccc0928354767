import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { designSheetSchema } from '../design-schema.ts';
import { getChallengeState } from '../read-design.ts';
import type { DesignSheet } from '../world.ts';
import { checkIsChallenge, updateChallenge } from './challenge-support.ts';

export interface SetDesignSheet {
  readonly type: 'setDesignSheet';
  /** The fields to replace. */
  readonly sheet: Partial<DesignSheet>;
}

/** Edits the design sheet. Any entry is accepted, because the build reports what is wrong with it. */
export const setDesignSheet: CommandSpec<SetDesignSheet> = {
  type: 'setDesignSheet',
  schema: () => z.strictObject({ sheet: z.partial(designSheetSchema()) }),
  query: (world) => runChecks([() => checkIsChallenge(world)]),
  execute: (tx, { sheet }) =>
    updateChallenge(tx, { sheet: { ...getChallengeState(tx.world).sheet, ...sheet } }),
};
