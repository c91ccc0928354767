import type { StartMode } from '../../windows/world.ts';

/** The parsed arguments to `net start clussvc`. */
export interface StartSwitches {
  readonly mode: StartMode;
  /** The node names passed to `/forcequorum`. */
  readonly forcedNodes: readonly string[];
}

/** Long and short spellings (Q-41 to Q-44; Z-6: FQ means FixQuorum on 2003). */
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

/** Parses the startup switches. Returns null if a switch is unknown or two switches conflict. */
export function parseStartSwitches(text: string): StartSwitches | null {
  const words = text
    .trim()
    .split(/[\s:]+/)
    .filter((word) => word !== '');
  let found: StartSwitches = { mode: 'normal', forcedNodes: [] };
  for (let index = 0; index < words.length; index += 1) {
    const word = (words[index] ?? '').toLowerCase();
    if (!/^[/-]/.test(word)) return null;
    const mode = modes[word.slice(1)];
    if (mode === undefined) {
      if (!diagnostics.includes(word.slice(1))) return null;
      if (/^\d+$/.test(words[index + 1] ?? '')) index += 1;
      continue;
    }
    if (found.mode !== 'normal') return null;
    const list = words[index + 1];
    const listed = mode === 'forceQuorum' && list !== undefined && !/^[/-]/.test(list);
    if (listed) index += 1;
    found = { mode, forcedNodes: listed ? list.split(',').filter((name) => name !== '') : [] };
  }
  return found;
}
