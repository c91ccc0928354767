import {
  type DeviceSetup,
  type Directory,
  type DiskSetup,
  defaultTiming,
  type InitialComputerConfig,
  type Shelf,
  type TimingProfile,
  toPropertySettings,
  type WorldSetup,
} from '#domain';
import { exchangePrerequisiteComponents, withComponentDependencies } from '#domain/selectors';
import { err, ok, type Result } from '#kernel';
import { applyCausesToTexts } from './cause-text.ts';
import { compileChallenge, withMeanDurations } from './challenge/compile-challenge.ts';
import { checkLevelConsistency } from './check-level-consistency.ts';
import { checkPlan } from './check-plan.ts';
import { checkMistakeTexts, parseLevelTextsOrReport } from './check-texts.ts';
import { compileCauses, compileClues } from './compile-causes.ts';
import { compileDelegations } from './compile-delegations.ts';
import { compileFaultyRuns, compileScriptVariation, compileSteps } from './compile-script.ts';
import { compileColleagueActions, compileVariantPools, toScheduledFault } from './compile-variant-pools.ts';
import type { LevelSetupSteps, LevelWithFaultyRuns, UncheckedLevelData } from './compiled-level.ts';
import { consoleIds } from './console-ids.ts';
import { cardModels, createDeviceSetup, deviceModels, getRatingField } from './device-models.ts';
import { driveSizeToGb, toRaidSetup, toSparesCart } from './hardware-schema.ts';
import { type LevelError, LevelErrorCollector, type SourceLocator } from './level-error.ts';
import { levelHashOf } from './level-hash.ts';
import { withFallbackTexts } from './level-languages.ts';
import { type LevelFile, levelSchema } from './level-schema.ts';
import { toMailboxLayouts } from './mailbox-layouts.ts';
import { normalizeNameCase } from './normalize-name-case.ts';
import { parseWithSchema } from './parse-with-schema.ts';
import { applyPlanToTexts } from './plan-text.ts';
import { faultyRunsSchema, scriptSchema, solutionSchema } from './script-schema.ts';
import { durationToMs, sizeToMb, timeOfDayToMs, weekdayOffsetMs } from './units.ts';
import { checkScriptReferences } from './variants.ts';

/**
 * Checks and compiles a level's files. Returns either a complete level or all errors, never a partial level.
 */
export function compileLevel(
  sources: UncheckedLevelData,
  locate: SourceLocator,
): Result<LevelWithFaultyRuns, readonly LevelError[]> {
  const errors = new LevelErrorCollector(locate);
  for (const file of ['level', 'solution', 'blunders'] as const) {
    if (sources[file] === undefined) errors.add([file], 'file.missing', { file: `${file}.yaml` });
  }
  if (errors.list.length > 0) return err(errors.list);
  const parsed = parseWithSchema(levelSchema, sources.level, ['level'], errors);
  const solution = parseWithSchema(solutionSchema, sources.solution, ['solution'], errors);
  const blunders = parseWithSchema(faultyRunsSchema, sources.blunders, ['blunders'], errors);
  const level = parsed === null ? null : normalizeNameCase(parsed);
  if (level !== null) checkLevelConsistency(level, errors);
  const written = parseLevelTextsOrReport(sources, level, errors);
  if (level === null || solution === null || blunders === null) return err(errors.list);
  const objectives = level.objectives.map((objective) => objective.id);
  const reference = compileSteps(solution.steps, ['solution', 'steps'], errors);
  const alternatives = solution.alternatives?.map((entry, index) =>
    compileScriptVariation(entry, reference, ['solution', 'alternatives', index], errors),
  );
  const past = compileSetupSteps(level, sources, errors);
  const twists = compileVariantPools(level, errors);
  const faultyRuns = compileFaultyRuns(blunders, reference, objectives, errors);
  const colleagues = compileColleagueActions(level.colleagues, ['level'], errors);
  const causes = compileCauses(level, errors);
  const delegations = compileDelegations(level, errors);
  const tempting = faultyRuns
    .filter((_, index) => blunders.blunders[index]?.tempting)
    .map(({ expect: _, ...answer }) => answer);
  checkMistakeTexts(written, tempting, errors);
  checkPlan(level, errors);
  checkScriptReferences(level, solution, blunders, errors);
  if (errors.list.length > 0) return err(errors.list);
  const filled = applyPlanToTexts(written, level, errors);
  if (errors.list.length > 0) return err(errors.list);
  const texts = withFallbackTexts(filled);
  const setup = { ...toSetup(level), ...colleagues, ...causes, ...delegations.setup };
  const horizonMs = durationToMs(level.horizon);
  return ok({
    id: level.id,
    hash: levelHashOf({ setup, horizonMs, past, ...(twists === null ? {} : { twists }) }),
    setup,
    horizonMs,
    tools: consoleIds.filter((id) => level.tools.includes(id)),
    objectives: level.objectives.map(({ id, steps, solo }) => ({
      id,
      hints: texts.en?.objectives[id]?.hints.length ?? 0,
      ...(steps === undefined ? {} : { steps }),
      ...(solo === undefined ? {} : { isSolo: solo }),
    })),
    certification: level.certification,
    ...compilePlayOptions(level),
    reference,
    ...(alternatives === undefined ? {} : { alternatives }),
    ...(tempting.length === 0 ? {} : { tempting }),
    ...(delegations.fixes.length === 0 ? {} : { colleagueFixes: delegations.fixes }),
    past,
    ...(twists === null ? {} : { twists }),
    blunders: faultyRuns,
    ...(level.course === undefined ? {} : { course: level.course }),
    ...compileClues(level),
    // The causes of a level with variants are not known until a seed selects them.
    texts: twists === null ? applyCausesToTexts(texts, setup.causes) : texts,
  });
}

