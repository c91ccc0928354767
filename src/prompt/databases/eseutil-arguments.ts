import { stripQuotes } from '../tokens.ts';

/** The switches of each mode that take a path, and those that the simulation accepts without any effect. */
const modes = {
  mh: { paths: 's', flags: ['v'] },
  mk: { paths: '', flags: ['v'] },
  ml: { paths: '', flags: ['v'] },
  ms: { paths: 's', flags: ['v'] },
  r: { paths: 'lsd', flags: ['i'] },
  p: { paths: 'tsf', flags: ['i', 'g', 'createstm'] },
  d: { paths: 'tsf', flags: ['i'] },
  g: { paths: 'tsf', flags: ['i'] },
  k: { paths: 'ts', flags: ['i', 'e'] },
  cc: { paths: '', flags: ['t', 'k'] },
  cm: { paths: '', flags: [] },
} as const satisfies Readonly<Record<string, { paths: string; flags: readonly string[] }>>;

export type EseutilMode = keyof typeof modes;

export const eseutilModes = Object.keys(modes) as readonly EseutilMode[];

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
  const flags: readonly string[] = [...modes[mode].flags, 'o'];
  const switches = new Map<string, string>();
  let target = '';
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    const [name, letter] = [word.slice(1).toLowerCase(), word.charAt(1).toLowerCase()];
    if (!isSwitch(word) && target === '') target = word;
    else if (!isSwitch(word) || name === '') return word;
    else if (flags.includes(name)) switches.set(name, '');
    else if (!modes[mode].paths.includes(letter)) return word;
    else if (name.length > 1) switches.set(letter, word.slice(2).replace(/^[:=]/, ''));
    else switches.set(letter, isSwitch(remaining[0] ?? '/') ? '' : (remaining.shift() ?? ''));
  }
  return { mode, target, switches };
}
