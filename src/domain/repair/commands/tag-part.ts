import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { emitPartEvent, setPartTag } from '../parts.ts';
import { checkPartExists, getPart, partNameSchema } from './part-checks.ts';

export interface TagPart {
  readonly type: 'tagPart';
  readonly part: string;
}

/** Attaches a "Replace" tag to a part, as a colleague would. The tag has no effect, and it can be wrong. */
export const tagPart: CommandSpec<TagPart> = {
  type: 'tagPart',
  schema: () => z.strictObject({ part: partNameSchema() }),
  by: ['instructor', 'script'],
  query: (world, { part }) => runChecks([() => checkPartExists(world, part)]),
  execute(tx, { part: name }) {
    const part = getPart(tx.world, name);
    setPartTag(tx, part, true);
    emitPartEvent(tx, 'part.tagged', part, 'debug');
  },
};
