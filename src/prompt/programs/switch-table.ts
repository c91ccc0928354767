import type { Program, ProgramResponse, SwitchGroup } from '../prompt-types.ts';
import { outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** The Windows error ERROR_NOT_SUPPORTED. */
export const NOT_SUPPORTED = 50;

/** Says that a real switch or command is outside the simulation. */
export const notSimulatedResponse = (program: string, word: string): ProgramResponse =>
  outputResponse([systemLine('switch.notSimulated', { program, word })], NOT_SUPPORTED);

/** Starts a response by naming the switches that were accepted but have no effect, if there are any. */
export function withNoEffectNote(response: ProgramResponse, switches: readonly string[]): ProgramResponse {
  if (switches.length === 0) return response;
  const note = systemLine('switch.noEffect', { words: switches.join(', ') });
  return { ...response, opening: [note, ...(response.opening ?? [])] };
}

interface Match {
  readonly support: 'effective' | 'noEffect' | 'notSimulated';
  /** The switch as it was typed, without its value. */
  readonly word: string;
  readonly takesNextWord: boolean;
}

/** Finds a typed switch in a group. A whole name takes precedence over a letter with a value attached. */
function matchSwitch(group: SwitchGroup, typed: string, next: string | undefined): Match | undefined {
  if (!/^[/-]/.test(typed)) return undefined;
  const name = group.isCaseSensitive === true ? typed.slice(1) : typed.slice(1).toLowerCase();
  const entries = (['effective', 'noEffect', 'notSimulated'] as const).flatMap((support) =>
    (group[support] ?? []).map((entry) => ({
      support,
      own: entry.replace('=', ''),
      hasValue: entry.endsWith('='),
    })),
  );
  const whole = entries.find(({ own }) => own === name);
  const found =
    whole ??
    entries
      .filter(({ own, hasValue }) => hasValue && name.startsWith(own))
      .toSorted((a, b) => b.own.length - a.own.length)[0];
  if (found === undefined) return undefined;
  const takesNextWord = whole?.hasValue === true && next !== undefined && !/^[/-]/.test(next);
  return { support: found.support, word: typed.slice(0, found.own.length + 1), takesNextWord };
}

/**
 * Applies a program's table of real switches. It refuses those that are not simulated. It removes those that have
 * no effect before the program runs, and says so.
 */
export function withSwitchTable(program: string, groups: readonly SwitchGroup[], run: Program): Program {
  return (call) => {
    const line = call.words.map(stripQuotes).join(' ');
    const group = groups.find(({ mode }) => mode === undefined || mode.test(line));
    if (group === undefined || /(^| )[/-]\?/.test(line)) return run(call);
    const [words, ignored]: [string[], string[]] = [[], []];
    const remaining = [...call.words];
    for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
      const isMode = group.startsWithMode === true && words.length === 0;
      const match = isMode ? undefined : matchSwitch(group, stripQuotes(word), remaining[0]);
      const value = match?.takesNextWord === true ? remaining.splice(0, 1) : [];
      if (match?.support === 'notSimulated')
        return notSimulatedResponse(
          program,
          group.startsWithMode === true ? `${words[0]} ${match.word}` : match.word,
        );
      if (match?.support === 'noEffect') ignored.push(match.word);
      else words.push(word, ...value);
    }
    return withNoEffectNote(run(ignored.length === 0 ? call : { ...call, words }), ignored);
  };
}
