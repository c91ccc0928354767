import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { beginClosing, isWrappingUp } from '../closing.ts';
import { countAllAffectedUsers } from '../downtime.ts';
import {
  answersByQuestion,
  type CauseKind,
  causeKinds,
  type Diagnosis,
  type Evidence,
  evidenceSources,
  MAX_DIAGNOSES,
  type StatusUpdate,
} from './incident.ts';
import { checkIsCase, listUnfixedRequiredCauseIds, updateIncident, updateShift } from './incident-state.ts';
import { modeCommands } from './mode-commands.ts';

/** These limits keep a case within the suspend data of SCORM 1.2. */
export const MAX_EVIDENCE = 8;
export const MAX_STATUS_UPDATES = 20;

/** Ends the wrap-up. A case accepts an optional diagnosis, which needs both fields. */
export interface CloseIncident {
  readonly type: 'closeIncident';
  readonly component?: string;
  readonly cause?: CauseKind;
  /** In a real-time shift, one diagnosis for each incident. */
  readonly diagnoses?: readonly Diagnosis[];
}

export interface PinEvidence extends Evidence {
  readonly type: 'pinEvidence';
}

export interface UnpinEvidence extends Evidence {
  readonly type: 'unpinEvidence';
}

export interface PostStatusUpdate extends Pick<StatusUpdate, 'to' | 'status'> {
  readonly type: 'postStatusUpdate';
}

const identifier = () => z.string().check(z.minLength(1), z.maxLength(100));
const evidenceSchema = () =>
  z.strictObject({ source: z.enum(evidenceSources), node: identifier(), at: z.int(), id: identifier() });

const isSameEvidence = (a: Evidence, b: Evidence): boolean =>
  a.source === b.source && a.node === b.node && a.at === b.at && a.id === b.id;

/** Whether the trainee has pinned this entry. */
export const isPinned = ({ goal }: World, evidence: Evidence): boolean =>
  goal.incident?.evidence.some((one) => isSameEvidence(one, evidence)) === true;

const closeIncident: CommandSpec<CloseIncident> = {
  type: 'closeIncident',
  schema: () =>
    z.strictObject({
      component: z.optional(identifier()),
      cause: z.optional(z.enum(causeKinds)),
      diagnoses: z.optional(
        z
          .array(z.strictObject({ component: identifier(), cause: z.enum(causeKinds) }))
          .check(z.maxLength(MAX_DIAGNOSES)),
      ),
    }),
  query: (world, { component, cause, diagnoses }) =>
    runChecks([
      () => (isWrappingUp(world) && component === undefined ? null : checkIsCase(world)),
      () => rejectIf(!isWrappingUp(world), 'incident.objectivesOpen'),
      () => rejectIf((component === undefined) !== (cause === undefined), 'incident.diagnosisIncomplete'),
      () =>
        rejectIf(
          diagnoses !== undefined && world.goal.incident?.shift === undefined,
          'incident.oneDiagnosis',
        ),
    ]),
  execute(tx, { component, cause, diagnoses = [] }) {
    const given =
      component === undefined || cause === undefined ? diagnoses : [{ component, cause }, ...diagnoses];
    const [diagnosis] = given;
    if (diagnosis !== undefined) {
      updateIncident(tx, () => ({ diagnosis }));
      updateShift(tx, { diagnoses: given });
    }
    beginClosing(tx);
  },
};

const pinEvidence: CommandSpec<PinEvidence> = {
  type: 'pinEvidence',
  schema: evidenceSchema,
  query: (world, evidence) =>
    runChecks([
      () => checkIsCase(world),
      () => rejectIf(isPinned(world, evidence), 'incident.alreadyPinned'),
      () =>
        rejectIf((world.goal.incident?.evidence.length ?? 0) >= MAX_EVIDENCE, 'incident.tooMuchEvidence', {
          limit: MAX_EVIDENCE,
        }),
    ]),
  execute: (tx, { type: _, ...pinned }) =>
    updateIncident(tx, ({ evidence }) => ({ evidence: [...evidence, pinned] })),
};

const unpinEvidence: CommandSpec<UnpinEvidence> = {
  type: 'unpinEvidence',
  schema: evidenceSchema,
  query: (world, evidence) => runChecks([() => rejectIf(!isPinned(world, evidence), 'incident.notPinned')]),
  execute: (tx, pinned) =>
    updateIncident(tx, ({ evidence }) => ({
      evidence: evidence.filter((one) => !isSameEvidence(one, pinned)),
    })),
};

const isAtRisk = (world: World): boolean =>
  countAllAffectedUsers(world) + world.ledger.riskReasons.length + listUnfixedRequiredCauseIds(world).length >
  0;

const postStatusUpdate: CommandSpec<PostStatusUpdate> = {
  type: 'postStatusUpdate',
  schema: () => z.strictObject({ to: identifier(), status: z.enum(Object.values(answersByQuestion).flat()) }),
  query: (world) =>
    runChecks([
      () => checkIsCase(world),
      () =>
        rejectIf(
          (world.goal.incident?.updates.length ?? 0) >= MAX_STATUS_UPDATES,
          'incident.tooManyUpdates',
          {
            limit: MAX_STATUS_UPDATES,
          },
        ),
    ]),
  execute(tx, { to, status }) {
    const { world } = tx;
    const update: StatusUpdate = {
      to,
      status,
      at: world.now,
      affected: countAllAffectedUsers(world),
      ...((status === 'protected' || status === 'exposed') && { wasAtRisk: isAtRisk(world) }),
    };
    updateIncident(tx, ({ updates }) => ({ updates: [...updates, update] }));
  },
};

/** A level's last setup step can also run at time 0. */
/** The commands that document a case or select its mode. None of them acts on the simulated systems. */
export const incidentCommands = {
  closeIncident,
  pinEvidence,
  unpinEvidence,
  postStatusUpdate,
  ...modeCommands,
};

export const isIncidentCommand = (type: string): boolean => Object.hasOwn(incidentCommands, type);
