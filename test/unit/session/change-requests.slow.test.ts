import { beforeAll, describe, expect, it } from 'vitest';
import { describeFinding } from '#content';
import { translateEnglish } from '#courseware/translate';
import {
  assessRequest,
  type Command,
  findMaintenanceWindow,
  findOpenChange,
  getBestAnswer,
  getYear,
  getYearScores,
  hasRequest,
  listYearIncidents,
  listYearLapses,
  type ProposalAnswer,
  type ProposalId,
  proposalSpecs,
  QUARTER_MS,
  toAnswerCommand,
  WINDOW_WEIGHT,
} from '#domain';
import { initI18n, loadTranslations, translate } from '#i18n';
import { DAY_MS, hours, minutes, ms } from '#kernel';
import { listYearFindings, listYearStory, playYear, type Session, scriptedOperator } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { listStoryLines } from '../../../src/app/year/story-text.ts';
import { getYearProgress } from '../../../src/classroom/year-progress.ts';
import { getClues } from '../../../src/session/help/clues.ts';
import { startPacedRun } from '../../support/paced-run.ts';
import { startAtRequest, startYear } from '../../support/years.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const worldOf = (session: Session) => session.frame().world;
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(worldOf(session).now + delayMs));
const getDowntime = (session: Session) => getYearScores(worldOf(session)).downtimeMinutes;
const listRequests = (session: Session) => getYear(worldOf(session)).proposals.filter(hasRequest);
const getLatest = (session: Session) => listRequests(session).at(-1) ?? expect.fail('There is no request.');
const listFaults = (session: Session) =>
  listYearIncidents(worldOf(session)).flatMap(({ isOpen, faultKind }) => (isOpen ? faultKind : []));
const listTitles = (session: Session) =>
  listPagerMessages(worldOf(session), translate).map(({ title }) => title);
const getNotes = (session: Session) =>
  listStoryLines(worldOf(session))
    .flatMap(({ notes }) => notes)
    .join(' ');

function act(session: Session, command: Command, waitMs = 0): void {
  expect(session.submit(command)).toMatchObject({ ok: true });
  wait(session, waitMs);
}

const answer = (session: Session, choice: ProposalAnswer, waitMs = 0) =>
  act(session, toAnswerCommand(getLatest(session), choice), waitMs);

const ids = Object.keys(proposalSpecs) as ProposalId[];

describe('the answer to a change request', () => {
  it.each([
    ['urgent', 'now', [], 1],
    ['urgent', 'window', ['staticWins'], 0],
    ['urgent', 'never', ['staticWins'], 0],
    ['routine', 'now', [], 1],
    ['routine', 'window', [], WINDOW_WEIGHT],
    ['routine', 'never', ['staticWins'], 0],
    ['needless', 'now', [], 1],
    ['needless', 'window', [], WINDOW_WEIGHT],
    ['needless', 'never', [], 0],
  ] as const)('%s, answered with %s, leaves %j and costs %d of the test', (kind, choice, faults, share) => {
    const session = startAtRequest('dynamicWins', kind);
    answer(session, choice, 10 * DAY_MS);
    const cost = getLatest(session).request.testMinutes * share;
    expect(listFaults(session)).toEqual(faults);
    expect(Math.abs(getDowntime(session) - cost)).toBeLessThan(0.5);
    expect(listYearStory(worldOf(session))[0]?.minutes).toBeCloseTo(getDowntime(session), 0);
    expect(getYearProgress(worldOf(session)).events.map((one) => one.kind)).toEqual(
      share > 0 ? ['change'] : [],
    );
  });

  it('makes Tom report that the deadline has overtaken a deferred change', () => {
    const session = startAtRequest('resetPassword', 'urgent');
    answer(session, 'window');
    session.advanceTo(ms(getLatest(session).request.dueAt + minutes(1)));
    expect(listTitles(session)).toContain('Tom’s change comes too late');
  });

  it('counts as a refusal if it does not come in time', () => {
    const session = startAtRequest('resetPassword', 'urgent');
    wait(session, getLatest(session).request.dueAt + hours(1) - worldOf(session).now);
    expect(getLatest(session).state).toBe('expired');
    expect(worldOf(session).events.map(({ type }) => type)).toContain('year.requestExpired');
    expect(listYearIncidents(worldOf(session))).toMatchObject([{ outageAt: expect.any(Number) }]);
    expect(getNotes(session)).toContain('Another team acted on its notice');
  });

  it('brings a safe plan if it refuses an unsafe one', () => {
    const session = startAtRequest('usbDisk', 'unsafe');
    answer(session, 'never');
    startPacedRun(session).skip();
    expect(listTitles(session)).toContain('Tom asks again');
    answer(session, getBestAnswer(getLatest(session)), 10 * DAY_MS);
    expect(listRequests(session).map(({ request }) => request.progress)).toEqual([undefined, 'done']);
    expect(listFaults(session)).toEqual([]);
  });

  it('cannot defer a refusal or roll back an unmade change', () => {
    const deferral = { type: 'answerProposal', proposal: 'usbDisk', inWindow: true } as const;
    const session = startAtRequest('usbDisk', 'routine');
    expect(session.query({ ...deferral, approve: false })).toMatchObject({ reason: 'year.notDeferrable' });
    expect(session.query({ type: 'rollBackChange', proposal: 'usbDisk' })).toMatchObject({
      reason: 'year.noRollback',
    });
  });

  it('is named by the finding about its downtime, unless it was the best one', () => {
    const [hasty, patient] = (['now', 'window'] as const).map((choice) => {
      const session = startAtRequest('dynamicWins', 'routine', { targetMinutes: 1 });
      answer(session, choice, 10 * DAY_MS);
      const context = {
        formatTime: String,
        formatUserMinutes: String,
        nameObjective: String,
        nameCause: String,
      };
      return listYearFindings(worldOf(session)).map(
        (finding) => describeFinding(finding, { ...context, translate: translateEnglish }).advice,
      );
    });
    expect([hasty, patient]).toEqual([[expect.stringContaining('approve it for the next window')], []]);
  });
});

