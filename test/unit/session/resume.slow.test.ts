import { describe, expect, it } from 'vitest';
import { QUARTER_MS, YEAR_MS } from '#domain';
import { DAY_MS, exhaust, minutes, ms, serializeCanonical } from '#kernel';
import {
  analyzeRunStepwise,
  createSession,
  findMistakes,
  forkAtReview,
  openSave,
  playYear,
  replayHistory,
  resumeSave,
  runScript,
  type SaveFile,
  type Session,
  scriptedOperator,
} from '#session';
import { computeCounterfactualsStepwise } from '../../../src/session/counterfactual/compute-counterfactuals.ts';
import { MistakeSearch } from '../../../src/session/counterfactual/find-mistakes.ts';
import { WorkBudget } from '../../../src/session/counterfactual/work-budget.ts';
import { computeSaveChecksum } from '../../../src/session/save-file.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startYear } from '../../support/years.ts';

function open(json: unknown, method: typeof openSave): Session {
  const opened = method(json, () => null);
  return opened.ok ? opened.value : expect.fail(JSON.stringify(opened.error));
}

/** Loads the history as the game does, through the structured clone of a worker's messages. */
function withLoadedHistory(session: Session): Session {
  const history = session.savedHistory ?? expect.fail('The save was replayed');
  const replayed = structuredClone(replayHistory(structuredClone(history.request)));
  history.load(replayed.ok ? replayed.value : expect.fail(replayed.error.detail));
  return session;
}

/** Expects the same observations from a replayed session and from resumed ones, with and without a worker. */
function expectSameAsReplay(save: SaveFile, observe: (session: Session) => unknown): void {
  const text = JSON.stringify(save);
  const expected = observe(open(text, openSave));
  expect(observe(open(text, resumeSave))).toEqual(expected);
  expect(observe(withLoadedHistory(open(text, resumeSave)))).toEqual(expected);
}

/** A lab in which the trainee has caused two outages and an instructor has injected a fault. */
function playLab(): Session {
  const session = createSession({ level: getBuiltInLevel('06-somebody-elses-cluster'), seed: 1 });
  for (const [index, type] of (
    ['offlineGroup', 'onlineGroup', 'offlineGroup', 'onlineGroup'] as const
  ).entries()) {
    session.advanceTo(minutes(2 * index + 1));
    session.submit({ type, group: 'EVS1' });
  }
  session.advanceTo(minutes(12));
  session.submit({ type: 'injectFault', fault: 'power', target: { kind: 'ownerOfEvs' } }, 'instructor');
  session.advanceTo(minutes(15));
  session.submit({ type: 'onlineGroup', group: 'no such group' });
  return session;
}

const lab = playLab();
const labSave = lab.save();
const year = playYear(startYear(3), scriptedOperator, QUARTER_MS + 10 * DAY_MS);

describe('a resumed run', () => {
  it('continues and saves without replaying its log', () => {
    const session = open(JSON.stringify(labSave), resumeSave);
    expect(session.save()).toEqual(labSave);
    expect(session.deeds()).toEqual(lab.deeds());
    session.advanceTo(minutes(16));
    session.submit({ type: 'offlineGroup', group: 'EVS1' });
    session.takeBack(labSave.log.length + 1);
    expect(session.log()).toEqual(labSave.log);
    expect(session.savedHistory?.isLoaded()).toBe(false);
  });

  it('ends with the same world, score and debrief as a replayed one', () => {
    expectSameAsReplay(labSave, (session) => {
      runScript(session, session.level.reference, Number.MAX_SAFE_INTEGER);
      const analysis = exhaust(analyzeRunStepwise(session));
      expect(session.report().assessment).toBeDefined();
      expect(analysis).toMatchObject({ isSearchCutShort: false });
      expect(analysis.mistakes).not.toEqual([]);
      return [session.save(), analysis];
    });
  });

  it('shows, forks and undoes the time before the save as a replayed one does', () => {
    expectSameAsReplay(labSave, (session) => {
      const times = [0, 1, 4, 12, 14, 15].map(minutes);
      const seen: unknown[] = times.flatMap((at) => [session.worldAt(at), session.fork(at).hash()]);
      const copy = session.fork(minutes(15));
      copy.rewindTo(minutes(2));
      for (const { seq } of session.log().toReversed()) {
        session.takeBack(seq);
        seen.push(session.hash());
      }
      expect(session.log()).toEqual([]);
      return [seen, copy.save(), session.save()];
    });
  });

  it('shows its saved report, which only a verification calculates again', () => {
    const session = open(labSave, openSave);
    runScript(session, session.level.reference, Number.MAX_SAFE_INTEGER);
    const { seal: _, ...saved } = session.save();
    const content = { ...saved, report: { ...session.report(), lostUserMs: 1 } };
    const edited = { ...content, seal: computeSaveChecksum(content) };
    expect(open(edited, resumeSave).report()).toEqual(content.report);
    expect(open(edited, openSave).report()).toEqual(session.report());
  });

  it('continues a year and retries its quarter as a replayed one does', () => {
    expectSameAsReplay(year.save(), (session) => {
      playYear(session, scriptedOperator, QUARTER_MS + 40 * DAY_MS);
      return [session.hash(), session.report(), forkAtReview(session, 2).hash()];
    });
  });
});

describe('a damaged save', () => {
  it('is rejected if its log or hash has changed', () => {
    for (const change of [{ log: labSave.log.slice(0, -1) }, { hash: '0'.repeat(16) }])
      expect(resumeSave({ ...labSave, ...change }, () => null)).toMatchObject({ error: { code: 'seal' } });
  });

  it('is restored from its log if only the world is damaged or reordered', () => {
    const sorted = JSON.parse(serializeCanonical(labSave).replaceAll(/,(?=[\]}])/g, ''));
    const worlds = [{}, { ...labSave.world, mailUsers: 1 }, { ...labSave.world, events: [] }];
    for (const save of [sorted, ...worlds.map((world) => ({ ...labSave, world }))]) {
      const session = open(save, resumeSave);
      expect([session.savedHistory, session.hash()]).toEqual([null, labSave.hash]);
    }
  });

  it('with a recalculated checksum fails verification and the replay of its history', () => {
    const { seal: _, ...content } = { ...labSave, log: labSave.log.slice(0, -1) };
    const edited = { ...content, seal: computeSaveChecksum(content) };
    expect(openSave(edited, () => null)).toMatchObject({ error: { code: 'hash' } });
    const session = open(edited, resumeSave);
    const { request } = session.savedHistory ?? expect.fail();
    expect(replayHistory(request)).toMatchObject({ error: { code: 'hash' } });
    expect(() => session.worldAt(ms(0))).toThrow('does not reproduce');
  });
});

describe('the analysis of a run', () => {
  it('is cut short if every replay would take months', () => {
    const session = playYear(startYear(2), scriptedOperator, 2 * QUARTER_MS - 3 * DAY_MS);
    runScript(session, [], YEAR_MS);
    expect(exhaust(analyzeRunStepwise(session)).isSearchCutShort).toBe(true);
  });

  it('still lists the unsafe acts if its budget covers no replay, but claims no saving', () => {
    const budget = new WorkBudget(0);
    const lost = lab.report().lostUserMs / 60_000;
    expect(exhaust(new MistakeSearch(lab, budget).run())).toMatchObject([
      { rule: 'constraint', without: lost },
    ]);
    expect(budget.isExhausted()).toBe(true);
    expect(findMistakes(lab)[0]?.without).toBeLessThan(lost);
    expect(exhaust(computeCounterfactualsStepwise(lab, new WorkBudget(0)))).toEqual([]);
  });
});
