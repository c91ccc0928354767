import { describeReason } from '#content';
import type { CommandResult, Reason } from '#domain';
import { translate } from '#i18n';

/** Formats a rejection or warning reason in the current language. */
export function translateReason(reason: Reason): string {
  return describeReason(reason, translate);
}

/** Returns the message for a rejected command, or an empty string if it is accepted. */
export function getRejectionMessage(result: CommandResult): string {
  return result.ok ? '' : translateReason(result);
}

/** Returns the warning messages for an accepted command, or an empty list if it is rejected. */
export function warningTexts(result: CommandResult): readonly string[] {
  return result.ok ? result.warnings.map(translateReason) : [];
}