describe('Tom’s work', () => {
  it.each(ids)('rolls back an unsafe plan for %s, and then brings a safe one', (id) => {
    const session = startAtRequest(id, 'unsafe');
    answer(session, 'now', minutes(getLatest(session).request.testMinutes + 2));
    expect(listFaults(session)).toEqual([proposalSpecs[id].fault]);
    expect(listTitles(session)).toContain('Tom’s change has caused a fault');
    act(session, { type: 'rollBackChange', proposal: id }, minutes(90));
    const world = worldOf(session);
    expect([listFaults(session), world.ledger.open, listYearLapses(world)]).toEqual([[], {}, []]);
    expect(getLatest(session)).toMatchObject({ state: 'open', request: { isSafe: true, isRevised: true } });
    expect(getNotes(session)).toContain('Caused by a change that you approved');
  });

  it('withdraws the offer of a rollback when the trainee has repaired the fault', () => {
    const session = startAtRequest('protectObjects', 'unsafe');
    answer(session, 'now', minutes(20));
    act(session, { type: 'changeComputerObject', name: 'EVS1', action: 'restore' });
    expect(getLatest(session).request.progress).toBe('undone');
  });

  it('does not count if the trainee cuts the test short', () => {
    const session = startAtRequest('dynamicWins', 'routine');
    answer(session, 'now', minutes(2));
    act(session, { type: 'onlineGroup', group: 'EVS1' }, 10 * DAY_MS);
    expect(listRequests(session)).toMatchObject([{ request: { progress: 'aborted' } }, { state: 'expired' }]);
    expect(listFaults(session)).toEqual(['staticWins']);
  });

  it('is explained by Help, which then points to the rollback', () => {
    const session = startAtRequest('dynamicWins', 'unsafe');
    const listSymptoms = () => getClues(session, null, null)?.symptoms.map(({ kind }) => kind);
    answer(session, 'now', minutes(1));
    expect(listSymptoms()).toEqual(['colleagueWork']);
    wait(session, minutes(20));
    expect(listSymptoms()?.slice(0, 2)).toEqual(['rollback', 'outage']);
  });

  it('does not start or cancel the vendor’s firmware update', () => {
    const quarters = [{ changes: ['firmware'], events: [{ kind: 'proposal' }] }] as const;
    const session = startAtRequest('dynamicWins', 'routine', { quarters });
    expect(findOpenChange(worldOf(session))?.kind).toBe('firmware');
    answer(session, 'now', hours(1));
    expect(worldOf(session).events.filter(({ type }) => type.startsWith('year.firmware'))).toEqual([]);
  });

  it('waits for the end of an outage', () => {
    const session = startAtRequest('dynamicWins', 'routine');
    act(session, { type: 'offlineGroup', group: 'EVS1' }, minutes(1));
    answer(session, 'now', hours(1));
    expect(getLatest(session).request.progress).toBe('waiting');
    act(session, { type: 'onlineGroup', group: 'EVS1' }, hours(1));
    expect(getLatest(session).request.progress).toBe('done');
  });

  it('takes place in the window without complaints, and one skip reaches its end', () => {
    const session = startAtRequest('dynamicWins', 'routine');
    answer(session, 'window');
    wait(session, findMaintenanceWindow(worldOf(session).now).from + minutes(1) - worldOf(session).now);
    const run = startPacedRun(session);
    expect(run.pacer.planSkip()).toMatchObject({ destination: { work: { kind: 'colleague' } }, costs: [] });
    run.skip();
    expect(getLatest(session).request.progress).toBe('done');
    expect(listPagerMessages(worldOf(session), translate).filter(({ isOutage }) => isOutage)).toEqual([]);
  });
});

it.each(ids)('%s calls for a different answer in different years', (id) => {
  const kinds = ['urgent', 'routine', 'needless', 'unsafe'] as const;
  const answers = kinds.map((kind) => getBestAnswer(getLatest(startAtRequest(id, kind))));
  expect(answers).toEqual(['now', 'window', 'never', 'never']);
});

it.each([1, 2, 3])('year %i calls for every answer, and the best ones prevent every fault', (seed) => {
  const session = playYear(startYear(seed), scriptedOperator);
  expect(new Set(listRequests(session).map(assessRequest))).toContain('needless');
  expect(new Set(listRequests(session).map(getBestAnswer))).toEqual(new Set(['now', 'window', 'never']));
  expect(listYearIncidents(worldOf(session)).filter(({ source }) => source === 'proposal')).toEqual([]);
});

it('does not mention Windows Service Pack 2 before its release', () => {
  const session = playYear(startYear(1, { proposals: ['networkDriver'] }), scriptedOperator, 2 * QUARTER_MS);
  expect(listRequests(session)[0]?.at).toBeGreaterThan(QUARTER_MS);
});

it('Help reports a complaint in a year, although nobody is down', () => {
  const session = startAtRequest('dynamicWins', 'needless');
  answer(session, 'never');
  session.submit(
    { type: 'injectFault', fault: 'memoryFragmented', target: { kind: 'cluster' } },
    'instructor',
  );
  wait(session, minutes(5));
  expect(getClues(session, null, null)?.symptoms[0]).toEqual({ kind: 'complaint' });
});
