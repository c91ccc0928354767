import { describeLevelError } from '#content';
import { formatNumber, t, translate } from '#i18n';
import type { LevelError } from '#levels';

/** A form control or section that can show errors. */
export interface ErrorTarget {
  /** The value that it edits, as returned by `toValueKey`. */
  readonly key: string;
  readonly elementId: string;
  readonly label: string;
  readonly isSection: boolean;
}

/** Identifies a value in a level's files, as in `level.yaml/faults/0/delay/`. */
export const toValueKey = (file: string, path: readonly (string | number)[]): string =>
  [file, ...path, ''].join('/');

export const toLevelKey = (path: readonly (string | number)[]): string => toValueKey('level.yaml', path);

/** Returns the key of the invalid value. A missing value is reported on its parent, so its name is added. */
function valueKeyOf({ file, path, code, params }: LevelError): string {
  const missing: Partial<Record<LevelError['code'], readonly unknown[]>> = {
    'key.missing': [params['key']],
    'text.missing': [params['id']],
    'text.step': ['steps', params['id']],
  };
  return toValueKey(file, [...path.split(/[.[\]]+/).filter(Boolean), ...(missing[code] ?? []).map(String)]);
}

/**
 * Finds where to show an error: at the control for the value or for the list that contains it, at the first
 * control inside the value, or else at its section. Returns undefined if only the YAML file has the value.
 */
export function findErrorTarget(error: LevelError, targets: readonly ErrorTarget[]): ErrorTarget | undefined {
  const key = valueKeyOf(error);
  const [enclosing] = targets
    .filter((one) => key.startsWith(one.key))
    .sort((a, b) => b.key.length - a.key.length);
  if (enclosing !== undefined && !enclosing.isSection) return enclosing;
  const isWholeFile = key === toValueKey(error.file, []);
  return targets.find((one) => !isWholeFile && !one.isSection && one.key.startsWith(key)) ?? enclosing;
}

const FORMATS = ['duration', 'timeOfDay', 'machineName', 'portName', 'driveLetter'] as const;
const EMPTY_LISTS = ['briefing', 'objectives', 'tools', 'steps'] as const;

/** Returns a message that refers to the form, if the general message would refer to YAML syntax. */
function findFormMessage({ file, code, path, params }: LevelError): string | undefined {
  const { cause, min, max, found, meant } = params;
  if (file.startsWith('presets/') && code === 'past.refused') return t('editor:error.preset');
  if (file.startsWith('text.') && params['what'] === 'fault')
    return t('editor:error.placeholder', { name: params['name'] });
  if (/^(plan|information)\[/.test(path) && cause === 'emptyText') return t('editor:error.plan');
  if (path === 'course.skills' || (path === 'course' && params['key'] === 'skills'))
    return t('editor:error.skills');
  if (params['key'] === 'between' || /\.between(\[\d+\])?$/.test(path)) return t('editor:error.sides');
  if (path === 'webAccess.owaName') return t('editor:error.hostName');
  if (params['key'] === 'fault' || (path.endsWith('.fault') && code.startsWith('name.unknown')))
    return t('editor:error.fault');
  if (cause === 'emptyText' || ['key.missing', 'text.missing', 'text.step'].includes(code))
    return t('editor:error.required');
  const list = EMPTY_LISTS.find((name) => name === path);
  if (cause === 'emptyList' && list !== undefined) return t(`editor:error.empty.${list}`);
  if (min !== undefined) {
    const range = { min: formatNumber(Number(min)), max: formatNumber(Number(max)) };
    return t(max === undefined ? 'editor:error.atLeast' : 'editor:error.between', range);
  }
  const format = FORMATS.find((name) => name === params['format']);
  if (format === undefined) return undefined;
  const suggestion = meant === undefined || found === '' ? [] : [t('editor:error.meant', { meant })];
  return [t(`editor:error.format.${format}`), ...suggestion].join(' ');
}

/** Says what is wrong with a value and how to correct it in the editor. */
export function describeDraftError(error: LevelError): string {
  const { message, remedy } = describeLevelError(error, translate);
  return findFormMessage(error) ?? `${message} ${remedy}`;
}

/** Whether an error only says that a part of the level has not been written yet. */
export const isUnwritten = ({ file, path, params: { cause } }: LevelError): boolean =>
  file === 'level.yaml'
    ? cause === 'emptyList' && path === 'objectives'
    : (cause === 'emptyText' || cause === 'emptyList') && !/^(plan|information)\[/.test(path);