/** Compiles the keys that determine how a level is presented. They are not part of its hash. */
function compilePlayOptions(level: LevelFile) {
  return {
    ...(level.coach === undefined ? {} : { coach: level.coach }),
    ...(level.gradualPanels === undefined ? {} : { hasGradualPanels: level.gradualPanels }),
    ...(level.guidedTour === undefined ? {} : { isGuidedTour: level.guidedTour }),
    ...(level.teamLab === true ? { isTeamLab: true as const } : {}),
    ...(level.test === undefined ? {} : { isTest: level.test }),
    ...(level.monitoring === undefined ? {} : { monitoring: level.monitoring }),
    ...(testsDiagnosis(level) ? {} : { showsInternals: true as const }),
    ...(level.challenge?.year === undefined ? {} : { yearPlan: level.challenge.year }),
    ...(level.scripts === undefined ? {} : { scripts: level.scripts }),
  };
}

/** Whether the trainee must find the cause of a problem without help. */
function testsDiagnosis({ chapter, course, test }: LevelFile): boolean {
  const isTroubleshootingChapter = chapter === 'cases' || chapter === 'call';
  return isTroubleshootingChapter || test === true || course?.skills.includes('diagnosis') === true;
}

/** Compiles the preset steps, followed by the level's own. Errors in a preset point to the preset's file. */
export function compileSetupSteps(
  { past }: LevelFile,
  sources: Pick<UncheckedLevelData, 'presets'>,
  errors: LevelErrorCollector,
): LevelSetupSteps | null {
  if (past === undefined) return null;
  const presetSteps = past.presets.flatMap((name, index) => {
    const preset = sources.presets?.[name];
    if (preset === undefined) {
      errors.add(['level', 'past', 'presets', index], 'file.missing', { file: `presets/${name}.yaml` });
      return [];
    }
    const script = parseWithSchema(scriptSchema, preset, ['preset', name], errors);
    return compileSteps(script?.steps ?? [], ['preset', name, 'steps'], errors);
  });
  const levelSteps = compileSteps(past.steps, ['level', 'past', 'steps'], errors);
  return { steps: [...presetSteps, ...levelSteps], lengthMs: durationToMs(past.lasts) };
}

