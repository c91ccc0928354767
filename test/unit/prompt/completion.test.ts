import { describe, expect, it, test } from 'vitest';
import { getTabCompletions } from '#prompt';
import { clusterRun, typeLine } from './support.ts';

describe('Tab completion', () => {
  it.each([
    ['clus', ['cluster']],
    ['cluster no', ['node']],
    ['cluster node n', ['NODE1', 'NODE2']],
    ['cluster group "clu', ['"Cluster Group"']],
    ['cluster group EVS1 /mo', ['/moveto']],
    ['cluster group EVS1 /moveto:node2', ['/moveto:NODE2']],
    ['cluster group EVS1 /setowners:NODE1,n', ['/setowners:NODE1,NODE1', '/setowners:NODE1,NODE2']],
    ['cluster res "Name (EVS1)" /adddep:"disk s', ['/adddep:"Disk S:"']],
    ['cluster res x /create /type:"ip', ['/type:"IP Address"']],
    ['cluster network p', ['Private', 'Public']],
    ['cluster /setnetpri:pr', ['/setnetpri:Private']],
    ['cluster restype "Phys', ['"Physical Disk"']],
    ['cluster /quor', ['/quorumresource']],
    ['ping NODE2', ['NODE2']],
    ['nothing like it ever', []],
  ])('%s', (line, choices) => {
    expect(getTabCompletions(clusterRun().world, line).choices.toSorted()).toEqual(choices.toSorted());
  });

  test('preserves the preceding text and offers every option after a space', () => {
    const { before, choices } = getTabCompletions(clusterRun().world, 'cluster node NODE2 ');
    expect(before).toBe('cluster node NODE2 ');
    expect(choices).toContain('/pause');
  });

  test('completes modified registry keys and checkpoint keys (R-59)', () => {
    const run = clusterRun();
    typeLine(run, 'reg add "HKLM\\Software\\My app" /v Port /d 1');
    typeLine(run, 'cluster res "IP (EVS1)" /addcheck:Software');
    expect(getTabCompletions(run.world, 'reg q').choices).toEqual(['query']);
    expect(getTabCompletions(run.world, 'reg query HKLM\\So').choices).toEqual(['"HKLM\\Software\\My app"']);
    expect(getTabCompletions(run.world, 'cluster res x /addcheck:so').choices).toEqual([
      '/addcheck:"Software\\My app"',
    ]);
    expect(getTabCompletions(run.world, 'cluster res x /removecheck:so').choices).toEqual([
      '/removecheck:SOFTWARE',
    ]);
  });
});
