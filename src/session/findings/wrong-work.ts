// Detects what a trainee did wrong: lost mail, unsafe acts, and what they built or set wrongly.
import type { WeaknessId } from '#domain';
import type { MissingPartCode } from '#domain/selectors';
import { minutes } from '#kernel';
import { listMailLossCauses } from '../counterfactual/database-actions.ts';
import { listConflicts } from '../help/open-steps.ts';
import { getFactKey, isTrue, listWrongFacts } from './facts.ts';
import type { Candidate, Claim, Fact } from './finding-types.ts';
import { holds, type RunHistory, type State, toMoment } from './run-history.ts';

/** Good work passes through these weaknesses, so they are mistakes only if they are left or cost downtime. */
const PASSING: readonly WeaknessId[] = [
  'adapterDisconnected',
  'backupNotScheduled',
  'backupOutdated',
  'checksOff',
  'controllerDown',
  'dnsRecordMissing',
  'exchangeMissing',
  'exchangeVersion',
  'forceQuorumLeft',
  'frontEndStopped',
  'networkDown',
  'noCertificate',
  'nodeDown',
  'nodeOff',
  'nodePaused',
  'oldPassword',
  'overwriteAllowed',
  'partOutOfService',
  'powerFeedLost',
  'publicStoreDismounted',
  'raidDegraded',
  'recoveryGroupLeft',
  'recoveryMode',
  'resourceOffline',
  'serviceStopped',
  'singleFeed',
  'singlePath',
  'staysOffline',
  'upsLost',
  'witnessFailed',
];

const UNFINISHED: readonly MissingPartCode[] = [
  'notSupplied',
  'noWitness',
  'planClusterDisk',
  'planGroupRemains',
  'planZonesOff',
  'powerFeeds',
];

/** A cable that is missing has not been plugged in yet. One in another port shows in the wiring or the plan. */
export const isPassing = (fact: Fact): boolean =>
  fact.kind === 'conflict'
    ? fact.conflict === 'misplaced'
    : fact.kind === 'weakness' &&
      (PASSING.includes(fact.weakness) || UNFINISHED.includes(fact.deviation?.code ?? 'risk'));

export function detectConduct(run: RunHistory): readonly Candidate[] {
  const { dataLoss } = run.session.report();
  const causes = dataLoss ? listMailLossCauses(run.session) : [];
  const seqs = causes.flatMap(({ command }) => run.log.find((entry) => entry.command === command)?.seq ?? []);
  const toClaim = (all: readonly number[]): Claim => ({
    kind: 'caused',
    fact: { kind: 'mailMissing' },
    moment: toMoment(run.end),
    seqs: [...new Set(all)],
    // A restore that recovers more mail takes longer.
    laterMs: minutes(30),
  });
  const losses = causes.map(({ kind }, index): Candidate => {
    const own = seqs.slice(index, index + 1);
    // Each of two causes can lose the mail by itself.
    return {
      subject: { kind: 'mailLoss', cause: kind },
      rank: 'conduct',
      needs: [[toClaim(own), toClaim([...own, ...seqs])]],
    };
  });
  const acts = (run.assessment?.unsafeActs ?? []).map(
    (act): Candidate => ({
      subject: { kind: 'unsafeAct', act },
      rank: 'conduct',
      // A failback is due to the group's policy, and not to the step that brought its node back.
      ...(act.constraint?.kind === 'noFailback' ? { at: act.at } : { action: run.findEntry(act.seq) }),
    }),
  );
  const yieldsTo = ({ subject }: Candidate) => subject.kind === 'mailLoss';
  const unrecovered = {
    subject: { kind: 'mailLoss', cause: null },
    rank: 'conduct',
    isOpenWork: !run.isWon,
    yieldsTo,
  } as const;
  return [...losses, ...acts, ...(dataLoss ? [unrecovered] : [])];
}

/** Lists the wrong facts of a state that the level did not begin with, and that its solution never has. */
export const listOwnFacts = (run: RunHistory, { world }: State): readonly Fact[] =>
  [...listWrongFacts(world), ...listConflicts(world, run.steps)].filter(
    (fact) => !isPassing(fact) && !isTrue(run.start, fact) && !run.isInSolution(fact),
  );

/** Detects the mistakes that the trainee made and then corrected (F8), each in the state in which it first shows. */
export function detectCorrections(run: RunHistory): readonly Candidate[] {
  const seen = new Set<string>();
  return run.states.slice(1, -1).flatMap((state) =>
    listOwnFacts(run, state).flatMap((fact): readonly Candidate[] => {
      if (seen.has(getFactKey(fact)) || isTrue(run.end.world, fact)) return [];
      seen.add(getFactKey(fact));
      const needs = [holds(fact, state), run.blame(fact, state), run.credit(fact, state)];
      const wasTested = run.assessment?.failedTests?.some(({ at }) =>
        isTrue(run.worldAt(run.momentAt(at)), fact),
      );
      return [{ subject: { kind: 'fact', fact }, rank: wasTested ? 'readiness' : 'corrected', needs }];
    }),
  );
}
