import type { TransitionDefinition } from './statechart.ts';

/** Returns the text for a key in `inspector.json`, or undefined if there is none. */
export type TextLookup = (key: string) => string | undefined;

/** The font size and line height of diagram text, in diagram units. */
export const FONT_SIZE = 12;
export const LINE_HEIGHT = 14;

/** The line lengths, in characters, at which labels wrap. */
export const STATE_LINE_LENGTH = 15;
const TRANSITION_LINE_LENGTH = 28;

/** Converts an identifier such as `waitingForRestart` or `POWER_ON` to words. */
function toWords(identifier: string): string {
  const words = identifier
    .replace(/([a-z])([A-Z\d])/g, '$1 $2')
    .replaceAll('_', ' ')
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Provides a machine's labels. Anything that has no text yet is labeled with its identifier. */
export function createChartLabels(machine: string, lookUp: TextLookup) {
  const own = (key: string, identifier: string) => lookUp(`machine.${machine}.${key}`) ?? toWords(identifier);
  const state = (path: string): string =>
    path === ''
      ? (lookUp('chart.anyState') ?? '')
      : own(`state.${path.replaceAll('.', '-')}`, path.split('.').at(-1) ?? '');
  const event = (one: TransitionDefinition): string =>
    one.isTimer
      ? (lookUp(`timer.${one.event}.expired`) ?? toWords(one.event.replace(/Ms$/, '')))
      : own(`event.${one.event}`, one.event);
  const guard = (name: string): string =>
    name === 'otherwise' ? (lookUp('chart.otherwise') ?? name) : own(`guard.${name}`, name);
  const transition = (one: TransitionDefinition): string =>
    one.guard === null ? event(one) : `${event(one)} [${guard(one.guard)}]`;
  return {
    title: own('title', machine),
    state,
    /** Names a state together with the states that contain it. */
    statePath: (path: string): string =>
      path
        .split('.')
        .map((_, index, keys) => state(keys.slice(0, index + 1).join('.')))
        .join(' › '),
    event,
    guard,
    transition,
    /** Returns an arrow's label: each event once, followed by its guards. */
    arrowLines: (transitions: readonly TransitionDefinition[]): readonly string[] =>
      [...new Set(transitions.map(event))].flatMap((name) => {
        const guards = transitions.flatMap((one) =>
          event(one) === name && one.guard !== null ? [`[${guard(one.guard)}]`] : [],
        );
        return [name, ...guards].flatMap((text) => wrapText(text, TRANSITION_LINE_LENGTH));
      }),
  };
}

export type ChartLabels = ReturnType<typeof createChartLabels>;

/** Breaks text at spaces into lines of at most `length` characters. Longer words are not split. */
export function wrapText(text: string, length: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < length) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Estimates the width of diagram text, because the build cannot measure it. */
export function estimateTextWidth(text: string): number {
  const widthInEm = (character: string) => {
    if (/[ijlftrI .,:[\]-]/.test(character)) return 0.34;
    if (/[mwMW]/.test(character)) return 0.88;
    return /[A-ZÄÖÜ]/.test(character) ? 0.67 : 0.57;
  };
  return Math.ceil([...text].reduce((sum, character) => sum + widthInEm(character), 0) * FONT_SIZE);
}