export function toSetup(level: LevelFile): WorldSetup {
  return {
    levelId: level.id,
    ...(level.generation === undefined ? {} : { generation: level.generation }),
    startsAtMs: weekdayOffsetMs(level.weekday) + timeOfDayToMs(level.starts),
    timing: toTiming(level),
    devices: level.devices.map((device) => toDevice(device, level.ratedPower)),
    ...(level.shelf === undefined ? {} : { shelf: toShelf(level.shelf, level.ratedPower) }),
    ...(level.spares === undefined ? {} : { spares: toSparesCart(level.spares) }),
    ...(level.sites === undefined ? {} : { sites: level.sites }),
    cables: level.cables.map(({ kind, from, to }) => ({ cableKind: kind, from, to })),
    disks: level.disks.map(toDisk),
    computers: level.computers.map(toComputer),
    directory: toDirectory(level.directory),
    ...(level.windowsCds === undefined ? {} : { windowsCds: level.windowsCds }),
    ...(level.servicePacks === undefined ? {} : { servicePacks: level.servicePacks }),
    ...(level.goexchange === undefined ? {} : { boughtLicences: level.goexchange }),
    accounts: level.accounts,
    mailUsers: level.users ?? level.mailUsers ?? 0,
    ...(level.mailboxes === undefined ? {} : { mailboxes: toMailboxLayouts(level.mailboxes) }),
    ...(level.backups === undefined ? {} : { backupPolicy: level.backups }),
    ...(level.clients === undefined ? {} : { clients: level.clients }),
    ...(level.frontEnds === undefined ? {} : { frontEnds: level.frontEnds }),
    ...(level.webAccess === undefined ? {} : { webAccess: level.webAccess }),
    objectives: level.objectives.map(({ id, need, plan, after, within, standing, despite }) => ({
      id,
      predicate: need,
      after,
      ...(plan === undefined ? {} : { plan: toPropertySettings(plan) }),
      ...(within === undefined ? {} : { dueMs: durationToMs(within) }),
      ...(standing === undefined ? {} : { isStanding: standing }),
      ...(despite === undefined ? {} : { despite }),
    })),
    ...(level.constraints === undefined ? {} : { constraints: level.constraints }),
    ...(level.plan === undefined ? {} : { plan: toPropertySettings(level.plan) }),
    ...(level.allowedWeaknesses === undefined ? {} : { allowedWeaknesses: level.allowedWeaknesses }),
    ...(level.diagnosisTime === undefined ? {} : { diagnosisMs: durationToMs(level.diagnosisTime) }),
    ...(level.challenge === undefined ? {} : { challenge: compileChallenge(level, level.challenge) }),
    deadlineMs: durationToMs(level.deadline),
    faults: level.faults.map(toScheduledFault),
  };
}

function toDevice(device: LevelFile['devices'][number], isRated: boolean | undefined): DeviceSetup {
  const { model, rating, hotSpares, zoning } = device;
  return {
    ...createDeviceSetup(device),
    ...getRatingField(model, isRated, rating),
    ...(hotSpares && { hotSparesGb: hotSpares.map(driveSizeToGb) }),
    ...(zoning === 'wwn' && { zonesByWwn: true }),
  };
}

function toDisk({
  array,
  number,
  size,
  dynamic = false,
  gpt = false,
  raid,
}: LevelFile['disks'][number]): DiskSetup {
  const kind = { ...(dynamic ? { dynamic } : {}), ...(gpt ? { gpt } : {}) };
  return { array, number, sizeMb: sizeToMb(size), ...kind, ...(raid && { raid: toRaidSetup(raid) }) };
}

/** Builds the Active Directory setup. `exchangePrepared` covers both ForestPrep and DomainPrep (E-39b). */
function toDirectory({
  exchangePrepared,
  controller,
  smtpDomains,
  otherControllers,
  ...rest
}: LevelFile['directory']): Directory {
  const prepared = { forestPrepared: exchangePrepared, domainPrepared: exchangePrepared };
  const policies = smtpDomains === undefined ? {} : { smtpDomains };
  const others = otherControllers?.map(({ device, address }) => ({
    device: `dev:${device}` as const,
    address,
  }));
  return {
    ...rest,
    ...prepared,
    ...policies,
    ...(others === undefined ? {} : { otherControllers: others }),
    controller: `dev:${controller}`,
  };
}

function toComputer({
  exchangePrerequisites,
  components,
  domain,
  clock,
  ...rest
}: LevelFile['computers'][number]): InitialComputerConfig {
  const installed = exchangePrerequisites
    ? exchangePrerequisiteComponents
    : withComponentDependencies(components);
  return {
    ...rest,
    windowsComponents: installed,
    ...(domain === 'none' ? { outsideDomain: true } : {}),
    ...(clock === undefined
      ? {}
      : { clockOffsetMs: 'ahead' in clock ? durationToMs(clock.ahead) : -durationToMs(clock.behind) }),
  };
}

function toShelf(
  { units, devices, cards }: NonNullable<LevelFile['shelf']>,
  isRated: boolean | undefined,
): Shelf {
  return {
    units,
    devices: devices.map(
      ({ model, count = null, edition = 'enterprise', exchangePrerequisites, disks, rating }) => ({
        listing: 'cluster' as const,
        slots: 0,
        ...deviceModels[model],
        ...getRatingField(model, isRated, rating),
        model,
        edition,
        left: count,
        disksMb: disks.map(sizeToMb),
        windowsComponents: exchangePrerequisites ? exchangePrerequisiteComponents : [],
      }),
    ),
    cards: cards.map(({ card, count = null }) => ({ card, ...cardModels[card], left: count })),
  };
}

function toTiming({ timing: overrides = {}, challenge }: LevelFile): TimingProfile {
  const changed = Object.entries(overrides).map(([key, text]) => [key, durationToMs(text ?? '0s')]);
  const timing = { ...defaultTiming, ...Object.fromEntries(changed) };
  return challenge === undefined ? timing : withMeanDurations(timing);
}
