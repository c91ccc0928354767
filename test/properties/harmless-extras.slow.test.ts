import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ProvableLevel } from '#levels';
import { createSession, dealLevel, runScript, type Session } from '#session';
import { builtInLevels } from '../../src/cli/load-level.ts';
import { levelCalled } from '../levels/support.ts';
import {
  type Extra,
  type ExtraKind,
  extraCommand,
  inOtherOrder,
  type OtherWay,
  otherWays,
  withOtherNames,
} from './harmless-extras.ts';

/** The number of variations per level. Set `EXTRA_WAYS` to test more. */
const WAYS = Number(process.env['EXTRA_WAYS'] ?? 16);

/** Patches the session to submit extra commands between its regular ones. */
function addExtras(session: Session, extras: readonly Extra[], done: Set<ExtraKind>): void {
  const submit = session.submit.bind(session);
  let given = 0;
  let pending = extras;
  session.submit = (command, actor) => {
    const verdict = submit(command, actor);
    given += 1;
    pending = pending.filter(({ kind, afterStep }) => {
      const extra = afterStep <= given ? extraCommand(session.frame().world, kind) : null;
      if (extra === null || !submit(extra).ok) return true;
      done.add(kind);
      return false;
    });
    return verdict;
  };
}

/**
 * Plays a variation of the reference solution. Returns null if the steps were reordered and one was rejected.
 */
function play(level: ProvableLevel, way: OtherWay, done: Set<ExtraKind>) {
  const { reference } = dealLevel(level, way.seed);
  const named = way.otherNames ? withOtherNames(reference) : reference;
  const script = inOtherOrder(named, way.swaps);
  const session = createSession({ level, seed: way.seed });
  addExtras(session, way.extras, done);
  const { refused } = runScript(session, script, level.setup.deadlineMs + 1);
  if (refused.length > 0 && script.some((step, index) => step !== named[index])) return null;
  const { outcome, medal, objectives } = session.report();
  return {
    refused: refused.map(({ command, verdict }) => `${command.type}: ${verdict.reason}`),
    outcome,
    medal,
    open: objectives.filter(({ metAtMs }) => metAtMs === null).map(({ id }) => id),
  };
}

describe.each(builtInLevels())('level %s', (id) => {
  it('awards gold despite harmless extra commands, different names or reordered steps', () => {
    const level = levelCalled(id);
    const done = new Set<ExtraKind>();
    let played = 0;
    fc.assert(
      fc.property(otherWays(level.reference.length), (way) => {
        const end = play(level, way, done);
        if (end === null) return;
        played += 1;
        expect(end).toEqual({ refused: [], outcome: 'won', medal: 'gold', open: [] });
      }),
      { numRuns: WAYS, seed: 11 },
    );
    expect(played).toBeGreaterThan(WAYS / 3);
    // A variant's solution may have only one step, which leaves few opportunities for extra commands.
    expect(done.size).toBeGreaterThanOrEqual(levelCalled(id).twists === undefined ? 3 : 2);
  });
});
