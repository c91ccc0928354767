import { listProposals, proposalSpecs, type World } from '#domain';
import type { ScriptTarget } from './script-runner.ts';

/** The first command of a run in real-time mode. */
export const START_REAL_TIME = { type: 'startRealTime', shiftRules: true } as const;

export const isRealTimeShift = ({ goal }: World): boolean => goal.incident?.shift !== undefined;

/** Starts a real-time shift for a level's script, and answers the colleague's proposal correctly on its behalf. */
export function startScriptedShift(target: ScriptTarget): ScriptTarget {
  target.submit(START_REAL_TIME);
  return {
    ...target,
    advanceTo(at) {
      target.advanceTo(at);
      for (const { id, state } of listProposals(target.world()))
        if (state === 'open')
          target.submit({ type: 'answerProposal', proposal: id, approve: proposalSpecs[id].isGood });
    },
  };
}
