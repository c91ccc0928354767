import { type Design, type WorldSetup, YEAR_MS, YEAR_STARTS_AT_MS } from '#domain';
import { dailyLogMb } from '#domain/selectors';
import { invariant, mapValues, ok, type Result } from '#kernel';
import { type CompiledLevel, getDefaultServiceName, type LevelText, levelHashOf } from '#levels';
import { toYearLevelId } from '../activities.ts';
import { type BuildPurpose, buildDesign } from '../challenge/build-design.ts';
import type { DesignProblem } from '../challenge/design-problem.ts';
import { getRaidLevel, raidOptions } from '../challenge/storage-options.ts';
import { createRaidDisks, DRIVE_GB } from '../cluster-plan/raid-layout.ts';
import { getDataDiskMb, roundUpToGb } from '../cluster-plan/shared-disks.ts';
import { createYearRules } from './year-rules.ts';

/** A log drive holds the logs of this many working days, so it fills about two weeks after backups stop [SIM]. */
const LOG_DAYS = 12;
/** Enough to move the logs of the largest design, and to back it up once. */
const SETUP_DAYS = 3;

/** Adds a log drive for each virtual server, and puts every disk on a RAID set. */
function createProductionDisks(
  { disks: [first, ...data], mailboxes }: WorldSetup,
  { sheet }: Design,
): WorldSetup['disks'] {
  invariant(first !== undefined, 'a design has a disk for the quorum or MSDTC');
  const getUsers = (index: number) => mailboxes?.[getDefaultServiceName(index)]?.users ?? 0;
  const level = getRaidLevel(sheet);
  const sizesMb = [
    first.sizeMb,
    ...data.map((_, index) => getDataDiskMb(getUsers(index))),
    ...data.map((_, index) => roundUpToGb(dailyLogMb(getUsers(index)) * LOG_DAYS)),
  ];
  return createRaidDisks(first.array, sizesMb, sheet.hasHotSpare === true, {
    level,
    drives: raidOptions[level].drives,
  });
}

const toYearText = ({ title, summary, briefing }: LevelText): LevelText => ({
  title,
  summary,
  briefing: briefing.slice(0, 1),
  plan: [],
  objectives: {},
  lessons: [],
});

/** Returns the level in which a design runs for a year, or the reasons why the design cannot be operated. */
export function buildYear(
  challenge: CompiledLevel,
  design: Design,
): Result<CompiledLevel, readonly DesignProblem[]> {
  const { yearPlan } = challenge;
  invariant(yearPlan !== undefined, `${challenge.id} offers no year in production`);
  const forProduction: BuildPurpose = {
    setupDays: SETUP_DAYS,
    adaptSetup(tested) {
      return {
        ...tested,
        levelId: toYearLevelId(challenge.id),
        startsAtMs: YEAR_STARTS_AT_MS,
        devices: tested.devices.map((device) =>
          design.sheet.hasHotSpare && device.name === tested.disks[0]?.array
            ? { ...device, hotSparesGb: [DRIVE_GB] }
            : device,
        ),
        disks: createProductionDisks(tested, design),
        spares: { stock: [], isSelfService: true },
        // The year ends the run before the deadline can fail it.
        deadlineMs: YEAR_MS + 1,
      };
    },
    adaptPlan: (plan, { mailboxes, disks }) => ({
      ...plan,
      logDriveMb: disks.at(-1)?.sizeMb ?? null,
      services: plan.services.map((server) => ({
        ...server,
        storageGroups: mailboxes?.[server.name]?.storageGroups ?? 1,
      })),
    }),
  };
  const built = buildDesign(challenge, design, forProduction);
  if (!built.ok) return built;
  const { showsInternals: _showsInternals, ...level } = built.value;
  const setup = { ...level.setup, year: createYearRules(challenge, yearPlan, design, level.setup) };
  const rules = { setup, horizonMs: YEAR_MS, past: level.past };
  return ok({ ...level, ...rules, hash: levelHashOf(rules), texts: mapValues(challenge.texts, toYearText) });
}
