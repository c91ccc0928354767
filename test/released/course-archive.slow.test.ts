import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Gradebook } from '#classroom';
import type { Command } from '#domain';
import { type CandidatePaperReview, type ExamSessionOverview, gradeRun, type HostedExamResult } from '#exam';
import { DAY_MS } from '#kernel';
import { createSession, type SaveFile } from '#session';
import { replaySeatAttempt } from '../../src/app/classroom/instructor/data/seat-runs.ts';
import { readArchive } from '../../src/app/classroom/instructor/retention/read-archive.ts';
import type { CellValue } from '../../src/app/classroom/instructor/spreadsheet/table.ts';
import { createWorkbook } from '../../src/app/classroom/instructor/spreadsheet/xlsx.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { Instructor, listGrades } from '../support/class/archive-client.ts';
import { play, solutionOf } from '../support/class/solution.ts';
import { questionBank, startTestServer, type TestServer } from '../support/class/test-server.ts';
import type { CourseFixture } from './fixture-types.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';

let server: TestServer;
let nina: Instructor;

beforeAll(async () => {
  // Loading an archive needs the questions, which take a while to read.
  questionBank();
  server = await startTestServer();
  nina = await Instructor.add(server, 'Nina');
});
afterAll(() => server.close());

describe('an archive from release 265d97c9', () => {
  const { course: released, responses } = readJsonFixture<CourseFixture>('11/courses.json');
  const original = responses[`trainer/classes/${released.id}/gradebook`] as Gradebook;
  const files = unzipSync(readFixture('11/course-archive.zip'));

  it('loads with the same attempts, grades and totals, under grading version 1', async () => {
    const { class: record } = await nina.load(readFixture('11/course-archive.zip'));
    const loaded = await nina.gradebook(record);
    expect(listGrades(loaded)).toEqual(listGrades(original));
    expect(record.settings).toMatchObject({
      title: 'Clustering',
      course: expect.not.objectContaining({ gradingVersion: 2 }),
    });
    expect(loaded.activities).toMatchObject(
      original.activities.map(({ kind, titles }) => ({ kind, titles: { en: titles['en'] } })),
    );
    const cellsOf = ({ rows }: Gradebook) => rows.find(({ name }) => name === 'Anna')?.cells ?? [];
    const [lab, quiz, unfinished, , exam] = cellsOf(loaded);
    expect(lab?.attempts).toMatchObject(
      cellsOf(original)[0]?.attempts.map((attempt) => {
        const { endedAt: _time, mistakes: _mistakes, ...kept }: Record<string, unknown> = attempt;
        return kept;
      }) ?? [],
    );
    expect(unfinished).toMatchObject({ attempt: 1, attempts: [] });
    const debrief = await replaySeatAttempt(nina.api, lab?.seat ?? '', 2);
    expect(debrief.ok && debrief.value.session.report().medal).toBe('gold');
    expect((await nina.get<CandidatePaperReview>(`candidates/${quiz?.seat}/paper`)).items).toHaveLength(5);
    const { evidence } = await nina.get<HostedExamResult>(`candidates/${exam?.seat}/result`);
    expect(evidence).toEqual(JSON.parse(strFromU8(files['05 Exam Our exam/02 Anna.json'] ?? expect.fail())));
    expect(
      (await nina.get<ExamSessionOverview>(`exams/${loaded.activities[4]?.id}`)).candidates,
    ).toMatchObject([{ points: 964, done: 23, tasks: 24 }]);
    const preview = await nina.get<Gradebook>(`courses/${record.id}/grading/preview`);
    expect(
      cellsOf(preview)
        .slice(0, 3)
        .map((cell) => cell?.percent),
    ).toEqual([100, 100, expect.any(Number)]);
    expect((await nina.load(readFixture('11/course-archive.zip'))).isNew).toBe(false);
    const anna = loaded.rows.find(({ name }) => name === 'Anna');
    await nina.client.request('POST', `trainer/seats/${anna?.id}/name`, { name: 'Anne' });
    expect(listGrades(await nina.gradebook(record))['Anne']).toEqual(listGrades(original)['Anna']);
  });

  it.each([
    ['class', 0, 100],
    ['exam session', 4, 96.4],
  ])('loads a single %s', async (_, column, grade) => {
    const sheets = await readXlsxFile(new Blob([new Uint8Array(files['results.xlsx'] ?? [])]));
    const [grades = [], attempts = []] = sheets.map(({ data }) =>
      data.map((row) => row.map((cell) => (cell ?? '') as CellValue)),
    );
    const heading = grades[0]?.[column + 2] ?? '';
    const workbook = await createWorkbook({
      Grades: [
        ['Name', 'Total (%)', heading],
        ['Anna', grade, grade],
      ],
      Attempts: attempts.filter(
        ([name, activity], index) => index === 0 || (name === 'Anna' && activity === heading),
      ),
    });
    const own = Object.entries(files).filter(
      ([path]) => path.startsWith(`0${column + 1} `) && path.includes('Anna'),
    );
    const archive = {
      'results.xlsx': new Uint8Array(await workbook.arrayBuffer()),
      ...Object.fromEntries(own.map(([path, file]) => [`01${path.slice(2)}`, file])),
    };
    // The files are in a folder, as they are after the archive has been unzipped and zipped again.
    const { class: record } = await nina.load(zipSync({ 'Spring term': archive }));
    expect([record.settings.title, record.settings.course]).toEqual(['Spring term', undefined]);
    expect(listGrades(await nina.gradebook(record))).toEqual({ Anna: [grade, grade] });
  });

  it('loads an LMS course from a German workbook, with namesakes, a late attempt and an instructor’s action', async () => {
    const level = getBuiltInLevel('00-first-five-minutes');
    const solve = (seed: number) => play(createSession({ level, seed }), solutionOf(level, seed)).save();
    const idle = (seed: number) =>
      play(createSession({ level, seed }), { entries: [], endMs: DAY_MS }).save();
    const helped = createSession({ level, seed: 2 });
    helped.submit({ type: 'pressPowerButton', device: 'NODE2' } as Command, 'instructor');
    const heading = 'Übung 1: Ihr erstes Failover';
    const archive: Record<string, Uint8Array> = {};
    const addAttempt = (
      file: string,
      name: string,
      attempt: number,
      save: SaveFile,
      graded: string,
      day?: number,
    ) => {
      archive[`01 Übung 1/${file} Anna B (${attempt}).json`] = strToU8(JSON.stringify(save));
      const [date, points, minutes] = day
        ? [new Date(2026, 0, day), gradeRun(save.report ?? expect.fail()), save.at / 60_000]
        : ['', '', ''];
      return [
        name,
        heading,
        level.id,
        attempt,
        date,
        'Status',
        graded,
        points,
        '',
        '',
        '',
        minutes,
        '',
        0,
        0,
      ];
    };
    const workbook = await createWorkbook({
      Noten: [
        ['Name', 'Gesamt', heading],
        ['Anna B', 0, 0],
        ['Anna B.', 0, ''],
      ],
      Versuche: [
        Array(15).fill('Spalte'),
        addAttempt('02', 'Anna B', 1, solve(1), 'nein', 1),
        addAttempt('02', 'Anna B', 2, idle(1), 'ja', 2),
        addAttempt('01', 'Anna B.', 1, solve(2), 'nicht gewertet: verspätet', 3),
        addAttempt('01', 'Anna B.', 2, helped.save(), 'nein'),
      ],
    });
    const sorted = Object.fromEntries(Object.entries(archive).sort(([a], [b]) => a.localeCompare(b)));
    const { class: record } = await nina.load(
      zipSync({ ...sorted, 'results.xlsx': new Uint8Array(await workbook.arrayBuffer()) }),
    );
    const loaded = await nina.gradebook(record);
    expect(listGrades(loaded)).toEqual({ 'Anna B': [0, 0], 'Anna B.': [0, null] });
    expect(loaded.activities).toMatchObject([{ grading: { rule: 'latest' } }]);
    const desks = await nina.client.desks(loaded.activities[0]?.id ?? '');
    expect(desks.find(({ name }) => name === 'Anna B.')).toMatchObject({
      seed: 2,
      doubt: null,
      row: { helped: 1 },
    });
  });

  it('is rejected if a save is missing or has been changed', async () => {
    const path = '01 Lab 1 Your first failover/02 Anna (2).json';
    const { [path]: save = expect.fail(), ...incomplete } = files;
    const changed = { ...files, [path]: strToU8(strFromU8(save).replace('"gold"', '"none"')) };
    for (const content of [incomplete, changed])
      expect(
        await readArchive(new File([new Uint8Array(zipSync(content))], 'a.zip'), () => {}),
      ).toMatchObject({ error: { code: 'archiveDamaged' } });
  });
});
