import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runSimCli } from '../../../src/cli/run.ts';
import { levelsRoot } from '../../../src/courseware/load-level.ts';
import { listTaskIds } from '../../../src/courseware/load-task.ts';
import { formatObjectiveCoverageTable } from '../../../src/courseware/questions/objective-table.ts';

it('counts content per exam objective and does not count coached levels as labs', () => {
  const objectives = ['70-223.prepare-hardware', 'ours'].map((id) => ({
    id,
    exam: '',
    source: '',
    text: {},
  }));
  const levels = [join(levelsRoot, '01-first-cluster'), join(levelsRoot, '00-first-five-minutes')];
  expect(formatObjectiveCoverageTable(objectives, [{ objective: 'ours' }], levels)).toEqual([
    'objective                   levels       labs      tasks  questions',
    '70-223.prepare-hardware          2          1          1          0',
    'ours                             0          0          0          1',
    `Performance tasks: ${listTaskIds().length}`,
    'Objectives without a lab: ours',
    'Objectives without questions: 70-223.prepare-hardware',
  ]);
});

it('filters test scenarios by the exam objective that their file declares', async () => {
  const run = async (...args: readonly string[]) => {
    const lines: string[] = [];
    const line = (text: string) => lines.push(text);
    return `${await runSimCli(['scenario', ...args], { line, error: line })} ${lines.join('\n')}`;
  };
  const [disks, nodes] = ['test/scenarios/maintenance-mode.yaml', 'test/scenarios/nodes.yaml'];
  expect(await run(disks, nodes, '--objective', '70-284.storage')).toBe(await run(disks));
  expect(await run(disks, '--objective', 'storage')).toMatch(/^2 .*No scenario covers[\s\S]*70-284.storage/);
});
