import type { ProblemReport, ReportedRun } from '#files';
import { isRecord } from '#kernel';
import { formatProductVersion } from '#version';
import { INSTRUCTOR_TOKEN_KEY } from '../../platform/api/instructor-token.ts';
import type { Route } from '../../platform/routes/route.ts';
import { type AppServices, getEffectiveLanguage } from '../../platform/services.ts';
import { listSeats } from '../../platform/store/stored-seat.ts';
import { openRunStore, type Problem, type RunSource } from './problem-store.ts';
import { redact, type Secrets, toSecretPattern } from './redact.ts';

const MAX_CAUSES = 3;

/** Builds a problem report from what the browser already has. It makes no request. */
export async function createProblemReport(
  services: AppServices,
  screen: Route['screen'],
  { error, run }: Problem,
): Promise<ProblemReport> {
  const source = run ?? openRunStore.get();
  const stored = await readSecrets(services);
  const { names = [], tokens = [] } = source?.listSecrets?.() ?? {};
  const secrets = toSecretPattern({
    names: [...stored.names, ...names],
    tokens: [...stored.tokens, ...tokens],
  });
  const found = await readRun(services, source);
  const command = isRecord(error) && isRecord(error['operation']) && { failedCommand: error['operation'] };
  const reported = 'omitted' in found ? found : { ...found, ...command };
  return {
    format: 'cluster-room-problem',
    version: 1,
    product: formatProductVersion(),
    browser: navigator.userAgent,
    language: getEffectiveLanguage(services.settings.get()),
    screen,
    error: error === undefined ? null : redact(describeError(error), secrets),
    // Replacing a name in a command would change the run's hash.
    run: 'save' in reported && containsSecret(reported, secrets) ? { omitted: 'personal' } : reported,
  };
}

async function readSecrets({ storage, examLocks }: AppServices): Promise<Secrets> {
  const seats = [...(await listSeats(storage))];
  const tokens = [
    await storage.read(INSTRUCTOR_TOKEN_KEY),
    ...seats.flatMap(([pin, { token, seat }]) => [pin, token, seat?.id, seat?.classId]),
    ...examLocks.get().flatMap(({ pin, token, coursePin }) => [pin, token, coursePin]),
  ];
  return { names: listStrings(seats.map(([, { seat }]) => seat?.name)), tokens: listStrings(tokens) };
}

async function readRun({ examLocks }: AppServices, source: RunSource | null): Promise<ProblemReport['run']> {
  if (source === null) return { omitted: 'none' };
  // A game from before a hosted exam can still be open, and its save contains a solution.
  return (examLocks.get().length === 0 ? await source.read() : null) ?? { omitted: 'withheld' };
}

function describeError(error: unknown, depth = 0): string {
  if (!(error instanceof Error)) return String(error);
  const { stack = '', cause } = error;
  // Only Chromium begins a stack trace with the message.
  const text = stack.includes(error.message) ? stack || String(error) : `${error}\n${stack}`.trim();
  const hasCause = cause !== undefined && depth < MAX_CAUSES;
  return hasCause ? `${text}\nCaused by: ${describeError(cause, depth + 1)}` : text;
}

const readField = (value: unknown, key: string): unknown => (isRecord(value) ? value[key] : undefined);

function listStrings(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listStrings) : [];
}

/** Returns a run's commands, including those from before a migration. The save can have any shape. */
export function listCommands({ save, failedCommand }: ReportedRun): readonly unknown[] {
  const earlier = ['base', 'history', 'entries'].reduce(readField, save);
  const entries = [earlier, readField(save, 'log')].flat();
  return [...entries.map((entry) => readField(entry, 'command')), failedCommand].filter(Boolean);
}

/** Whether the user has typed a secret into a command. A value that the level itself uses does not count. */
function containsSecret(run: ReportedRun, secrets: RegExp): boolean {
  const level = readField(run.save, 'level');
  const builtIn = new Set(listStrings(level));
  const commands = listCommands(run).map((one) => (isRecord(one) ? { ...one, type: null } : one));
  // Nothing is known about the contents of a save that is too damaged to have a level.
  return listStrings(isRecord(level) ? commands : [run.save, commands]).some(
    (text) => !builtIn.has(text) && text.search(secrets) >= 0,
  );
}
