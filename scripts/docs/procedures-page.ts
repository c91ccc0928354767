import { procedureFiles, readProcedures } from '../../test/procedures/read-procedures.ts';
import { codeList, type GeneratedPage, joinBlocks, table } from './markdown.ts';

function renderFile(file: string): string {
  const sections = readProcedures(file).map(({ procedure, steps }) => {
    const rows = steps.map((step) => [step.do, step.where, codeList(step.commands)]);
    return joinBlocks(`### ${procedure}`, table(['Step', 'Location', 'Commands'], rows));
  });
  return joinBlocks(...sections);
}

export const proceduresPage: GeneratedPage = {
  title: 'Administration procedures',
  source: 'the files in test/procedures, which map each step to its tests',
  introduction:
    "This page shows where to perform each step in the game, and the [engine commands](engine-commands.md) that a level's script uses instead. The handbook in the game explains the reasons and the risks.",
  renderBody: () =>
    joinBlocks(
      ...Object.entries(procedureFiles).flatMap(([file, title]) => [`## ${title}`, renderFile(file)]),
    ),
};
