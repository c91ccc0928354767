import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import {
  afterAct,
  beginSitting,
  type Evidence,
  makeEvidence,
  mark,
  type RoomReport,
  type Sitting,
} from '#exam';
import { ms } from '#kernel';
import { openAnySave } from '#released';
import { createSession, runScript, type Session } from '#session';
import { readStock } from '../../../src/cli/items/read-stock.ts';
import { loadLevel } from '../../../src/cli/load-level.ts';
import { runCli } from '../../../src/cli/run.ts';
import { levelCalled } from '../../levels/support.ts';

const folder = mkdtempSync(join(tmpdir(), 'evidence-'));
afterAll(() => rmSync(folder, { recursive: true }));

const stock = readStock();
const exam = stock.exams.find(({ id }) => id === 'exchange-clusters') ?? expect.fail();

/** An exam attempt in which only the first lab was played. */
const sitting: Sitting = [
  { act: 'goTo', task: 25 } as const,
  { act: 'beginRoom' } as const,
  { act: 'endRoom' } as const,
  { act: 'finish' } as const,
].reduce((now, act, index) => afterAct(now, act, index * 60_000), beginSitting(exam, stock, 3));
const room = sitting.tasks[25] ?? expect.fail();
const seed = room.kind === 'room' ? room.seed : 0;

/** Plays the lab's reference solution as the specified actor. */
function solved(actor: 'script' | 'trainee:1'): Session {
  const level = loadLevel(room.id);
  if (!level.ok) return expect.fail();
  const scripted = createSession({ level: level.value, seed });
  runScript(scripted, level.value.reference, level.value.setup.deadlineMs);
  if (actor === 'script') return scripted;
  const session = createSession({ level: level.value, seed });
  for (const { at, command } of scripted.log()) {
    session.advanceTo(at);
    session.submit(command, actor);
  }
  session.advanceTo(ms(level.value.setup.deadlineMs));
  return session;
}

function evidenceOf(save: unknown, report: RoomReport): Evidence {
  const result = mark(exam, sitting, stock, new Map([[room.id, report]]));
  return makeEvidence(exam, stock, {
    begunAt: 1,
    finishedAt: 2,
    sitting,
    rooms: { [room.id]: save },
    result,
  });
}

async function verdictOn(text: string): Promise<string> {
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
  writeFileSync(join(folder, 'exam.json'), text);
  const code = await runCli(['evidence', join(folder, 'exam.json')], output);
  return `${code} ${lines.join('\n')}`;
}

it('grades a completed lab by its medal, but only if a trainee completed it', async () => {
  const own = solved('trainee:1');
  const evidence = evidenceOf(own.save(), own.report());
  expect(evidence.result.rooms[room.id]).toBe(100);
  expect(await verdictOn(JSON.stringify(evidence))).toMatch(/^0 [\s\S]*Verification succeeded/);
  const scripted = solved('script');
  const verdict = await verdictOn(JSON.stringify(evidenceOf(scripted.save(), scripted.report())));
  expect(verdict).toMatch(/^1 [\s\S]*actions that the candidate did not perform/);
});

it('replays a lab with the variant that its seed selects', async () => {
  const [level] = stock.rooms.filter(({ level: id }) => id === '26-another-colleague');
  const known = levelCalled(level?.level ?? '');
  expect(known.twists).toBeDefined();
  const session = createSession({ level: known, seed });
  session.advanceTo(ms(600_000));
  const tasks = sitting.tasks.map((task) => (task === room ? { ...task, id: known.id } : task));
  const content = {
    begunAt: 1,
    finishedAt: 2,
    sitting: { ...sitting, tasks },
    rooms: { [known.id]: session.save() },
  };
  const result = mark(exam, { tasks }, stock, new Map([[known.id, session.report()]]));
  const old = { ...stock, rooms: [] };
  const verdict = await verdictOn(JSON.stringify(makeEvidence(exam, old, { ...content, result })));
  expect(verdict).toMatch(/^0 [\s\S]*Verification succeeded/);
});

it("grades a lab from an earlier release under that release's rules", async () => {
  const save = readFileSync(
    new URL('../../released/9/04-first-virtual-server.end.json', import.meta.url),
    'utf8',
  );
  const opened = await openAnySave(save, () => null);
  const session = opened.ok ? opened.value : expect.fail();
  const then = { id: session.level.id, seed: session.seed };
  const tasks = sitting.tasks.map((task) =>
    task.kind === 'room' && task.id === room.id ? { ...task, ...then } : task,
  );
  const old = { ...stock, rooms: [] };
  const content = {
    begunAt: 1,
    finishedAt: 2,
    sitting: { ...sitting, tasks },
    rooms: { [then.id]: JSON.parse(save) },
  };
  const result = mark(exam, { tasks }, stock, new Map([[then.id, session.report()]]));
  const verdict = await verdictOn(JSON.stringify(makeEvidence(exam, old, { ...content, result })));
  expect(result.rooms[then.id]).toBeGreaterThanOrEqual(70);
  expect(verdict).toMatch(/^0 [\s\S]*task selection was not verified[\s\S]*Played with rules version 9/);
});

it('rejects an invalid evidence file and explains why', async () => {
  expect(await verdictOn('{')).toMatch(/^2 .*not valid JSON/);
  expect(await verdictOn('{}')).toMatch(/^2 .*not a valid evidence file/);
  expect(await verdictOn('['.repeat(200))).toMatch(/^2 /);
  const evidence = evidenceOf({}, { medal: 'none', objectives: [] });
  expect(await verdictOn(JSON.stringify({ ...evidence, finishedAt: 3 }))).toMatch(/^2 .*damaged/);
});
