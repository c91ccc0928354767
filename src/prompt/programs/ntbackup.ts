import { databaseLine } from '../databases/messages.ts';
import { isStoreSelection, runStoreBackup } from '../databases/ntbackup-stores.ts';
import { expandMappedDrive } from '../files/connections.ts';
import type { Program, SwitchGroup } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { NOT_SUPPORTED } from './switch-table.ts';
import { asksForHelp, parseSwitches } from './switches.ts';

/** The labels, reports and media options of a backup, none of which the simulation records. */
const jobOptions = ['j=', 'n=', 'd=', 'a', 'um', 'v=', 'r=', 'l=', 'rs=', 'hc=', 'snap='];
const legacyOptions = ['g=', 'ds=', 'is=', 'fu'];

export const ntbackupSwitches: readonly SwitchGroup[] = [
  // A System State backup is always a copy, whatever type is requested.
  {
    mode: /^backup systemstate\b/i,
    effective: ['f='],
    noEffect: [...jobOptions, 'm='],
    notSimulated: [...legacyOptions, 'p=', 't='],
  },
  { effective: ['f=', 'm=', 'p=', 't='], noEffect: jobOptions, notSimulated: legacyOptions },
];

/**
 * Simulates `ntbackup`. Without arguments, it opens the Backup window. `ntbackup backup systemstate /f
 * "path"` starts a System State backup, and an Exchange selection starts an online backup. An ASR
 * backup set can only be created in the window.
 */
export const ntbackup: Program = (call) => {
  const { at, words } = call;
  const args = words.map(stripQuotes);
  const [verb, selection] = args.map((word) => word.toLowerCase());
  if (verb === undefined)
    return {
      output: [messageLine('ntbackup.window'), blankLine, messageLine('help.ntbackup')],
      opensConsole: 'backup',
    };
  if (asksForHelp(call)) return outputResponse([messageLine('help.ntbackup')]);
  if (verb === 'backup' && isStoreSelection(selection ?? ''))
    return runStoreBackup(call, args[1] ?? '', args.slice(2));
  if (verb === 'backup' && /^[a-z]:/.test(selection ?? ''))
    return outputResponse([databaseLine('ntbackup.noFileBackups')], NOT_SUPPORTED);
  const switches = parseSwitches(args.slice(2), [], ['f']);
  const media = typeof switches === 'string' ? undefined : switches.get('f')?.[0];
  if (verb !== 'backup' || selection !== 'systemstate' || media === undefined)
    return outputResponse([messageLine('help.ntbackup')], 87);
  return commandResponse({
    commands: [
      { type: 'backUpNode', node: at.node, kind: 'systemState', media: expandMappedDrive(at, media) },
    ],
    getOutput: () => [messageLine('ntbackup.begun', { media })],
  });
};
