/** The shell's color theme. `system` follows the operating system setting. */
export type ThemeChoice = 'system' | 'dark' | 'light';

/** The trainee's appearance settings. */
export interface Appearance {
  readonly theme: ThemeChoice;
  readonly contrast: 'system' | 'high';
  readonly motion: 'system' | 'reduced';
  /** The text size multiplier, such as 1.25. */
  readonly textScale: number;
}

export const defaultAppearance: Appearance = {
  theme: 'system',
  contrast: 'system',
  motion: 'system',
  textScale: 1,
};

/** Applies the settings to the root element, where the style sheets read them. */
export function applyAppearance(appearance: Appearance, root: HTMLElement = document.documentElement): void {
  setOrRemove(root, 'data-theme', appearance.theme);
  setOrRemove(root, 'data-contrast', appearance.contrast);
  setOrRemove(root, 'data-motion', appearance.motion);
  root.style.fontSize = appearance.textScale === 1 ? '' : `${appearance.textScale * 100}%`;
}

/** The racks ask on every frame, and one query follows later changes of the setting. */
let motionQuery: MediaQueryList | undefined;

/** Whether reduced motion is enabled in the game or in the operating system. */
export function isMotionReduced(root: HTMLElement = document.documentElement): boolean {
  motionQuery ??= matchMedia('(prefers-reduced-motion: reduce)');
  return root.dataset.motion === 'reduced' || motionQuery.matches;
}

function setOrRemove(root: HTMLElement, name: string, value: string): void {
  if (value === 'system') root.removeAttribute(name);
  else root.setAttribute(name, value);
}
