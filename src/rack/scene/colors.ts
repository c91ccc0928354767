import type { CableKind, DeviceDisplayStatus, LedState, WallColor } from '#rack/model';

/** The base, highlight and shadow colors of a cable jacket. */
export interface CableColors {
  readonly body: string;
  readonly gloss: string;
  readonly dark: string;
}

/** Jacket colors by cable type. */
export const cableColors: Readonly<Record<CableKind, CableColors>> = {
  lan: { body: '#2d7fd1', gloss: '#8cc4f7', dark: '#154a82' },
  crossover: { body: '#e8742a', gloss: '#ffbd8c', dark: '#8d3f0e' },
  fc: { body: '#7d5bd6', gloss: '#c0abff', dark: '#452d8b' },
  scsi: { body: '#c9a227', gloss: '#f3dc8d', dark: '#77600f' },
  power: { body: '#8b98a2', gloss: '#dbe5ec', dark: '#3d474f' },
};

/** The core and glow colors of a lit LED. */
export const ledColors: Readonly<Record<Exclude<LedState, 'off'>, { core: string; glow: string }>> = {
  good: { core: '#7dffb0', glow: '#2fe07f' },
  flashingGreen: { core: '#7dffb0', glow: '#2fe07f' },
  flashingAmber: { core: '#ffb52e', glow: '#ff9d1c' },
  activity: { core: '#ffe0a0', glow: '#ffab2e' },
  warning: { core: '#ffb52e', glow: '#ff9d1c' },
  fault: { core: '#ff9b9b', glow: '#ff3b3b' },
};

/** Status text colors. The text conveys the status without relying on color. */
export const statusColors: Readonly<Record<DeviceDisplayStatus, string>> = {
  up: '#57e389',
  down: '#ff8080',
  paused: '#ffc866',
  joining: '#ffc866',
  on: '#57e389',
  setup: '#ffc866',
  starting: '#ffc866',
  stopping: '#ffc866',
  hung: '#ff8080',
  noSystem: '#ff8080',
  off: '#8fa1ad',
  noPower: '#ff8080',
  fault: '#ff8080',
  tripped: '#ff8080',
  overloaded: '#ffc866',
  onBattery: '#ffc866',
};

/** Outline colors for a valid target or a selection, an invalid target and the object under the pointer. */
export const outlineColors = { legal: '#3fb6ff', illegal: '#ff8080', hover: '#ffffff' } as const;

/** The font for device labels. The application shell loads it. */
export const MONO_FONT = '"IBM Plex Mono", "DejaVu Sans Mono", monospace';
export const SANS_FONT = '"IBM Plex Sans", "DejaVu Sans", sans-serif';

export const WALL_BACKGROUND = '#0a0e12';

/** The colors on the wall display. Every text color has a contrast of at least 4.5:1 on every fill. */
export const wallColors: Readonly<Record<WallColor, { line: string; fill: string; text: string }>> = {
  good: { line: '#3fae6a', fill: '#10241a', text: '#57e389' },
  warning: { line: '#ffc866', fill: '#2a2210', text: '#ffc866' },
  alarm: { line: '#ff8080', fill: '#2a1418', text: '#ff9494' },
  idle: { line: '#6b7f8f', fill: '#161e25', text: '#a8bac7' },
  plain: { line: '#3b4955', fill: '#11181f', text: '#e8f0f5' },
  dim: { line: '#3b4955', fill: '#11181f', text: '#a8bac7' },
  client: { line: '#2d7fd1', fill: '#0f1c2a', text: '#8cc4f7' },
  heartbeat: { line: '#e8742a', fill: '#2a1a10', text: '#ffbd8c' },
  storage: { line: '#7d5bd6', fill: '#171229', text: '#c0abff' },
};
