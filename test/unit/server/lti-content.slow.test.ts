import { describe, expect, it } from 'vitest';
import type { Seat } from '#classroom';
import type { Database } from '#server';
import { listActivitySeats } from '../../../src/server/course/activity-seats.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { describeEachDatabase } from '../../support/class/each-database.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { DEEP_LINKING, type LtiPlatform } from '../../support/class/lti-platform.ts';
import { outcomeQuery, setUpLti } from '../../support/class/lti-server.ts';
import { outcomeOf, questionBank } from '../../support/class/test-server.ts';

const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';
const LAB = { kind: 'level', id: '01-first-cluster' };
const EXAM = { kind: 'exam', id: 'clusters-in-brief' };

describe('deep linking', () => {
  async function openPicker(url: string, platform: LtiPlatform, settings = {}) {
    const { picker = '' } = await outcomeQuery(await platform.launch(platform.deepLinking(settings)));
    const client = new InstructorClient(url.slice(0, -1)).setToken(picker);
    return async (...items: readonly object[]) => {
      const body = { items, rule: 'first', holdReview: false, language: 'de' };
      const signed = await client.request<{ returnUrl: string; jwt: string }>('POST', 'lti/selection', body);
      await fetch(signed.returnUrl, { method: 'POST', body: new URLSearchParams({ JWT: signed.jwt }) });
      return platform.selections.at(-1)?.[`${DEEP_LINKING}content_items`];
    };
  }

  it('returns signed links with line items and titles in the chosen language', async () => {
    const { url, platform } = await setUpLti('canvas');
    const title = questionBank().exams.find(({ id }) => id === EXAM.id)?.text['de']?.title;
    const link = { type: 'ltiResourceLink', url: `${url}lti/launch` };
    expect(await (await openPicker(url, platform))(LAB, EXAM)).toMatchObject([
      { ...link, custom: { level: LAB.id, rule: 'first' }, lineItem: { scoreMaximum: 100 } },
      { ...link, title, custom: { exam: EXAM.id, review: 'immediate' }, lineItem: { label: title } },
    ]);
    expect(platform.selections[0]).toMatchObject({
      [`${CLAIM}message_type`]: 'LtiDeepLinkingResponse',
      [`${CLAIM}deployment_id`]: '1',
      [`${DEEP_LINKING}data`]: 'opaque',
    });
  });

  it("respects the platform's limits, and rejects unknown content and expired tickets", async () => {
    const { url, platform, poll } = await setUpLti();
    const select = await openPicker(url, platform, { accept_multiple: 'false', accept_lineitem: false });
    expect(await select(LAB)).toEqual([
      { type: 'ltiResourceLink', title: expect.any(String), custom: { level: LAB.id, rule: 'first' } },
    ]);
    expect(await select()).toEqual([]);
    expect(await outcomeOf(select(LAB, EXAM))).toBe('400 malformed');
    expect(await outcomeOf(select({ ...EXAM, id: 'none' }))).toBe('404 noExam');
    await poll(3_600_000);
    expect(await outcomeOf(select(LAB))).toBe('401 launchExpired');
    expect((await fetch(`${url}class/lti/catalog`)).status).toBe(401);
  });

  it("warns the instructor if the platform cannot download the server's key", async () => {
    const { platform, log } = await setUpLti();
    const open = async () => outcomeQuery(await platform.launch(platform.deepLinking()));
    expect(await open()).not.toHaveProperty('grades');
    platform.blocksKeyset = true;
    expect(await open()).toHaveProperty('grades', 'noToken');
    expect(log).toEqual([expect.stringContaining('key.pem')]);
  });

  it('rejects learners, placements without links and return URLs that are not web addresses', async () => {
    const { platform } = await setUpLti();
    const problemOf = async (settings: object, roles?: string[]) =>
      (await outcomeQuery(await platform.launch(platform.deepLinking(settings, roles))))['problem'];
    expect(await problemOf({}, ['Learner'])).toBe('notInstructor');
    expect(await problemOf({ accept_types: ['file'] })).toBe('noLinks');
    expect(await problemOf({ deep_link_return_url: 'javascript:void 0' })).toBe('malformed');
  });
});

const custom = { exam: EXAM.id };

async function setUpExam(database?: Database) {
  const setup = await setUpLti('canvas', true, database);
  const { server, launch } = setup;
  const candidate = new Candidate(server.url, 'ada').setToken(
    (await launch('ada', { custom }))['seat'] ?? '',
  );
  await candidate.begin();
  const { instructor: id = '' } = await launch('t', { custom, roles: ['Instructor'] });
  const score = async () => (await candidate.request<{ points: number }>('GET', 'exam/score')).points / 10;
  return { ...setup, candidate, id, score };
}

