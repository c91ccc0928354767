import type { Translate } from '#i18n';
import type { Fact, Finding } from '#session';
import { capitalize, describeDeed, describeStep, describeTaskPart } from './command-text.ts';
import {
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
} from './conduct-text.ts';
import { describeDomainEvent } from './event-text.ts';
import { describeMissingPart } from './missing-part-text.ts';
import { describeProblem } from './problem-text.ts';
import { explainLapse, explainOutage } from './year-text.ts';

/** How a view writes the things that a finding refers to. */
export interface FindingContext {
  readonly translate: Translate;
  readonly formatTime: (at: number) => string;
  readonly formatUserMinutes: (userMs: number) => string;
  readonly nameObjective: (id: string) => string;
  readonly nameCause: (id: string) => string;
}

/** The sentences of a finding, in reading order. Any of them can be empty. */
export interface FindingText {
  /** What the trainee did, and when. */
  readonly action: string;
  /** What was wrong, or what followed from the action. */
  readonly fact: string;
  /** What to do instead. */
  readonly advice: string;
}

type Explanation = readonly [fact: string, advice: string];
type FindingOf<Kind extends Finding['kind']> = Extract<Finding, { kind: Kind }>;

const join = (...sentences: readonly (string | false | undefined)[]): string =>
  sentences.flatMap((one) => (one ? capitalize(one) : [])).join(' ');

/** Makes a text use its `_past` form, if it has one. */
export const inPast =
  (translate: Translate): Translate =>
  (key, params) =>
    translate(key, { ...params, context: 'past' });

/** Says what is wrong and what follows from it, or else what was wrong. */
export function describeFact(fact: Fact, isPast: boolean, context: FindingContext): string {
  const translate = isPast ? inPast(context.translate) : context.translate;
  switch (fact.kind) {
    case 'wiring':
      return translate(`debrief:finding.wiring.${fact.cables}`, {
        subject: fact.subject,
        source: fact.source ?? '',
      });
    case 'cause':
      return translate('debrief:finding.unfixed', { name: context.nameCause(fact.cause) });
    case 'objective':
      return translate('debrief:finding.undone', { name: context.nameObjective(fact.objective ?? '') });
    case 'downtime':
    case 'usersDown':
    case 'mailMissing':
      return translate('debrief:finding.usersDown', {});
    default:
      return isPast && fact.kind === 'weakness' && !fact.deviation
        ? `${describeWeakness(fact, context.translate)}.`
        : describeProblem(fact, translate);
  }
}

/** The action has named the cable by one end, and the fact would name it by the other. */
const describeEffect = (fact: Fact, { action }: Finding, isPast: boolean, context: FindingContext): string =>
  !isPast && action?.type === 'disconnectCable' && fact.kind === 'damage' && fact.damage === 'cableUnplugged'
    ? context.translate('debrief:finding.stillUnplugged', {})
    : describeFact(fact, isPast, context);

/** Returns the general rule for a fact, for a finding that has no tested steps. */
function adviseOnFact(finding: FindingOf<'fact'>, translate: Translate): string {
  const { fact, action, isPast, cost, correctedAt } = finding;
  if (isPast && cost === undefined) return '';
  if (correctedAt !== undefined && cost?.weaknesses.length) return translate('debrief:finding.fixEarly', {});
  if (fact.kind === 'weakness') return fact.deviation ? '' : describeWeaknessFix(fact, translate);
  if (fact.kind === 'wiring' && fact.source)
    return translate('debrief:finding.moveCord', { source: fact.source });
  if (fact.kind === 'cause') return translate('debrief:finding.fixCauses', {});
  return fact.kind === 'objective'
    ? translate(`debrief:finding.${action ? 'checkObjectives' : 'recurred'}`, {})
    : '';
}

