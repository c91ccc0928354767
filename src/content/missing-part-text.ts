import type { MissingPart, MissingPartCode } from '#domain/selectors';
import type { Translate } from '#i18n';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';
import { localizeParams } from './values.ts';

const complete: AssertTranslated<
  Exclude<MissingPartCode, 'awaited'>,
  TranslationKeyOf<'room', 'missing'>
> = true;

/** Says in one sentence what an objective lacks. */
export function describeMissingPart({ code, params }: MissingPart, translate: Translate): string {
  return translate(complete && `room:missing.${code}`, localizeParams(params, translate));
}
