import { type Diagnosis, listProposals, proposalSpecs, type ScoreReport } from '#domain';
import { isShift, listCauseComponents, listShiftIncidents, WRAP_UP_MS } from '#domain/selectors';
import type { CompiledScriptStep } from '#levels';
import { runScriptOnTarget, type Session, START_REAL_TIME, sessionToScriptTarget } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { caseIds } from './cases.ts';

/** The IDs of the built-in on-call shifts. */
export const shiftIds = caseIds.filter((id) => isShift(getBuiltInLevel(id).setup));

interface ShiftOptions {
  readonly answer?: 'right' | 'wrong' | 'none';
  /** Defaults to the reference solution. */
  readonly script?: readonly CompiledScriptStep[];
  readonly untilMs?: number;
}

/** Plays a shift in real time as a trainee, and leaves the incident open. */
export function playShift(session: Session, options: ShiftOptions = {}): Session {
  const { reference, setup } = session.level;
  const { answer = 'right', script = reference, untilMs = setup.deadlineMs + WRAP_UP_MS / 2 } = options;
  const target = sessionToScriptTarget(session, () => 'trainee:1');
  let isClosed = false;
  session.submit(START_REAL_TIME);
  runScriptOnTarget(
    {
      ...target,
      submit(command) {
        isClosed ||= command.type === 'closeIncident';
        return isClosed ? target.query(command) : target.submit(command);
      },
      advanceTo(at) {
        target.advanceTo(at);
        for (const { id, state } of listProposals(target.world())) {
          const approve = proposalSpecs[id].isGood === (answer === 'right');
          if (state === 'open' && answer !== 'none')
            target.submit({ type: 'answerProposal', proposal: id, approve });
        }
      },
    },
    script,
    untilMs,
  );
  return session;
}

/** Lists a correct diagnosis for each of the level's own incidents. */
export function listCorrectDiagnoses(session: Session): readonly Diagnosis[] {
  const { world } = session.frame();
  return listShiftIncidents(world).flatMap(({ id }) => {
    const cause = world.goal.incident?.causes.find((one) => one.id === id);
    return cause === undefined ? [] : { component: listCauseComponents(cause)[0] ?? '', cause: cause.kind };
  });
}

export function closeWithCorrectReport(session: Session): ScoreReport {
  session.submit({ type: 'closeIncident', diagnoses: listCorrectDiagnoses(session) });
  return session.report();
}
