import type { StartMode } from '../../windows/world.ts';

/** The parsed arguments to `net start clussvc`. */
export interface StartSwitches {
  readonly mode: StartMode;
  /** The node names passed to `/forcequorum`. */
  readonly forcedNodes: readonly string[];
}

/** Maps long and short switch names to start modes. On 2003, FQ means FixQuorum (Z-6). */
const modes: Readonly<Record<string, StartMode>> = {
  fixquorum: 'fixQuorum',
  fq: 'fixQuorum',
  noquorumlogging: 'noQuorumLogging',
  nq: 'noQuorumLogging',
  resetquorumlog: 'resetQuorumLog',
  rq: 'resetQuorumLog',
  forcequorum: 'forceQuorum',
  fo: 'forceQuorum',
};

/** Switches that affect only logging and debugging. */
const diagnostics = [
  'debug',
  'debugresmon',
  'dr',
  'norepevtlogging',
  'nogroupinfoevtlogging',
  'ng',
  'loglevel',
];

/** Lists the switches in the text that the simulation accepts but ignores. */
export const listDiagnosticSwitches = (text: string): readonly string[] =>
  text
    .split(/[\s:]+/)
    .filter((token) => /^[/-]/.test(token) && diagnostics.includes(token.slice(1).toLowerCase()));

/** Parses the startup switches. Returns null if a switch is unknown or two switches conflict. */
export function parseStartSwitches(text: string): StartSwitches | null {
  const tokens = text
    .trim()
    .split(/[\s:]+/)
    .filter((token) => token !== '');
  let found: StartSwitches = { mode: 'normal', forcedNodes: [] };
  for (let index = 0; index < tokens.length; index += 1) {
    const token = (tokens[index] ?? '').toLowerCase();
    if (!/^[/-]/.test(token)) return null;
    const mode = modes[token.slice(1)];
    if (mode === undefined) {
      if (!diagnostics.includes(token.slice(1))) return null;
      if (/^\d+$/.test(tokens[index + 1] ?? '')) index += 1;
      continue;
    }
    if (found.mode !== 'normal') return null;
    const list = tokens[index + 1];
    const listed = mode === 'forceQuorum' && list !== undefined && !/^[/-]/.test(list);
    if (listed) index += 1;
    found = { mode, forcedNodes: listed ? list.split(',').filter((name) => name !== '') : [] };
  }
  return found;
}
