import { isRecord } from '#kernel';

/** The actions that have a single-key shortcut, in the order in which the help dialog lists them. */
export const shortcutActions = [
  'pause',
  'paceQuarter',
  'pace1',
  'pace10',
  'pace60',
  'step',
  'nextEvent',
  'flip',
  'fit',
  'wiring',
  'kvm',
  'plan',
  'help',
] as const;

export type ShortcutAction = (typeof shortcutActions)[number];
/** Maps each action to a lowercase `KeyboardEvent.key` value. */
export type ShortcutBindings = Readonly<Record<ShortcutAction, string>>;

export const defaultShortcuts: ShortcutBindings = {
  pause: ' ',
  paceQuarter: 'q',
  pace1: '1',
  pace10: '2',
  pace60: '3',
  step: 's',
  nextEvent: 'n',
  flip: 'f',
  fit: 'z',
  wiring: 'w',
  kvm: 'k',
  plan: 'p',
  help: '?',
};

/** The keys to try, in order, for an action whose default key is already in use. */
const SPARE_KEYS = [...'4567890abcdeghij'];

/**
 * Parses stored key bindings. An action with a missing or invalid key gets its default key, or a spare key if
 * the user has assigned the default to a different action.
 */
export function parseShortcuts(value: unknown): ShortcutBindings {
  if (!isRecord(value)) return defaultShortcuts;
  const keys: Partial<Record<ShortcutAction, string>> = {};
  const assign = (action: ShortcutAction, key: unknown) => {
    if (typeof key === 'string' && isBindableKey(key) && !Object.values(keys).includes(key))
      keys[action] ??= key;
  };
  for (const action of shortcutActions) assign(action, value[action]);
  for (const action of shortcutActions) assign(action, defaultShortcuts[action]);
  for (const action of shortcutActions) for (const key of SPARE_KEYS) assign(action, key);
  return keys as ShortcutBindings;
}

/** Whether the key produces a single character. Tab, Enter, Escape and the arrow keys are reserved. */
export function isBindableKey(key: string): boolean {
  return [...key].length === 1;
}

/** Binds an action to a key. If another action uses that key, the two actions swap keys. */
export function remapShortcut(
  shortcuts: ShortcutBindings,
  action: ShortcutAction,
  pressed: string,
): ShortcutBindings {
  const key = pressed.toLowerCase();
  if (!isBindableKey(key)) return shortcuts;
  const holder = shortcutActions.find((other) => shortcuts[other] === key);
  const next: Record<ShortcutAction, string> = { ...shortcuts, [action]: key };
  if (holder !== undefined && holder !== action) next[holder] = shortcuts[action];
  return next;
}

/** Returns the action bound to a key, if any. */
export function findShortcutAction(shortcuts: ShortcutBindings, pressed: string): ShortcutAction | undefined {
  const key = pressed.toLowerCase();
  return shortcutActions.find((action) => shortcuts[action] === key);
}
