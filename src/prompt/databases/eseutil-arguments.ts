import type { SwitchGroup } from '../prompt-types.ts';
import { stripQuotes } from '../tokens.ts';

/** The switches of each mode in Exchange Server 2003. Every mode also accepts `/o`, which omits the banner. */
const modes = {
  mh: { noEffect: ['v', 's='], notSimulated: ['t=', 'p='] },
  mk: { noEffect: ['v'] },
  ml: { noEffect: ['v'] },
  ms: { noEffect: ['v', 's='], notSimulated: ['t='] },
  r: { effective: ['l=', 'd='], noEffect: ['i', 's='], notSimulated: ['a', 'u=', '8'] },
  p: { effective: ['t=', 's=', 'createstm'], noEffect: ['i', 'g', 'f='], notSimulated: ['8'] },
  d: { effective: ['t=', 's=', 'p'], noEffect: ['i', 'f='], notSimulated: ['b=', '8'] },
  g: { effective: ['t=', 's='], noEffect: ['i', 'f='], notSimulated: ['8'] },
  k: { effective: ['t=', 's=', 'e', 'i'], noEffect: ['p='], notSimulated: ['8'] },
  cc: { effective: ['t'], noEffect: ['k'], notSimulated: ['f='] },
  cm: {},
  y: { effective: ['d='] },
} as const satisfies Readonly<Record<string, SwitchGroup>>;

export type EseutilMode = keyof typeof modes;

export const eseutilModes = Object.keys(modes) as readonly EseutilMode[];

const getEffectiveSwitches = (mode: EseutilMode): readonly string[] => [
  ...((modes[mode] as SwitchGroup).effective ?? []),
  'o',
];

export const eseutilSwitches: readonly SwitchGroup[] = [
  ...eseutilModes.map(
    (mode): SwitchGroup => ({
      ...modes[mode],
      mode: new RegExp(`^[/-]${mode === 'mh' ? 'mh?' : mode}($| |"|[a-z]:)`, 'i'),
      startsWithMode: true,
      effective: getEffectiveSwitches(mode),
    }),
  ),
  // The remaining dump modes.
  { notSimulated: ['mm', 'mu'] },
];

export interface EseutilArguments {
  readonly mode: EseutilMode;
  /** The file, folder or log prefix to work on. Empty if none was given. */
  readonly target: string;
  /** The switches by lowercase name. A flag has an empty value. */
  readonly switches: ReadonlyMap<string, string>;
}

const isSwitch = (word: string): boolean => /^[/-]/.test(word);

/** Parses `/mode target [switches]`. A path follows its switch with or without a space. Returns an invalid word. */
export function parseEseutilArguments(words: readonly string[]): EseutilArguments | string {
  const [first = '', ...afterMode] = words;
  const [, typedMode = '', attached = ''] = /^[/-](m[a-z]?|c[a-z]|[a-z])(".*|[a-z]:.*)?$/i.exec(first) ?? [];
  const mode = eseutilModes.find((one) => one === typedMode.toLowerCase().replace(/^m$/, 'mh'));
  if (mode === undefined) return first;
  const remaining = [attached, ...afterMode].map(stripQuotes).filter((word) => word !== '');
  const known = getEffectiveSwitches(mode);
  const switches = new Map<string, string>();
  let target = '';
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    const [name, letter] = [word.slice(1).toLowerCase(), word.charAt(1).toLowerCase()];
    if (!isSwitch(word) && target === '') target = word;
    else if (!isSwitch(word) || name === '') return word;
    else if (known.includes(name)) switches.set(name, '');
    else if (!known.includes(`${letter}=`)) return word;
    else if (name.length > 1) switches.set(letter, word.slice(2).replace(/^[:=]/, ''));
    else switches.set(letter, isSwitch(remaining[0] ?? '/') ? '' : (remaining.shift() ?? ''));
  }
  return { mode, target, switches };
}
