import { type LanguageId, languages } from '#i18n';
import { isRecord } from '#kernel';
import { defaultShortcuts, parseShortcuts, type ShortcutBindings } from './shortcuts.ts';

/** The color theme. `system` uses the browser's preference. */
export type ThemeChoice = 'system' | 'dark' | 'light' | 'contrast';
/** The animation setting. `system` uses the browser's preference. */
export type MotionChoice = 'system' | 'reduced';

/** User preferences that apply to all runs. */
export interface Settings {
  readonly version: 1;
  /** Null if the player has not chosen a language, in which case the browser's preference applies. */
  readonly language: LanguageId | null;
  readonly theme: ThemeChoice;
  readonly motion: MotionChoice;
  /** The sound volume, from 0 to 100. */
  readonly volume: number;
  readonly muted: boolean;
  readonly captions: boolean;
  /** A percentage of the browser's default text size. */
  readonly textSize: number;
  /** Whether a failure automatically slows the simulation to normal speed. */
  readonly slowsDown: boolean;
  /** Whether the coach is enabled. `level` uses each level's default. */
  readonly coach: 'level' | 'on' | 'off';
  /** Whether the Names and addresses panel is expanded. */
  readonly planOpen: boolean;
  /** The layout that was chosen in an earlier release. Read it with `getClusterViewChoice`. */
  readonly roomLayout: (typeof releasedLayouts)[number];
  /** Whether the cluster view is open when a run starts. Read it with `getClusterViewChoice`. */
  readonly consoleDocked: boolean;
  /** Whether the user chose `consoleDocked`. Earlier releases stored a value for everyone. */
  readonly hasChosenDocking: boolean;
  /** The percentage of the width that the racks keep beside the cluster view. */
  readonly rackShare: number;
  /** The percentage of the width that a server screen keeps beside the cluster view. */
  readonly screenShare: number;
  /** Whether levels that introduce the panels gradually show them all from the start. */
  readonly showsAllPanels: boolean;
  /** Whether the manager's calls are hidden in on-call levels. */
  readonly managerMuted: boolean;
  /** Whether single-key shortcuts are enabled. Speech input or a hand tremor can trigger them by accident. */
  readonly shortcutsOn: boolean;
  readonly shortcuts: ShortcutBindings;
}

/** The available text sizes, as percentages. */
export const textSizes = [90, 100, 115, 130, 150] as const;
export const themeChoices = ['system', 'dark', 'light', 'contrast'] as const;
const releasedLayouts = ['both', 'rack', 'cluster'] as const;
export const shareRanges = { rackShare: [20, 75], screenShare: [40, 75] } as const;
export const motionChoices = ['system', 'reduced'] as const;

export const defaultSettings: Settings = {
  version: 1,
  language: null,
  theme: 'dark',
  motion: 'system',
  volume: 60,
  muted: false,
  captions: true,
  textSize: 100,
  slowsDown: true,
  coach: 'level',
  planOpen: false,
  roomLayout: 'both',
  consoleDocked: false,
  hasChosenDocking: false,
  rackShare: 45,
  screenShare: 60,
  showsAllPanels: false,
  managerMuted: false,
  shortcutsOn: true,
  shortcuts: defaultShortcuts,
};

/** Returns whether the user wants the cluster view open, or null if they have not chosen. */
export function getClusterViewChoice({
  roomLayout,
  consoleDocked,
  hasChosenDocking,
}: Settings): boolean | null {
  if (hasChosenDocking) return consoleDocked;
  return roomLayout === 'both' ? null : roomLayout === 'cluster';
}

/** Parses untrusted settings from any release, using defaults for missing or invalid values. */
export function parseSettings(value: unknown): Settings {
  if (!isRecord(value)) return defaultSettings;
  const pick = <T>(key: keyof Settings, allowed: readonly T[], fallback: T): T =>
    allowed.includes(value[key] as T) ? (value[key] as T) : fallback;
  const flag = (key: keyof Settings): boolean =>
    pick<boolean>(key, [true, false], defaultSettings[key] as boolean);
  const integer = (key: 'volume' | keyof typeof shareRanges, [min, max]: readonly [number, number]) => {
    const stored = value[key];
    return typeof stored === 'number' && stored >= min && stored <= max
      ? Math.round(stored)
      : defaultSettings[key];
  };
  return {
    version: 1,
    language: pick<LanguageId | null>(
      'language',
      languages.map((language) => language.id),
      null,
    ),
    theme: pick('theme', themeChoices, defaultSettings.theme),
    motion: pick('motion', motionChoices, defaultSettings.motion),
    volume: integer('volume', [0, 100]),
    muted: flag('muted'),
    captions: flag('captions'),
    textSize: pick<number>('textSize', textSizes, defaultSettings.textSize),
    slowsDown: flag('slowsDown'),
    coach: pick<Settings['coach']>('coach', ['level', 'on', 'off'], 'level'),
    planOpen: flag('planOpen'),
    roomLayout: pick('roomLayout', releasedLayouts, defaultSettings.roomLayout),
    consoleDocked: flag('consoleDocked'),
    hasChosenDocking: flag('hasChosenDocking'),
    rackShare: integer('rackShare', shareRanges.rackShare),
    screenShare: integer('screenShare', shareRanges.screenShare),
    showsAllPanels: flag('showsAllPanels'),
    managerMuted: flag('managerMuted'),
    shortcutsOn: flag('shortcutsOn'),
    shortcuts: parseShortcuts(value['shortcuts']),
  };
}
