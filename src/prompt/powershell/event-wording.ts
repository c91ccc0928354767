// Event messages are paraphrased, so a search for their wording would silently differ from one in Windows.
import { rows } from '#domain/selectors';
import { createFatalError } from './messages.ts';
import type { Runtime } from './runtime/runtime.ts';
import { Scope } from './runtime/scope.ts';
import { toList, type Value } from './values/values.ts';

/** The messages are kept with the session's variables, because a later input can search them. */
const VARIABLE = 'simulator:eventMessages';
const MAX_MESSAGES = 200;
/** A message is recognized by its beginning, which also survives formatting as a table. */
const PREFIX_LENGTH = 30;

const isText = (value: Value): value is string => typeof value === 'string';

const getSession = ({ context: { at } }: Runtime) => (at.scope instanceof Scope ? at.scope : undefined);

const listPrefixes = (runtime: Runtime) => toList(getSession(runtime)?.get(VARIABLE) ?? []).filter(isText);

/** Lists the words of a text or pattern, without escapes, character classes and group names. */
const listWords = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replaceAll(/\\.|\[[^[\]]*]|\(\?(?:<\w+>|\w+\))/g, ' ')
    .match(/\p{L}+/gu) ?? [];

/** Returns the Cluster service's state changes (event 7036), which are the only messages that follow Windows. */
const listExactMessages = ({ context: { reader } }: Runtime): readonly string[] =>
  (['running', 'stopped'] as const).map((state) => reader.text(`powershell:event.${state}`, {}));

export function rememberEventMessages(runtime: Runtime, messages: readonly string[]): void {
  const exact = listExactMessages(runtime);
  const prefixes = messages
    .filter((message) => message !== '' && !exact.includes(message))
    .map((message) => message.slice(0, PREFIX_LENGTH).toLowerCase());
  getSession(runtime)?.set(
    VARIABLE,
    [...new Set([...prefixes, ...listPrefixes(runtime)])].slice(0, MAX_MESSAGES),
  );
}

/** Whether a pattern finds the same events in Windows: it has only names and numbers, or the text of event 7036. */
function isReliable(runtime: Runtime, pattern: string): boolean {
  const { world } = runtime.context;
  const words = listWords(pattern);
  const exactWords = listExactMessages(runtime).flatMap(listWords);
  const isStateChange = words.length > 1 && words.some((word) => !/^(?:the|cluster|service)$/.test(word));
  if (isStateChange && words.every((word) => exactWords.includes(word))) return true;
  const objects = [
    rows(world, 'node'),
    rows(world, 'group'),
    rows(world, 'resource'),
    rows(world, 'network'),
  ];
  const names = objects.flat().map(({ name }) => name);
  const rest = [...names, world.cluster?.name ?? '']
    .toSorted((a, b) => b.length - a.length)
    .map((name) => ` ${listWords(name).join(' ')} `)
    .reduce((text, name) => text.replaceAll(name, ' ').replaceAll(name, ' '), ` ${words.join(' ')} `);
  return rest.trim() === '';
}

/** Ends the script if it searches an event message for wording. */
export function checkSearch(runtime: Runtime, searched: Value, patterns: Value): void {
  const prefixes = listPrefixes(runtime);
  if (prefixes.length === 0) return;
  const hasMessage = toList(searched)
    .filter(isText)
    .some((text) => {
      runtime.spend((text.length * prefixes.length) / 5_000);
      const lowercase = text.toLowerCase();
      return prefixes.some((prefix) => lowercase.includes(prefix));
    });
  if (!hasMessage) return;
  runtime.spend(20);
  const text = toList(patterns)
    .filter(isText)
    .find((pattern) => !isReliable(runtime, pattern));
  if (text !== undefined) throw createFatalError('eventWording', { text: text.slice(0, 80) });
}

/** Checks the operands of an operator that can search text. Comparing two messages is not a search. */
export function checkOperands(runtime: Runtime, operator: string, left: Value, right: Value): void {
  if (/^[ci]?(?:not)?(?:like|match)$/.test(operator)) checkSearch(runtime, left, right);
  else if (/^[ci]?(?:eq|ne)$/.test(operator) && isText(right)) {
    const isMessage = listPrefixes(runtime).includes(right.slice(0, PREFIX_LENGTH).toLowerCase());
    if (!isMessage) checkSearch(runtime, left, right);
  }
}
