import { type LanguageId, languages } from '#i18n';
import { isRecord } from './parse.ts';
import { defaultShortcuts, parseShortcuts, type ShortcutBindings } from './shortcuts.ts';

/** The color theme. `system` uses the browser's preference. */
export type ThemeChoice = 'system' | 'dark' | 'light' | 'contrast';
/** The animation setting. `system` uses the browser's preference. */
export type MotionChoice = 'system' | 'reduced';

/** The parts of the rack room that are shown: the racks, the cluster view or both. */
export type RoomLayoutChoice = (typeof roomLayoutChoices)[number];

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
  readonly roomLayout: RoomLayoutChoice;
  /** Whether a server screen leaves space for the cluster view beside it. Read it with `isConsoleDocked`. */
  readonly consoleDocked: boolean;
  /** Whether the user chose `consoleDocked`. Earlier releases stored false there for everyone. */
  readonly hasChosenDocking: boolean;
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
export const roomLayoutChoices = ['both', 'rack', 'cluster'] as const;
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
  consoleDocked: true,
  hasChosenDocking: false,
  showsAllPanels: false,
  managerMuted: false,
  shortcutsOn: true,
  shortcuts: defaultShortcuts,
};

/** The cluster view is docked unless the user has turned that off. */
export const isConsoleDocked = ({ consoleDocked, hasChosenDocking }: Settings): boolean =>
  consoleDocked || !hasChosenDocking;

/** Parses untrusted settings from any release, using defaults for missing or invalid values. */
export function parseSettings(value: unknown): Settings {
  if (!isRecord(value)) return defaultSettings;
  const pick = <T>(key: keyof Settings, allowed: readonly T[], fallback: T): T =>
    allowed.includes(value[key] as T) ? (value[key] as T) : fallback;
  const flag = (key: keyof Settings): boolean =>
    pick<boolean>(key, [true, false], defaultSettings[key] as boolean);
  const volume = value['volume'];
  return {
    version: 1,
    language: pick<LanguageId | null>(
      'language',
      languages.map((language) => language.id),
      null,
    ),
    theme: pick('theme', themeChoices, defaultSettings.theme),
    motion: pick('motion', motionChoices, defaultSettings.motion),
    volume:
      typeof volume === 'number' && volume >= 0 && volume <= 100
        ? Math.round(volume)
        : defaultSettings.volume,
    muted: flag('muted'),
    captions: flag('captions'),
    textSize: pick<number>('textSize', textSizes, defaultSettings.textSize),
    slowsDown: flag('slowsDown'),
    coach: pick<Settings['coach']>('coach', ['level', 'on', 'off'], 'level'),
    planOpen: flag('planOpen'),
    roomLayout: pick('roomLayout', roomLayoutChoices, defaultSettings.roomLayout),
    consoleDocked: flag('consoleDocked'),
    hasChosenDocking: flag('hasChosenDocking'),
    showsAllPanels: flag('showsAllPanels'),
    managerMuted: flag('managerMuted'),
    shortcutsOn: flag('shortcutsOn'),
    shortcuts: parseShortcuts(value['shortcuts']),
  };
}
