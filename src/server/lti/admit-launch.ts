import { assignLtiSeat, deriveLtiSeatId } from './assign-seat.ts';
import type { GradePassback } from './grade-passback.ts';
import { findGradePassbackProblem } from './grade-setup.ts';
import { getLinkRule, getOrCreateLinkClass } from './link-class.ts';
import type { LtiContext } from './lti-context.ts';
import type { LinkLaunch } from './verify-launch.ts';

/** Admits the launch of a link and returns where to redirect it: a learner's seat or the instructor's page. */
export async function admitLinkLaunch(
  context: LtiContext,
  grades: GradePassback,
  launch: LinkLaunch,
): Promise<string> {
  const { lti, warn } = context;
  const rule = getLinkRule(launch);
  const classRecord = await getOrCreateLinkClass(context, launch);
  await lti.setGradingRule(classRecord.id, rule);
  if (launch.lineItem !== '') await lti.setGradeColumn(classRecord.id, launch.lineItem);
  const problem = await findGradePassbackProblem(launch);
  if (problem !== null) warn(problem.logMessage);
  if (launch.role === 'learner') {
    const { token } = await assignLtiSeat(context, classRecord, launch);
    return `#/class/${classRecord.pin}?seat=${token}`;
  }
  await lti.instructorLaunched(classRecord.id, deriveLtiSeatId(classRecord, launch));
  grades.retryNow();
  const { code = 'ready', detail = '' } = problem ?? {};
  const level = launch.custom.level ?? '';
  return `#/class?${new URLSearchParams({ instructor: classRecord.id, level, grades: code, detail })}`;
}