describe('an exam link', () => {
  it('sends the result, and sends it again after a regrade without using another attempt', async () => {
    const { server, platform, gradebook, candidate, id, poll, score } = await setUpExam();
    gradebook.allowedAttempts = 1;
    const skipped: string[] = [];
    await candidate.answerAll(0, questionBank().items, (task) => skipped.push(task) > 1);
    await poll();
    expect(platform.scores).toEqual([]);
    await candidate.act(1000, { act: 'finish' });
    await poll();
    const before = await score();
    await server.trainer.request('POST', `trainer/exams/${id}/withdrawn`, {
      task: skipped[0],
      why: 'Unclear',
    });
    await poll();
    await poll();
    expect(await score()).toBeGreaterThan(before);
    expect(platform.scores.map(({ scoreGiven }) => scoreGiven)).toEqual([before, await score()]);
    expect(platform.scores[1]).toMatchObject({ submission: platform.scores[0]?.submission });
  });

  it('sends the result of a candidate who leaves before time runs out', async () => {
    const { gradebook, candidate, poll, score } = await setUpExam();
    await candidate.answerAll(0, questionBank().items);
    await poll();
    await poll(6 * 3_600_000);
    expect(await score()).toBeGreaterThan(0);
    expect(gradebook.cell('first', 'ada').grade).toBe(await score());
  });

  it('cannot be joined with the PIN alone', async () => {
    const { server, store, id } = await setUpExam();
    const { pin = '' } = (await store.classBy('id', id)) ?? {};
    expect(await outcomeOf(new Candidate(server.url, 'alias').join(pin))).toBe('401 needsPassword');
  });

  it('withholds the review, and admits no new candidates after its release', async () => {
    const { server, candidate, id, launch } = await setUpExam();
    await candidate.act(0, { act: 'finish' });
    expect(await outcomeOf(candidate.result())).toBe('409 reviewHeld');
    await server.trainer.request('POST', `trainer/exams/${id}/release`, {});
    expect(await launch('bob', { custom })).toEqual({ problem: 'examLocked' });
    expect(await launch('ada', { custom })).toHaveProperty('seat');
  });
});

describeEachDatabase('an exam link', (open) => {
  it.each([
    ['accepts', 'late'],
    ['declines', 'late/decline'],
  ])('sends no 0 for answers given offline until the instructor %s them', async (decision, path) => {
    const { server, platform, candidate, id, poll, score } = await setUpExam(await open());
    await poll(6 * 3_600_000);
    await candidate.answerAll(0, questionBank().items);
    await poll();
    expect(platform.scores).toEqual([]);
    const [seat] = (await server.trainer.getExamSession(id)).candidates;
    await server.trainer.request('POST', `trainer/candidates/${seat?.id}/${path}`, {});
    await poll();
    expect(platform.scores).toMatchObject([{ scoreGiven: await score(), activityProgress: 'Completed' }]);
    expect((await score()) > 0).toBe(decision === 'accepts');
  });
});

describeEachDatabase('an LMS course', (open) => {
  it('ends every token of a learner who is signed out everywhere, and admits their next launch', async () => {
    const { server, launch } = await setUpLti('moodle', true, await open());
    const launchBoth = async (name: string) => [
      (await launch(name, { course: 'a' }))['seat'],
      (await launch(name, { course: 'a', link: 'exam', column: 'second', custom }))['seat'],
    ];
    const getSeat = (token = '') =>
      new InstructorClient(server.url).setToken(token).request<{ seat: Seat }>('GET', 'seat');
    const tryTokens = (tokens: readonly (string | undefined)[]) =>
      Promise.all(tokens.map((token) => outcomeOf(getSeat(token))));
    const [ada, bob] = [await launchBoth('ada'), await launchBoth('bob')];
    const { seat } = await getSeat(ada[0]);
    const [link] = await listActivitySeats(server.store.db, 'seat', seat.id);
    await server.trainer.request('POST', `trainer/seats/${link?.trainee}/code`, {});

    const again = await launchBoth('ada');
    expect(await tryTokens(ada)).toEqual(['404 noSeat', '404 noSeat']);
    expect(await tryTokens([...again, ...bob])).toEqual(['ok', 'ok', 'ok', 'ok']);
    expect((await getSeat(again[0])).seat.id).toBe(seat.id);
  });
});
