import { commandNameKey, describeResourceFailure } from '#content';
import {
  assessRequest,
  type ChangeKind,
  findRequestOfIncident,
  hasRequest,
  type IncidentStatus,
  isAnsweredWell,
  isRepairLate,
  listYearIncidents,
  type Proposal,
  proposalSpecs,
  type RequestedProposal,
  type World,
} from '#domain';
import { gradeFaultDiagnosis } from '#domain/selectors';
import { t, translate } from '#i18n';
import { DAY_MS, hours } from '#kernel';
import {
  createOriginFinder,
  type Gap,
  isBrief,
  isHarmless,
  listNodeAbsences,
  listPossibleHarm,
  listYearStory,
  type OutageOrigin,
  type StoryItem,
} from '#session';
import { describeRepair, toProblem } from '../play/recovery/repair-text.ts';
import type { StatusTone } from '../shell/tone.tsx';
import { describeRedundancy, findConsequence, wasPresentAt } from './consequences.ts';
import { formatDay, formatIncident } from './year-text.ts';

/** A story item as the timeline shows it. */
export interface StoryLine extends Pick<StoryItem, 'id' | 'at' | 'minutes'> {
  readonly kind: StoryItem['kind'] | 'nodeAbsence';
  /** What users can have noticed of it. A class's timeline, which has no ledger, omits it. */
  readonly harm?: 'none' | 'brief' | 'long';
  /** The start of its downtime, which can be long after a latent fault. Without downtime, this is `at`. */
  readonly noticedAt: number;
  readonly title: string;
  readonly notes: readonly string[];
  readonly tone: StatusTone;
  /** Failures are drawn above the months, and planned work below them. */
  readonly isPlanned: boolean;
}

type Description = Pick<StoryLine, 'title' | 'notes' | 'tone' | 'isPlanned'>;

export function describeDiagnosis(world: World, incident: IncidentStatus): string {
  const { diagnosis } = incident;
  return diagnosis === null
    ? ''
    : t(`year:story.diagnosis.${gradeFaultDiagnosis(world, diagnosis, incident).grade}`);
}

function describeDecision(world: World, incident: IncidentStatus): string {
  const { id, proposal } = incident;
  if (proposal === null) return '';
  const values = { proposal: t(`proposals:change.${proposal}.title`) };
  const request = findRequestOfIncident(world, incident)?.request;
  if (request !== undefined)
    return t(`year:story.${request.incident === id ? 'afterApproval' : 'afterNotice'}`, values);
  return t(`year:story.${proposalSpecs[proposal].isGood ? 'afterRefusal' : 'afterApproval'}`, values);
}

function describeIncident(world: World, incident: IncidentStatus, item: StoryItem): Description {
  const { isOpen, isSuperseded, proposal, source, at, repairedAt, outageAt } = incident;
  const isLate = isRepairLate(world, incident);
  const isAvoidable = proposal !== null || (source === 'software' && (repairedAt ?? at) - at > 2 * DAY_MS);
  const isNeglected = isOpen || isSuperseded || isLate || isAvoidable;
  const quietTone = isHarmless(world, incident) ? 'good' : 'neutral';
  return {
    title: formatIncident(incident),
    notes: [
      describeDecision(world, incident),
      outageAt !== null && outageAt - at >= DAY_MS
        ? t('year:story.latent', { day: formatDay(outageAt) })
        : '',
      describeRedundancy(world, incident, item),
      isOpen ? `${t('year:story.notRepaired')} ${describeRepair(world, toProblem(incident))}` : '',
      isSuperseded ? t('year:story.warningIgnored') : '',
      isLate && repairedAt !== null
        ? t('year:story.repairedLate', { days: Math.ceil((repairedAt - at) / DAY_MS) })
        : '',
      describeDiagnosis(world, incident),
    ],
    tone: item.minutes > 0 ? 'alarm' : isNeglected ? 'warning' : quietTone,
    isPlanned: source === 'change',
  };
}

function describeRequest(proposal: RequestedProposal, isOver: boolean): readonly string[] {
  const { id, request } = proposal;
  const { progress, isRevised } = request;
  const assessment = assessRequest(proposal);
  const hasSetback = progress === 'overtaken' || progress === 'aborted' || progress === 'undone';
  return [
    isRevised ? t('year:story.request.revised') : '',
    hasSetback ? t(`year:story.request.${progress}`) : '',
    isOver ? t(`year:story.request.${assessment}`) : '',
    isOver && assessment === 'needless' ? t(`proposals:change.${id}.needless`) : '',
    (isOver || proposal.state === 'refused') && assessment === 'unsafe'
      ? t(`proposals:change.${id}.lesson`)
      : '',
  ];
}

/** Until the year is over, the story does not say whether a decision was right. */
function describeProposal(proposal: Proposal, isOver: boolean): Description {
  const { id, state } = proposal;
  const isRight = hasRequest(proposal)
    ? isAnsweredWell(proposal)
    : proposalSpecs[id].isGood === (state === 'approved');
  const lessons = isOver ? [t(`proposals:change.${id}.lesson`)] : [];
  return {
    title: t(`year:story.proposal.${state}`, { proposal: t(`proposals:change.${id}.title`) }),
    notes: hasRequest(proposal) ? describeRequest(proposal, isOver) : lessons,
    tone: !isOver ? 'neutral' : isRight ? 'good' : 'warning',
    isPlanned: true,
  };
}

