import {
  derivePlannedSettings,
  editYaml,
  recordSetupSteps,
  setupToLevelFile,
  stepToLevelFile,
} from '#authoring';
import { findAffectedObjectName, type InitialMailboxLayout, type World, type WorldSetup } from '#domain';
import { countAllAffectedUsers, getGenerationRules, rows } from '#domain/selectors';
import { t } from '#i18n';
import { type LevelText, levelSizeLimits, msToDuration } from '#levels';
import { fullLog, getBackupPolicy, type Session } from '#session';
import type { LevelFileContents } from '../../game/custom-levels/level-store.ts';
import { CHALLENGE_DESIGN, findSandboxId } from '../../platform/routes/sandbox-ids.ts';
import type { RunAnalysis } from './analyze-run.ts';
import { listObjectives, toCauseId } from './lab-objectives.ts';

/** The time limit until a repair has been recorded. It allows for the longest repairs. */
const RECORDING_DEADLINE = '24h';
const MAX_TITLE_LENGTH = 60;

const toYaml = (entries: Readonly<Record<string, unknown>>): string =>
  Object.entries(entries)
    .map(([key, value]) => editYaml('', [key], value))
    .join('');

/**
 * Returns the files of a case that starts in the analyzed state. The run's commands and faults become setup
 * steps. The reference solution is left for the instructor.
 */
export function createLabFiles(
  analysis: RunAnalysis,
  id: string,
  language: string,
  sandboxText: Pick<LevelText, 'title' | 'plan'>,
): LevelFileContents {
  const { session, causes, healthy } = analysis;
  const objectives = listObjectives(analysis);
  const { world } = session.frame();
  // The plan must not require a value that a mistake has set.
  const plan = derivePlannedSettings(sandboxText.plan, healthy);
  const { supportsExchange, isServerCore } = getGenerationRules(world);
  const level = {
    id,
    chapter: 'cases',
    course: { minutes: 10 + 10 * causes.length, difficulty: 2, skills: ['diagnosis'] },
    deadline: RECORDING_DEADLINE,
    horizon: '720h',
    certification: [supportsExchange ? '70-284.run-clusters' : 'server-plus.troubleshooting'],
    // The cluster view would label the node as paused, which is the whole diagnosis. Level 06 does the same.
    monitoring: causes.some(({ kinds }) => kinds.includes('nodePaused')) ? 'none' : 'alarms',
    tools: isServerCore ? ['failover-cluster-manager', 'powershell'] : session.level.tools,
    ...setupToLevelFile(getSetupAtStart(session)),
    ...(plan.length > 0 && { plan }),
    objectives: objectives.map(({ text: _, ...objective }) => objective),
    // Otherwise, reporting every possible fault to the technician could earn gold.
    constraints: [{ kind: 'noNeedlessCalls' }],
    causes: causes.map(({ kinds: [kind, ...otherKinds], components, fixed, clues, isAdditional }, index) => {
      const role = isAdditional ? 'contributing' : 'root';
      const graded = { role, kind, ...(otherKinds.length > 0 && { otherKinds }), components };
      return { id: toCauseId(index), ...graded, fixed, required: true, clues };
    }),
    past: recordHistory(analysis),
  };
  // The title of a challenge's design names the challenge, which means nothing to the lab's trainees.
  const isFromChallenge = findSandboxId(session.level.id) === CHALLENGE_DESIGN;
  const title = isFromChallenge
    ? t('lab:text.genericTitle')
    : t('lab:text.title', { template: sandboxText.title });
  const count = causes.length;
  const ticket = countAllAffectedUsers(world) > 0 ? 'ticket' : 'ticketWithoutOutage';
  const text = {
    title: title.slice(0, MAX_TITLE_LENGTH),
    summary: t('lab:text.summary', { count: causes.filter(({ isAdditional }) => !isAdditional).length }),
    briefing: [t(`lab:text.${ticket}`, { count })],
    plan: sandboxText.plan,
    objectives: Object.fromEntries(objectives.map((objective) => [objective.id, objective.text])),
    causes: Object.fromEntries(causes.map(({ summary }, index) => [toCauseId(index), { summary }])),
    lessons: [],
  };
  return {
    'level.yaml': toYaml(level),
    'solution.yaml': toYaml({ steps: [] }),
    'blunders.yaml': toYaml({ blunders: [] }),
    [`text.${language}.yaml`]: toYaml(text),
  };
}

