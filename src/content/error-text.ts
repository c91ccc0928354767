import type { Reason } from '#domain';
import type { Translate } from '#i18n';
import { describeReason } from './reason-text.ts';

/** A localized error message and a suggested fix. */
export interface LevelErrorText {
  readonly message: string;
  readonly remedy: string;
}

/**
 * Returns a level error's localized message and suggested fix. If the error has a `format` parameter, the
 * text can include an example of a valid value.
 */
export function describeLevelError(
  error: {
    readonly code: string;
    readonly params: Readonly<Record<string, string | number>>;
    readonly because?: Reason;
  },
  translate: Translate,
): LevelErrorText {
  const { format } = error.params;
  const example = typeof format === 'string' ? translate(`levels-schema:format.${format}`, {}) : '';
  const reason = error.because === undefined ? '' : describeReason(error.because, translate);
  const decimal = error.code === 'value.number' ? findDecimalComma(error.params) : null;
  const params = { reason, ...error.params, ...decimal, example };
  // Some codes have a message for each cause. If no device is in the way, the rack is not tall enough.
  const cause =
    error.code === 'device.place' && error.params.other === ''
      ? 'aboveRack'
      : error.code === 'value.format' && format === 'machineName'
        ? error.params.found === ''
          ? 'noName'
          : 'machineName'
        : (decimal ?? error.params).cause;
  const variant = cause === undefined ? '' : `.${cause}`;
  return {
    message: translate(`levels-schema:error.${error.code}${variant}.message`, params),
    remedy: translate(`levels-schema:error.${error.code}${variant}.remedy`, params),
  };
}

/** Recognizes a number such as 1,5. Whole numbers have a `min`, and 1,500 could have a thousands separator. */
function findDecimalComma({ found, min }: Readonly<Record<string, string | number>>) {
  const text = String(found);
  const isDecimal = min === undefined && /^-?(?:0,\d+|\d+,\d{1,2})$/.test(text);
  return isDecimal ? { cause: 'decimalComma', meant: text.replace(',', '.') } : null;
}

/** Localizes a level validation finding and identifies the run in which it occurred. */
export function describeLevelValidationFinding(
  finding: {
    readonly code: string;
    readonly params: Readonly<Record<string, string | number>>;
    readonly seed: number | null;
    readonly blunder: string | null;
    readonly because?: Reason;
  },
  translate: Translate,
): string {
  const { seed, blunder, because } = finding;
  const reason = because === undefined ? '' : describeReason(because, translate);
  const text = translate(`level-validation:${finding.code}`, { reason, ...finding.params });
  if (seed === null) return text;
  const run = blunder === null ? 'run' : 'blunderRun';
  return translate(`level-validation:${run}`, { seed, blunder: blunder ?? '', text });
}

/** Returns a localized explanation of why a save cannot be opened. */
export function describeSaveFileError(
  error: { readonly code: string; readonly path: string; readonly detail: string },
  translate: Translate,
): string {
  return translate(`reasons:save.${error.code}`, { path: error.path, detail: error.detail });
}
