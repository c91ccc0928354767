/* Derives the public interfaces from the running program. `record-interfaces.ts` stores them for a release. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { FastifyInstance } from 'fastify';
import Papa from 'papaparse';
import { i18n, initI18n, type LanguageId, languages, loadTranslations } from '#i18n';
import { createSession } from '#session';
import {
  buildAttemptTable,
  buildGradeTable,
} from '../../src/app/classroom/instructor/course/gradebook-export.ts';
import { formatExamResultsCsv } from '../../src/app/classroom/instructor/exam/exam-results.ts';
import { buildClassResultsTable } from '../../src/app/classroom/instructor/results/results.ts';
import { formatCsv } from '../../src/app/classroom/instructor/spreadsheet/csv.ts';
import { createRootCliCommand, runSimCli } from '../../src/cli/run.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { play, solutionOf } from '../support/class/solution.ts';
import { startTestServer } from '../support/class/test-server.ts';

/** Public names, grouped by the command or file that provides them. */
export type Names = Readonly<Record<string, readonly string[]>>;

/** Lists the subcommands, flags, flag values and argument positions of a command and its descendants. */
function describeCommand(command: Command, path = command.name()): Names {
  const own = [
    ...command.commands.map((subcommand) => subcommand.name()),
    ...command.options.flatMap(({ long, short, argChoices = [] }) => [
      ...[long, short].filter((flag) => flag !== undefined),
      ...argChoices.map((choice) => `${long} ${choice}`),
    ]),
    ...command.registeredArguments.map((_, index) => `argument ${index + 1}`),
  ];
  const descendants = command.commands.map((child) => describeCommand(child, `${path} ${child.name()}`));
  return Object.assign({ [path]: own }, ...descendants);
}

const listCommands = async (): Promise<Names> =>
  describeCommand(createRootCliCommand({ output: { line() {}, error() {} }, exitCode: 0 }));

/** Fields whose keys come from the level or scenario that was run. */
const CONTENT_FIELD = /\.(data|wanted|lostUserMinutesByEvs)$/;

/** Lists the path of every field in a JSON value, such as `.report.causes[].kind`. */
function listFieldPaths(value: unknown, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null || CONTENT_FIELD.test(path)) return [];
  if (Array.isArray(value)) return value.flatMap((element) => listFieldPaths(element, `${path}[]`));
  return Object.entries(value).flatMap(([key, field]) => [
    `${path}.${key}`,
    ...listFieldPaths(field, `${path}.${key}`),
  ]);
}

async function runWithJsonOutput(args: readonly string[]): Promise<unknown> {
  const lines: string[] = [];
  const error = (text: string) => {
    throw new Error(`sim ${args.join(' ')}: ${text}`);
  };
  await runSimCli([...args, '--json'], { line: (text) => lines.push(text), error });
  return JSON.parse(lines.join('\n'));
}

/** Its last step fails, so that the output includes the fields of a failure. */
const FAILING_SCENARIO = `cases:
  - id: Q-28-fails
    cites: [Q-28]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: cable, node: A, network: private }
      - always: { for: 1m, expect: { node: A, service: Running } }
      - run: { on: A, line: hostname }
      - expect: { node: A, service: Stopped }
`;

async function listJsonFields(): Promise<Names> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-interfaces-'));
  const [save, scenario] = [join(folder, 'save.json'), join(folder, 'scenario.yaml')];
  const level = getBuiltInLevel('28-the-red-light');
  // A completed case and a neglected level fill different parts of the report.
  const runs = [
    ['play', level.id, '--solution'],
    ['play', '06-somebody-elses-cluster'],
    ['replay', save],
    ['scenario', scenario, '--trace'],
    ['commands'],
    ['coverage'],
  ] as const;
  const fields: Record<string, readonly string[]> = {};
  try {
    writeFileSync(save, JSON.stringify(play(createSession({ level, seed: 1 }), solutionOf(level, 1)).save()));
    writeFileSync(scenario, FAILING_SCENARIO);
    for (const args of runs) {
      const command = `sim ${args[0]}`;
      const paths = listFieldPaths(await runWithJsonOutput(args));
      fields[command] = [...new Set([...(fields[command] ?? []), ...paths])];
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return fields;
}

/** Lists the fields of each command that a level, a command file or a stored log can contain. */
async function listSimulatorCommands(): Promise<Names> {
  const commands = (await runWithJsonOutput(['commands'])) as { type: string; fields: { name: string }[] }[];
  return Object.fromEntries(
    commands.map(({ type, fields }) => [type, ['type', ...fields.map(({ name }) => name)]]),
  );
}

/** Lists the methods of each route. Parameter names are omitted, because clients never see them. */
async function listRoutes(): Promise<Names> {
  const routes: Record<string, readonly string[]> = {};
  const collect = (message: unknown) =>
    void (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
      const path = url.replace(/:\w+/g, '*');
      routes[path] = [...(routes[path] ?? []), method].flat();
    });
  const lti = { settings: { address: 'http://127.0.0.1/', platforms: [] }, loadLevel: getBuiltInLevel };
  subscribe('fastify.initialization', collect);
  const server = await startTestServer({ lti }).finally(() => unsubscribe('fastify.initialization', collect));
  await server.close();
  return routes;
}

/** Exports each CSV file of an empty class, exam session and course, and returns the header rows. */
async function listCsvColumns(): Promise<Names> {
  const server = await startTestServer();
  const columns: Record<string, readonly string[]> = {};
  try {
    const classSnapshot = { class: await server.trainer.createClass(), desks: [], clock: 0 };
    const examSession = await server.trainer.getExamSession((await server.trainer.createExamSession()).id);
    const gradebook = { activities: [], rows: [] };
    for (const { id: language } of languages.filter(({ isForTests }) => !isForTests)) {
      await switchLanguage(language);
      const files = {
        'class results': formatCsv(buildClassResultsTable(classSnapshot, i18n.getFixedT(null, 'class'))),
        'exam results': formatExamResultsCsv(examSession, i18n.getFixedT(null, ['class', 'exam-session'])),
        grades: formatCsv(buildGradeTable(gradebook)),
        attempts: formatCsv(buildAttemptTable(gradebook)),
      };
      for (const [name, csv] of Object.entries(files))
        columns[`${name} (${language})`] = Papa.parse<string[]>(csv.trim()).data[0] ?? [];
    }
  } finally {
    await Promise.all([switchLanguage('en'), server.close()]);
  }
  return columns;
}

async function switchLanguage(language: LanguageId): Promise<void> {
  await initI18n(language);
  await loadTranslations();
}

/** The function that lists each kind of public interface. */
export const interfaceListers = {
  commands: listCommands,
  jsonFields: listJsonFields,
  simulatorCommands: listSimulatorCommands,
  routes: listRoutes,
  csvColumns: listCsvColumns,
} satisfies Record<string, () => Promise<Names>>;

export type InterfaceKind = keyof typeof interfaceListers;
