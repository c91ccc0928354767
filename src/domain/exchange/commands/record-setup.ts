import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { AnswerFile, ExchangeComponent } from '../../windows/world.ts';
import { checkSetupOptions } from './setup-support.ts';

/**
 * The command to save Exchange Setup options to the answer file `file`. `path` is the installation folder.
 */
export interface RecordSetup {
  readonly type: 'recordSetup';
  readonly node: string;
  readonly file: string;
  readonly components: ExchangeComponent[];
  readonly path: string;
}

/** Checks that the answer file is in the root of drive C or in its Windows folder. */
function checkAnswerFilePath(file: string): CheckResult {
  return rejectIf(!/^c:\\(windows\\)?[^\\/:*?"<>|]+$/i.test(file), 'exchange.fileInvalid', { file });
}

const sameFile = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

function withFile(world: World, node: string, answers: AnswerFile): readonly AnswerFile[] {
  const others = (getNodeByName(world, node).answerFiles ?? []).filter(
    ({ file }) => !sameFile(file, answers.file),
  );
  return [...others, answers];
}

/**
 * Saves the Setup options to an answer file without installing anything (`setup /createunattend:FILE`). An
 * existing file is overwritten.
 */
export const recordSetup: CommandSpec<RecordSetup> = {
  type: 'recordSetup',
  schema: () =>
    z.strictObject({
      node: z.string(),
      file: z.string(),
      components: z.array(z.enum(['messaging', 'systemManagement'])),
      path: z.string(),
    }),
  prompt: 'setup /createunattend:<file>',
  query: (world, { node, file, ...choices }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkAnswerFilePath(file),
      () => checkSetupOptions(world, choices),
    ]),
  execute(tx, { node, file, components, path }) {
    const { id, name } = getNodeByName(tx.world, node);
    tx.patch('node', id, { answerFiles: withFile(tx.world, node, { file, components, path }) });
    tx.emit('exchange.answersRecorded', id, { node: name, file });
  },
};
