import { describeReason } from '#content';
import type { Reason, Verdict } from '#domain';
import { translate } from '#i18n';

/** Formats a rejection or warning reason in the current language. */
export function translateReason(reason: Reason): string {
  return describeReason(reason, translate);
}

/** Returns the message for a rejected command, or an empty string if it is accepted. */
export function getRejectionMessage(verdict: Verdict): string {
  return verdict.ok ? '' : translateReason(verdict);
}

/** Returns the warning messages for an accepted command, or an empty list if it is rejected. */
export function warningTexts(verdict: Verdict): readonly string[] {
  return verdict.ok ? verdict.warnings.map(translateReason) : [];
}