/** Explains why a design is too large for a level file. Returns null if it fits. */
export function describeOversizedDesign({ devices, computers }: WorldSetup): string | null {
  const limits = levelSizeLimits;
  if (computers.length > limits.computers)
    return t('lab:dialog.tooManyComputers', { actual: computers.length, limit: limits.computers });
  if (devices.length > limits.devices)
    return t('lab:dialog.tooManyDevices', { actual: devices.length, limit: limits.devices });
  return null;
}

/** Moves time 0 to the session's present, so that the clock and the transaction logs continue from there. */
function getSetupAtStart(session: Session): WorldSetup {
  const { setup } = session.level;
  const { world } = session.frame();
  const backupPolicy = getBackupPolicy(session.level);
  const mailboxes = Object.entries(listMailboxLayouts(setup, world)).map(([name, layout]) => {
    const isTruncated = (layout.backupPolicy ?? backupPolicy) === 'nightly';
    const logsFromMs = layout.logsFromMs ?? (isTruncated ? undefined : 0);
    return [name, logsFromMs === undefined ? layout : { ...layout, logsFromMs: logsFromMs - world.now }];
  });
  return {
    ...setup,
    startsAtMs: setup.startsAtMs + world.now,
    // The default policy depends on the level's faults, so it could differ from the sandbox's.
    backupPolicy,
    mailUsers: setup.mailUsers || Math.max(1, ...rows(world, 'evs').map(({ users }) => users)),
    mailboxes: Object.fromEntries(mailboxes),
  };
}

/** Adds the virtual servers that were created during the run. The first of them received `mailUsers`. */
function listMailboxLayouts(setup: WorldSetup, world: World): Readonly<Record<string, InitialMailboxLayout>> {
  const created = rows(world, 'evs')
    .filter(({ name }) => setup.mailboxes?.[name] === undefined)
    .map(({ name }, index) => [name, { users: index === 0 ? setup.mailUsers : 0, storageGroups: 1 }]);
  return { ...setup.mailboxes, ...Object.fromEntries(created) };
}

/** Returns the sandbox's setup steps, followed by every accepted command and fault of the run. */
function recordHistory({ session, causes }: RunAnalysis) {
  const { past } = session.level;
  const { world } = session.frame();
  // Both lists are in the order of submission, whereas sequence numbers start over after an upgrade.
  const verdicts = world.events.filter(
    ({ type }) => type === 'command.accepted' || type === 'command.refused',
  );
  const log = fullLog(session);
  const entries = log.filter((_, index) => verdicts.at(index - log.length)?.type === 'command.accepted');
  // A cable is unplugged at the end that its objective checks.
  for (const fault of causes.flatMap(({ injected }) => (injected?.fault === 'cable' ? injected : []))) {
    const index = entries.findLastIndex(
      ({ command }) =>
        command.type === 'injectFault' &&
        command.fault === 'cable' &&
        findAffectedObjectName(world, 'cable', command.target) ===
          findAffectedObjectName(world, 'cable', fault.target),
    );
    const entry = entries[index];
    const command = {
      type: 'injectFault',
      fault: 'cable',
      target: { kind: 'port', port: fault.hit },
    } as const;
    if (entry !== undefined) entries[index] = { ...entry, command };
  }
  return {
    steps: [...(past?.steps ?? []).map(stepToLevelFile), ...recordSetupSteps(session, entries).steps],
    lasts: msToDuration((past?.lengthMs ?? 0) + world.now),
  };
}
