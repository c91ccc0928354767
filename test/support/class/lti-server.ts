import { onTestFinished, vi } from 'vitest';
import type { AttemptResult, DeskProgress } from '#classroom';
import { ClassStore, type Database } from '#server';
import { AttemptVerifier } from '../../../src/server/lab/attempt-verifier.ts';
import { GradePassback } from '../../../src/server/lti/grade-passback.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { findFreePort } from '../free-port.ts';
import type { LmsProduct } from '../lms/gradebook.ts';
import { LtiPlatform } from './lti-platform.ts';
import { startTestServer } from './test-server.ts';

const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';

/** The default level. It is not a case, so the points that a test sets are sent unchanged. */
export const LTI_LEVEL = '02-two-of-everything';

interface LaunchOptions {
  readonly roles?: readonly string[];
  readonly column?: string;
  readonly host?: string;
  readonly custom?: object;
  readonly course?: string;
  readonly link?: string;
  readonly name?: string;
}

/** Returns an attempt with these points, or one that failed verification if `run` is null. */
export const attemptWith = (
  attempt: number,
  run: readonly [points: number, isOver: boolean] | null,
): AttemptResult => ({
  attempt,
  simVersion: 1,
  row: run && ({ outcome: run[1] ? 'won' : 'running', lostUserMs: 0 } as DeskProgress),
  doubt: run === null ? { seq: null, why: 'hash' } : null,
  score: run && { points: run[0], medal: 'none' },
  faults: 0,
  hints: 0,
});

/** Returns the query of the game page to which the tool has sent the browser. */
export async function outcomeQuery(response: Response): Promise<Readonly<Record<string, string>>> {
  const page = response.headers.get('location') ?? (await response.text());
  return Object.fromEntries(new URLSearchParams(/\?([^"]*)/.exec(page)?.[1]));
}

/**
 * Starts a class server with a fake clock, and a mock LMS, for one test. Lab results are set directly;
 * `lti.slow.test.ts` covers grading from real logs.
 */
export async function setUpLti(product: LmsProduct = 'moodle', isRegistered = true, database?: Database) {
  const storage = database && { store: await ClassStore.open(database) };
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] });
  const polls = vi.spyOn(GradePassback.prototype as unknown as { poll(): Promise<void> }, 'poll');
  const attempts = new Map<string, readonly AttemptResult[]>();
  const verifications = vi
    .spyOn(AttemptVerifier.prototype, 'verifyThrough')
    .mockImplementation(async ({ name }) => attempts.get(name) ?? []);
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}/`;
  const platform = new LtiPlatform(await findFreePort(), url, product);
  const log: string[] = [];
  const settings = { ...platform.settings(), ...(isRegistered ? {} : { platforms: [] }) };
  const lti = { settings, loadLevel: getBuiltInLevel, onWarning: log.push.bind(log) };
  const [server] = await Promise.all([startTestServer({ lti, ...storage }, port), platform.open()]);
  onTestFinished(async () => {
    await server.close();
    await platform.close();
    vi.useRealTimers();
    polls.mockRestore();
    verifications.mockRestore();
  });
  const poll = async (afterMs = 0) => {
    vi.setSystemTime(Date.now() + afterMs);
    await vi.advanceTimersByTimeAsync(2000);
    await polls.mock.results.at(-1)?.value;
  };
  const launch = async (sub: string, options: LaunchOptions = {}) => {
    const { roles = ['Learner'], column = 'first', host = platform.url, course } = options;
    const { link = `link-${course}`, custom = { level: LTI_LEVEL } } = options;
    const endpoint = column === '' ? {} : { lineitem: `${host}/items/${column}?type=3` };
    const claims = {
      sub,
      name: options.name ?? sub,
      [`${CLAIM}roles`]: roles,
      'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': endpoint,
      [`${CLAIM}custom`]: custom,
      ...(course && {
        [`${CLAIM}context`]: { id: course, title: `Course ${course}` },
        [`${CLAIM}resource_link`]: { id: link },
      }),
    };
    return outcomeQuery(await platform.launch({ claims }));
  };
  const earn = async (name: string, points: number, isOver = true) => {
    const earlier = attempts.get(name) ?? [];
    const attempt = earlier.length + 1;
    attempts.set(name, [...earlier, attemptWith(attempt, [points, isOver])]);
    await server.store.database.all(
      `insert into states (seat, class, body) select id, class, $2 from seats where name = $1
        on conflict (seat) do update set body = excluded.body`,
      name,
      JSON.stringify({ attempt, heard: Date.now() }),
    );
    await poll();
  };
  return {
    url,
    server,
    platform,
    gradebook: platform.gradebook,
    store: server.store,
    log,
    verifications,
    poll,
    launch,
    earn,
  };
}
