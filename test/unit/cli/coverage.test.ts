import { describe, expect, it } from 'vitest';
import { computeFactCoverage } from '../../../src/cli/coverage/coverage.ts';
import reasons from '../../../src/cli/coverage/reasons.json' with { type: 'json' };
import { findFactCitations } from '../../../src/cli/coverage/test-citations.ts';
import { runSimCli } from '../../../src/cli/run.ts';
import { factsRequiringTests } from '../../../src/courseware/facts/fact-catalog.ts';

async function sim(...args: readonly string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const code = await runSimCli(['coverage', ...args], {
    line: (text) => out.push(text),
    error: (text) => errors.push(text),
  });
  return { code, out: out.join('\n'), errors: errors.join('\n') };
}

describe('findFactCitations', () => {
  const ids = (source: string) => findFactCitations(source).map(({ id, title }) => `${id} ${title}`);

  it('attributes IDs in titles and comments to their tests', () => {
    const source = `
      // Above all tests (A-1).
      describe('nodes (A-2)', () => {
        it("pauses (A-3 to A-5)", () => { act(); /* since A-6 */ });
        test.each([['A-7', 1], [/'A-8/, 2]])('%s', () => {}); // after it: A-9
        it.each<[string]>([['x (']])(\`each A-10b\`, () => {});
      });`;
    expect(ids(source)).toEqual([
      'A-2 nodes (A-2)',
      'A-3 pauses (A-3 to A-5)',
      'A-5 pauses (A-3 to A-5)',
      'A-6 pauses (A-3 to A-5)',
      'A-9 %s',
      'A-10b each A-10b',
    ]);
  });

  it('ignores skipped tests and data strings', () => {
    expect(ids(`it.skip('A-1', () => { /* A-2 */ });`)).toEqual([]);
    expect(ids(`it('x', () => { expect(name).toBe('A-3'); say('A-4 // A-5'); });`)).toEqual([]);
  });
});

describe('coverage', async () => {
  const list = JSON.parse((await sim('--json')).out) as {
    id: string;
    proofs: string[];
    reason: string | null;
  }[];
  const findRow = (id: string) => list.find((row) => row.id === id);

  it('lists each core fact once, in catalog order', () => {
    expect(list.map(({ id }) => id)).toEqual(Object.keys(factsRequiringTests));
    for (const [letter, last] of Object.entries({
      N: 36,
      R: 59,
      G: 12,
      P: 34,
      Q: 50,
      W: 44,
      T: 18,
      V: 48,
      B: 34,
      Z: 10,
    })) {
      const numbers = Array.from({ length: last }, (_, index) => `${letter}-${index + 1}`);
      expect(list.map(({ id }) => id)).toEqual(expect.arrayContaining(numbers));
    }
    expect(list).toHaveLength(1114);
  });

  it('finds citations in scenario names, cites fields and test titles', () => {
    expect(findRow('N-7')?.proofs).toContain('test/scenarios/nodes.yaml: N-7-paused-node-is-no-target');
    expect(findRow('P-22')?.proofs).toContain('test/scenarios/nodes.yaml: N-7-paused-node-is-no-target');
    expect(findRow('R-57')?.proofs).toContain(
      'test/unit/domain/cluster/policy.test.ts: allows only one Distributed Transaction Coordinator per cluster (R-57)',
    );
  });

  it('reports exemptions only for known facts that have no tests', () => {
    expect(Object.keys(factsRequiringTests)).toEqual(expect.arrayContaining(Object.keys(reasons)));
    for (const { proofs, reason } of list) expect(proofs.length === 0 || reason === null).toBe(true);
    expect(findRow('Q-26')).toMatchObject({ proofs: [], reason: expect.stringContaining('Windows 2000') });
  });

  it('exits with 0 only if every fact is tested or exempt, and lists any that are not', async () => {
    const missing = list.filter(({ proofs, reason }) => proofs.length === 0 && reason === null);
    const { code, out, errors } = await sim();
    expect([code, errors]).toEqual([missing.length === 0 ? 0 : 1, '']);
    for (const { id } of missing) expect(out.split('\n').at(-1)?.split(' ')).toContain(id);
    expect(out).toMatch(/^all +1114 +\d+ +\d+ +\d+$/m);
  });

  it('distinguishes tested, exempt and missing facts', () => {
    const rows = computeFactCoverage(['a', 'b', 'c'], { a: 'why', b: 'why' }, new Map([['a', ['x']]]));
    expect(rows).toEqual([
      { id: 'a', proofs: ['x'], reason: null },
      { id: 'b', proofs: [], reason: 'why' },
      { id: 'c', proofs: [], reason: null },
    ]);
  });

  it('exits with 2 for unknown arguments', async () => {
    expect(await sim('N-1')).toMatchObject({ code: 2, out: '' });
    expect(await sim('--all')).toMatchObject({ code: 2, out: '' });
  });
});
