import type { Result } from '#kernel';
import { ok } from '#kernel';
import {
  type CompiledLevel,
  compileLevel,
  consoleIds,
  type DeviceModelName,
  deviceModels,
  findDeviceModel,
  type LevelError,
  type LevelFileInput,
  type LevelText,
  levelLanguages,
  selectWrittenTexts,
} from '#levels';
import { findLocatedSetupErrors } from './find-located-setup-errors.ts';
import type { ParsedLevel } from './level-files.ts';

/**
 * The level editor's play modes: `build` installs and cables hardware, `start` records the setup steps, and
 * `solve` records the solution.
 */
export const editorPlayModes = ['build', 'start', 'solve'] as const;

export type EditorPlayMode = (typeof editorPlayModes)[number];

/** Minimum rack height in build mode. */
const MIN_RACK_UNITS = 24;
/** The level's time limit while authoring: longer than any session, but within the 30-day limit for saves. */
const DEADLINE = '480h';
/** Models that the parts shelf omits, unless the level already has a removable device of that model. */
const NOT_ON_SHELF: readonly DeviceModelName[] = ['server-1u', 'controller-2u', 'server-2u-pci'];

/** Overrides that keep the run going indefinitely: an unreachable objective and no interference. */
const endless = {
  twists: undefined,
  causes: undefined,
  constraints: undefined,
  plan: undefined,
  colleagues: [],
  objectives: [{ id: 'made', need: { kind: 'faultSurvived', fault: 'never' } }],
  faults: [
    {
      id: 'never',
      kind: 'power',
      target: { kind: 'ownerOfEvs' },
      when: { kind: 'groupOnline', group: 'never' },
      delay: ['1s', '2s'],
    },
  ],
} as const;

/**
 * Compiles an unfinished level so that its author can play it in the given mode. `text` supplies the
 * briefing.
 */
export function compileForEditorPlayMode(
  mode: EditorPlayMode,
  { sources, locate, problems }: ParsedLevel,
  text: LevelText,
): Result<CompiledLevel, readonly LevelError[]> {
  if (problems.length > 0) return { ok: false, error: problems };
  const level = sources.level as LevelFileInput;
  const inEveryLanguage = Object.fromEntries(levelLanguages.map((language) => [language, text]));
  const texts = mode === 'solve' ? fillMissingTexts(sources.text, level, text) : inEveryLanguage;
  const modeSources = {
    ...sources,
    text: texts,
    solution: { steps: [{ do: { type: 'holdPowerButton', device: level.directory?.controller ?? '' } }] },
    blunders: { blunders: [] },
    level:
      mode === 'solve' ? level : mode === 'start' ? createSetupModeLevel(level) : createBuildModeLevel(level),
  };
  const compiled = compileLevel(modeSources, locate);
  if (!compiled.ok) return compiled;
  const setupErrors = findLocatedSetupErrors(compiled.value, modeSources, locate);
  if (setupErrors.length > 0) return { ok: false, error: setupErrors };
  const { blunders: _, coach: __, ...playable } = compiled.value;
  // A recording must contain only the author's steps, so it cannot be played on one's own.
  return ok({ ...playable, reference: [], isGuidedTour: true });
}

/** Returns the level in its starting state, with every console enabled and no way to complete it. */
function createSetupModeLevel({ shelf: _, ...level }: LevelFileInput): unknown {
  return { ...level, ...endless, deadline: DEADLINE, tools: consoleIds };
}

/**
 * Returns a hardware-only level with a full parts shelf. Setup steps install the removable devices from the
 * shelf.
 */
function createBuildModeLevel(level: LevelFileInput): unknown {
  const isFixed = createFixedDeviceTest(level);
  const fixed = level.devices.filter(({ name }) => isFixed(name));
  const placed = level.devices.filter(({ name }) => !isFixed(name));
  const tops = level.devices.map(({ unit, model }) => unit + (findDeviceModel(model)?.heightUnits ?? 1) - 1);
  const models = Object.keys(deviceModels) as DeviceModelName[];
  const { frontEnds: _, mailboxes: __, ...rest } = level;
  return {
    ...rest,
    ...endless,
    deadline: DEADLINE,
    tools: ['cluster-administrator'],
    devices: fixed,
    cables: [],
    disks: (level.disks ?? []).filter(({ array }) => isFixed(array)),
    computers: level.computers.filter(({ device }) => isFixed(device)),
    shelf: {
      units: Math.max(MIN_RACK_UNITS, ...tops),
      devices: models
        .filter((model) => !NOT_ON_SHELF.includes(model) || placed.some((device) => device.model === model))
        .map((model) => ({
          model,
          disks: deviceModels[model].deviceKind === 'storageArray' ? defaultStorageArrayDiskSizes : [],
        })),
    },
    past: {
      steps: [
        ...placed.map(({ name, model, rack, unit }) => ({
          do: { type: 'placeDevice', name, model, rack, unit },
        })),
        ...(level.cables ?? []).map(({ kind, from, to }) => ({
          do: { type: 'connectCable', cableKind: kind, from, to },
        })),
      ],
      lasts: '1h',
    },
  };
}

/** Disk sizes for a storage array from the parts shelf: one quorum disk and one data disk. */
export const defaultStorageArrayDiskSizes = ['1GB', '100GB'] as const;

/**
 * Returns a predicate for devices that cannot be removed: the domain controllers, the first server and one
 * device per rack.
 */
function createFixedDeviceTest({ devices, computers, directory }: LevelFileInput): (name: string) => boolean {
  const oneOfEach = new Map(devices.map(({ rack, name }) => [rack, name]));
  const controllers = [
    directory.controller,
    ...(directory.otherControllers ?? []).map(({ device }) => device),
  ];
  const fixed = [...controllers, computers[0]?.device, ...oneOfEach.values()].map((name) =>
    name?.toLowerCase(),
  );
  return (name) => fixed.includes(name.toLowerCase());
}

/** Fills in missing level text with defaults. */
function fillMissingTexts(
  texts: ParsedLevel['sources']['text'],
  { objectives }: LevelFileInput,
  text: LevelText,
): Readonly<Record<string, unknown>> {
  const complete = (written: unknown): unknown => {
    const own = { ...(written as Partial<LevelText> | undefined) };
    const named = (objectives ?? []).map(({ id, steps = [] }) => {
      const { title, hints, steps: names, colleague } = own.objectives?.[id] ?? {};
      const stepNames = steps.map((step) => [step.id, names?.[step.id] || step.id]);
      const defaultHints = text.objectives['made']?.hints ?? [];
      return [
        id,
        {
          title: title || id,
          hints:
            hints?.length === defaultHints.length && hints.every((hint) => hint.length > 0)
              ? hints
              : defaultHints,
          ...(steps.length === 0 ? {} : { steps: Object.fromEntries(stepNames) }),
          ...(colleague === undefined ? {} : { colleague }),
        },
      ];
    });
    const isFilled = (value: unknown) =>
      value !== '' && value !== null && !(Array.isArray(value) && value.length === 0);
    const filled = Object.fromEntries(Object.entries(own).filter(([, value]) => isFilled(value)));
    return { ...text, ...filled, objectives: Object.fromEntries(named) };
  };
  const written = Object.entries(selectWrittenTexts({ en: {}, ...texts }));
  return Object.fromEntries(written.map(([language, own]) => [language, complete(own)]));
}
