import type { Command } from 'commander';
import { translateEnglish } from '#courseware/translate';
import { listProgramDescriptions, sampleNames } from '#prompt';
import { listCommandDescriptions } from '../../src/cli/list-commands.ts';
import { createRootCliCommand } from '../../src/cli/run.ts';
import { clusterPropertiesPage } from './cluster-properties-page.ts';
import {
  code,
  codeBlock,
  type GeneratedPage,
  joinBlocks,
  MAX_LINE_LENGTH,
  table,
  wrapLine,
} from './markdown.ts';

function renderEngineCommands(): string {
  const rows = listCommandDescriptions().map(({ type, title, place, prompt, fields }) => [
    code(type),
    [title, place, ...(prompt === null ? [] : [code(prompt)])].join('<br>'),
    fields.map((field) => code(`${field.name}${field.optional ? '?' : ''}: ${field.type}`)).join('<br>'),
  ]);
  return table(['Type', 'Action and location', 'Fields'], rows.toSorted());
}

function renderHelp(command: Command, parents: readonly string[]): string {
  const path = [...parents, command.name()];
  let help = '';
  command
    .helpOption(false)
    .helpCommand(false)
    .configureHelp({ helpWidth: MAX_LINE_LENGTH })
    .configureOutput({
      getOutHasColors: () => false,
      writeOut(text) {
        help += text;
      },
    })
    .outputHelp();
  const subcommands = command.commands.map((subcommand) => renderHelp(subcommand, path));
  return joinBlocks(`## ${path.join(' ')}`, codeBlock(help.trim()), ...subcommands);
}

function renderCommandLine(): string {
  const output = { line: console.log, error: console.error };
  return renderHelp(createRootCliCommand({ output, exitCode: 0 }), []);
}

function renderPrograms(): string {
  const translate = (key: string) => translateEnglish(key, sampleNames);
  const sections = listProgramDescriptions((key) => translate(key) !== key).map(
    ({ names, summary, syntax }) =>
      joinBlocks(
        `## ${names.join(', ')}`,
        wrapLine(translate(summary)),
        ...syntax.map((key) => codeBlock(translate(key))),
      ),
  );
  return joinBlocks(...sections);
}

export const commandPages: Readonly<Record<string, GeneratedPage>> = {
  'engine-commands': {
    title: 'Engine commands',
    source: 'the command specs in src/domain',
    introduction:
      "A level's [scripts](../../authors/levels.md#reference-solution) consist of these commands. A question mark indicates an optional field. `sim commands` prints the same list.",
    renderBody: renderEngineCommands,
  },
  'command-line': {
    title: 'Command line',
    source: 'the command definitions in src/cli',
    introduction:
      'In an installed package, run these commands with `npx`. For a source checkout, see [Running from source](../../operators/deployment.md#running-from-source). Place options after the full command.',
    renderBody: renderCommandLine,
  },
  'cluster-properties': clusterPropertiesPage,
  'prompt-programs': {
    title: 'Command prompt programs',
    source: "the prompt's program table and its help messages",
    introduction:
      'The simulated command prompt has these programs. For how they differ from Windows, see [Command prompt](../command-prompt.md).',
    renderBody: renderPrograms,
  },
};
