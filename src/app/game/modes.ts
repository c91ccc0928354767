import type { CompiledLevel } from '#levels';
import { getLevelActivity, type LevelActivity } from '#session/activities';

/** Everything that a mode can allow. A mode has only the features that its row lists. */
const features = [
  /** The speed control, undo, and the actions that close an incident or submit a design. */
  'controls',
  'restart',
  /** The briefing, the objectives and the score. */
  'objectives',
  /** Calling a technician and ordering parts. */
  'technician',
  /** The debrief, and the milestones that are announced during the run. */
  'debrief',
  'export',
  /** The result counts toward the user's medals and reviews. */
  'progress',
  'hints',
  /** The hint that names the cause of a case. */
  'answerHint',
  'coach',
  /** The handbook, and the glossary's explanations of terms. */
  'handbook',
  'clusterView',
  'failureTest',
  /** The debrief offers the failure test before the run has ended. */
  'rehearsal',
  /** A level can introduce the panels one at a time. */
  'gradualPanels',
  /** The user injects and repairs faults, and can undo that like any other action. */
  'faults',
  /** The run is a recording for the level editor, and links back to it. */
  'recording',
] as const;

export type Feature = (typeof features)[number];

export interface Mode {
  /**
   * Where the run is saved:
   * - `level`: as the level's current run, which a restart archives.
   * - `package`: in the same place, together with its SCORM grade.
   * - `lab`: under a key of its own, which a restart deletes.
   * - `seat`: with the state of a class seat.
   * - `server`: only on the class server.
   * - `tab`: in this tab's session storage.
   */
  readonly storage: 'level' | 'package' | 'lab' | 'seat' | 'server' | 'tab' | 'none';
  /**
   * What advances time: the user, the user while an exam's timer runs, the user unless the instructor pauses
   * or leads the class, or the log of a watched desk.
   */
  readonly clock: 'user' | 'exam' | 'class' | 'desk';
  /** What keeps the run from being played in two places: a lock among the tabs, or the class server. */
  readonly lock: 'browser' | 'server' | 'none';
  /** Where commands are executed: in this session, on the watched desk, or by the team's host. */
  readonly commands: 'local' | 'desk' | 'team';
  /** How much the cluster view and the inspector reveal. */
  readonly disclosure: 'full' | 'level' | 'exam';
  readonly features: readonly Feature[];
}

const AIDS = ['hints', 'answerHint', 'handbook', 'clusterView', 'failureTest'] as const;
const SCORED = ['controls', 'restart', 'objectives', 'technician', 'debrief', 'export', ...AIDS] as const;
const TRAINING = [...SCORED, 'progress', 'coach', 'gradualPanels'] as const;
const UNSCORED = ['controls', 'restart', 'handbook', 'clusterView', 'failureTest'] as const;

/** The ways to run a game. `ModeParts` makes each opener supply what its row requires. */
export const modes = {
  solo: {
    storage: 'level',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'level',
    features: [...TRAINING, 'rehearsal'],
  },
  /** An author records a level's hardware, starting state or solution. */
  editor: {
    storage: 'level',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'level',
    features: [...SCORED, 'rehearsal', 'recording'],
  },
  sandbox: {
    storage: 'level',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'full',
    features: [...UNSCORED, 'hints', 'export', 'faults'],
  },
  /** A year in production, which has its own goal and results. */
  year: {
    storage: 'level',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'level',
    features: [...UNSCORED, 'hints', 'technician', 'export', 'progress'],
  },
  /** The situation that a question or a handbook page describes. */
  exercise: {
    storage: 'tab',
    clock: 'user',
    lock: 'none',
    commands: 'local',
    disclosure: 'full',
    features: UNSCORED,
  },
  /** The cluster that is built from a challenge's design. */
  preview: {
    storage: 'none',
    clock: 'user',
    lock: 'none',
    commands: 'local',
    disclosure: 'full',
    features: ['controls', 'clusterView'],
  },
  /** A performance task in practice. */
  task: {
    storage: 'lab',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'exam',
    features: ['controls', 'restart', 'objectives', 'technician', 'clusterView'],
  },
  /** A lab or performance task in a self-study or hosted exam. */
  exam: {
    storage: 'lab',
    clock: 'exam',
    lock: 'browser',
    commands: 'local',
    disclosure: 'exam',
    features: ['controls', 'objectives', 'technician', 'clusterView'],
  },
  class: {
    storage: 'seat',
    clock: 'class',
    lock: 'server',
    commands: 'local',
    disclosure: 'level',
    features: TRAINING,
  },
  /** Two or three trainees share a lab. The coach would lead each of them through the others' work. */
  team: {
    storage: 'server',
    clock: 'class',
    lock: 'server',
    commands: 'team',
    disclosure: 'level',
    features: SCORED,
  },
  /** A lab in a SCORM package. */
  lms: {
    storage: 'package',
    clock: 'user',
    lock: 'browser',
    commands: 'local',
    disclosure: 'level',
    features: TRAINING,
  },
  /** An instructor watches a trainee's desk. */
  watch: {
    storage: 'none',
    clock: 'desk',
    lock: 'none',
    commands: 'desk',
    disclosure: 'level',
    features: ['objectives', 'technician', 'debrief', 'export', 'rehearsal', ...AIDS],
  },
} as const satisfies Readonly<Record<string, Mode>>;

export type ModeId = keyof typeof modes;

export type Permissions = Readonly<Record<Feature, boolean>>;

/** Returns the features of a mode. `limits` can turn features off for one run, but never on. */
export function getPermissions(mode: ModeId, limits: Partial<Permissions> = {}): Permissions {
  const row: Mode = modes[mode];
  const entries = features.map((one) => [one, row.features.includes(one) && limits[one] !== false]);
  return Object.fromEntries(entries) as Permissions;
}

/** The features that each layout can show. A year has no others in a class than it has in its own mode. */
const layoutFeatures: Readonly<Record<LevelActivity['layout'], readonly Feature[]>> = {
  room: features,
  workbench: features,
  quarters: modes.year.features,
};

/** Returns the features that a mode allows for a level. */
export function getRunPermissions(
  mode: ModeId,
  level: CompiledLevel,
  limits: Partial<Permissions> = {},
): Permissions {
  const shown = layoutFeatures[getLevelActivity(level).layout];
  const missing = features.filter((one) => !shown.includes(one)).map((one) => [one, false]);
  return getPermissions(mode, { ...limits, ...Object.fromEntries(missing) });
}
