import { describe, expect, it } from 'vitest';
import {
  gradeCauseDiagnosis,
  listCauseComponents,
  listWindowsEvents,
  withLocalTimestamps,
} from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { createSession, locateClues, runScript, type Session } from '#session';
import { getLocalizedLevelText } from '../../../src/app/game/level-text.ts';
import { analyzeCase } from '../../../src/app/play/debrief/case-analysis.ts';
import { selectSummary } from '../../../src/app/play/debrief/lesson-summary.tsx';
import { listProcessNotes } from '../../../src/app/play/debrief/process-notes.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { playNeedlessRestart } from '../../support/timed-run.ts';

function analyze(session: Session) {
  const { world } = session.frame();
  return analyzeCase(session.level, world, getLocalizedLevelText(session.level, 'en', world));
}

const start = (id: string, seed: number) => createSession({ level: getBuiltInLevel(id), seed });

function finish(session: Session, script = session.level.reference) {
  runScript(session, script, session.level.setup.deadlineMs + 1);
  return analyze(session) ?? [];
}

describe('the analysis of a case', () => {
  it('is hidden while the run is in progress, and absent from other levels', () => {
    expect(analyze(start('31-half-the-house', 777))).toBeNull();
    const build = start('02-two-of-everything', 1);
    finish(build);
    expect(analyze(build)).toBeNull();
  });

  it('lists the root cause before an unrelated problem', () => {
    const kinds = finish(start('31-half-the-house', 777)).map(({ cause }) => cause.kind);
    expect(kinds).toEqual(['storeDismounted', 'cableUnplugged']);
  });

  it('includes the trigger, and marks a cause that was not fixed', () => {
    const session = start('33-all-lamps-green', 2024);
    session.submit({ type: 'callTechnician', fault: 'cut', target: { kind: 'network', network: 'Public' } });
    const [root, trigger] = finish(session, []);
    expect(root).toMatchObject({ cause: { role: 'root' }, isUnfixed: true });
    expect(trigger).toMatchObject({ cause: { kind: 'networkPartition' }, isUnfixed: false });
  });

  it('leads the summary with the root cause that the trainee reported', () => {
    const session = start('36-fifteen-minutes', 1);
    const findings = finish(session);
    const second = findings.filter(({ cause }) => cause.role === 'root')[1] ?? expect.fail();
    const { world } = session.frame();
    const diagnosis = { component: listCauseComponents(second.cause)[0] ?? '', cause: second.cause.kind };
    const report = { ...session.report(), diagnosis: gradeCauseDiagnosis(diagnosis, second.cause) };
    expect(selectSummary({ world, findings, text: null, report }).main).toBe(second);
  });

  it('names the node that actually failed', () => {
    const later = analyze(playNeedlessRestart())?.at(-1);
    expect(later && listCauseComponents(later.cause)).toEqual(['NODE2']);
    expect(later?.summary).toContain('NODE2');
  });

  it('marks only the clues that were pinned, at the time that a skewed clock displays', () => {
    const session = start('28-the-red-light', 90_210);
    const { world } = session.frame();
    const clue = locateClues(session.level, world).find((one) => one.kind === 'event');
    const node = clue?.computer ?? '';
    const displayed = withLocalTimestamps(world, node, listWindowsEvents(world, node));
    const event = displayed.findLast(({ eventId }) => eventId === clue?.id);
    session.submit({ type: 'pinEvidence', source: 'event', node, at: event?.at ?? 0, id: event?.id ?? '' });
    const clues = finish(session).flatMap((finding) => finding.clues);
    expect(clues.filter(({ isPinned }) => isPinned).map((one) => one.clue)).toEqual([
      { ...clue, at: event?.at },
    ]);
    expect(event?.at).toBe((clue?.at ?? 0) + 3_600_000);
  });

  it('notes a premature status update and a needless technician visit', async () => {
    await initI18n('en');
    await loadTranslations();
    const session = start('29-after-the-alarm', 31);
    expect(listProcessNotes(session.frame().world)).toEqual([]);
    session.submit({ type: 'postStatusUpdate', to: 'manager', status: 'resolved' });
    session.submit({ type: 'callTechnician', fault: 'nic', target: { kind: 'port', port: 'NODE2/nic1' } });
    finish(session, []);
    expect(listProcessNotes(session.frame().world)).toEqual([
      expect.stringContaining('at 06:50:00, 300 users were still affected'),
      expect.stringContaining('called a technician once'),
    ]);
  });
});
