import { beforeAll, describe, expect, it } from 'vitest';
import { explainClusterLogLine, formatClusterLogMessage } from '#content';
import { translateEnglish } from '#courseware/translate';
import type { World } from '#domain';
import { buildClusterLog, type ClusterLogMessageKey } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  emptyLogFilter,
  filterLogLines,
  isFilterActive,
} from '../../../../src/consoles/cluster-log/log-lines.ts';
import { formatClusterLogLine } from '../../../../src/consoles/shared/cluster-log-line.ts';
import { findNextMatch } from '../../../../src/consoles/shared/find-next-match.ts';
import { factsRequiringTests as titles } from '../../../../src/courseware/facts/fact-catalog.ts';
import { clusterLogCatalog } from '../../../../src/domain/records/cluster-log-catalog.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';

let world: World;
beforeAll(() => {
  const run = createClusterRun(5);
  run.do({ type: 'holdPowerButton', device: 'NODE1' });
  run.wait(minutes(5));
  world = run.world;
});

const lines = () => buildClusterLog(world, 'NODE2').lines;
const textOf = (line: ReturnType<typeof lines>[number]) => formatClusterLogMessage(line, translateEnglish);

describe('cluster.log lines', () => {
  it('use the format of the real file', () => {
    const [first] = lines();
    if (first === undefined) throw new Error('The log is empty.');
    expect(formatClusterLogLine(first, 9 * 3_600_000)).toMatch(
      /^[0-9a-f]{8}\.[0-9a-f]{8}::2005\/03\/07-\d\d:\d\d:\d\d\.\d{3} INFO \[INIT\] /,
    );
    const challenge = lines().find((line) => line.type === 'quorum.challenged.challenger');
    if (challenge === undefined) throw new Error('The log contains no quorum challenge.');
    expect(formatClusterLogLine(challenge, 0)).toContain(' INFO Physical Disk <Disk Q:>: ');
  });

  it('all have a message with no unresolved placeholders', () => {
    for (const line of lines()) expect(textOf(line)).not.toMatch(/\{\{|cluster-log:|^$/);
    const state = lines().find((line) => line.params.resource === 'Disk S:' && line.params.toCode === 2);
    expect(state && textOf(state)).toBe('Disk S: state OnlinePending (129) -> Online (2).');
    for (const entry of Object.values(clusterLogCatalog).flat())
      expect(translateEnglish(`cluster-log:line.${entry.text}`, {})).not.toContain('cluster-log');
  });

  it('explain why a resource failed', () => {
    const params = { resource: 'Disk S:', group: 'EVS1', node: 'NODE1', reason: 'diskNotFound' };
    expect(formatClusterLogMessage({ type: 'resource.failed', params }, translateEnglish)).toBe(
      'Failed: This node cannot access the disk.',
    );
    const unknown = { ...params, reason: 'new one' };
    expect(formatClusterLogMessage({ type: 'resource.failed', params: unknown }, translateEnglish)).toContain(
      'new one',
    );
  });
});

describe('log line explanation', () => {
  const keys = Object.values(clusterLogCatalog)
    .flat()
    .map(({ text }) => text as ClusterLogMessageKey);

  it('is unique for each line type and cites a known fact', () => {
    const sentences = keys.map((key) => explainClusterLogLine(key, translateEnglish));
    for (const { text, id } of sentences) {
      expect(text).toMatch(/^[A-Z].*\.$/);
      // Troubleshooting facts (prefix F) are not among the core facts that require test coverage.
      expect(id.startsWith('F-') || Object.hasOwn(titles, id), id).toBe(true);
    }
    expect(new Set(sentences.map(({ text }) => text)).size).toBe(new Set(keys).size);
  });

  it('adds detail that the line does not contain', () => {
    const missed = explainClusterLogLine('network.communicationLost', translateEnglish);
    expect(missed.id).toBe('W-5');
    expect(missed.text).toContain('six');
  });
});

describe('find', () => {
  it('searches in both directions, ignores case and stops at the last match', () => {
    const first = findNextMatch(lines(), null, { wanted: 'REGROUP stage', direction: 'next' }, textOf);
    const second = findNextMatch(
      lines(),
      first?.id ?? null,
      { wanted: 'regroup stage', direction: 'next' },
      textOf,
    );
    expect(first?.type).toBe('regroup.stage.activate');
    expect(second?.type).toBe('regroup.stage.closing');
    expect(
      findNextMatch(lines(), second?.id ?? null, { wanted: 'regroup stage', direction: 'previous' }, textOf),
    ).toEqual(first);
    const last = findNextMatch(lines(), null, { wanted: 'regroup stage', direction: 'previous' }, textOf);
    expect(last?.type).toBe('regroup.stage.stabilized');
    expect(
      findNextMatch(lines(), last?.id ?? null, { wanted: 'regroup stage', direction: 'next' }, textOf),
    ).toBeNull();
    expect(findNextMatch(lines(), null, { wanted: '  ', direction: 'next' }, textOf)).toBeNull();
  });
});

describe('filter', () => {
  it('hides other components and informational lines', () => {
    expect(isFilterActive(emptyLogFilter)).toBe(false);
    expect(filterLogLines(lines(), emptyLogFilter)).toEqual(lines());
    const regroup = filterLogLines(lines(), { component: 'RGP', problemsOnly: false });
    expect(new Set(regroup.map(({ component }) => component))).toEqual(new Set(['RGP']));
    const bad = filterLogLines(lines(), { component: null, problemsOnly: true });
    expect(bad.length).toBeGreaterThan(0);
    expect(bad.some(({ level }) => level === 'INFO')).toBe(false);
    expect(filterLogLines(lines(), { component: 'RGP', problemsOnly: true })).toEqual([]);
  });
});