/** Work that completes a change or a repair within this time is taken to be part of it. */
const CHANGE_MS = hours(4);

function nameOwnWork(world: World, { at }: StoryItem): string {
  const done = world.events.find(
    (one) => one.type === 'year.changeDone' && one.at >= at && one.at <= at + CHANGE_MS,
  );
  if (done?.type === 'year.changeDone')
    return t('year:story.maintenance', { change: t(`year:change.${done.data.change as ChangeKind}.title`) });
  const repaired = listYearIncidents(world).find(
    ({ repairedAt, ...one }) =>
      repairedAt !== null && one.at <= at && at <= repairedAt && repairedAt <= at + CHANGE_MS,
  );
  return repaired ? t('year:story.repairWork', { fault: formatIncident(repaired) }) : t('year:story.ownWork');
}

function explainFullLogDrive(world: World, { at }: StoryItem): readonly string[] {
  const origins = listYearIncidents(world)
    .filter((one) => ['tapeDrive', 'storeLeftDismounted'].includes(one.faultKind) && wasPresentAt(one, at))
    .flatMap((one) => [
      t('year:story.backupsStopped', { day: formatDay(one.at), fault: formatIncident(one) }),
      describeDecision(world, one),
    ]);
  return [t('year:story.fullLogDriveCause'), ...origins];
}

const changeTones = { open: 'neutral', done: 'good', missed: 'alarm' } as const;

function describe(world: World, item: StoryItem, isOver: boolean): Description {
  if (item.kind === 'incident') return describeIncident(world, item.incident, item);
  if (item.kind === 'proposal') return describeProposal(item.proposal, isOver);
  if (item.kind === 'ownWork')
    return { title: nameOwnWork(world, item), notes: [], tone: 'neutral', isPlanned: true };
  if (item.kind !== 'change') {
    const notes = item.kind === 'fullLogDrive' ? explainFullLogDrive(world, item) : [];
    return { title: t(`year:story.${item.kind}`), notes, tone: 'alarm', isPlanned: false };
  }
  const { kind, state } = item.change;
  const title = t(`year:story.change.${state}`, { change: t(`year:change.${kind}.title`) });
  return { title, notes: [], tone: changeTones[state], isPlanned: true };
}

function describeOrigin({ trigger, blocker }: OutageOrigin): readonly string[] {
  const notes: string[] = [];
  if (trigger)
    notes.push(t('year:story.trigger', { command: translate(commandNameKey(trigger.command), {}) }));
  if (blocker) {
    const { command, at } = blocker.action;
    notes.push(
      describeResourceFailure(blocker.reason, translate),
      t('year:story.ownOrigin', { command: translate(commandNameKey(command), {}), day: formatDay(at) }),
    );
  }
  return notes;
}

/** Whether the trainee can know of an incident. An inspection of the rack finds every failed part. */
const isKnown = ({ source, isOpen, outageAt, isExplained }: IncidentStatus): boolean =>
  source === 'hardware' || source === 'change' || !isOpen || outageAt !== null || isExplained;

const rateHarm = (entries: StoryItem['entries']): NonNullable<StoryLine['harm']> =>
  entries.length === 0 ? 'none' : isBrief(entries) ? 'brief' : 'long';

/** A shorter absence is part of a restart or a repair. */
function describeAbsence({ now }: World, { name: node, from: at, to }: Gap): readonly StoryLine[] {
  const count = Math.floor((Math.min(to, now) - at) / DAY_MS);
  if (count < 1) return [];
  return [
    {
      id: `absence:${node}:${at}`,
      kind: 'nodeAbsence',
      at,
      noticedAt: at,
      minutes: 0,
      harm: 'none',
      title: t('year:story.absence.title', { node }),
      notes: [t(`year:story.absence.${to > now ? 'open' : 'ended'}`, { count })],
      tone: 'warning',
      isPlanned: false,
    },
  ];
}

/** Describes the year so far. A latent fault appears only when it has shown itself, or when the year is over. */
export function listStoryLines(world: World): readonly StoryLine[] {
  const isOver = world.goal.outcome !== 'running';
  const story = listYearStory(world);
  const findOrigin = createOriginFinder(world);
  const lines = story
    .filter((item) => isOver || item.kind !== 'incident' || isKnown(item.incident))
    .map((item): StoryLine => {
      const { notes, ...description } = describe(world, item, isOver);
      const origins = item.kind === 'proposal' ? [] : describeOrigin(findOrigin(item.entries));
      const consequence = item.kind === 'incident' ? findConsequence(world, item.incident, story) : undefined;
      return {
        id: item.id,
        kind: item.kind,
        at: item.at,
        noticedAt: item.entries[0]?.from ?? item.at,
        minutes: item.minutes,
        harm: rateHarm(item.kind === 'incident' ? listPossibleHarm(world, item.incident) : item.entries),
        ...description,
        ...(consequence?.isHarmful && description.tone !== 'alarm' && { tone: 'warning' as const }),
        notes: [...origins, ...notes, consequence?.text ?? ''].filter(Boolean),
      };
    });
  const absences = listNodeAbsences(world).flatMap((gap) => describeAbsence(world, gap));
  return [...lines, ...absences].toSorted((a, b) => a.at - b.at);
}