function explain(finding: Finding, context: FindingContext): Explanation {
  const { translate, formatTime, formatUserMinutes, nameObjective } = context;
  const time = formatTime(finding.at ?? 0);
  const say = (key: string, params = {}) => translate(`debrief:finding.${key}`, { time, ...params });
  const part = 'part' in finding && finding.part && describeMissingPart(finding.part, translate);
  switch (finding.kind) {
    case 'fact':
      return [
        join(describeEffect(finding.fact, finding, finding.isPast === true, context), part),
        adviseOnFact(finding, translate),
      ];
    case 'objective':
      return [join(say('unmet', { name: nameObjective(finding.objective) }), part), ''];
    case 'step': {
      const { task, state } = finding;
      const why = describeTaskPart(task, 'why', translate);
      const lack = state === 'open' && describeTaskPart(task, 'lack', translate);
      return [join(lack || say(`step.${state === 'open' ? 'next' : state}`), why), ''];
    }
    case 'mailLoss':
      return finding.cause === null
        ? [translate('debrief:verdict.safety.mailMissing', {}), say('recoverMail')]
        : [translate(`debrief:mistakes.lossCause.${finding.cause}`, {}), ''];
    case 'unsafeAct':
      return [
        describeUnsafeAct(finding.act, translate),
        describeSafePractice({ ...finding.act, command: finding.action ?? undefined }, translate),
      ];
    case 'outage': {
      const minutes = formatUserMinutes(finding.excessUserMs ?? 0);
      const excess = finding.excessUserMs !== undefined && say('excess', { minutes });
      return [join(say(`outage.${finding.how}`), excess), say(`outageAdvice.${finding.how}`)];
    }
    case 'deadEnd':
      return [say('deadEnd'), say(finding.task ? 'instead' : 'leaveOut')];
    case 'repairOrder':
      return [say('repairOrder'), ''];
    case 'lateRepair':
      return [
        say('lateRepair', { fault: describeDomainEvent(finding.fault, translate) }),
        say('repairEarly'),
      ];
    case 'failedTest': {
      if (finding.lateObjective === undefined) return [say('failedTest'), say('beReady')];
      const late = say('lateObjective', { name: nameObjective(finding.lateObjective) });
      const gaps = finding.gaps?.map((gap) => describeFact(gap, true, context)) ?? [];
      return [join(late, ...gaps, part && say('statusThen', { part })), say('prepareFirst')];
    }
    case 'missedDeadline':
      return [say('missedDeadline', { name: nameObjective(finding.due) }), say('keepDeadlines')];
    case 'waiting':
      return [
        say(`waiting.${finding.during}`, { minutes: formatUserMinutes(finding.userMs) }),
        say(`waitingAdvice.${finding.during}`),
      ];
    case 'yearLapse':
      return explainLapse(finding.lapse, finding.days, context);
    case 'yearOutage':
      return explainOutage(finding.outage, finding.at ?? 0, context);
    case 'wrongDiagnosis':
      return [
        translate(`debrief:verdict.diagnosis.${finding.grade}`, {}),
        say(`evidence.${finding.evidence}`),
      ];
  }
}

/** Says what a finding's action or weakness cost, as its replay measured it. */
function describeCost(
  { cost, related = [] }: Finding,
  { translate, formatUserMinutes }: FindingContext,
): string {
  if (cost === undefined) return '';
  const { userMs, isAlone, weaknesses } = cost;
  const key = weaknesses.length > 0 ? 'exposed' : isAlone ? 'alone' : 'action';
  const count = weaknesses.length || 1 + related.length;
  return translate(`debrief:finding.cost.${key}`, { minutes: formatUserMinutes(userMs), count });
}

/** Words a finding. Each sentence about the run repeats one of its proven claims (F6). */
export function describeFinding(finding: Finding, context: FindingContext): FindingText {
  const { translate, formatTime } = context;
  const { at, action, consequences = [], advice: tasks = [], correctedAt } = finding;
  const [fact, rule] = explain(finding, context);
  const steps = tasks
    .map((task) => `${describeStep(task, translate)}.`)
    .filter((step, index, all) => step !== all[index - 1]);
  const isTested = steps.length > 0 && finding.kind !== 'unsafeAct' && finding.kind !== 'deadEnd';
  return {
    action:
      action === null
        ? ''
        : translate('debrief:finding.action', {
            time: formatTime(at ?? 0),
            deed: describeDeed(action, translate),
          }),
    fact: join(
      fact,
      correctedAt !== undefined && translate('debrief:finding.corrected', { time: formatTime(correctedAt) }),
      ...consequences.map((one) => describeEffect(one, finding, false, context)),
      describeCost(finding, context),
    ),
    advice: join(
      !isTested && rule,
      ...steps,
      finding.kind === 'deadEnd' && finding.task && describeTaskPart(finding.task, 'why', translate),
      finding.restoresService && translate('debrief:finding.restoresService', {}),
    ),
  };
}

export const joinFindingText = ({ action, fact, advice }: FindingText): string => join(action, fact, advice);
